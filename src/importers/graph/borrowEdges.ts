import { groupBy } from "../../kernel/collections.js";
import type { ImportedDependency, ImportedService } from "../shared/importedService.js";
import {
  getStoreKind,
  isApplication,
  isMount,
  listCalledServices,
  type ServiceWithConfigFormat,
} from "./serviceTraits.js";
import { listDistinctiveWords } from "./words.js";

type Service = ServiceWithConfigFormat;

/** Returns the keys by which a service is recognized in another format, the more reliable one first. */
function listKeys(service: Service): string[] {
  const kind = getStoreKind(service);
  return [
    service.name,
    `${kind?.family} ${listDistinctiveWords(service.name).join("-") || kind?.name || service.name}`,
  ];
}

/**
 * Adds the edges that a Compose file for development shows between the same services, where the manifests show none
 * from the caller or none to the target. Addresses are often built into the images, but `depends_on` names them.
 */
export function borrowComposeEdges(services: readonly Service[], composed: readonly ImportedService[]): Service[] {
  const keyed = services.flatMap((service) =>
    service.format === "Kubernetes" ? listKeys(service).map((key) => ({ key, service })) : [],
  );
  const byKey = groupBy(keyed, ({ key }) => key);
  const twins = new Map(
    composed.map((one) => {
      const matches = listKeys({ ...one, format: "Compose" }).map((key) => byKey.get(key));
      return [one.name, matches.find((same) => same?.length === 1)?.[0].service];
    }),
  );
  const called = new Set(services.filter(isApplication).flatMap(listCalledServices));
  const originals = new Map(composed.map((one) => [twins.get(one.name), one]));
  return services.map((service) => {
    const own = service.dependsOn ?? [];
    const shown = isApplication(service) ? (originals.get(service)?.dependsOn ?? []) : [];
    const borrowed = shown.flatMap(({ name, at, origin, isSoft }): ImportedDependency[] => {
      const target = twins.get(name);
      const isNews = target && !origin.includes("assumed") && (own.every(isMount) || !called.has(target.name));
      return isNews ? [{ name: target.name, at, isSoft, origin: `${origin} of the same service in Compose` }] : [];
    });
    return borrowed.length > 0 ? { ...service, dependsOn: [...own, ...borrowed] } : service;
  });
}
