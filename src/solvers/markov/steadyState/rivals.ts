import type { Law } from "../../../kernel/distributions/law.js";
import { exp, log } from "../../../kernel/math/maths.js";
import { secondOrder } from "../../../kernel/math/transform.js";
import { remembered } from "../../../kernel/remembered.js";
import { type Chain, leavingRates } from "../stateSpace/chain.js";
import { excessOf } from "./elasticity.js";
import { longRunMean } from "./steadyState.js";

/** What a law that an exponential one stands in for has to do with a long-run mean. */
export interface Rivalled {
  readonly law: Law;
  readonly activity: string;
  /** Rate per second at which faults strike while it runs, and any can. */
  readonly rate: number;
  /** By what share of itself the mean would be more, about, if the law were itself. */
  readonly moves: number;
}

/**
 * The laws among those given that matter for the long-run mean of a level, the one that does most first. With an exponential
 * law of the same mean what is left when something else happens is always the mean again; with the law itself it is longer or
 * shorter, by a share that depends on how soon that happens. What that is worth at each such moment is what the level earns in
 * the state until the law ends, so that one solution of the chain tells it for all laws, to first order.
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

/** Rates are told apart by eighths of a power of e, which is closer than a first order is. */
const APART = 8;

/** By what share more than its mean is left of a law on average, when something that comes at a rate is there before its end. */
function longerLeft(law: Law): (rate: number) => number {
  const longer = remembered((power: number) => {
    const about = exp(power / APART);
    return (secondOrder(law, about) * (1 + about * law.mean)) / (law.mean * law.mean) - 1;
  });
  return (rate) => longer(Math.round(APART * log(rate)));
}

/** How often a fault strikes while a law runs, and what the level earns more a second as the law is not exponential. */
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

/** Sweeps that settle a sum of which two digits are wanted. */
const MOST_SWEEPS = 200;
const ENOUGH = 1e-3;

/** What is added up, from each state in which a law runs, until it ends; 0 for the others. */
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
