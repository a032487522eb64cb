import { bisect, geometricMean } from "../math/bisection.js";
import { secondOrder } from "../math/transform.js";
import type { Law } from "./law.js";
import { momentMatched, type Phases } from "./phases.js";

/**
 * Few phases with the mean of a law, by which as many rivals strike before it is over: those that come at the rates s and t > 0,
 * as far as that can be. Two phases where they can do both; else, as for laws that hardly vary, a row of at most `most`, for the
 * first of the two.
 */
export function fittedPhases(law: Law, [s, t]: readonly [number, number], most: number): Phases {
  return twoPhases(law, s, t) ?? asWide(law, s, most);
}

/**
 * E[e^−sX] = (1 + ns)/(1 + (n + m)s + ds²) is what two phases in a row have of which the first may be skipped, every walk of two phases being
 * one. With the values of the law at s and t that is two linear equations for n and d, written for what is left beyond
 * 1 − ms so that nothing cancels. Null where no such phases exist.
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

/** Squared coefficients of variation that are looked through, and how often they are halved. */
const WIDEST = 1e6;
const HALVINGS = 60;

/** The phases of two moments, of which the second is chosen for the rivals that strike at a rate. */
function asWide(law: Law, rate: number, most: number): Phases {
  const { mean } = law;
  const wanted = secondOrder(law, rate);
  const fit = (variation: number) => momentMatched(mean, variation * mean * mean, most);
  const isTooWide = (variation: number) => !(secondOrderOf(fit(variation), rate) < wanted);
  return fit(bisect([1 / most, WIDEST], isTooWide, { midpoint: geometricMean, maxSteps: HALVINGS }).low);
}

/** `secondOrder` of phases. With a time τ and what follows it, (1 + sτ)ψ = ψ' + τ·(mean of both). */
function secondOrderOf({ start, rates, next }: Phases, s: number): number {
  const mean = new Float64Array(rates.length);
  const beyond = new Float64Array(rates.length);
  let sum = 0;
  // Phases only lead to later ones.
  for (let i = rates.length - 1; i >= 0; i--) {
    const time = 1 / rates[i]!;
    const after = next[i]!;
    mean[i] = time + (after < 0 ? 0 : mean[after]!);
    beyond[i] = ((after < 0 ? 0 : beyond[after]!) + time * mean[i]!) / (1 + s * time);
    sum += start[i]! * beyond[i]!;
  }
  return sum;
}
