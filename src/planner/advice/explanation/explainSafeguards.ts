import { flattenAndDropFalsy, joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import type { DataSafeguardSummary } from "../../../results/planSafeguardsSchema.js";
import { SELF_FENCING_LABEL } from "../../../study/design/summarizeSafeguards.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";

/** Names the safeguards of a design that the scenario does not describe, and that a cluster may lack; empty if none. */
export const formatAddedDataSafeguards = (safeguards: DataSafeguardSummary | undefined): string =>
  joinWithAnd((safeguards?.included ?? []).flatMap(({ added, text }) => (added ? text : [])));

/** Returns the notes on what the safeguards of a recommendation assume. */
export function explainDataSafeguardAssumptions({
  safeguards: { required, included },
  scenario,
}: PlanCandidate): string[] {
  if (!required) return [];
  return flattenAndDropFalsy(
    included.some(({ text }) => text === SELF_FENCING_LABEL) &&
      "Self-fencing means that the primary stops writing as soon as it loses quorum, as with a leader lease or DRBD quorum.",
    scenario.assumptions.some(({ preset }) => preset === "safeguards.promotion") &&
      `Failover to a running replica is assumed to take ${formatDuration(scenario.spec.takeover.law.mean)} on average${scenario.spec.takeover.start ? ", with the application's start" : ""}. Set --failover-time to change that.`,
    scenario.spec.backup.data.isSizeAssumed &&
      included.some(({ name }) => name !== "fencing") &&
      "Storage and backup are priced for 1 TB of data per service. Set --data-size to change that.",
  );
}
