import type { DemandPatternSpec } from "../../cluster/workload/demandPatternSection.js";
import { DAY, HOUR, MONTH, YEAR } from "../../input/units/timeConstants.js";
import { compensatedSum } from "../../kernel/statistics/compensatedSum.js";

/**
 * Demand over time, as a share of the peak: `at` gives its value and `until` when it next changes. Times are seconds
 * from midnight at the start of a year.
 */
export interface DemandProfile {
  at(time: number): number;
  until(time: number): number;
  /** Returns the time until which each day repeats the previous one. */
  repeatsUntil(time: number): number;
  readonly mean: number;
  /** Returns the share of time in which demand exceeds a value. */
  shareAbove(demand: number): number;
}

/** The profile of constant demand. */
const CONSTANT_DEMAND: DemandProfile = {
  mean: 1,
  at: () => 1,
  until: () => Number.POSITIVE_INFINITY,
  repeatsUntil: () => Number.POSITIVE_INFINITY,
  shareAbove: (demand) => (demand < 1 ? 1 : 0),
};

/**
 * Builds the profile of an hourly and monthly pattern. The two factors are independent, so every combination of hour
 * and month is equally frequent.
 */
export function buildDemandProfile(pattern: DemandPatternSpec | undefined): DemandProfile {
  if (!pattern) return CONSTANT_DEMAND;
  const { hours, months } = pattern;
  const shares = hours.flatMap((hour) => months.map((month) => hour * month));
  const hasSeason = months.some((month) => month !== months[0]);
  const next = (time: number, length: number) => (Math.floor(time / length) + 1) * length;
  return {
    mean: compensatedSum(shares) / shares.length,
    at: (time) => hours[Math.floor((time % DAY) / HOUR)]! * months[Math.floor((time % YEAR) / MONTH)]!,
    repeatsUntil: (time) => (hasSeason ? next(time, MONTH) : Number.POSITIVE_INFINITY),
    until: (time) => Math.min(next(time, HOUR), next(time, MONTH)),
    shareAbove: (demand) => shares.filter((share) => share > demand).length / shares.length,
  };
}
