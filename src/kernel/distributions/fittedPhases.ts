import { bisect, geometricMean } from "../math/bisection.js";
import { secondOrder } from "../math/transform.js";
import type { Law } from "./law.js";
import { momentMatched, type Phases } from "./phases.js";

/**
 * Fits a small phase-type distribution that has the same mean and, as far as possible, the same Laplace transform at
 * the rates s, t > 0, so that competing events at those rates are equally likely to occur first. Uses two phases if
 * they can match both rates. Otherwise, as for nearly deterministic durations, uses at most `max` phases in series and
 * matches only s.
 */
export function fittedPhases(law: Law, [s, t]: readonly [number, number], most: number): Phases {
  return twoPhases(law, s, t) ?? asWide(law, s, most);
}

/**
 * Every two-phase distribution is two phases in series of which the first may be skipped, with E[e^−sX] = (1 + ns)/(1 +
 * (n + m)s + ds²). Matching the transform at s and t gives two linear equations in n and d, written in terms of the
 * remainder beyond 1 − ms to avoid cancellation. Returns null if no such phases exist.
 */
function twoPhases(law: Law, s: number, t: number): Phases | null {
  const { mean } = law;
  const equation = (rate: number) => {
    const beyond = secondOrder(law, rate);
    const value = 1 - rate * (mean - rate * beyond);
    return [mean - rate * beyond, -value, beyond * (1 + mean * rate) - mean * mean] as const;
  };
  const [[a, b, c], [p, q, r]] = [equation(s), equation(t)];
  const n = (c * q - b * r) / (a * q - b * p);
  const d = (a * r - c * p) / (a * q - b * p);
  const half = (n + mean) / 2;
  const root = Math.sqrt(half * half - d);
  const [slow, quick] = [half + root, half - root];
  const skipped = n / slow;
  if (!(quick > 0 && skipped >= 0 && skipped <= 1)) return null;
  return { start: [1 - skipped, skipped], rates: [1 / slow, 1 / quick], next: [1, -1] };
}

/** Upper end of the bisection over the squared coefficient of variation. */
const WIDEST = 1e6;
const HALVINGS = 60;

/** Returns a two-moment fit whose variance is chosen to match the Laplace transform at `rate`. */
function asWide(law: Law, rate: number, most: number): Phases {
  const { mean } = law;
  const wanted = secondOrder(law, rate);
  const fit = (variation: number) => momentMatched(mean, variation * mean * mean, most);
  const isTooWide = (variation: number) => !(secondOrderOf(fit(variation), rate) < wanted);
  return fit(bisect([1 / most, WIDEST], isTooWide, { midpoint: geometricMean, maxSteps: HALVINGS }).low);
}

/**
 * Returns the second-order remainder ψ of a phase-type distribution's Laplace transform. For a phase of mean τ followed
 * by a rest with remainder ψ', (1 + sτ)ψ = ψ' + τ·(mean of both).
 */
function secondOrderOf({ start, rates, next }: Phases, s: number): number {
  const mean = new Float64Array(rates.length);
  const beyond = new Float64Array(rates.length);
  let sum = 0;
  // Phases lead only to later phases.
  for (let i = rates.length - 1; i >= 0; i--) {
    const time = 1 / rates[i]!;
    const after = next[i]!;
    mean[i] = time + (after < 0 ? 0 : mean[after]!);
    beyond[i] = ((after < 0 ? 0 : beyond[after]!) + time * mean[i]!) / (1 + s * time);
    sum += start[i]! * beyond[i]!;
  }
  return sum;
}
