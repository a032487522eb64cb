import type { InventoryCluster } from "../../../importers/inventory/inventoryTypes.js";
import { formatNumber } from "../../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../../input/format/wordingHelpers.js";
import type { PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { formatPercent } from "../../../input/units/fraction.js";
import { findQuorumOfHosts } from "../../../platforms/clusterRules/clusterSize.js";
import type { PlatformName } from "../../../platforms/registry.js";
import { describeResources } from "../../../study/stack/pools/poolNotes.js";
import type { HostPricing } from "./hostCosts.js";
import type { SizingRules } from "./offerHosts.js";
import type { PurchaseRequest, StorageLayout } from "./purchaseRequest.js";

/** Returns how a model of host stores data: as the request says, or else in the default way if it has disks. */
const createStorageRule =
  ({ storage }: PurchaseRequest, defaults: PresetDefaultsTracker): SizingRules["getStorage"] =>
  (model) => {
    if (storage) return storage === "shared" ? undefined : storage;
    return model?.storageBytes ? { width: defaults.count("storage", "hosts.dataCopies"), data: 1 } : undefined;
  };

/** Fills in the rules for the hosts of an inventory. Kubernetes reports what its nodes can allocate, and overcommits nothing. */
export function resolveInventoryRules(
  request: PurchaseRequest,
  platform: PlatformName | undefined,
  defaults: PresetDefaultsTracker,
): SizingRules {
  const isKubernetes = platform === "kubernetes";
  const isAllocatable = isKubernetes && request.models.length === 0;
  return {
    overcommit: request.overcommit ?? (isKubernetes ? 1 : defaults.count("overcommit", "hosts.overcommit")),
    hostOverhead: request.hostOverhead ?? (isAllocatable ? 0 : defaults.fraction("hostOverhead", "hosts.overhead")),
    maxUtilization: request.maxUtilization ?? defaults.fraction("maxUtilization", "hosts.maxUtilization"),
    threadsPerCore: Number(defaults.rawValue("hosts.threadsPerCore")),
    quorum: platform && findQuorumOfHosts(platform, {}),
    getStorage: createStorageRule(request, defaults),
  };
}

/** Returns a cluster whose workloads are as large as their measured use, in whole cores. The others are overcommitted. */
export const withMeasuredSizes = (cluster: InventoryCluster, overcommit: number): InventoryCluster => ({
  ...cluster,
  workloads: cluster.workloads.map((workload) => ({
    ...workload,
    cores: Math.max(0.01, Math.ceil(100 * (workload.usedCores ?? workload.cores / overcommit) - 1e-9) / 100),
    memoryBytes: workload.usedMemoryBytes ?? workload.memoryBytes,
  })),
});

const describeStorage = ({ width, data }: StorageLayout): string =>
  data > 1 ? `data in ${data}+${width - data} erasure coding` : `${width} ${width > 1 ? "copies" : "copy"} of the data`;

/** States the rules, each with the flag that changes it. */
export function describeRules(
  { overcommit, hostOverhead, maxUtilization }: SizingRules,
  { measuredUse }: PurchaseRequest,
  storage: StorageLayout | undefined,
  license: HostPricing["license"],
): string[] {
  const overhead =
    typeof hostOverhead === "number"
      ? formatPercent(hostOverhead)
      : joinWithAnd(describeResources({ cores: hostOverhead.cores, memory: hostOverhead.memoryBytes }));
  return flattenAndDropFalsy(
    measuredUse && "measured use where the file has it (--measured-use)",
    `${measuredUse ? "otherwise " : ""}${formatNumber(overcommit)} ${overcommit === 1 ? "vCPU" : "vCPUs"} per core (--overcommit)`,
    `${hostOverhead === 0 ? "no overhead" : `an overhead of ${overhead} on each host`} (--host-overhead)`,
    `at most ${formatPercent(maxUtilization)} in use after a loss (--max-utilization)`,
    storage && `${describeStorage(storage)} on the hosts, with room to rebuild (--storage)`,
    license?.per === "core" &&
      license.minCores > 0 &&
      `at least ${license.minCores} licensed cores per socket (--license)`,
  );
}
