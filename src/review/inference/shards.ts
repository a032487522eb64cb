import { listTargets, runsOnContainerService, type ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import { isSetInSettings } from "../model/evidence.js";
import type { RuleCode } from "../model/rules.js";
import { listNeededServices } from "./entryPoints.js";

type Service = ServiceWithConfigFormat;

/** Lists the sets of services of which a caller needs only one. */
const listAlternatives = (services: readonly Service[]): string[][] =>
  services
    .filter(({ format, auxiliaryRole }) => /Kubernetes|Terraform/.test(format) && !auxiliaryRole)
    .flatMap(({ dependsOn = [] }) => dependsOn.filter(({ fallbacks }) => fallbacks?.[0]).map(listTargets));

const REDUNDANCY_ADVICE: readonly RuleCode[] = ["single-replica", "no-standby", "one-zone"];

/** Drops the findings that ask for redundancy within a shard or copy, because the other copies are that redundancy. */
export function dropFindingsOfCopies(services: readonly Service[], entryPoints: readonly string[]): Service[] {
  const stated = services.flatMap(({ dependsOn = [] }) =>
    dependsOn.filter((edge) => isSetInSettings(edge) && edge.fallbacks?.[0]).map(listTargets),
  );
  const statedNames = new Set(stated.flat());
  const sets = new Map([...listAlternatives(services), ...stated].map((names) => [names.join(), names]));
  if (sets.size === 0) return [...services];
  const covered = new Set<string>();
  const shared = new Set<string>();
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
          findings: service.findings?.filter(({ code }) => !REDUNDANCY_ADVICE.includes(code)),
        }
      : service,
  );
}
