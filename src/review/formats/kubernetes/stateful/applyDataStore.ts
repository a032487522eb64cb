import type { ConfigFinding, ImportedService } from "../../../model/importedService.js";
import { assignZonesRoundRobin, buildZoneFailureDomains } from "../../../model/zones.js";
import { replaceFix } from "../../../rules/findings.js";
import type { PodPlacement } from "../placement.js";
import type { ResolvedWorkload } from "./dataStore.js";

/** Adds a workload's data store to the service that was built for its pods. A cluster replaces the model of the pods. */
export function applyDataStore(
  service: ImportedService,
  { store, dependsOn = [], manifest }: ResolvedWorkload,
  { zones, crowdedNode }: PodPlacement,
): ImportedService {
  const linked = { ...service, dependsOn: [...(service.dependsOn ?? []), ...dependsOn] };
  if (!store) return linked;
  const { summary, engine, cluster, need, serviceNames, members } = store;
  const described = {
    ...linked,
    summary,
    engine,
    aliases: members.map(({ name }) => name).filter((name) => name !== service.name),
    hosts: serviceNames?.flatMap((name) => (manifest.namespace ? [name, `${name}.${manifest.namespace}`] : name)),
  };
  const { state, prices, repairContract, "pods.count": count } = service.fields;
  const nodes = Number(cluster?.fields.nodes?.value);
  const isPinned = service.fields.nodes?.value === 1 || crowdedNode !== undefined;
  if (cluster)
    return {
      ...described,
      design: cluster.design,
      fields: { ...cluster.fields, state, prices, repairContract },
      domains: isPinned
        ? [{ name: `the node of ${service.name}`, kind: "host", nodes }]
        : buildZoneFailureDomains(assignZonesRoundRobin(nodes, zones)),
      timeoutPath: cluster.timeoutPath,
      othersServe: false,
    };
  if (!need || !count || need.value > Number(count.value)) return described;
  return { ...described, fields: { ...service.fields, "pods.need": need }, othersServe: need.value !== count.value };
}

/** Adds the findings about a workload's data store to those about its pods, and drops those that they supersede. */
export function addDataStoreFindings(findings: readonly ConfigFinding[], { store }: ResolvedWorkload): ConfigFinding[] {
  if (!store) return [...findings];
  const superseded = new Set([...(store.waivedCodes ?? []), ...store.findings.map(({ code }) => code)]);
  const kept = findings.filter(({ code }) => !superseded.has(code));
  return [...store.findings, ...kept].map((finding) => {
    const change = store.fixes?.[finding.code];
    return change ? replaceFix(finding, change) : finding;
  });
}
