import { createArchitectureTraitsLookup } from "../../../architectures/registry.js";
import { advice, flag, type Message, say } from "../../../input/format/messages/message.js";
import { type Estimate, exactEstimate } from "../../../kernel/statistics/estimateArithmetic.js";
import { getPartitionServingRules } from "../../../platforms/partitionServingRules.js";
import { requiresDataSafeguard } from "../../../scenario/prices/dataSafeguardsSchema.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import { EVERY_NODE_WRITES, findSplitBrainRisk } from "../../../scenario/safeguards/splitBrain.js";

/** The suffix of every reason for rejecting an unsafe design. */
const WAIVER_HINT = advice` (${flag("--waive", "fencing")} accepts that risk)`;

/**
 * Explains why a design that has all the safeguards it can have must still not be recommended. Returns undefined if it
 * is safe.
 */
export function explainSplitBrainRejection(scenario: Scenario): Message | undefined {
  if (!requiresDataSafeguard(scenario.needs?.safeguards, "fencing")) return undefined;
  // An application cannot be assumed to work with majority writes, unless its platform has them.
  const why = scenario.spec.quorum?.commits
    ? EVERY_NODE_WRITES
    : (findSplitBrainRisk(scenario)?.why ?? explainTiedVotes(scenario));
  return why && say`${why}${WAIVER_HINT}`;
}

/** Two votes without a third survive no loss, which `check` reports as an error (even-voters). */
function explainTiedVotes({ spec: { nodes, quorum }, platform, architecture }: Scenario): string | undefined {
  const { design } = createArchitectureTraitsLookup(architecture);
  if (nodes !== 2 || quorum?.witness || quorum?.votes || quorum?.tieBreaker !== undefined) return undefined;
  const { twoNode, autoTieBreaker } = quorum?.votequorum ?? {};
  const counts = quorum
    ? ["majority", "votequorum"].includes(quorum.policy) && !twoNode && autoTieBreaker === undefined
    : platform && getPartitionServingRules(platform.name, platform.settings, nodes).decidedBy === "majority";
  return design.majorityDecides || counts
    ? "a quorum of two votes survives no failure, and there is no site for a witness"
    : undefined;
}

/**
 * Returns a design's rate of split-brain incidents. If fencing is required and a simulation observed none, the rate is
 * 0 rather than a confidence bound that would leave an RPO inconclusive.
 */
export function zeroUnseenSplitBrainIfFenced(scenario: Scenario, observed: Estimate): Estimate {
  const isPrevented = requiresDataSafeguard(scenario.needs?.safeguards, "fencing");
  return isPrevented && !observed.mean ? exactEstimate(0) : observed;
}
