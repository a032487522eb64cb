import { sum } from "../../kernel/collections.js";
import { sumSquaredDeviations } from "../../kernel/statistics/compensatedSum.js";
import { type Solver, usesSimulation } from "../../metrics/solverMetricsResult.js";

/** One unavailability, read several times: at each resolution of a solver, the finest first, or in each replication. */
export type Readings = readonly number[];

/** The unavailability per service of one variant of a scenario, in a form that gives the error of a comparison. */
export interface DowntimeReadings {
  readonly method: Solver;
  readonly total: Readings;
  /** An error of the total that its readings share, and so do not show. */
  readonly hiddenError?: number;
  /** Each divides the total among causes. Only the causes of one method are comparable. */
  readonly breakdowns: readonly ReadonlyMap<string, Readings>[];
}

/** A value that is off by `error` at most, for all practical purposes. */
export interface BoundedValue {
  readonly value: number;
  readonly error: number;
}

/** The error of a simulation, in standard errors. Downtime is skewed, and many figures are tested. */
export const STANDARD_ERRORS = 3;
/** Fewer replications say too little about their variance. */
export const MIN_REPLICATIONS = 8;
/** The least relative error of a factor from episodes, whose resolutions can agree by chance. */
const MIN_EPISODE_ERROR = 0.002;
/** A change is reported if its error is within this share. That leaves room for rounding within a promise of 20%. */
const MAX_RELATIVE_ERROR = 0.15;

/** Returns the best estimate from some readings, with its error. */
export function summarizeReadings(method: Solver, readings: Readings): BoundedValue {
  const { length: count, 0: first = 0 } = readings;
  if (!usesSimulation(method))
    return { value: first, error: sum(readings.map((reading) => Math.abs(reading - first))) };
  const value = sum(readings) / count;
  if (count < MIN_REPLICATIONS) return { value, error: Number.POSITIVE_INFINITY };
  return { value, error: STANDARD_ERRORS * Math.sqrt(sumSquaredDeviations(value, readings) / (count - 1) / count) };
}

/**
 * Estimates the factor between two unavailabilities. Readings by one method are paired, by resolution or by common random
 * numbers, so that the error that they share cancels (the delta method for a ratio).
 */
export function estimateFactor(
  base: Omit<DowntimeReadings, "breakdowns">,
  varied: Omit<DowntimeReadings, "breakdowns">,
): BoundedValue {
  const [before, after] = [base, varied].map(({ method, total }) => summarizeReadings(method, total));
  const value = after.value / before.value;
  const hidden = Math.max(varied.hiddenError ?? 0, value * (base.hiddenError ?? 0));
  if (base.method !== varied.method || base.total.length !== varied.total.length)
    return { value, error: (hidden + after.error + value * before.error) / before.value };
  const residuals = varied.total.map((reading, i) => reading - value * base.total[i]);
  const shown = summarizeReadings(base.method, residuals).error;
  const least = base.method === "episodes" ? MIN_EPISODE_ERROR * value : 0;
  return { value, error: least + Math.sqrt(hidden * hidden + shown * shown) / before.value };
}

/** Whether the rise or fall that a factor stands for is known well enough to report. */
export const isReportable = ({ value, error }: BoundedValue): boolean =>
  error <= MAX_RELATIVE_ERROR * Math.abs(value - 1);
