import { exitRates, type SparseRateMatrix } from "../stateSpace/markovChain.js";
import { ConvergenceMonitor } from "./gaussSeidel.js";

const MAX_SWEEPS = 20_000;

/**
 * Returns the expected reward accumulated from each state until the chain next enters state 0, where each state earns
 * `reward` ≥ 0 per second; 0 for state 0 itself. Iterates gₛ = (rewardₛ + Σ qₛₜ gₜ) / qₛ, which adds only positive
 * numbers. For a subchain that can be exited, pass the full exit rates qₛ. Returns null if the iteration does not
 * converge.
 */
export function expectedRewardUntilReturn(
  chain: SparseRateMatrix,
  reward: Float64Array,
  leaving = exitRates(chain),
): Float64Array | null {
  const gained = new Float64Array(chain.states);
  const convergence = new ConvergenceMonitor();
  for (let sweeps = 0; sweeps < MAX_SWEEPS; sweeps++) {
    if (convergence.hasConverged(sweep(chain, leaving, reward, gained))) return gained;
  }
  return null;
}

/** Makes one pass in reverse order of discovery, since most successors of a state were discovered after it. */
function sweep(
  { states, firstEdge, target, rate }: SparseRateMatrix,
  leaving: Float64Array,
  reward: Float64Array,
  gained: Float64Array,
): number {
  let largest = 0;
  for (let s = states - 1; s > 0; s--) {
    let sum = reward[s]!;
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) sum += rate[e]! * gained[target[e]!]!;
    const updated = sum / leaving[s]!;
    const change = Math.abs(updated - gained[s]!);
    if (change > largest * updated) largest = change / updated;
    gained[s] = updated;
  }
  return largest;
}
