import { bisect, geometricMean } from "../math/bisection.js";
import { laplaceSecondOrderRemainder } from "../math/partialMeanAndLaplaceRemainder.js";
import type { Distribution } from "./distribution.js";
import { fitPhaseTypeToMoments, type PhaseType } from "./phaseType.js";

/**
 * Fits a small phase-type distribution that has the same mean and, as far as possible, the same Laplace transform at
 * the rates s, t > 0, so that competing events at those rates are equally likely to occur first. Uses two phases if
 * they can match both rates. Otherwise, as for nearly deterministic durations, uses at most `max` phases in series and
 * matches only s.
 */
export function fitPhaseTypeToLaplaceTransform(
  distribution: Distribution,
  [s, t]: readonly [number, number],
  max: number,
): PhaseType {
  return fitTwoPhases(distribution, s, t) ?? fitAtOneRate(distribution, s, max);
}

/**
 * Every two-phase distribution is two phases in series of which the first may be skipped, with E[e^−sX] = (1 + ns)/(1 +
 * (n + m)s + ds²). Matching the transform at s and t gives two linear equations in n and d, written in terms of the
 * remainder beyond 1 − ms to avoid cancellation. Returns null if no such phases exist.
 */
function fitTwoPhases(distribution: Distribution, s: number, t: number): PhaseType | null {
  const { mean } = distribution;
  const equation = (rate: number) => {
    const remainder = laplaceSecondOrderRemainder(distribution, rate);
    const value = 1 - rate * (mean - rate * remainder);
    return [mean - rate * remainder, -value, remainder * (1 + mean * rate) - mean * mean] as const;
  };
  const [a, b, c] = equation(s);
  const [p, q, r] = equation(t);
  const n = (c * q - b * r) / (a * q - b * p);
  const d = (a * r - c * p) / (a * q - b * p);
  const half = (n + mean) / 2;
  const root = Math.sqrt(half * half - d);
  const slow = half + root;
  const fast = half - root;
  const skipped = n / slow;
  if (!(fast > 0 && skipped >= 0 && skipped <= 1)) return null;
  return { start: [1 - skipped, skipped], rates: [1 / slow, 1 / fast], next: [1, -1] };
}

/** Upper end of the bisection over the squared coefficient of variation. */
const MAX_CV_SQUARED = 1e6;
const BISECTION_STEPS = 60;

/** Returns a two-moment fit whose variance is chosen to match the Laplace transform at `rate`. */
function fitAtOneRate(distribution: Distribution, rate: number, max: number): PhaseType {
  const { mean } = distribution;
  const target = laplaceSecondOrderRemainder(distribution, rate);
  const fitPhases = (variation: number) => fitPhaseTypeToMoments(mean, variation * mean * mean, max);
  const isTooWide = (variation: number) => !(phaseTypeRemainder(fitPhases(variation), rate) < target);
  return fitPhases(
    bisect([1 / max, MAX_CV_SQUARED], isTooWide, { midpoint: geometricMean, maxSteps: BISECTION_STEPS }).low,
  );
}

/**
 * Returns the second-order remainder ψ of a phase-type distribution's Laplace transform. For a phase of mean τ followed
 * by a rest with remainder ψ', (1 + sτ)ψ = ψ' + τ·(mean of both).
 */
function phaseTypeRemainder({ start, rates, next }: PhaseType, s: number): number {
  const mean = new Float64Array(rates.length);
  const remainder = new Float64Array(rates.length);
  let sum = 0;
  // Phases lead only to later phases.
  for (let i = rates.length - 1; i >= 0; i--) {
    const time = 1 / rates[i]!;
    const after = next[i]!;
    mean[i] = time + (after < 0 ? 0 : mean[after]!);
    remainder[i] = ((after < 0 ? 0 : remainder[after]!) + time * mean[i]!) / (1 + s * time);
    sum += start[i]! * remainder[i]!;
  }
  return sum;
}
