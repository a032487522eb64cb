import { bisect } from "../../math/bisection.js";
import { exp, expm1, log } from "../../math/deterministicMath.js";
import { lnNormalSurvival } from "../../math/special/cdfsAndQuantiles.js";
import { lnGamma } from "../../math/special/lnGamma.js";
import { compensatedSum as sum } from "../compensatedSum.js";

/** The maximum-likelihood fit of one family of distributions to a set of durations. */
export interface FittedDistribution {
  readonly kind: "exponential" | "weibull" | "lognormal";
  readonly mean: number;
  /** The Weibull shape or the lognormal sigma; 1 for an exponential distribution. */
  readonly shape: number;
  readonly logLikelihood: number;
  /**
   * The Kolmogorov–Smirnov distance: the largest difference between the fitted and the empirical distribution function.
   */
  readonly distance: number;
  /** False if the goodness-of-fit test rejects this family at the 5% level; null if there are too few durations. */
  readonly fits: boolean | null;
}

/** With fewer durations than this, only the mean is reported. */
export const MIN_FIT_SAMPLE_SIZE = 8;
/**
 * The 5% critical values of distance·√n when the parameters are fitted to the sample. A unit test checks that rate by
 * simulation.
 */
const KS_CRITICAL_VALUES = { exponential: 1.08, weibull: 0.87, lognormal: 0.89 };
/**
 * The log-likelihood that a second parameter must gain (likelihood-ratio test): half the 95% quantile of χ² with one
 * degree of freedom.
 */
const MIN_LIKELIHOOD_GAIN = 1.92;
const LN_ROOT_TWO_PI = 0.9189385332046728;

/** A distribution expressed as functions of the logarithm of a duration. */
interface Curve extends Pick<FittedDistribution, "kind" | "mean" | "shape"> {
  logDensity(y: number): number;
  logSurvival(y: number): number;
}

/**
 * Fits distributions by maximum likelihood and returns them best first; none if no duration is complete.
 * @param censored durations that had not ended when last observed (right-censored).
 * @param step the positive resolution to which durations are rounded. A duration of 0 counts as a quarter of it, and
 * rounding does not count against a fit.
 */
export function fitDistributions(
  complete: readonly number[],
  censored: readonly number[],
  step: number,
): FittedDistribution[] {
  if (complete.length === 0) return [];
  const logs = complete.map((x) => log(x || step / 4));
  const censoredLogs = censored.filter((x) => x > 0).map(log);
  const isEnough = complete.length >= MIN_FIT_SAMPLE_SIZE;
  const curves = [
    { ...fitWeibull(1, logs, censoredLogs), kind: "exponential" as const },
    ...(isEnough && new Set(logs).size > 1
      ? [fitWeibull(fitWeibullShape(logs, censoredLogs), logs, censoredLogs), fitLognormal(logs, censoredLogs)]
      : []),
  ];
  const score = ({ kind, logLikelihood }: FittedDistribution) =>
    logLikelihood + (kind === "exponential" ? MIN_LIKELIHOOD_GAIN : 0);
  return curves
    .map(({ logDensity, logSurvival, ...distribution }) => {
      const distance = ksDistance((x) => (x > 0 ? -expm1(logSurvival(log(x))) : 0), complete, censored, step);
      const logLikelihood = sum(logs.map(logDensity)) + sum(censoredLogs.map(logSurvival));
      const fits = isEnough ? distance * Math.sqrt(complete.length) <= KS_CRITICAL_VALUES[distribution.kind] : null;
      return { ...distribution, logLikelihood, distance, fits };
    })
    .sort((a, b) => score(b) - score(a));
}

function fitWeibull(shape: number, logs: readonly number[], censoredLogs: readonly number[]): Curve {
  const logScale = log(sum([...logs, ...censoredLogs].map((y) => exp(shape * y))) / logs.length) / shape;
  const logSurvival = (y: number) => -exp(shape * (y - logScale));
  return {
    kind: "weibull",
    mean: exp(logScale + lnGamma(1 + 1 / shape)),
    shape,
    logSurvival,
    logDensity: (y) => log(shape) + shape * (y - logScale) - y + logSurvival(y),
  };
}

/**
 * Finds the maximum-likelihood Weibull shape by bisection. Up to the largest shape tried, no power of a duration in
 * seconds overflows.
 */
function fitWeibullShape(logs: readonly number[], censoredLogs: readonly number[]): number {
  const all = [...logs, ...censoredLogs];
  const center = sum(logs) / logs.length;
  const isRising = (shape: number) => {
    const weights = all.map((y) => exp(shape * y));
    return 1 / shape + center > sum(weights.map((weight, i) => weight * all[i]!)) / sum(weights);
  };
  return bisect([0.05, 25], (shape) => !isRising(shape), { isNarrow: (a, b) => b - a <= 1e-6 }).low;
}

/**
 * Fits a lognormal distribution by expectation-maximization: each censored value is replaced by its conditional moments
 * under the current fit.
 */
function fitLognormal(logs: readonly number[], censoredLogs: readonly number[]): Curve {
  const count = logs.length + censoredLogs.length;
  const total = sum(logs);
  const squares = sum(logs.map((y) => y * y));
  const logPdf = (z: number) => (-z * z) / 2 - LN_ROOT_TWO_PI;
  let mu = total / logs.length;
  let sigma = 1;
  for (let round = 0; round < 500; round++) {
    let first = total;
    let second = squares;
    for (const y of censoredLogs) {
      const excess = sigma * exp(logPdf((y - mu) / sigma) - lnNormalSurvival((y - mu) / sigma));
      first += mu + excess;
      second += mu * mu + sigma * sigma + excess * (y + mu);
    }
    mu = first / count;
    sigma = Math.min(5, Math.sqrt(Math.max(1e-4, second / count - mu * mu)));
  }
  return {
    kind: "lognormal",
    mean: exp(mu + (sigma * sigma) / 2),
    shape: sigma,
    logSurvival: (y) => lnNormalSurvival((y - mu) / sigma),
    logDensity: (y) => logPdf((y - mu) / sigma) - log(sigma) - y,
  };
}

/**
 * Returns the Kolmogorov–Smirnov distance from the Kaplan–Meier estimate, which without censoring is the empirical
 * distribution function.
 */
function ksDistance(
  cdf: (x: number) => number,
  complete: readonly number[],
  censored: readonly number[],
  step: number,
): number {
  const all = [...complete.map((x) => ({ x, isComplete: true })), ...censored.map((x) => ({ x, isComplete: false }))];
  let empirical = 0;
  let distance = 0;
  for (const [i, { x, isComplete }] of all.sort((a, b) => a.x - b.x).entries()) {
    if (!isComplete) continue;
    const before = empirical;
    empirical += (1 - empirical) / (all.length - i);
    distance = Math.max(distance, cdf(x - step / 2) - before, empirical - cdf(x + step / 2));
  }
  return distance;
}
