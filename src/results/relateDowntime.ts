import type { Estimate } from "../kernel/statistics/estimateArithmetic.js";
import type { StackComparisonResult } from "./comparisonResultSchema.js";
import type { ComparedDesign } from "./comparisonRows.js";
import { getServiceDowntime } from "./namedRunResults.js";
import { subtractResults } from "./resultDifferences.js";

/** Two downtimes or costs that differ by less than this share count as the same. */
export const NEGLIGIBLE_SHARE = 0.01;
/** A solver establishes far smaller differences than a simulation does. Below this share, they are no reason to choose a design. */
const NEGLIGIBLE_SOLVED_SHARE = 0.05;
/** Downtimes match if the whole confidence interval of their difference is within this share (an equivalence test). */
const EQUIVALENCE_MARGIN = 0.1;

/** How one design's downtime relates to another's. "unclear": neither a difference nor a match is established. */
export type DowntimeRelation = "less" | "more" | "matches" | "unclear";

/** Says whether a design has significantly less or more downtime than another. */
export function relateDowntime(
  comparison: StackComparisonResult,
  design: ComparedDesign,
  other: ComparedDesign,
): DowntimeRelation {
  const { mean, low, high } = subtractDowntime(comparison, design, other);
  const scale = Math.min(getServiceDowntime(design).mean ?? 0, getServiceDowntime(other).mean ?? 0);
  const negligible = [design, other].every(isSolvedCluster) ? NEGLIGIBLE_SOLVED_SHARE : NEGLIGIBLE_SHARE;
  const isNegligible = mean !== null && Math.abs(mean) < negligible * scale;
  if (!isNegligible && high < 0) return "less";
  if (!isNegligible && low > 0) return "more";
  return Math.max(-low, high) <= EQUIVALENCE_MARGIN * scale ? "matches" : "unclear";
}

const isSolvedCluster = ({ method, services }: ComparedDesign): boolean => method === "exact" && !services;

/**
 * Returns one design's downtime minus another's. The result has paired differences only from the first design. Other
 * pairs of clusters are treated as independent, which is conservative, and so is a design without an observed outage.
 */
function subtractDowntime(
  { differences }: StackComparisonResult,
  design: ComparedDesign,
  other: ComparedDesign,
): Estimate {
  const [a, b] = [getServiceDowntime(design), getServiceDowntime(other)];
  const [i, j] = [design.purchase.design, other.purchase.design];
  const paired = i * j === 0 && a.mean !== null && b.mean !== null && differences[i + j - 1]?.downtimePerYear;
  if (!paired) return subtractResults(design, other, "downtimePerYear");
  return j === 0 ? paired : { ...paired, mean: paired.mean && -paired.mean, low: -paired.high, high: -paired.low };
}
