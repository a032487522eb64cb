import type { Law } from "../../../kernel/distributions/law.js";
import { exp, log } from "../../../kernel/math/maths.js";
import { secondOrder } from "../../../kernel/math/transform.js";
import { remembered } from "../../../kernel/remembered.js";
import { type Chain, leavingRates } from "../stateSpace/chain.js";
import { excessOf } from "./elasticity.js";
import { longRunMean } from "./steadyState.js";

/** How much a steady-state mean depends on the shape of a distribution that was approximated as exponential. */
export interface Rivalled {
  readonly law: Law;
  readonly activity: string;
  /** The rate per second at which faults occur while the distribution is running and a fault is possible. */
  readonly rate: number;
  /** The approximate relative change of the mean if the true distribution were used. */
  readonly moves: number;
}

/**
 * Ranks the given distributions by how much their shape affects the steady-state mean of a reward, largest first. With
 * an exponential of the same mean, the residual life when a competing event occurs always equals the mean. With the
 * true distribution it is longer or shorter, by a fraction that depends on the competing rate. Each such event is
 * weighted by the reward accumulated until the distribution ends, so one solution of the chain gives the first-order
 * effect for all distributions.
 */
export function rivalled(chain: Chain, pi: Float64Array, level: Float64Array, laws: ReadonlySet<Law>): Rivalled[] {
  const mean = longRunMean(pi, level);
  const excess = mean > 0 ? excessOf(chain, level, mean) : null;
  if (!excess) return [];
  const leaving = leavingRates(chain);
  return [...laws]
    .flatMap((law) => {
      const step = chain.steps.find((one) => one.law === law);
      if (!step) return [];
      const { rate, worth } = strikes(chain, pi, excess, leaving, law);
      if (!(rate > 0)) return [];
      return [{ law, activity: step.activity, rate, moves: worth / mean }];
    })
    .sort((a, b) => Math.abs(b.moves) - Math.abs(a.moves));
}

/**
 * Rates are rounded to steps of 1/8 in their natural logarithm, which is finer than the first-order approximation
 * needs.
 */
const APART = 8;

/**
 * Returns a function from a competing event's rate to the fraction by which the mean residual life exceeds the mean,
 * given that the event occurs first.
 */
function longerLeft(law: Law): (rate: number) => number {
  const longer = remembered((power: number) => {
    const about = exp(power / APART);
    return (secondOrder(law, about) * (1 + about * law.mean)) / (law.mean * law.mean) - 1;
  });
  return (rate) => longer(Math.round(APART * log(rate)));
}

/**
 * Returns the rate of faults while a distribution runs, and the extra reward per second due to its not being
 * exponential.
 */
function strikes(chain: Chain, pi: Float64Array, excess: Float64Array, leaving: Float64Array, law: Law) {
  const { states, firstEdge, target, rate, steps, stepOf } = chain;
  const ending = new Float64Array(states);
  const value = new Float64Array(states);
  for (let s = 0; s < states; s++) {
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) {
      if (steps[stepOf[e]!]!.law !== law) continue;
      ending[s]! += rate[e]!;
      value[s]! += rate[e]! * (excess[s]! - excess[target[e]!]!);
    }
  }
  const runs = [...ending.keys()].filter((s) => ending[s]! > 0);
  const worthIn = untilEnd(chain, runs, ending, leaving, value);
  const longer = longerLeft(law);
  let [time, faults, worth] = [0, 0, 0];
  for (const s of runs) {
    let [striking, lost] = [0, 0];
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) {
      const step = steps[stepOf[e]!]!;
      if (step.law === law) continue;
      if (step.clock) striking += rate[e]!;
      lost += pi[s]! * rate[e]! * worthIn[target[e]!]!;
    }
    if (striking > 0) time += pi[s]!;
    faults += pi[s]! * striking;
    if (lost !== 0) worth += lost * longer(leaving[s]! - ending[s]!);
  }
  return { rate: faults / time, worth };
}

/** Limit on the sweeps for a sum of which two digits are needed. */
const MOST_SWEEPS = 200;
const ENOUGH = 1e-3;

/** Returns the value accumulated until the distribution ends, from each state in which it runs; 0 for other states. */
function untilEnd(
  { states, firstEdge, target, rate }: Chain,
  runs: readonly number[],
  ending: Float64Array,
  leaving: Float64Array,
  value: Float64Array,
): Float64Array {
  const sums = new Float64Array(states);
  for (let sweeps = 0, change = 1, most = 0; sweeps < MOST_SWEEPS && change > ENOUGH * most; sweeps++) {
    change = most = 0;
    for (let i = runs.length - 1; i >= 0; i--) {
      const s = runs[i]!;
      let sum = value[s]!;
      for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++)
        if (ending[target[e]!]! > 0) sum += rate[e]! * sums[target[e]!]!;
      const now = sum / leaving[s]!;
      change = Math.max(change, Math.abs(now - sums[s]!));
      most = Math.max(most, Math.abs(now));
      sums[s] = now;
    }
  }
  return sums;
}
