// Describes an inventory as a stack: a pool for each cluster, and a service for each size of VM and set of anti-affinity groups.

import { countMembers } from "../../cluster/stack/pools/vectorPacking.js";
import { sumResources } from "../../importers/inventory/inventoryTotals.js";
import type { Inventory, InventoryCluster, Resources } from "../../importers/inventory/inventoryTypes.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { groupBy, maxBy, minBy, range, sumBy, unique } from "../../kernel/collections.js";
import {
  buildPlatformScenarioFields,
  createAssumedValue,
  type ImportedPool,
  type ImportedScenarioFields,
  type ImportedService,
} from "../model/importedService.js";
import { buildZoneFailureDomains } from "../model/zones.js";
import type { ImportedSystem } from "../repository/importSystem.js";
import { formatMebibytes, MEBIBYTE } from "../scenario/pooledServices.js";

/** The host that is assumed if the file lists none. */
const TYPICAL_HOST = { cores: 64, memoryBytes: 512 * 1024 * MEBIBYTE };
/** VMs of different sizes never fill their hosts. */
const MAX_FILL = 0.8;
const MAX_NAME_LENGTH = 150;

const formatMemory = (bytes: number, round: (count: number) => number): string =>
  formatMebibytes(Math.max(1, round(bytes / MEBIBYTE)));

/**
 * Describes clusters that have workloads as a system. It names no VM or host.
 * @param overcommit the vCPUs that a core carries.
 */
export function inventoryToSystem(
  { file, format, warnings, otherReading }: Inventory,
  clusters: readonly InventoryCluster[],
  overcommit: number,
): ImportedSystem {
  const at = { file, line: 1 };
  const services = clusters.flatMap(({ unlisted, ...listed }) => {
    const cluster = unlisted ? { ...listed, workloads: [...listed.workloads, unlisted] } : listed;
    const pool = buildPool(cluster, at, overcommit);
    // The groups are numbered, because their names may be those of VMs.
    const groups = unique(cluster.workloads.flatMap(({ antiAffinity = [] }) => antiAffinity));
    const numbers = new Map(groups.map((group, i) => [group, i + 1]));
    const listGroups = ({ antiAffinity = [] }: InventoryCluster["workloads"][number]): string[] =>
      antiAffinity.map((group) => `group-${numbers.get(group)}`);
    const bySize = groupBy(cluster.workloads, (vm) =>
      [`${vm.cores} vCPU`, formatMemory(vm.memoryBytes, Math.ceil), ...listGroups(vm)].join(" "),
    );
    return [...bySize]
      .sort(([, [a]], [, [b]]) => b.memoryBytes - a.memoryBytes || b.cores - a.cores)
      .map(([size, same]): ImportedService => {
        const count = sumBy(same, (one) => one.count);
        const fields: ImportedScenarioFields = {
          "pool.cores": pool.fields.cores && same[0].cores > 0 ? { value: same[0].cores, origin: "" } : undefined,
          "pool.memory": pool.fields.memory && { value: formatMemory(same[0].memoryBytes, Math.ceil), origin: "" },
          "pool.antiAffinity": same[0].antiAffinity?.length ? { value: listGroups(same[0]), origin: "" } : undefined,
          count: count > 1 ? { value: count, origin: "" } : undefined,
        };
        return {
          name: clusters[1] ? `${pool.name} ${size}` : size,
          at,
          summary: formatCountWithNoun(count, "VM"),
          fields,
          pool,
        };
      });
  });
  const omissions = [
    "Which VMs need or back up each other. Each counts as a service of its own.",
    ...(clusters.some(({ workloads }) => workloads.some(({ gpus }) => gpus > 0)) ? ["GPUs."] : []),
    ...warnings,
  ];
  const doubted = otherReading && mayAskForMore(otherReading.contents, clusters) ? ["further VMs"] : [];
  return {
    files: [{ file, format }],
    services,
    omissions: omissions.map((text) => ({ at, text })),
    unmodeled: doubted.map((name) => ({ name, at, summary: "what the table may also list", fields: {} })),
    entryPoints: doubted.map((name) => ({ name, at, basis: { kind: "uncalled" }, origin: "a doubt about the table" })),
    ...{ backgroundWork: [], scenarioFields: [], unknownNames: [] },
    cloudEvidence: undefined,
  };
}

/** Whether the other reading of a table has more VMs in these clusters, or larger ones. Disks do not matter to a stack. */
function mayAskForMore(other: Inventory | undefined, clusters: readonly InventoryCluster[]): boolean {
  return clusters.some(({ name, workloads }) => {
    const twin = other?.clusters.find((cluster) => cluster.name === name);
    const read = sumResources(workloads);
    const most = twin && sumResources(twin.workloads);
    return !most || (["count", "cores", "memoryBytes"] as const).some((size) => most[size] > read[size]);
  });
}

function buildPool(cluster: InventoryCluster, at: ImportedPool["at"], overcommit: number): ImportedPool {
  const { name, platform, workloads } = cluster;
  const demand = sumResources(workloads);
  const hosts = cluster.hosts[0] ? cluster.hosts : assumeHosts(cluster, overcommit);
  const { count, cores } = sumResources(hosts);
  const hasMemory = hosts.every(({ memoryBytes }) => memoryBytes > 0);
  // Hosts of one model report a few MiB more or less.
  const groups = [
    ...groupBy(hosts, (host) => `${host.cores} ${Math.round(host.memoryBytes / 1024 / MEBIBYTE)}`).values(),
  ].map((same) => ({
    count: same.length,
    cores: same[0].cores,
    ...(hasMemory && { memory: formatMemory(minBy(same, (host) => host.memoryBytes).memoryBytes, Math.floor) }),
  }));
  const usual = maxBy(groups, (group) => group.count);
  const assumption = `${count} hosts of ${usual.cores} cores and ${usual.memory} for ${name}, because the file lists none`;
  // No hypervisor refuses to restart a VM for want of cores, so a cluster that is denser than the default stays so.
  const ratio = Math.ceil(demand.cores / ((cores * Math.max(1, count - 1)) / count));
  const isDenser = demand.cores > overcommit * cores;
  const zones = cluster.hosts.every(({ zone }) => zone) ? cluster.hosts.map(({ zone }) => zone!) : [];
  return {
    name: name.slice(0, MAX_NAME_LENGTH),
    at,
    summary: formatCountWithNoun(count, "host"),
    fields: {
      hosts: cluster.hosts[0]
        ? { value: groups[1] ? groups : count, origin: "" }
        : createAssumedValue(count, assumption),
      cores: { value: usual.cores, origin: "" },
      memory: usual.memory ? { value: usual.memory, origin: "" } : undefined,
      overcommit: isDenser
        ? createAssumedValue(
            ratio,
            `${name} may run ${ratio} vCPUs per core, since it already runs more than ${overcommit}`,
          )
        : createAssumedValue(overcommit, `a core carries ${overcommit} vCPUs`),
      ...(platform && buildPlatformScenarioFields(platform, {})),
    },
    isFixed: true,
    domains: buildZoneFailureDomains(zones),
  };
}

/** Assumes typical hosts that are large enough for every VM, and enough of them to lose one. */
function assumeHosts({ workloads }: InventoryCluster, overcommit: number): Resources[] {
  const demand = sumResources(workloads);
  const findSize = (key: keyof typeof TYPICAL_HOST): number =>
    Math.max(TYPICAL_HOST[key], 2 * maxBy(workloads, (vm) => vm[key])[key]);
  const host = { cores: findSize("cores"), memoryBytes: findSize("memoryBytes"), gpus: 0, storageBytes: 0 };
  const share = Math.max(demand.cores / overcommit / host.cores, demand.memoryBytes / host.memoryBytes);
  const mostApart = Math.max(0, ...countMembers(workloads).values());
  return range(Math.max(2, mostApart, Math.ceil(share / MAX_FILL)) + 1).map(() => host);
}
