import type { ClusterDesign } from "../../architectures/architecture.js";
import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { getPartitionServingRules } from "../../platforms/partitionServingRules.js";
import { getPlatform } from "../../platforms/registry.js";
import { requiresDataSafeguard } from "../../scenario/prices/dataSafeguardsSchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/**
 * Checks whether the nodes have fence devices: through `fencing:`, as part of their platform, or for a scheduler that
 * restarts their work.
 */
export function hasFenceDevices({ spec, platform, architecture }: Scenario): boolean {
  const { design } = createArchitectureTraitsLookup(architecture);
  if (spec.nodes < 2 || design.majorityDecides) return false;
  const rules = platform && getPartitionServingRules(platform.name, platform.settings, spec.nodes);
  return spec.fencing !== undefined || design.placesPods === true || rules?.usesFenceDevices === true;
}

/** Checks whether a design's nodes share a storage system: one that the scenario describes, or that failover assumes. */
export function usesSharedStorage(
  { spec, state, platform }: Scenario,
  { recoveryPoint }: Pick<ClusterDesign, "recoveryPoint">,
): boolean {
  if (state !== "stateful" || spec.nodes < 2 || spec.storage?.isOnNodes) return false;
  const { replicatesData, writtenEverywhere } = platform ? getPlatform(platform.name) : {};
  return spec.storage !== undefined || (recoveryPoint === "shared" && !replicatesData && !writtenEverywhere);
}

/**
 * Returns the quantities of the price items that safeguards need. Fence devices are paid for if `needs.safeguards` requires
 * them. A waiver of the storage saves its redundancy, but neither the disks nor a storage system that the scenario describes.
 * @param terabytes the size of one service's data.
 */
export function countDataSafeguardPurchases(
  scenario: Scenario,
  { buys, recoveryPoint }: Pick<ClusterDesign, "buys" | "recoveryPoint">,
  terabytes: number,
): Readonly<Record<string, number>> {
  const { spec, state, needs, platform } = scenario;
  const { storage } = spec;
  const isStateful = state === "stateful";
  const copies = platform && getPlatform(platform.name).writtenEverywhere ? spec.nodes : buys.dataCopies;
  const isWaived = needs?.safeguards?.waive?.includes("storage");
  const paysForStorage = usesSharedStorage(scenario, { recoveryPoint }) && (storage !== undefined || !isWaived);
  return {
    fencing:
      isStateful && requiresDataSafeguard(needs?.safeguards, "fencing") && hasFenceDevices(scenario) ? spec.nodes : 0,
    sharedStorage: paysForStorage ? (spec.storage?.count ?? 1) : 0,
    ...(isStateful && needs?.safeguards?.required === true && { dataStorage: terabytes * copies }),
    ...(isStateful &&
      storage?.isOnNodes && { dataStorage: (terabytes * copies * storage.units) / (storage.units - storage.survives) }),
  };
}
