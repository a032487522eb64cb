import { exp } from "../kernel/math/deterministicMath.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import type { ObjectiveVerdict } from "./objectiveResultSchemas.js";

/**
 * Judges an estimate against an upper limit. The verdict is inconclusive if its confidence interval contains the limit.
 */
export function judgeAgainstUpperLimit(estimate: ConfidenceInterval, max: number): ObjectiveVerdict {
  if (estimate.high <= max) return "met";
  return estimate.low > max ? "missed" : "inconclusive";
}

/** Judges an estimate against a lower limit. The verdict is inconclusive if its confidence interval contains the limit. */
export function judgeAgainstLowerLimit(estimate: ConfidenceInterval, min: number): ObjectiveVerdict {
  if (estimate.low >= min) return "met";
  return estimate.high < min ? "missed" : "inconclusive";
}

/** Combines verdicts: missed if any is missed, met if all are met, and inconclusive otherwise. */
export function combineVerdicts(verdicts: readonly ObjectiveVerdict[]): ObjectiveVerdict {
  if (verdicts.includes("missed")) return "missed";
  return verdicts.includes("inconclusive") ? "inconclusive" : "met";
}

/**
 * How often an RTO or RPO must be met: in a fraction of disruptions or, with `years`, in a fraction of years. Note that
 * ignoring an event that occurs once in twenty years still complies in nineteen of them.
 */
export type RtoRpoComplianceTarget = number | { readonly years: number };

/** Returns the required fraction, whether of disruptions or of years. */
export const getRequiredComplianceShare = (compliance: RtoRpoComplianceTarget): number =>
  typeof compliance === "number" ? compliance : compliance.years;

export const UNKNOWN_FRACTION_INTERVAL: ConfidenceInterval = { mean: null, low: 0, high: 1, level: 1 };

/** Returns the probability of a year without an incident, for Poisson incidents at this annual rate. */
export function incidentFreeYearProbability({ mean, low, high, level }: ConfidenceInterval): ConfidenceInterval {
  return { mean: mean === null ? null : exp(-mean), low: exp(-high), high: exp(-low), level };
}

/** The options that apply to all objectives. */
export interface ObjectiveComplianceOptions {
  readonly compliance: RtoRpoComplianceTarget;
}

/** A sentence on how an objective is missed; `unclear` if the verdict is inconclusive. */
export interface ObjectiveShortfall {
  readonly text: string;
  readonly unclear?: boolean;
  /** The warning that makes it inconclusive, for a sentence that has already given the verdict. */
  readonly doubt?: string;
  /** True if it is inconclusive for lack of measurements, which more simulation cannot make up for. */
  readonly hasFewObservations?: boolean;
  /** True if it is inconclusive although its estimate is precise and meets the target. */
  readonly isProbablyMet?: boolean;
}

/**
 * Computes the fraction of disruptions without a violation from the rates of both; null if there are no disruptions.
 */
export function computeComplianceShare(
  violations: ConfidenceInterval,
  disruptions: ConfidenceInterval,
): ConfidenceInterval | null {
  if (disruptions.high === 0) return null;
  const complement = (rate: number, of: number) => (rate === 0 ? 1 : Math.max(0, 1 - rate / of));
  const mean = violations.mean === null || !disruptions.mean ? null : complement(violations.mean, disruptions.mean);
  const level = Math.min(violations.level, disruptions.level);
  return {
    mean,
    low: complement(violations.high, disruptions.low),
    high: complement(violations.low, disruptions.high),
    level,
  };
}

/** The share of incidents that a time covers if the targets ask for a share of years. */
export const DEFAULT_RECOVERY_SHARE = 0.9;

export const getIncidentShare = (compliance: RtoRpoComplianceTarget): number =>
  typeof compliance === "number" ? compliance : DEFAULT_RECOVERY_SHARE;
