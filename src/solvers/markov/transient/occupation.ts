import { invertLaplace } from "../../../kernel/math/invertLaplace.js";
import { type Chain, rateOut, type Transitions, within } from "../stateSpace/chain.js";
import { recurrentStates } from "../steadyState/recurrent.js";
import { longRunMean, weighted } from "../steadyState/steadyState.js";
import { lossOverTime } from "./lossOverTime.js";

/** How much of a level there is in a stretch of time that begins at any moment of the long run. */
export interface Occupation {
  /** Probability of none at all. */
  readonly none: number;
  /** For each threshold in seconds the probability of no more than that. */
  readonly within: readonly Known[];
}

/** A probability and the ends it may lie between; all three are the same but next to 0 and 1. */
interface Known {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
}

/** Each value of the transform takes some twenty products of matrices: about a second for 36 states and five thresholds. */
const MOST_STATES = 36;

/**
 * The distribution of ∫ level dt over `time` seconds, for a level in [0, 1]. P(more than x) has the Laplace transform
 * (1 − E[exp(−s ∫ level dt)])/s, which is inverted at each threshold: probabilities are good to about 1e-7. Null where the chain
 * is too large for that.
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

/** What the inversion cannot tell from nothing. */
const DIGIT = 1e-7;

/**
 * The digits that the inversion knows. Next to 0 and 1 it knows none, but that no downtime at all, of probability `none`, is
 * within every threshold.
 */
function known(found: number, none: number): Known {
  const rounded = Math.round(1e7 * Math.min(1, Math.max(0, found))) / 1e7;
  if (rounded === 0) return { mean: none, low: none, high: Math.max(none, DIGIT) };
  const least = Math.max(none, 1 - DIGIT);
  if (rounded === 1) return { mean: least, low: least, high: 1 };
  const mean = Math.max(none, rounded);
  return { mean, low: mean, high: mean };
}

/** 1 − E[exp(−s ∫ level dt)] at s = re + im·i. */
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

/** Probability that the level is not met at all: by what is met where that is little, else by what is left. */
function withoutAny(chain: Transitions, start: Float64Array, level: Float64Array, time: number): number {
  const without = [...level.keys()].filter((s) => level[s] === 0);
  const loss = { re: rateOut(chain, without, level), im: new Float64Array(without.length) };
  const begun = Float64Array.from(without, (s) => start[s]!);
  const { lost, left } = lossOverTime(within(chain, without), loss, time);
  const begins = start.reduce((sum, share, s) => (level[s]! > 0 ? sum + share : sum), 0);
  // What has begun without it is a part of the long run only, and its sums are no means.
  const met = begins + weighted(begun, lost.re);
  return met < 0.5 ? 1 - met : weighted(begun, left);
}
