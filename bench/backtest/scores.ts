import { normalQuantile } from "../../src/kernel/math/special/cdfsAndQuantiles.js";

/** A forecast of downtime in hours a year: its central value and its range. */
export interface Prediction {
  readonly center: number;
  readonly low: number;
  readonly high: number;
}

/** A forecast and the downtime that was recorded, in hours a year. */
export interface Outcome extends Prediction {
  readonly record: number;
}

export interface Score {
  readonly cases: number;
  /** Records inside the range, below it and above it. */
  readonly inside: number;
  readonly below: number;
  readonly above: number;
  /** Median of the factor between record and central value, whichever is larger. */
  readonly medianError: number;
  /** Mean interval score on the log scale; lower is better. */
  readonly intervalScore: number;
}

/** Hours a year added before taking logarithms, so that a record without an outage has one. */
const OFFSET_HOURS = 0.1;

const toLog = (hours: number): number => Math.log(hours + OFFSET_HOURS);
const fromLog = (value: number): number => Math.max(0, Math.exp(value) - OFFSET_HOURS);
const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

/** The middle value, or the mean of the two middle ones. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[(sorted.length - 1) >> 1]! + sorted[sorted.length >> 1]!) / 2;
}

/** The factor between record and central value, at least 1. Infinite if only one of them is zero. */
export const computeErrorFactor = ({ center, record }: Pair): number =>
  center === record ? 1 : Math.max(center / record, record / center);

/**
 * The interval score on the log scale: the width of the range, plus 2/α times the distance by which it misses the record.
 * It is a proper score for a central range of probability `level` = 1 − α: neither widening nor narrowing a correct range improves it.
 */
export function computeIntervalScore({ low, high, record }: Outcome, level: number): number {
  const miss = Math.max(0, toLog(low) - toLog(record), toLog(record) - toLog(high));
  return toLog(high) - toLog(low) + (2 / (1 - level)) * miss;
}

/** Scores forecasts whose ranges claim to hold the record with probability `level`. */
export function scoreOutcomes(outcomes: readonly Outcome[], level: number): Score {
  const below = outcomes.filter(({ record, low }) => record < low).length;
  const above = outcomes.filter(({ record, high }) => record > high).length;
  return {
    cases: outcomes.length,
    inside: outcomes.length - below - above,
    below,
    above,
    medianError: median(outcomes.map(computeErrorFactor)),
    intervalScore: mean(outcomes.map((outcome) => computeIntervalScore(outcome, level))),
  };
}

/** A point forecast and its record. */
export type Pair = Pick<Outcome, "center" | "record">;

/**
 * Corrects a point forecast by the errors of `training`: shifts it by their median and gives it a lognormal range with their standard
 * deviation. If every point forecast is the same, the result is the naive constant forecast.
 */
function calibrate({ center, record }: Pair, training: readonly Pair[], level: number): Outcome {
  const errors = training.map((pair) => toLog(pair.record) - toLog(pair.center));
  const average = mean(errors);
  const sigma = Math.sqrt(errors.reduce((sum, error) => sum + (error - average) ** 2, 0) / (errors.length - 1));
  const middle = toLog(center) + median(errors);
  const halfWidth = normalQuantile((1 + level) / 2) * sigma;
  return { record, center: fromLog(middle), low: fromLog(middle - halfWidth), high: fromLog(middle + halfWidth) };
}

/** Calibrates each forecast on the training cases of all other services (leave-one-out). */
export const calibrateOnOthers = <Case extends Pair & { readonly service: string }>(
  cases: readonly Case[],
  training: readonly Case[],
  level: number,
): Outcome[] =>
  cases.map((one) =>
    calibrate(
      one,
      training.filter(({ service }) => service !== one.service),
      level,
    ),
  );
