import { bisect } from "../../math/bisection.js";
import { exp, expm1, log } from "../../math/maths.js";
import { logNormalSurvivalTail } from "../../math/special/distributions.js";
import { lnGamma } from "../../math/special/lnGamma.js";
import { compensatedSum as sum } from "../sum.js";

/** The maximum-likelihood fit of one family of distributions to a set of durations. */
export interface FittedLaw {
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
export const ENOUGH = 8;
/**
 * The 5% critical values of distance·√n when the parameters are fitted to the sample. A unit test checks that rate by
 * simulation.
 */
const CRITICAL = { exponential: 1.08, weibull: 0.87, lognormal: 0.89 };
/**
 * The log-likelihood that a second parameter must gain (likelihood-ratio test): half the 95% quantile of χ² with one
 * degree of freedom.
 */
const GAIN = 1.92;
const LN_ROOT_TWO_PI = 0.9189385332046728;

/** A distribution expressed as functions of the logarithm of a duration. */
interface Curve extends Pick<FittedLaw, "kind" | "mean" | "shape"> {
  logDensity(y: number): number;
  logSurvival(y: number): number;
}

/**
 * Fits distributions by maximum likelihood and returns them best first; none if no duration is complete.
 * @param censored durations that had not ended when last observed (right-censored).
 * @param step the positive resolution to which durations are rounded. A duration of 0 counts as a quarter of it, and
 * rounding does not count against a fit.
 */
export function fittedLaws(ended: readonly number[], unfinished: readonly number[], step: number): FittedLaw[] {
  if (ended.length === 0) return [];
  const over = ended.map((x) => log(x || step / 4));
  const going = unfinished.filter((x) => x > 0).map(log);
  const isEnough = ended.length >= ENOUGH;
  const curves = [
    { ...weibullOf(1, over, going), kind: "exponential" as const },
    ...(isEnough && new Set(over).size > 1
      ? [weibullOf(shapeOf(over, going), over, going), lognormalOf(over, going)]
      : []),
  ];
  const merit = ({ kind, logLikelihood }: FittedLaw) => logLikelihood + (kind === "exponential" ? GAIN : 0);
  return curves
    .map(({ logDensity, logSurvival, ...law }) => {
      const distance = distanceOf((x) => (x > 0 ? -expm1(logSurvival(log(x))) : 0), ended, unfinished, step);
      const logLikelihood = sum(over.map(logDensity)) + sum(going.map(logSurvival));
      const fits = isEnough ? distance * Math.sqrt(ended.length) <= CRITICAL[law.kind] : null;
      return { ...law, logLikelihood, distance, fits };
    })
    .sort((a, b) => merit(b) - merit(a));
}

function weibullOf(shape: number, over: readonly number[], going: readonly number[]): Curve {
  const logScale = log(sum([...over, ...going].map((y) => exp(shape * y))) / over.length) / shape;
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
function shapeOf(over: readonly number[], going: readonly number[]): number {
  const all = [...over, ...going];
  const centre = sum(over) / over.length;
  const isRising = (shape: number) => {
    const weights = all.map((y) => exp(shape * y));
    return 1 / shape + centre > sum(weights.map((weight, i) => weight * all[i]!)) / sum(weights);
  };
  return bisect([0.05, 25], (shape) => !isRising(shape), { isNarrow: (a, b) => b - a <= 1e-6 }).low;
}

/**
 * Fits a lognormal distribution by expectation-maximization: each censored value is replaced by its conditional moments
 * under the current fit.
 */
function lognormalOf(over: readonly number[], going: readonly number[]): Curve {
  const count = over.length + going.length;
  const [total, squares] = [sum(over), sum(over.map((y) => y * y))];
  const logBell = (z: number) => (-z * z) / 2 - LN_ROOT_TWO_PI;
  let [mu, sigma] = [total / over.length, 1];
  for (let round = 0; round < 500; round++) {
    let [first, second] = [total, squares];
    for (const y of going) {
      const beyond = sigma * exp(logBell((y - mu) / sigma) - logNormalSurvivalTail((y - mu) / sigma));
      first += mu + beyond;
      second += mu * mu + sigma * sigma + beyond * (y + mu);
    }
    mu = first / count;
    sigma = Math.min(5, Math.sqrt(Math.max(1e-4, second / count - mu * mu)));
  }
  return {
    kind: "lognormal",
    mean: exp(mu + (sigma * sigma) / 2),
    shape: sigma,
    logSurvival: (y) => logNormalSurvivalTail((y - mu) / sigma),
    logDensity: (y) => logBell((y - mu) / sigma) - log(sigma) - y,
  };
}

/**
 * Returns the Kolmogorov–Smirnov distance from the Kaplan–Meier estimate, which without censoring is the empirical
 * distribution function.
 */
function distanceOf(
  overBy: (x: number) => number,
  ended: readonly number[],
  unfinished: readonly number[],
  step: number,
): number {
  const all = [...ended.map((x) => ({ x, ends: true })), ...unfinished.map((x) => ({ x, ends: false }))];
  let [over, distance] = [0, 0];
  for (const [i, { x, ends }] of all.sort((a, b) => a.x - b.x).entries()) {
    if (!ends) continue;
    const before = over;
    over += (1 - over) / (all.length - i);
    distance = Math.max(distance, overBy(x - step / 2) - before, over - overBy(x + step / 2));
  }
  return distance;
}
