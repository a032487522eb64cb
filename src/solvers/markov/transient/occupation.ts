import { invertLaplace } from "../../../kernel/math/invertLaplace.js";
import { type Chain, rateOut, type Transitions, within } from "../stateSpace/chain.js";
import { recurrentStates } from "../steadyState/recurrent.js";
import { longRunMean, weighted } from "../steadyState/steadyState.js";
import { lossOverTime } from "./lossOverTime.js";

/** The distribution of a reward accumulated over an interval that starts in steady state. */
export interface Occupation {
  /** The probability that no reward is accumulated. */
  readonly none: number;
  /** For each threshold in seconds, the probability of accumulating no more than that. */
  readonly within: readonly Known[];
}

/** A probability with bounds. All three are equal except near 0 and 1. */
interface Known {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
}

/** Each value of the transform takes about 20 matrix products: about a second for 36 states and five thresholds. */
const MOST_STATES = 36;

/**
 * Computes the distribution of ∫ reward dt over `time` seconds, for a reward in [0, 1]. P(more than x) has the Laplace
 * transform (1 − E[exp(−s ∫ reward dt)])/s, which is inverted numerically at each threshold, accurate to about 1e-7.
 * Returns null if the chain is too large.
 */
export function occupation(
  chain: Chain,
  pi: Float64Array,
  level: Float64Array,
  time: number,
  thresholds: readonly number[],
): Occupation | null {
  const kept = recurrentStates(chain);
  if (kept.length > MOST_STATES) return null;
  const lasting = within(chain, kept);
  const start = Float64Array.from(kept, (s) => pi[s]!);
  const earned = Float64Array.from(kept, (s) => level[s]!);
  const beyond = (x: number) =>
    invertLaplace((re, im) => {
      const { re: a, im: b } = expectedLoss(lasting, start, earned, time, re, im);
      return (a * re + b * im) / (re * re + im * im);
    }, x);
  const none = withoutAny(lasting, start, earned, time);
  return { none, within: thresholds.map((x) => known(1 - beyond(x), none)) };
}

/** The smallest probability that the inversion can distinguish from zero. */
const DIGIT = 1e-7;

/**
 * Rounds a probability to the accuracy of the inversion. Near 0 and 1 only bounds are known, including that zero
 * downtime, of probability `none`, is within every threshold.
 */
function known(found: number, none: number): Known {
  const rounded = Math.round(1e7 * Math.min(1, Math.max(0, found))) / 1e7;
  if (rounded === 0) return { mean: none, low: none, high: Math.max(none, DIGIT) };
  const least = Math.max(none, 1 - DIGIT);
  if (rounded === 1) return { mean: least, low: least, high: 1 };
  const mean = Math.max(none, rounded);
  return { mean, low: mean, high: mean };
}

/** Returns 1 − E[exp(−s ∫ reward dt)] at s = re + im·i. */
function expectedLoss(
  chain: Transitions,
  start: Float64Array,
  level: Float64Array,
  time: number,
  re: number,
  im: number,
) {
  const { lost } = lossOverTime(chain, { re: level.map((x) => x * re), im: level.map((x) => x * im) }, time);
  return { re: longRunMean(start, lost.re), im: longRunMean(start, lost.im) };
}

/**
 * Returns the probability that the reward stays zero throughout: from the hitting probability if that is small,
 * otherwise from the surviving mass.
 */
function withoutAny(chain: Transitions, start: Float64Array, level: Float64Array, time: number): number {
  const without = [...level.keys()].filter((s) => level[s] === 0);
  const loss = { re: rateOut(chain, without, level), im: new Float64Array(without.length) };
  const begun = Float64Array.from(without, (s) => start[s]!);
  const { lost, left } = lossOverTime(within(chain, without), loss, time);
  const begins = start.reduce((sum, share, s) => (level[s]! > 0 ? sum + share : sum), 0);
  // These states hold only part of the steady-state mass, so use weighted sums rather than means.
  const met = begins + weighted(begun, lost.re);
  return met < 0.5 ? 1 - met : weighted(begun, left);
}
