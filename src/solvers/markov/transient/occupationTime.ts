import { invertLaplace } from "../../../kernel/math/invertLaplace.js";
import {
  absorptionRates,
  type MarkovChain,
  restrictChainToStates,
  type SparseRateMatrix,
} from "../stateSpace/markovChain.js";
import { findRecurrentStates } from "../steadyState/recurrentStates.js";
import { steadyStateMean, weightedStateSum } from "../steadyState/steadyState.js";
import { rewardLaplaceComplement } from "./rewardLaplaceTransform.js";

/** The distribution of a reward accumulated over an interval that starts in steady state. */
export interface OccupationTimeCdf {
  /** The probability that no reward is accumulated. */
  readonly none: number;
  /** For each threshold in seconds, the probability of accumulating no more than that. */
  readonly within: readonly BoundedProbability[];
}

/** A probability with bounds. All three are equal except near 0 and 1. */
interface BoundedProbability {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
}

/** Each value of the transform takes about 20 matrix products: about a second for 36 states and five thresholds. */
const MAX_STATES = 36;

/**
 * Computes the distribution of ∫ reward dt over `time` seconds, for a reward in [0, 1]. P(more than x) has the Laplace
 * transform (1 − E[exp(−s ∫ reward dt)])/s, which is inverted numerically at each threshold, accurate to about 1e-7.
 * Returns null if the chain is too large.
 */
export function solveOccupationTime(
  chain: MarkovChain,
  pi: Float64Array,
  reward: Float64Array,
  time: number,
  thresholds: readonly number[],
): OccupationTimeCdf | null {
  const recurrent = findRecurrentStates(chain);
  if (recurrent.length > MAX_STATES) return null;
  const subchain = restrictChainToStates(chain, recurrent);
  const start = Float64Array.from(recurrent, (s) => pi[s]!);
  const earned = Float64Array.from(recurrent, (s) => reward[s]!);
  const tail = (x: number) =>
    invertLaplace((re, im) => {
      const { re: a, im: b } = expectedLoss(subchain, start, earned, time, re, im);
      return (a * re + b * im) / (re * re + im * im);
    }, x);
  const none = probabilityOfNone(subchain, start, earned, time);
  return { none, within: thresholds.map((x) => roundToResolution(1 - tail(x), none)) };
}

/** The smallest probability that the inversion can distinguish from zero. */
const RESOLUTION = 1e-7;

/**
 * Rounds a probability to the accuracy of the inversion. Near 0 and 1 only bounds are known, including that zero
 * downtime, of probability `none`, is within every threshold.
 */
function roundToResolution(probability: number, none: number): BoundedProbability {
  const rounded = Math.round(1e7 * Math.min(1, Math.max(0, probability))) / 1e7;
  if (rounded === 0) return { mean: none, low: none, high: Math.max(none, RESOLUTION) };
  const min = Math.max(none, 1 - RESOLUTION);
  if (rounded === 1) return { mean: min, low: min, high: 1 };
  const mean = Math.max(none, rounded);
  return { mean, low: mean, high: mean };
}

/** Returns 1 − E[exp(−s ∫ reward dt)] at s = re + im·i. */
function expectedLoss(
  chain: SparseRateMatrix,
  start: Float64Array,
  reward: Float64Array,
  time: number,
  re: number,
  im: number,
) {
  const { lost } = rewardLaplaceComplement(
    chain,
    { re: reward.map((x) => x * re), im: reward.map((x) => x * im) },
    time,
  );
  return { re: steadyStateMean(start, lost.re), im: steadyStateMean(start, lost.im) };
}

/**
 * Returns the probability that the reward stays zero throughout: from the hitting probability if that is small,
 * otherwise from the surviving mass.
 */
function probabilityOfNone(chain: SparseRateMatrix, start: Float64Array, reward: Float64Array, time: number): number {
  const zeroStates = [...reward.keys()].filter((s) => reward[s] === 0);
  const loss = { re: absorptionRates(chain, zeroStates, reward), im: new Float64Array(zeroStates.length) };
  const initial = Float64Array.from(zeroStates, (s) => start[s]!);
  const { lost, remaining } = rewardLaplaceComplement(restrictChainToStates(chain, zeroStates), loss, time);
  const startsNonzero = start.reduce((sum, share, s) => (reward[s]! > 0 ? sum + share : sum), 0);
  // These states hold only part of the steady-state mass, so use weighted sums rather than means.
  const hit = startsNonzero + weightedStateSum(initial, lost.re);
  return hit < 0.5 ? 1 - hit : weightedStateSum(initial, remaining);
}
