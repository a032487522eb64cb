import { listTargets, runsOnContainerService, type ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import { isSetInSettings } from "../model/evidence.js";
import { listNeededServices } from "./entryPoints.js";

type Service = ServiceWithConfigFormat;

/** Lists the sets of services of which a caller needs only one. */
const listAlternatives = (services: readonly Service[]): string[][] =>
  services
    .filter(({ format, auxiliaryRole }) => /Kubernetes|Terraform/.test(format) && !auxiliaryRole)
    .flatMap(({ dependsOn = [] }) => dependsOn.filter(({ fallbacks }) => fallbacks?.[0]).map(listTargets));

/** Maps the name of each shard to the workload that takes its requests: `shard-0` to `shard-0-web`. */
export function findShardFronts(services: readonly Service[]): Map<string, string> {
  const fronts = new Map<string, string>();
  for (const names of listAlternatives(services.filter(({ format }) => format === "Kubernetes"))) {
    const words = names.map((name) => name.split("-"));
    const common = words[0]!.findIndex((_, i) => words.some((other) => other.at(-1 - i) !== words[0]!.at(-1 - i)));
    if (common > 0 && words.every(({ length }) => length > common))
      for (const [i, name] of names.entries()) fronts.set(words[i]!.slice(0, -common).join("-"), name);
  }
  return fronts;
}

/** Drops the findings that ask for redundancy within a shard or copy, because the other copies are that redundancy. */
export function dropFindingsOfCopies(services: readonly Service[], entryPoints: readonly string[]): Service[] {
  const stated = services.flatMap(({ dependsOn = [] }) =>
    dependsOn.filter((edge) => isSetInSettings(edge) && edge.fallbacks?.[0]).map(listTargets),
  );
  const statedNames = new Set(stated.flat());
  const sets = new Map([...listAlternatives(services), ...stated].map((names) => [names.join(), names]));
  if (sets.size === 0) return [...services];
  const [covered, shared] = [new Set<string>(), new Set<string>()];
  for (const names of sets.values()) {
    const needs = names.map((name) => listNeededServices(services, [name]));
    for (const name of needs.flatMap((set) => [...set]))
      (needs.every((set) => set.has(name)) ? shared : covered).add(name);
  }
  const direct = services.map((service) => ({
    ...service,
    dependsOn: service.dependsOn?.filter(({ fallbacks }) => !fallbacks?.[0]),
  }));
  const critical = listNeededServices(direct, [...entryPoints, ...shared]);
  return services.map((service) =>
    covered.has(service.name) &&
    !critical.has(service.name) &&
    (statedNames.has(service.name) ||
      ((service.format === "Kubernetes" || runsOnContainerService(service)) && !service.engine))
      ? {
          ...service,
          findings: service.findings?.filter(({ code }) => !/^(?:single-replica|no-standby|one-zone)$/.test(code)),
        }
      : service,
  );
}
