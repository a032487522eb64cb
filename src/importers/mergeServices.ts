import { formatSourceLocation, isLoopbackOrWildcardHost } from "../input/configFiles/configFileText.js";
import type { ConfigFinding, ImportedService } from "./shared/importedService.js";
import { importedValueToScenarioNotation, listImportedServiceFields } from "./toScenario.js";

/** An imported service, with the name of the format of its files. */
export interface ServiceWithConfigFormat extends ImportedService {
  readonly format: string;
}

/**
 * Merges the services of several files into one system. The files of a cluster's nodes become one service, and a stub
 * is replaced by the service that it refers to. Names in the result are unique.
 */
export function mergeImportedServices(service: readonly ServiceWithConfigFormat[]): ServiceWithConfigFormat[] {
  let services = makeNamesUnique(mergeSameClusters(service));
  for (const { name } of services.filter(({ stub }) => stub)) {
    const stub = services.find((service) => service.name === name)!;
    const real = findRealService(stub, services);
    if (real === undefined) continue;
    services = services
      .filter((service) => service !== stub)
      .map((service) => (service === real ? replaceStub(stub, real) : service))
      .map((service) => renameDependencies(service, (needed) => (needed === name ? real.name : needed)));
  }
  return services;
}

const listRemoteHosts = ({ hosts = [] }: ImportedService): string[] =>
  hosts.filter((host) => !isLoopbackOrWildcardHost(host));

const shareHosts = (one: ImportedService, other: ImportedService): boolean =>
  listRemoteHosts(one).some((host) => listRemoteHosts(other).includes(host));

/** Merges services with the same format and name, unless both list their hosts and have none in common. */
function mergeSameClusters(imported: readonly ServiceWithConfigFormat[]): ServiceWithConfigFormat[] {
  const services: ServiceWithConfigFormat[] = [];
  for (const service of imported) {
    const isElsewhere = (other: ServiceWithConfigFormat) =>
      listRemoteHosts(service).length > 1 && listRemoteHosts(other).length > 1 && !shareHosts(service, other);
    const i = services.findIndex(
      (other) => other.format === service.format && other.name === service.name && !isElsewhere(other),
    );
    if (i < 0) services.push(service);
    else services[i] = mergePair(services[i]!, service);
  }
  return services;
}

function mergePair(first: ServiceWithConfigFormat, other: ServiceWithConfigFormat): ServiceWithConfigFormat {
  const isNew = ({ text }: ConfigFinding) => !first.findings?.some((known) => known.text === text);
  return {
    ...first,
    fields: { ...first.fields, ...listBetterKnownFields(other, first) },
    hosts: [...listRemoteHosts(first), ...listRemoteHosts(other)],
    findings: [...(first.findings ?? []), ...(other.findings ?? []).filter(isNew), ...findConflicts(first, other)],
  };
}

/** Returns the fields that the first service knows and the second only assumes. */
const listBetterKnownFields = (service: ImportedService, { fields }: ImportedService): ImportedService["fields"] =>
  Object.fromEntries(
    listImportedServiceFields(service).filter(([path, { isAssumed }]) => fields[path]?.isAssumed && !isAssumed),
  );

function findConflicts(
  first: ImportedService,
  other: ImportedService,
  paths = Object.keys(other.fields),
): ConfigFinding[] {
  const conflicts = paths.flatMap((path): ConfigFinding[] => {
    const [used, value] = [first.fields[path], other.fields[path]];
    if (!used || !value || used.isAssumed || value.isAssumed || typeof value.value === "object") return [];
    if (used.value === value.value || !(used.at ?? value.at)) return [];
    const text = `${value.origin} is ${importedValueToScenarioNotation(value)} here, but ${importedValueToScenarioNotation(used)} in ${formatSourceLocation(used.at ?? first.at)}. The estimates use ${importedValueToScenarioNotation(used)}.`;
    return [
      {
        code: "files-disagree",
        severity: "warning",
        at: value.at ?? other.at,
        text,
        change: "Use the same value in both files.",
      },
    ];
  });
  return [...new Map(conflicts.map((finding) => [finding.text, finding])).values()];
}

/** Numbers duplicate names, and updates the dependencies on them from services of the same file. */
function makeNamesUnique(services: readonly ServiceWithConfigFormat[]): ServiceWithConfigFormat[] {
  const names = new Map<ServiceWithConfigFormat, string>();
  const taken = new Set<string>();
  for (const service of services.toSorted((a, b) => Number(Boolean(a.stub)) - Number(Boolean(b.stub)))) {
    const wanted =
      service.name
        .replace(/[\p{Cc}\s]+/gu, " ")
        .trim()
        .slice(0, MAX_NAME_LENGTH) || service.format;
    let name = wanted;
    for (let i = 2; taken.has(name); i++) name = `${wanted} ${i}`;
    taken.add(name);
    names.set(service, name);
  }
  return services.map((service) =>
    renameDependencies({ ...service, name: names.get(service)! }, (needed) => {
      const named = services.filter(({ name, format }) => name === needed && format === service.format);
      return names.get(named.find(({ at }) => at.file === service.at.file) ?? named[0]!) ?? needed;
    }),
  );
}

const MAX_NAME_LENGTH = 120;

const renameDependencies = (
  service: ServiceWithConfigFormat,
  rename: (name: string) => string,
): ServiceWithConfigFormat => ({
  ...service,
  dependsOn: [...new Set(service.dependsOn?.map(rename))].filter((name) => name !== service.name),
});

/** Finds the service that a stub refers to: by shared hosts, or as the only one of a format that the stub names. */
function findRealService(
  stub: ServiceWithConfigFormat,
  services: readonly ServiceWithConfigFormat[],
): ServiceWithConfigFormat | undefined {
  const { formats } = stub.stub!;
  const others = services.filter((service) => !service.stub && service.format !== stub.format);
  const unrelated = others.filter(
    (service) => !dependsTransitively(service, stub, services) && !dependsTransitively(stub, service, services),
  );
  const matching = unrelated.filter(({ format }) => formats.length === 0 || formats.includes(format));
  const onSameHosts = matching.find((service) => shareHosts(service, stub));
  return onSameHosts ?? (formats.length > 0 && matching.length === 1 ? matching[0] : undefined);
}

function dependsTransitively(
  one: ImportedService,
  other: ImportedService,
  services: readonly ImportedService[],
): boolean {
  const needed = new Set(one.dependsOn);
  for (const name of needed)
    for (const next of services.find((s) => s.name === name)?.dependsOn ?? []) needed.add(next);
  return needed.has(other.name);
}

/**
 * Merges a stub into the real service. Findings that treated the stub as a cluster are dropped; findings about lines of
 * its file are kept.
 */
function replaceStub(stub: ServiceWithConfigFormat, real: ServiceWithConfigFormat): ServiceWithConfigFormat {
  const provided = listImportedServiceFields({ fields: stub.stub!.provides ?? {} });
  const matching = provided.filter(([path]) => !path.startsWith("platform.") || real.fields["platform.name"]);
  return {
    ...real,
    fields: { ...real.fields, ...listBetterKnownFields(stub, real), ...Object.fromEntries(matching) },
    dependsOn: [...(real.dependsOn ?? []), ...(stub.dependsOn ?? [])],
    findings: [
      ...(real.findings ?? []),
      ...(stub.findings ?? []).filter(({ effect }) => effect === undefined),
      ...(stub.stub!.findings ?? []),
      ...findConflicts(real, stub, ["nodes"]),
    ],
  };
}
