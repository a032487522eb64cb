import { type SparseRateMatrix, transposeRateMatrix } from "../stateSpace/markovChain.js";
import { ConvergenceMonitor, runGaussSeidelSweep } from "../steadyState/gaussSeidel.js";

const MAX_SWEEPS = 2_000;
/** If the decay rate is any closer to a state's exit rate, their difference loses too many digits. */
const MAX_RATE_RATIO = 0.999;

/**
 * The quasi-stationary distribution of an absorbing chain: its distribution given that it has not been absorbed for a
 * long time.
 */
export interface QuasiStationarySolution {
  readonly shares: Float64Array;
  /** The absorption rate per second under that distribution. */
  readonly decayRate: number;
}

/**
 * Solves x Q = −γx for the quasi-stationary distribution x and the decay rate γ. Q holds the transitions among the
 * states, with −`leaving` (which includes absorption) on the diagonal. Iterates like `solveByGaussSeidel`, updating γ =
 * Σ xₛ · outₛ after each sweep. Returns null if it does not converge, or if some state's exit rate is barely above γ.
 */
export function solveQuasiStationary(
  chain: SparseRateMatrix,
  leaving: Float64Array,
  out: Float64Array,
): QuasiStationarySolution | null {
  const incoming = transposeRateMatrix(chain);
  const shares = new Float64Array(chain.states);
  shares[0] = 1;
  const convergence = new ConvergenceMonitor();
  // The decay rate is at most the smallest exit rate, but early iterates may exceed it. It comes close when most faults
  // lead to absorption.
  const max = MAX_RATE_RATIO * leaving.reduce((min, rate) => Math.min(min, rate), Number.POSITIVE_INFINITY);
  let decayRate = 0;
  for (let sweeps = 0; sweeps < MAX_SWEEPS; sweeps++) {
    const change = runGaussSeidelSweep(incoming, leaving, shares, decayRate);
    const updated = shares.reduce((sum, share, s) => sum + share * out[s]!, 0);
    if (convergence.hasConverged(change) && updated < max) return { shares, decayRate: updated };
    decayRate = Math.min(updated, max);
  }
  return null;
}
