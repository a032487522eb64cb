import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { type MarkovChain, type MarkovTransitionKind, restrictChainToStates } from "../stateSpace/markovChain.js";
import { findRecurrentStates } from "./recurrentStates.js";
import { expectedRewardUntilReturn } from "./rewardUntilReturn.js";
import { steadyStateMean } from "./steadyState.js";

/**
 * The percentage change of a steady-state mean per one percent increase of each parameter: d ln mean / d ln parameter.
 */
export interface ParameterElasticities {
  /** Elasticity with respect to the mean of each activity's distribution, with all its phases scaled equally. */
  readonly distributions: readonly {
    readonly activity: string;
    readonly distribution: Distribution;
    readonly elasticity: number;
  }[];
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
export function computeElasticities(
  chain: MarkovChain,
  pi: Float64Array,
  reward: Float64Array,
): ParameterElasticities | null {
  const mean = steadyStateMean(pi, reward);
  const excess = mean > 0 ? computeMarkovBiasVector(chain, reward, mean) : null;
  if (!excess) return null;
  const contribution = new Float64Array(chain.steps.length);
  for (let s = 0; s < chain.states; s++) {
    if (pi[s] === 0) continue;
    for (let e = chain.firstEdge[s]!; e < chain.firstEdge[s + 1]!; e++)
      contribution[chain.stepOf[e]!]! += (pi[s]! * chain.rate[e]! * (excess[chain.target[e]!]! - excess[s]!)) / mean;
  }
  return {
    distributions: distributionElasticities(chain.steps, contribution),
    choices: choiceElasticities(chain.steps, contribution),
  };
}

/**
 * Returns the relative value hₛ of each recurrent state: the reward it accumulates in excess of the steady-state mean
 * until the chain returns to its first state.
 */
export function computeMarkovBiasVector(chain: MarkovChain, reward: Float64Array, mean: number): Float64Array | null {
  const recurrent = findRecurrentStates(chain);
  const subchain = restrictChainToStates(chain, recurrent);
  const earned = expectedRewardUntilReturn(
    subchain,
    Float64Array.from(recurrent, (s) => reward[s]!),
  );
  const elapsed = expectedRewardUntilReturn(subchain, new Float64Array(recurrent.length).fill(1));
  if (!earned || !elapsed) return null;
  const values = new Float64Array(chain.states);
  for (const [i, s] of recurrent.entries()) values[s] = earned[i]! - mean * elapsed[i]!;
  return values;
}

/** Scaling a distribution's mean slows all of its edges in proportion. */
function distributionElasticities(
  steps: readonly MarkovTransitionKind[],
  contribution: Float64Array,
): ParameterElasticities["distributions"] {
  const entries: { activity: string; distribution: Distribution; elasticity: number }[] = [];
  for (const [i, { activity, law: distribution }] of steps.entries()) {
    const existing = entries.find((entry) => entry.activity === activity && entry.distribution === distribution);
    if (existing) existing.elasticity -= contribution[i]!;
    else entries.push({ activity, distribution, elasticity: -contribution[i]! });
  }
  return entries;
}

/**
 * For failure probability p, the edges of the failing branch grow by dp/p and those of the other shrink by dp/(1 − p).
 */
function choiceElasticities(
  steps: readonly MarkovTransitionKind[],
  contribution: Float64Array,
): ParameterElasticities["choices"] {
  const names = new Set(steps.flatMap(({ choices }) => choices.map(({ choice }) => choice)));
  return [...names].flatMap((choice) => {
    const outcomes = steps.flatMap(({ choices }, i) =>
      choices.filter((entry) => entry.choice === choice).map((entry) => ({ ...entry, contribution: contribution[i]! })),
    );
    const variants = new Set(outcomes.map(({ taken, weight }) => `${taken} ${weight}`));
    const failure = outcomes.find(({ failed }) => failed);
    if (variants.size !== 2 || !failure) return [];
    const probability = failure.weight;
    const share = (failed: boolean) => (failed ? 1 : -probability / (1 - probability));
    const elasticity = outcomes.reduce((sum, entry) => sum + entry.contribution * share(entry.failed), 0);
    return [{ choice, probability, elasticity }];
  });
}
