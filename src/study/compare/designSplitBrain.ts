import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import type { DesignSplitBrain } from "../../results/comparisonResultSchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findSplitBrainRisk } from "../../scenario/safeguards/splitBrain.js";
import { listNetworkCuts } from "../design/partitionClients.js";
import { type ComparedScenario, isCluster } from "./comparedScenario.js";

/** Says how a design, or any cluster of a stack, is open to split brain; undefined if it is not. */
export function describeSplitBrain(query: ComparedScenario): DesignSplitBrain | undefined {
  const clusters = isCluster(query) ? [query] : query.clusters.flatMap((cluster) => cluster ?? []);
  const open = clusters.map(({ scenario }) => scenario).filter(findSplitBrainRisk);
  if (open.length === 0) return undefined;
  const isPreventable = open.every((one) => findSplitBrainRisk(one)!.isPreventable && !one.hasUsualSafeguards);
  return {
    lacks: isPreventable ? unique(open.flatMap(listMissingSafeguards)) : [],
    isCounted: open.every(({ spec }) => listNetworkCuts(spec).length > 0),
  };
}

/** A platform has its own quorum. Nodes that all accept writes need a majority for each, since fencing comes too late. */
function listMissingSafeguards({ spec, platform, architecture }: Scenario): DesignSplitBrain["lacks"] {
  const { sharesLoad } = createArchitectureTraitsLookup(architecture).design;
  const lacksQuorum = !spec.quorum && !platform;
  if (sharesLoad) return [lacksQuorum ? "quorum" : "majority-writes"];
  return flattenAndDropFalsy<"quorum" | "fencing">(lacksQuorum && "quorum", "fencing");
}
