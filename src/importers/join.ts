import { isLocal, placeText } from "../input/source/source.js";
import type { Finding, Service } from "./description/service.js";
import { notated, valuesOf } from "./scenarioOf.js";

/** An imported service, with the name of the format of its files. */
export interface Told extends Service {
  readonly format: string;
}

/**
 * Merges the services of several files into one system. The files of a cluster's nodes become one service, and a stub
 * is replaced by the service that it refers to. Names in the result are unique.
 */
export function joined(told: readonly Told[]): Told[] {
  let services = namedApart(gathered(told));
  for (const { name } of services.filter(({ standIn }) => standIn)) {
    const standIn = services.find((one) => one.name === name)!;
    const real = realOf(standIn, services);
    if (real === undefined) continue;
    services = services
      .filter((one) => one !== standIn)
      .map((one) => (one === real ? inPlaceOf(standIn, real) : one))
      .map((one) => dependingOn(one, (needed) => (needed === name ? real.name : needed)));
  }
  return services;
}

const hostsOf = ({ hosts = [] }: Service): string[] => hosts.filter((host) => !isLocal(host));

const shareHosts = (one: Service, other: Service): boolean =>
  hostsOf(one).some((host) => hostsOf(other).includes(host));

/** Merges services with the same format and name, unless both list their hosts and have none in common. */
function gathered(told: readonly Told[]): Told[] {
  const services: Told[] = [];
  for (const one of told) {
    const isElsewhere = (other: Told) =>
      hostsOf(one).length > 1 && hostsOf(other).length > 1 && !shareHosts(one, other);
    const i = services.findIndex(
      (other) => other.format === one.format && other.name === one.name && !isElsewhere(other),
    );
    if (i < 0) services.push(one);
    else services[i] = together(services[i]!, one);
  }
  return services;
}

function together(first: Told, other: Told): Told {
  const isNew = ({ text }: Finding) => !first.findings?.some((known) => known.text === text);
  return {
    ...first,
    fields: { ...first.fields, ...betterIn(other, first) },
    hosts: [...hostsOf(first), ...hostsOf(other)],
    findings: [...(first.findings ?? []), ...(other.findings ?? []).filter(isNew), ...disagreements(first, other)],
  };
}

/** Returns the fields that the first service knows and the second only assumes. */
const betterIn = (one: Service, { fields }: Service): Service["fields"] =>
  Object.fromEntries(valuesOf(one).filter(([path, { isAssumed }]) => fields[path]?.isAssumed && !isAssumed));

function disagreements(first: Service, other: Service, paths = Object.keys(other.fields)): Finding[] {
  const found = paths.flatMap((path): Finding[] => {
    const [counts, value] = [first.fields[path], other.fields[path]];
    if (!counts || !value || counts.isAssumed || value.isAssumed || typeof value.value === "object") return [];
    if (counts.value === value.value || !(counts.at ?? value.at)) return [];
    const text = `${value.why}: ${notated(value)} here, ${notated(counts)} in ${placeText(counts.at ?? first.at)}, which is taken`;
    return [
      {
        code: "files-disagree",
        severity: "warning",
        at: value.at ?? other.at,
        text,
        change: "say the same in both files",
      },
    ];
  });
  return [...new Map(found.map((one) => [one.text, one])).values()];
}

/** Numbers duplicate names, and updates the dependencies on them from services of the same file. */
function namedApart(services: readonly Told[]): Told[] {
  const names = new Map<Told, string>();
  const taken = new Set<string>();
  for (const one of services.toSorted((a, b) => Number(Boolean(a.standIn)) - Number(Boolean(b.standIn)))) {
    const wanted =
      one.name
        .replace(/[\p{Cc}\s]+/gu, " ")
        .trim()
        .slice(0, LONGEST_NAME) || one.format;
    let name = wanted;
    for (let i = 2; taken.has(name); i++) name = `${wanted} ${i}`;
    taken.add(name);
    names.set(one, name);
  }
  return services.map((one) =>
    dependingOn({ ...one, name: names.get(one)! }, (needed) => {
      const named = services.filter(({ name, format }) => name === needed && format === one.format);
      return names.get(named.find(({ at }) => at.file === one.at.file) ?? named[0]!) ?? needed;
    }),
  );
}

const LONGEST_NAME = 120;

const dependingOn = (service: Told, renamed: (name: string) => string): Told => ({
  ...service,
  dependsOn: [...new Set(service.dependsOn?.map(renamed))].filter((name) => name !== service.name),
});

/** Finds the service that a stub refers to: by shared hosts, or as the only one of a format that the stub names. */
function realOf(standIn: Told, services: readonly Told[]): Told | undefined {
  const { formats } = standIn.standIn!;
  const others = services.filter((one) => !one.standIn && one.format !== standIn.format);
  const apart = others.filter((one) => !needs(one, standIn, services) && !needs(standIn, one, services));
  const fitting = apart.filter(({ format }) => formats.length === 0 || formats.includes(format));
  const onItsHosts = fitting.find((one) => shareHosts(one, standIn));
  return onItsHosts ?? (formats.length > 0 && fitting.length === 1 ? fitting[0] : undefined);
}

function needs(one: Service, other: Service, services: readonly Service[]): boolean {
  const needed = new Set(one.dependsOn);
  for (const name of needed)
    for (const next of services.find((s) => s.name === name)?.dependsOn ?? []) needed.add(next);
  return needed.has(other.name);
}

/**
 * Merges a stub into the real service. Findings that treated the stub as a cluster are dropped; findings about lines of
 * its file are kept.
 */
function inPlaceOf(standIn: Told, real: Told): Told {
  const given = valuesOf({ fields: standIn.standIn!.gives ?? {} });
  const fitting = given.filter(([path]) => !path.startsWith("platform.") || real.fields["platform.name"]);
  return {
    ...real,
    fields: { ...real.fields, ...betterIn(standIn, real), ...Object.fromEntries(fitting) },
    dependsOn: [...(real.dependsOn ?? []), ...(standIn.dependsOn ?? [])],
    findings: [
      ...(real.findings ?? []),
      ...(standIn.findings ?? []).filter(({ effect }) => effect === undefined),
      ...(standIn.standIn!.findings ?? []),
      ...disagreements(real, standIn, ["nodes"]),
    ],
  };
}
