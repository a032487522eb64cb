import type { DataLossCause } from "../../cluster/disruption/dataLossCauses.js";
import { formatDuration } from "../../input/units/duration.js";
import type { DataLossByCause } from "../../objectives/objectiveResultSchemas.js";
import type { RunResult } from "../../results/runResult.js";

export const DATA_LOSS_CAUSE_LABELS: Readonly<Record<DataLossCause, string>> = {
  storage: "with what kept it",
  takeover: "by a takeover",
  corruption: "by corruption",
  everything: "with its backup too",
  interruption: "by an interruption",
  alone: "written without a standby",
};

export const DATA_RECOVERY_SOURCE_LABELS: Readonly<Record<DataLossByCause["from"], string>> = {
  copy: "the copy that takes over lags behind",
  backup: "back to the last backup",
  logs: "back to the last log shipped",
  snapshot: "back to the last snapshot",
  checkpoint: "back to the last checkpoint",
  nothing: "nothing is left to recover from",
};

/** Formats an amount of lost data as a duration. Null means all data. */
export const formatDataLoss = (seconds: number | null): string =>
  seconds === null ? "all data" : formatDuration(seconds);

/**
 * Formats the most data that a cause can lose, separating automatic recovery from an operator's promotion of an older
 * copy.
 */
export const formatMaxDataLossOfCause = ({ longest, longestByItself }: DataLossByCause): string =>
  longestByItself === undefined
    ? formatDataLoss(longest)
    : `${formatDataLoss(longestByItself)}, or ${formatDataLoss(longest)} if a person promotes an older copy`;

/** Describes the most data that an incident can lose, and its cause. Returns undefined if nothing loses data. */
export function describeWorstDataLoss({ rpo }: RunResult): string | undefined {
  const rpos = rpo ? [rpo, ...Object.values(rpo.byClass ?? {})] : [];
  const causes = rpos.flatMap((entry) => Object.entries(entry.causes) as [DataLossCause, DataLossByCause][]);
  if (causes.length === 0) return undefined;
  const maxLoss = ({ longest }: DataLossByCause) => longest ?? Number.POSITIVE_INFINITY;
  const [cause, worst] = causes.reduce((largest, entry) => (maxLoss(entry[1]) > maxLoss(largest[1]) ? entry : largest));
  const { from, longest, longestByItself } = worst;
  if (longestByItself !== undefined)
    return `${formatDataLoss(longestByItself)} at worst ${DATA_LOSS_CAUSE_LABELS[cause]}, ${formatDataLoss(longest)} if a person promotes an older copy`;
  return `${formatDataLoss(longest)} at worst, ${DATA_LOSS_CAUSE_LABELS[cause]}: ${DATA_RECOVERY_SOURCE_LABELS[from]}`;
}

/**
 * Describes the worst data loss of a design for a table cell, which needs a text even if the result lists no cause of
 * loss.
 */
export function formatWorstDataLossCell(result: RunResult): string {
  if (result.warnings.some(({ code }) => code === "no-copy")) return "all data, if a disk is lost: there is no copy";
  const mayDiverge = (result.splitBrain.incidentsPerYear.mean ?? 0) > 0;
  return (
    describeWorstDataLoss(result) ??
    (mayDiverge ? "the writes of one side, after a split brain" : "none in the modeled failures")
  );
}
