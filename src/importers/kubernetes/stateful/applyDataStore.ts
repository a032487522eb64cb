import type { ConfigFinding, ImportedService } from "../../shared/importedService.js";
import { assignZonesRoundRobin, buildZoneFailureDomains } from "../../shared/replicaZonesAndFindings.js";
import type { ResolvedWorkload } from "./dataStore.js";

/**
 * Adds a workload's data store to the service that was built for its pods. A cluster replaces the model of the pods.
 * @param zones the zones of the nodes that can run the pods.
 */
export function applyDataStore(
  service: ImportedService,
  { store, dependsOn = [], manifest }: ResolvedWorkload,
  zones: readonly string[],
): ImportedService {
  const linked = { ...service, dependsOn: [...(service.dependsOn ?? []), ...dependsOn] };
  if (!store) return linked;
  const { summary, cluster, serviceNames } = store;
  const hosts = serviceNames?.flatMap((name) => (manifest.namespace ? [name, `${name}.${manifest.namespace}`] : name));
  if (!cluster) return { ...linked, summary, hosts };
  const { state, prices, repairContract } = service.fields;
  return {
    ...linked,
    summary,
    hosts,
    design: cluster.design,
    fields: { ...cluster.fields, state, prices, repairContract },
    domains: buildZoneFailureDomains(assignZonesRoundRobin(Number(cluster.fields.nodes?.value), zones)),
    timeoutPath: cluster.timeoutPath,
    othersServe: false,
  };
}

/** Adds the findings about a workload's data store to those about its pods, and drops those that they supersede. */
export function addDataStoreFindings(findings: readonly ConfigFinding[], { store }: ResolvedWorkload): ConfigFinding[] {
  const superseded = new Set([...(store?.waivedCodes ?? []), ...(store?.findings ?? []).map(({ code }) => code)]);
  return [...(store?.findings ?? []), ...findings.filter(({ code }) => !superseded.has(code))];
}
