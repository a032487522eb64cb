import type { Law } from "../../../kernel/distributions/law.js";
import { type Chain, type Step, within } from "../stateSpace/chain.js";
import { recurrentStates } from "./recurrent.js";
import { longRunMean } from "./steadyState.js";
import { untilReturn } from "./untilReturn.js";

/**
 * The percentage change of a steady-state mean per one percent increase of each parameter: d ln mean / d ln parameter.
 */
export interface Elasticities {
  /** Elasticity with respect to the mean of each activity's distribution, with all its phases scaled equally. */
  readonly laws: readonly { readonly activity: string; readonly law: Law; readonly elasticity: number }[];
  /**
   * Elasticity with respect to the probability that a choice fails, for choices where it is the same in every state.
   */
  readonly choices: readonly { readonly choice: string; readonly probability: number; readonly elasticity: number }[];
}

/**
 * Computes the elasticities of the steady-state mean U of a reward ≥ 0. When the rate of edge s → t changes by dq, U
 * changes by πₛ dq (hₜ − hₛ). The relative value hₛ is the reward gₛ accumulated from s until the chain returns to its
 * first state, minus U times the duration dₛ (P. J. Schweitzer, "Perturbation theory and finite Markov chains", J.
 * Appl. Prob., 1968). Each value needs one subtraction, of numbers that differ widely when U is small, so no precision
 * is lost. Returns null if the mean is 0 or the iteration does not converge.
 */
export function elasticities(chain: Chain, pi: Float64Array, level: Float64Array): Elasticities | null {
  const mean = longRunMean(pi, level);
  const excess = mean > 0 ? excessOf(chain, level, mean) : null;
  if (!excess) return null;
  const worth = new Float64Array(chain.steps.length);
  for (let s = 0; s < chain.states; s++) {
    if (pi[s] === 0) continue;
    for (let e = chain.firstEdge[s]!; e < chain.firstEdge[s + 1]!; e++)
      worth[chain.stepOf[e]!]! += (pi[s]! * chain.rate[e]! * (excess[chain.target[e]!]! - excess[s]!)) / mean;
  }
  return { laws: lawElasticities(chain.steps, worth), choices: choiceElasticities(chain.steps, worth) };
}

/**
 * Returns the relative value hₛ of each recurrent state: the reward it accumulates in excess of the steady-state mean
 * until the chain returns to its first state.
 */
export function excessOf(chain: Chain, level: Float64Array, mean: number): Float64Array | null {
  const kept = recurrentStates(chain);
  const lasting = within(chain, kept);
  const earned = untilReturn(
    lasting,
    Float64Array.from(kept, (s) => level[s]!),
  );
  const lasted = untilReturn(lasting, new Float64Array(kept.length).fill(1));
  if (!earned || !lasted) return null;
  const all = new Float64Array(chain.states);
  for (const [i, s] of kept.entries()) all[s] = earned[i]! - mean * lasted[i]!;
  return all;
}

/** Scaling a distribution's mean slows all of its edges in proportion. */
function lawElasticities(steps: readonly Step[], worth: Float64Array): Elasticities["laws"] {
  const found: { activity: string; law: Law; elasticity: number }[] = [];
  for (const [i, { activity, law }] of steps.entries()) {
    const known = found.find((one) => one.activity === activity && one.law === law);
    if (known) known.elasticity -= worth[i]!;
    else found.push({ activity, law, elasticity: -worth[i]! });
  }
  return found;
}

/**
 * For failure probability p, the edges of the failing branch grow by dp/p and those of the other shrink by dp/(1 − p).
 */
function choiceElasticities(steps: readonly Step[], worth: Float64Array): Elasticities["choices"] {
  const names = new Set(steps.flatMap(({ choices }) => choices.map(({ choice }) => choice)));
  return [...names].flatMap((choice) => {
    const met = steps.flatMap(({ choices }, i) =>
      choices.filter((one) => one.choice === choice).map((one) => ({ ...one, worth: worth[i]! })),
    );
    const ways = new Set(met.map(({ taken, weight }) => `${taken} ${weight}`));
    const wrong = met.find(({ failed }) => failed);
    if (ways.size !== 2 || !wrong) return [];
    const probability = wrong.weight;
    const share = (failed: boolean) => (failed ? 1 : -probability / (1 - probability));
    const elasticity = met.reduce((sum, one) => sum + one.worth * share(one.failed), 0);
    return [{ choice, probability, elasticity }];
  });
}
