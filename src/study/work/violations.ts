import { YEAR } from "../../input/units/time.js";
import { exp } from "../../kernel/math/maths.js";
import { times } from "../../kernel/statistics/estimates.js";
import type { Interval } from "../../kernel/statistics/interval.js";
import { estimateEventRate } from "../../kernel/statistics/means/positiveTotal.js";
import { clopperPearson } from "../../kernel/statistics/shares/clopperPearson.js";
import { compensatedSum } from "../../kernel/statistics/sum.js";
import type { Sums } from "../../solvers/simulation/observers/account.js";

/** Counts the violations in a replication, and the whole steady-state years that have any. */
export class Violations {
  count = 0;
  years = 0;
  private last = -1;

  constructor(private readonly whole: number) {}

  /** Adds `count` consecutive violations between two times, in seconds since the end of the warm-up. */
  add(count: number, from: number, to = from): void {
    this.count += count;
    const first = Math.max(this.last + 1, Math.floor(from / YEAR));
    const last = Math.min(this.whole - 1, Math.floor(to / YEAR));
    if (last < first) return;
    this.years += last - first + 1;
    this.last = last;
  }
}

/** Estimates the violations per year from their counts per replication. */
export function perYear(counts: Float64Array, { horizon, level }: Sums): Interval {
  return times(estimateEventRate(counts, horizon, level), YEAR);
}

/**
 * Estimates the probability of a year without violations. If no whole year was observed, it assumes a Poisson process.
 */
export function yearWithout(counts: Float64Array, violated: Float64Array, sums: Sums): Interval {
  const years = counts.length * Math.floor(sums.horizon / YEAR);
  if (years > 0) return clopperPearson(years - compensatedSum(violated), years, sums.level);
  const { mean, low, high, level } = perYear(counts, sums);
  return { mean: mean === null ? null : exp(-mean), low: exp(-high), high: exp(-low), level };
}
