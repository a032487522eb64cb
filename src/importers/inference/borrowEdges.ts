import { groupBy, unique } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import {
  getStoreKind,
  isApplication,
  isWorker,
  listCalledServices,
  type ServiceWithConfigFormat,
} from "../catalog/serviceTraits.js";
import { listDistinctiveWords } from "../catalog/words.js";
import { narrowSharedEdges } from "../formats/shared/narrowSharedEdges.js";
import { isAssumedEvidence, isMount } from "../model/evidence.js";
import { createUnmodeledService, type ImportedDependency, type ImportedService } from "../model/importedService.js";

type Service = ServiceWithConfigFormat;

/** Returns the keys by which a service is recognized in another format, the more reliable one first. */
function listKeys(service: Service): string[] {
  const kind = getStoreKind(service);
  return [
    service.name,
    `${kind?.family} ${listDistinctiveWords(service.name).join("-") || kind?.name || service.name}`,
  ];
}

const listServers = (services: readonly Service[]): Service[] =>
  services.filter((service) => isApplication(service) && !isWorker(service));

/** Maps the name of each Compose service to the workload that is the same service. */
function findTwins(workloads: readonly Service[], composed: readonly Service[]): Map<string, Service | undefined> {
  const keyed = workloads.flatMap((service) => listKeys(service).map((key) => ({ key, service })));
  const byKey = groupBy(keyed, ({ key }) => key);
  const twins = new Map(
    composed.map((one) => {
      const matches = listKeys(one).map((key) => byKey.get(key));
      return [one.name, matches.find((same) => same?.length === 1)?.[0].service];
    }),
  );
  // One application on each side is the same, whatever it is called.
  const [pods, containers] = [listServers(workloads), listServers(composed)];
  if (pods.length === 1 && containers.length === 1) twins.set(containers[0]!.name, pods[0]);
  return twins;
}

/** Maps each database and cache that only the Compose file has to a service that is not modeled. In production it runs elsewhere. */
function createOutsideStores(services: readonly Service[], composed: readonly Service[]): Map<string, Service> {
  const families = new Set(services.map((service) => getStoreKind(service)?.family));
  const byKind = new Map<string, Service>();
  return new Map(
    composed.flatMap((one) => {
      const kind = getStoreKind(one);
      if (!kind || !/database|cache/.test(kind.family) || families.has(kind.family) || one.stub?.isUnmodeled) return [];
      const summary = `the ${kind.name} that the Compose file runs for development`;
      const create = () => ({ ...createUnmodeledService(kind.name, one.at, summary), engine: kind.name, format: "" });
      return [[one.name, getOrCompute(byKind, kind.name, create)] as const];
    }),
  );
}

/**
 * Adds the edges that a Compose file for development shows between the same services, where the manifests show none
 * from the caller or none to the target. Addresses are often built into the images, but `depends_on` names them.
 * It also shows which services use the addresses of a shared ConfigMap.
 */
export function borrowComposeEdges(services: readonly Service[], imported: readonly ImportedService[]): Service[] {
  const composed = imported.map((one) => ({ ...one, format: "Compose" }));
  const workloads = services.filter(({ format }) => format === "Kubernetes");
  const outside = createOutsideStores(services, composed);
  const twins = new Map([...findTwins(workloads, composed), ...outside]);
  const called = new Set(services.filter(isApplication).flatMap(listCalledServices));
  const originals = new Map(composed.map((one) => [twins.get(one.name)?.name, one]));
  const connected = services.map((service) => {
    const own = service.dependsOn ?? [];
    const shown = isApplication(service) ? (originals.get(service.name)?.dependsOn ?? []) : [];
    const borrowed = shown.flatMap(({ name, at, basis, origin, isSoft }): ImportedDependency[] => {
      const target = twins.get(name);
      const isNews =
        target &&
        !target.auxiliaryRole &&
        !isAssumedEvidence({ basis }) &&
        (own.every((edge) => isMount(edge) || edge.importedFrom) || !called.has(target.name));
      return isNews
        ? [{ name: target.name, at, basis, isSoft, origin: `${origin} of the same service in Compose` }]
        : [];
    });
    return borrowed.length > 0 ? { ...service, dependsOn: [...own, ...borrowed] } : service;
  });
  const used = new Set(connected.flatMap(listCalledServices));
  for (const { name } of services) used.delete(name);
  const all = [...connected, ...unique([...outside.values()]).filter(({ name }) => used.has(name))];
  return narrowSharedEdges(all, (caller, target) => {
    const shown = originals.get(caller.name)?.dependsOn?.filter((edge) => !edge.kind && !isAssumedEvidence(edge));
    return shown?.[0] && shown.some(({ name }) => twins.get(name)?.name === target.name);
  });
}
