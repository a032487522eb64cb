import { type SparseRateMatrix, transposeRateMatrix } from "../stateSpace/markovChain.js";
import { weightedStateSum } from "../steadyState/steadyState.js";
import type { TransientSolution } from "./transientSolverInterface.js";
import { applyUniformizedJump, normalizeProbabilities, poissonWeights, uniformize } from "./uniformizedChain.js";

/** Expected jumps per step. Longer steps waste fewer Poisson terms, and e⁻⁵¹² does not yet underflow. */
const JUMPS_PER_STEP = 512;

/**
 * Solves a chain by uniformization (Jensen 1953). It adds only positive numbers; the cost is the number of edges times
 * the number of jumps.
 */
export function solveByUniformization(
  chain: SparseRateMatrix,
  time: number,
  rewards: readonly Float64Array[],
): TransientSolution {
  const { rate, staying, taking } = uniformize(chain);
  const incoming = transposeRateMatrix({ ...chain, rate: taking });
  const accumulated = rewards.map((reward) => (rate === 0 ? reward[0]! * time : 0));
  let current: Float64Array = new Float64Array(chain.states);
  current[0] = 1;
  const steps = Math.ceil((rate * time) / JUMPS_PER_STEP);
  const { pmf, tail } = poissonWeights(steps === 0 ? 0 : (rate * time) / steps);
  for (let step = 0; step < steps; step++) {
    const next = new Float64Array(chain.states);
    let jumped = current;
    for (const [k, share] of pmf.entries()) {
      if (k > 0) jumped = applyUniformizedJump(incoming, staying, jumped);
      for (let s = 0; s < next.length; s++) next[s]! += share * jumped[s]!;
      for (const [r, reward] of rewards.entries())
        accumulated[r]! += (tail[k]! / rate) * weightedStateSum(jumped, reward);
    }
    current = normalizeProbabilities(next);
  }
  return { accumulated, probabilities: current };
}
