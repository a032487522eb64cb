import type { MarkovChain, SparseRateMatrix } from "../../src/solvers/markov/stateSpace/markovChain.js";

export type Edge = readonly [from: number, to: number, rate: number];

/** Builds a rate matrix from a number of states and a list of transitions. */
export function buildRateMatrix(states: number, edges: readonly Edge[]): SparseRateMatrix {
  const sorted = edges.toSorted((a, b) => a[0] - b[0]);
  const firstEdge = new Int32Array(states + 1);
  for (const [from] of sorted) firstEdge[from + 1]++;
  for (let s = 0; s < states; s++) firstEdge[s + 1] += firstEdge[s];
  return {
    states,
    firstEdge,
    target: Int32Array.from(sorted, ([, to]) => to),
    rate: Float64Array.from(sorted, ([, , rate]) => rate),
  };
}

/** Builds a Markov chain from a rate matrix and a predicate for its down states. */
export function buildChainWithDownStates(moves: SparseRateMatrix, isDown: (state: number) => boolean): MarkovChain {
  return {
    ...moves,
    levels: Float64Array.from({ length: moves.states }, (_, s) => (isDown(s) ? 1 : 0)),
    levelNames: ["down"],
    services: 1,
    marks: [],
    stepOf: new Int32Array(moves.target.length),
    steps: [],
    approximated: [],
  };
}
