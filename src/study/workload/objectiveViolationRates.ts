import { YEAR } from "../../input/units/timeConstants.js";
import { exp } from "../../kernel/math/deterministicMath.js";
import { compensatedSum } from "../../kernel/statistics/compensatedSum.js";
import type { ConfidenceInterval } from "../../kernel/statistics/confidenceInterval.js";
import { scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { estimateEventRate } from "../../kernel/statistics/means/compoundPoissonInterval.js";
import { clopperPearsonInterval } from "../../kernel/statistics/proportions/clopperPearson.js";
import type { WorkloadTrackerSums } from "../../solvers/simulation/observers/workProgressTracker.js";

/** Counts the violations in a replication, and the whole steady-state years that have any. */
export class WorkloadViolationCounter {
  count = 0;
  years = 0;
  private lastYear = -1;

  constructor(private readonly wholeYears: number) {}

  /** Adds `count` consecutive violations between two times, in seconds since the end of the warm-up. */
  add(count: number, from: number, to = from): void {
    this.count += count;
    const first = Math.max(this.lastYear + 1, Math.floor(from / YEAR));
    const last = Math.min(this.wholeYears - 1, Math.floor(to / YEAR));
    if (last < first) return;
    this.years += last - first + 1;
    this.lastYear = last;
  }
}

/** Estimates the violations per year from their counts per replication. */
export function estimateViolationsPerYear(
  counts: Float64Array,
  { horizon, level }: WorkloadTrackerSums,
): ConfidenceInterval {
  return scaleEstimate(estimateEventRate(counts, horizon, level), YEAR);
}

/**
 * Estimates the probability of a year without violations. If no whole year was observed, it assumes a Poisson process.
 */
export function estimateViolationFreeYearChance(
  counts: Float64Array,
  violated: Float64Array,
  columns: WorkloadTrackerSums,
): ConfidenceInterval {
  const years = counts.length * Math.floor(columns.horizon / YEAR);
  if (years > 0) return clopperPearsonInterval(years - compensatedSum(violated), years, columns.level);
  const { mean, low, high, level } = estimateViolationsPerYear(counts, columns);
  return { mean: mean === null ? null : exp(-mean), low: exp(-high), high: exp(-low), level };
}
