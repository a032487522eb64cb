import type { LossCause } from "../../cluster/disruption/dataLoss.js";
import { formatDuration } from "../../input/units/duration.js";
import type { LossByCause } from "../../objectives/results.js";
import type { Result } from "../../results/result.js";

export const CAUSES: Readonly<Record<LossCause, string>> = {
  storage: "with what kept it",
  takeover: "by a takeover",
  corruption: "by corruption",
  everything: "with its backup too",
  interruption: "by an interruption",
  alone: "written without a standby",
};

export const COPIES: Readonly<Record<LossByCause["from"], string>> = {
  copy: "the copy that takes over lags behind",
  backup: "back to the last backup",
  logs: "back to the last log shipped",
  snapshot: "back to the last snapshot",
  checkpoint: "back to the last checkpoint",
  nothing: "nothing is left to recover from",
};

/** Formats an amount of lost data as a duration. Null means all data. */
export const lost = (seconds: number | null): string => (seconds === null ? "all data" : formatDuration(seconds));

/**
 * Formats the most data that a cause can lose, separating automatic recovery from an operator's promotion of an older
 * copy.
 */
export const lostBy = ({ longest, longestByItself }: LossByCause): string =>
  longestByItself === undefined
    ? lost(longest)
    : `${lost(longestByItself)}, or ${lost(longest)} if a person promotes an older copy`;

/** Describes the most data that an incident can lose, and its cause. Returns undefined if nothing loses data. */
export function worstLoss({ rpo }: Result): string | undefined {
  const judged = rpo ? [rpo, ...Object.values(rpo.byClass ?? {})] : [];
  const causes = judged.flatMap((one) => Object.entries(one.causes) as [LossCause, LossByCause][]);
  if (causes.length === 0) return undefined;
  const most = ({ longest }: LossByCause) => longest ?? Number.POSITIVE_INFINITY;
  const [cause, worst] = causes.reduce((dearest, one) => (most(one[1]) > most(dearest[1]) ? one : dearest));
  const { from, longest, longestByItself } = worst;
  if (longestByItself !== undefined)
    return `${lost(longestByItself)} at worst ${CAUSES[cause]}, ${lost(longest)} if a person promotes an older copy`;
  return `${lost(longest)} at worst, ${CAUSES[cause]}: ${COPIES[from]}`;
}

/** Describes the worst data loss of a design for a table cell, which needs a text even if the result lists no cause of loss. */
export function describeDataLoss(result: Result): string {
  if (result.warnings.some(({ code }) => code === "no-copy")) return "all data, if a disk is lost: there is no copy";
  const mayDiverge = (result.splitBrain.incidentsPerYear.mean ?? 0) > 0;
  return (
    worstLoss(result) ?? (mayDiverge ? "the writes of one side, after a split brain" : "none in the modeled failures")
  );
}
