import { formatSourceLocation, isLoopbackOrWildcardHost } from "../../input/configFiles/configFileText.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { runsContainers, type ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import type { ConfigFinding, ImportedService } from "../model/importedService.js";
import { createFinding } from "../rules/findings.js";
import { importedValueToScenarioNotation, listImportedServiceFields } from "../scenario/toScenario.js";

/**
 * Merges the services of several files into one system. The files of a cluster's nodes become one service, and a stub
 * is replaced by the service that it refers to. Names in the result are unique.
 */
export function mergeImportedServices(imported: readonly ServiceWithConfigFormat[]): ServiceWithConfigFormat[] {
  const all = makeNamesUnique(mergeSameClusters(imported));
  const services = new Map(all.map((service) => [service.name, service]));
  const replacements = new Map<string, readonly string[]>();
  const rename = (name: string): readonly string[] => replacements.get(name) ?? [name];
  const dependsTransitively = (one: ImportedService, other: ImportedService): boolean => {
    const needed = new Set([one.name]);
    for (const name of needed)
      for (const edge of services.get(name)?.dependsOn ?? []) for (const next of rename(edge.name)) needed.add(next);
    return needed.has(other.name);
  };
  const findReal = createRealServiceFinder(all, (a, b) => !dependsTransitively(a, b) && !dependsTransitively(b, a));
  for (const stub of all.filter(({ stub }) => stub)) {
    const names = findReal(stub).map(({ name }) => name);
    if (names[0] === undefined) continue;
    services.set(names[0], replaceStub(stub, services.get(names[0])!));
    services.delete(stub.name);
    replacements.set(stub.name, names);
  }
  return [...services.values()].map((service) => renameDependencies(service, rename));
}

const listRemoteHosts = ({ hosts = [] }: ImportedService): string[] =>
  hosts.filter((host) => !isLoopbackOrWildcardHost(host));

function shareHosts(one: ImportedService, other: ImportedService): boolean {
  const hosts = new Set(other.hosts);
  return listRemoteHosts(one).some((host) => hosts.has(host));
}

/** Merges services with the same format and name, unless both list their hosts and have none in common. */
function mergeSameClusters(imported: readonly ServiceWithConfigFormat[]): ServiceWithConfigFormat[] {
  const services: ServiceWithConfigFormat[] = [];
  const positions = new Map<string, number[]>();
  for (const service of imported) {
    const isElsewhere = (other: ServiceWithConfigFormat) =>
      listRemoteHosts(service).length > 1 && listRemoteHosts(other).length > 1 && !shareHosts(service, other);
    const namesakes = getOrCompute(positions, `${service.format}/${service.name}`, () => []);
    const i = namesakes.find((position) => !isElsewhere(services[position]!));
    if (i === undefined) namesakes.push(services.push(service) - 1);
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
    const used = first.fields[path];
    const value = other.fields[path];
    if (!used || !value || used.isAssumed || value.isAssumed || typeof value.value === "object") return [];
    if (used.value === value.value || !(used.at ?? value.at)) return [];
    const text = `${value.origin} is ${importedValueToScenarioNotation(value)} here, but ${importedValueToScenarioNotation(used)} in ${formatSourceLocation(used.at ?? first.at)}. The estimates use ${importedValueToScenarioNotation(used)}.`;
    return [
      createFinding("files-disagree", { at: value.at ?? other.at, text, change: "Use the same value in both files." }),
    ];
  });
  return [...new Map(conflicts.map((finding) => [finding.text, finding])).values()];
}

/** Numbers duplicate names, and updates the dependencies on them from services of the same file. */
function makeNamesUnique(services: readonly ServiceWithConfigFormat[]): ServiceWithConfigFormat[] {
  const names = new Map<ServiceWithConfigFormat, string>();
  const taken = new Set<string>();
  const lastNumbers = new Map<string, number>();
  for (const service of services.toSorted((a, b) => Number(Boolean(a.stub)) - Number(Boolean(b.stub)))) {
    const wanted =
      service.name
        .replace(/[\p{Cc}\s]+/gu, " ")
        .trim()
        .slice(0, MAX_NAME_LENGTH) || service.format;
    let name = wanted;
    while (taken.has(name))
      name = `${wanted} ${lastNumbers.set(wanted, (lastNumbers.get(wanted) ?? 1) + 1).get(wanted)}`;
    taken.add(name);
    names.set(service, name);
  }
  const inFormat = groupBy(services, ({ format, name }) => `${format}/${name}`);
  const inFile = groupBy(services, ({ format, name, at }) => `${format}/${name}\n${at.file}`);
  return services.map((service) =>
    renameDependencies({ ...service, name: names.get(service)! }, (needed) => {
      const key = `${service.format}/${needed}`;
      const [target] = inFile.get(`${key}\n${service.at.file}`) ?? inFormat.get(key) ?? [];
      return [target ? names.get(target)! : needed];
    }),
  );
}

const MAX_NAME_LENGTH = 120;

/** Renames the targets of a service's edges. Several names for one are alternatives. */
const renameDependencies = (
  service: ServiceWithConfigFormat,
  rename: (name: string) => readonly string[],
): ServiceWithConfigFormat => ({
  ...service,
  dependsOn: service.dependsOn?.map((edge) => {
    const [name, ...fallbacks] = unique([edge.name, ...(edge.fallbacks ?? [])].flatMap(rename));
    return { ...edge, name: name!, fallbacks: fallbacks.length > 0 ? fallbacks : undefined };
  }),
});

/**
 * Returns a function that finds the service that a stub refers to: by shared hosts, or as the only one of a format that
 * the stub names. The hosts of a load balancer's backend can be several container services, and then it finds them all.
 */
function createRealServiceFinder(
  services: readonly ServiceWithConfigFormat[],
  areUnrelated: (one: ImportedService, other: ImportedService) => boolean,
): (stub: ServiceWithConfigFormat) => ServiceWithConfigFormat[] {
  const real = services.filter(({ stub }) => !stub);
  const byFormat = groupBy(real, ({ format }) => format);
  const byHost = groupBy(
    real.flatMap((service, position) => listRemoteHosts(service).map((host) => ({ host, position }))),
    ({ host }) => host,
  );
  return (stub) => {
    const { formats } = stub.stub!;
    const isCandidate = (service: ServiceWithConfigFormat): boolean =>
      service.format !== stub.format &&
      (formats.length === 0 || formats.includes(service.format)) &&
      areUnrelated(service, stub);
    const positions = listRemoteHosts(stub).flatMap((host) => (byHost.get(host) ?? []).map(({ position }) => position));
    const onSameHosts = unique(positions.sort((a, b) => a - b))
      .map((position) => real[position]!)
      .filter(isCandidate);
    const [first] = onSameHosts;
    if (first)
      return runsContainers(first.format) ? onSameHosts.filter(({ format }) => format === first.format) : [first];
    const matching = unique(formats)
      .flatMap((format) => byFormat.get(format) ?? [])
      .filter(isCandidate);
    return matching.length === 1 ? matching : [];
  };
}

/**
 * Merges a stub into the real service. Findings that treated the stub as a cluster are dropped; findings about lines of
 * its file are kept.
 */
function replaceStub(stub: ServiceWithConfigFormat, real: ServiceWithConfigFormat): ServiceWithConfigFormat {
  // A container service's name stands for all its replicas, so the stub knows neither their number nor their failover.
  if (runsContainers(real.format))
    return { ...real, findings: [...(real.findings ?? []), ...(stub.findings ?? []).filter(({ effect }) => !effect)] };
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
