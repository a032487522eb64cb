import { groupBy } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { createUnmodeledService, type ImportedDependency, type ImportedService } from "../shared/importedService.js";
import {
  getStoreKind,
  isApplication,
  isMount,
  isWorker,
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
 * A store that only the Compose file has runs elsewhere in production, and is added as not modeled.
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
  // One application on each side is the same, whatever it is called.
  const [pods, containers] = [
    services.filter(({ format }) => format === "Kubernetes"),
    composed.map((one) => ({ ...one, format: "Compose" })),
  ].map((all) => all.filter((one) => isApplication(one) && !isWorker(one)));
  if (pods!.length === 1 && containers!.length === 1) twins.set(containers![0]!.name, pods![0]);
  const called = new Set(services.filter(isApplication).flatMap(listCalledServices));
  const originals = new Map(composed.map((one) => [twins.get(one.name), one]));
  const kinds = new Map(services.map((service) => [service.name, getStoreKind(service)]));
  const families = new Set([...kinds.values()].map((kind) => kind?.family));
  const outside = new Map<string, Service>();
  for (const one of composed) {
    const kind = getStoreKind({ ...one, format: "Compose" });
    if (!kind || !/database|cache/.test(kind.family) || families.has(kind.family) || one.stub?.isUnmodeled) continue;
    const stub = createUnmodeledService(
      kind.name,
      one.at,
      `the ${kind.name} that the Compose file runs for development`,
    );
    twins.set(
      one.name,
      getOrCompute(outside, kind.name, () => ({ ...stub, engine: kind.name, format: "" })),
    );
  }
  const connected = services.map((service) => {
    const own = service.dependsOn ?? [];
    const shown = isApplication(service) ? (originals.get(service)?.dependsOn ?? []) : [];
    const borrowed = shown.flatMap(({ name, at, origin, isSoft }): ImportedDependency[] => {
      const target = twins.get(name);
      const isNews = target && !origin.includes("assumed") && (own.every(isMount) || !called.has(target.name));
      return isNews ? [{ name: target.name, at, isSoft, origin: `${origin} of the same service in Compose` }] : [];
    });
    return borrowed.length > 0 ? { ...service, dependsOn: [...own, ...borrowed] } : service;
  });
  const used = new Set(connected.flatMap(listCalledServices));
  return [...connected, ...[...outside.values()].filter(({ name }) => used.has(name) && !kinds.has(name))];
}
