import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { exp, log } from "../../../kernel/math/deterministicMath.js";
import { laplaceSecondOrderRemainder } from "../../../kernel/math/partialMeanAndLaplaceRemainder.js";
import { memoize } from "../../../kernel/memoize.js";
import { exitRates, type MarkovChain } from "../stateSpace/markovChain.js";
import { computeMarkovBiasVector } from "./elasticity.js";
import { steadyStateMean } from "./steadyState.js";

/** How much a steady-state mean depends on the shape of a distribution that was approximated as exponential. */
export interface DistributionShapeSensitivity {
  readonly distribution: Distribution;
  readonly activity: string;
  /** The rate per second at which faults occur while the distribution is running and a fault is possible. */
  readonly faultRate: number;
  /** The approximate relative change of the mean if the true distribution were used. */
  readonly relativeEffect: number;
}

/**
 * Ranks the given distributions by how much their shape affects the steady-state mean of a reward, largest first. With
 * an exponential of the same mean, the residual life when a competing event occurs always equals the mean. With the
 * true distribution it is longer or shorter, by a fraction that depends on the competing rate. Each such event is
 * weighted by the reward accumulated until the distribution ends, so one solution of the chain gives the first-order
 * effect for all distributions.
 */
export function rankDistributionsByShapeEffect(
  chain: MarkovChain,
  pi: Float64Array,
  reward: Float64Array,
  distributions: ReadonlySet<Distribution>,
): DistributionShapeSensitivity[] {
  const mean = steadyStateMean(pi, reward);
  const excess = mean > 0 ? computeMarkovBiasVector(chain, reward, mean) : null;
  if (!excess) return [];
  const leaving = exitRates(chain);
  return [...distributions]
    .flatMap((distribution) => {
      const step = chain.steps.find((step) => step.law === distribution);
      if (!step) return [];
      const { faultRate, effect } = measureCompetingFaults(chain, pi, excess, leaving, distribution);
      if (!(faultRate > 0)) return [];
      return [{ distribution, activity: step.activity, faultRate, relativeEffect: effect / mean }];
    })
    .sort((a, b) => Math.abs(b.relativeEffect) - Math.abs(a.relativeEffect));
}

/**
 * Rates are rounded to steps of 1/8 in their natural logarithm, which is finer than the first-order approximation
 * needs.
 */
const RATE_BUCKETS_PER_E = 8;

/**
 * Returns a function from a competing event's rate to the fraction by which the mean residual life exceeds the mean,
 * given that the event occurs first.
 */
function createResidualExcess(distribution: Distribution): (rate: number) => number {
  const longer = memoize((power: number) => {
    const rounded = exp(power / RATE_BUCKETS_PER_E);
    return (
      (laplaceSecondOrderRemainder(distribution, rounded) * (1 + rounded * distribution.mean)) /
        (distribution.mean * distribution.mean) -
      1
    );
  });
  return (rate) => longer(Math.round(RATE_BUCKETS_PER_E * log(rate)));
}

/**
 * Returns the rate of faults while a distribution runs, and the extra reward per second due to its not being
 * exponential.
 */
function measureCompetingFaults(
  chain: MarkovChain,
  pi: Float64Array,
  excess: Float64Array,
  leaving: Float64Array,
  distribution: Distribution,
) {
  const { states, firstEdge, target, rate, steps, stepOf } = chain;
  const ending = new Float64Array(states);
  const value = new Float64Array(states);
  for (let s = 0; s < states; s++) {
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) {
      if (steps[stepOf[e]!]!.law !== distribution) continue;
      ending[s]! += rate[e]!;
      value[s]! += rate[e]! * (excess[s]! - excess[target[e]!]!);
    }
  }
  const active = [...ending.keys()].filter((s) => ending[s]! > 0);
  const valueUntilEnd = accumulateUntilEnd(chain, active, ending, leaving, value);
  const longer = createResidualExcess(distribution);
  let time = 0;
  let faults = 0;
  let effect = 0;
  for (const s of active) {
    let clockRate = 0;
    let lost = 0;
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) {
      const step = steps[stepOf[e]!]!;
      if (step.law === distribution) continue;
      if (step.clock) clockRate += rate[e]!;
      lost += pi[s]! * rate[e]! * valueUntilEnd[target[e]!]!;
    }
    if (clockRate > 0) time += pi[s]!;
    faults += pi[s]! * clockRate;
    if (lost !== 0) effect += lost * longer(leaving[s]! - ending[s]!);
  }
  return { faultRate: faults / time, effect };
}

/** Limit on the sweeps for a sum of which two digits are needed. */
const MAX_SWEEPS = 200;
const TOLERANCE = 1e-3;

/** Returns the value accumulated until the distribution ends, from each state in which it runs; 0 for other states. */
function accumulateUntilEnd(
  { states, firstEdge, target, rate }: MarkovChain,
  active: readonly number[],
  ending: Float64Array,
  leaving: Float64Array,
  value: Float64Array,
): Float64Array {
  const sums = new Float64Array(states);
  for (let sweeps = 0, change = 1, max = 0; sweeps < MAX_SWEEPS && change > TOLERANCE * max; sweeps++) {
    change = max = 0;
    for (let i = active.length - 1; i >= 0; i--) {
      const s = active[i]!;
      let sum = value[s]!;
      for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++)
        if (ending[target[e]!]! > 0) sum += rate[e]! * sums[target[e]!]!;
      const updated = sum / leaving[s]!;
      change = Math.max(change, Math.abs(updated - sums[s]!));
      max = Math.max(max, Math.abs(updated));
      sums[s] = updated;
    }
  }
  return sums;
}
