import type { Distribution } from "../../../kernel/distributions/distribution.js";

/**
 * The transition rates per second of a Markov chain, in compressed sparse row form. The edges of state s are
 * `firstEdge[s]` … `firstEdge[s + 1] − 1`. There are no self-loops.
 */
export interface SparseRateMatrix {
  readonly states: number;
  readonly firstEdge: Int32Array;
  readonly target: Int32Array;
  readonly rate: Float64Array;
}

/** A continuous-time Markov chain with its rewards. State 0 is the world in which everything is new. */
export interface MarkovChain extends SparseRateMatrix {
  /** Rewards, causes and counts of failed components. Value l of state s is at `s · levelNames.length + l`. */
  readonly levels: Float64Array;
  readonly levelNames: readonly string[];
  readonly services: number;
  /** For each mark that occurs, by index, the rate at which each state emits it. */
  readonly marks: readonly (Float64Array | undefined)[];
  /** The kind of each edge, as an index into `steps`. */
  readonly stepOf: Int32Array;
  readonly steps: readonly MarkovTransitionKind[];
  /** The distributions that were approximated by a phase-type or exponential distribution. */
  readonly approximated: readonly PhaseTypeApproximationRecord[];
}

/**
 * A kind of edge: an activity with a given distribution completes or enters its next phase, and the resulting choices
 * have given outcomes.
 */
export interface MarkovTransitionKind {
  readonly activity: string;
  readonly law: Distribution;
  /** `clock` is true for a failure clock; `reaction` for an automatic response to a fault. */
  readonly clock: boolean;
  readonly reaction: boolean;
  /** The outcome and probability of each choice that had more than one possible outcome. */
  readonly choices: readonly ChoiceOutcome[];
}

interface ChoiceOutcome {
  readonly choice: string;
  readonly taken: number;
  readonly weight: number;
  /** True if this outcome means that something failed to work. */
  readonly failed: boolean;
}

export interface PhaseTypeApproximationRecord {
  /** The activity whose distribution is approximated. */
  readonly activity: string;
  /** The kind of the original distribution. */
  readonly kind: string;
  /** Describes the approximation: "exponential with the same mean", "Erlang with 10 phases"… */
  readonly by: string;
  /** True for the default approximation, which keeps only the mean. */
  readonly isExponential?: true;
  /**
   * The mean in seconds of a lifetime whose approximation ignores aging, otherwise 0. Such an approximation is wrong
   * early on, when everything is new.
   */
  readonly ageless: number;
}

/** Returns the name of the reward that counts the failed units of a component. */
export const failedUnitsRewardName = (component: number): string => `failed:${component}`;

/** Builds a vector with a value for each state. `Float64Array.from` is several times slower. */
function mapStates(states: number, valueAt: (state: number) => number): Float64Array {
  const values = new Float64Array(states);
  for (let s = 0; s < states; s++) values[s] = valueAt(s);
  return values;
}

/** Returns one reward variable as a vector over the states. */
export function getRewardVector(chain: MarkovChain, reward: number): Float64Array {
  const width = chain.levelNames.length;
  return mapStates(chain.states, (s) => chain.levels[s * width + reward]!);
}

/** Applies a function to the rewards of each state, and returns the results as a vector. */
export function mapRewardsToStateVector(
  { levels: rewards, levelNames, states }: MarkovChain,
  evaluate: (rewards: Float64Array) => number,
): Float64Array {
  const width = levelNames.length;
  return mapStates(states, (s) => evaluate(rewards.subarray(s * width, (s + 1) * width)));
}

/** Returns for each state the rate at which a reward jumps upward on leaving it: Σ rate · max(0, after − before). */
export function rewardUpwardJumpRates(chain: MarkovChain, reward: Float64Array): Float64Array {
  return mapStates(chain.states, (s) => {
    let sum = 0;
    for (let e = chain.firstEdge[s]!; e < chain.firstEdge[s + 1]!; e++) {
      const rise = reward[chain.target[e]!]! - reward[s]!;
      if (rise > 0) sum += chain.rate[e]! * rise;
    }
    return sum;
  });
}

/** Returns the total rate out of each state. */
export function exitRates({ states, firstEdge, rate }: SparseRateMatrix): Float64Array {
  return mapStates(states, (s) => {
    let sum = 0;
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) sum += rate[e]!;
    return sum;
  });
}

/** Returns the subchain on the given states, renumbered in that order. Transitions out of the subset are dropped. */
export function restrictChainToStates(chain: SparseRateMatrix, kept: readonly number[]): SparseRateMatrix {
  const position = new Int32Array(chain.states).fill(-1);
  for (const [i, state] of kept.entries()) position[state] = i;
  const firstEdge = new Int32Array(kept.length + 1);
  const target = new Int32Array(chain.target.length);
  const rate = new Float64Array(chain.target.length);
  let edges = 0;
  for (const [i, state] of kept.entries()) {
    for (let e = chain.firstEdge[state]!; e < chain.firstEdge[state + 1]!; e++) {
      if (position[chain.target[e]!]! < 0) continue;
      target[edges] = position[chain.target[e]!]!;
      rate[edges++] = chain.rate[e]!;
    }
    firstEdge[i + 1] = edges;
  }
  return { states: kept.length, firstEdge, target: target.slice(0, edges), rate: rate.slice(0, edges) };
}

/** Returns a chain with the same states and only the transitions that pass `isKept`. */
export function filterTransitions(
  chain: SparseRateMatrix,
  isKept: (from: number, to: number) => boolean,
): SparseRateMatrix {
  const firstEdge = new Int32Array(chain.states + 1);
  const kept: number[] = [];
  for (let s = 0; s < chain.states; s++) {
    for (let e = chain.firstEdge[s]!; e < chain.firstEdge[s + 1]!; e++) if (isKept(s, chain.target[e]!)) kept.push(e);
    firstEdge[s + 1] = kept.length;
  }
  return {
    states: chain.states,
    firstEdge,
    target: Int32Array.from(kept, (e) => chain.target[e]!),
    rate: Float64Array.from(kept, (e) => chain.rate[e]!),
  };
}

/** Returns the transposed matrix: transitions are listed by destination, and `target` holds their source. */
export function transposeRateMatrix({ states, firstEdge, target, rate }: SparseRateMatrix): SparseRateMatrix {
  const first = new Int32Array(states + 1);
  for (const to of target) first[to + 1]!++;
  for (let s = 0; s < states; s++) first[s + 1]! += first[s]!;
  const position = first.slice();
  const source = new Int32Array(target.length);
  const reverse = new Float64Array(target.length);
  for (let s = 0; s < states; s++) {
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) {
      const at = position[target[e]!]!++;
      source[at] = s;
      reverse[at] = rate[e]!;
    }
  }
  return { states, firstEdge: first, target: source, rate: reverse };
}

/** For each state in `from`, the total rate of its transitions into states where `reward` is positive. */
export function absorptionRates(
  { firstEdge, target, rate }: SparseRateMatrix,
  from: readonly number[],
  reward: Float64Array,
): Float64Array {
  return Float64Array.from(from, (s) => {
    let sum = 0;
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) if (reward[target[e]!]! > 0) sum += rate[e]!;
    return sum;
  });
}
