import { type SparseRateMatrix, transposeRateMatrix } from "../stateSpace/markovChain.js";
import { toDenseRateMatrix } from "../steadyState/gthElimination.js";
import { weightedStateSum } from "../steadyState/steadyState.js";
import type { TransientSolution } from "./transientSolverInterface.js";
import {
  applyUniformizedJump,
  normalizeProbabilities,
  poissonWeights,
  type UniformizedChain,
  uniformize,
} from "./uniformizedChain.js";

/**
 * Solves a chain by scaling and squaring: it forms the transition matrix of a step with at most one expected jump, and
 * squares it until the step is the whole time, renormalizing the rows each time. Nothing is subtracted, so small values
 * keep their precision however stiff the chain is. Time is cubic in the number of states.
 */
export function solveByMatrixSquaring(
  chain: SparseRateMatrix,
  time: number,
  rewards: readonly Float64Array[],
): TransientSolution {
  const jumps = uniformize(chain);
  const doublings = ceilLog2(jumps.rate * time);
  let { matrix, accumulated } = oneStep(chain, jumps, halve(time, doublings), rewards);
  let probabilities = matrix[0]!;
  for (let left = doublings; left > 0; left--) {
    accumulated = accumulated.map((partial) =>
      Float64Array.from(partial, (x, s) => x + weightedStateSum(matrix[s]!, partial)),
    );
    if (left > 1) matrix = matrix.map((row) => normalizeProbabilities(multiplyRow(row, matrix)));
    else probabilities = normalizeProbabilities(multiplyRow(matrix[0]!, matrix));
  }
  return { accumulated: accumulated.map((g) => g[0]!), probabilities };
}

/** Returns the smallest m ≥ 0 with 2ᵐ ≥ x. */
export function ceilLog2(x: number): number {
  let m = 0;
  for (let power = 1; power < x; power *= 2) m++;
  return m;
}

function halve(x: number, times: number): number {
  return times === 0 ? x : halve(x / 2, times - 1);
}

/** Returns the transition matrix for a short time, and each reward accumulated over it from each state. */
function oneStep(chain: SparseRateMatrix, jumps: UniformizedChain, time: number, rewards: readonly Float64Array[]) {
  const n = chain.states;
  const { pmf, tail } = poissonWeights(jumps.rate * time);
  const once = jumpMatrix(chain, jumps);
  const target = transposeRateMatrix({ ...chain, rate: jumps.taking });
  const matrix = zeros(n);
  let power = identity(n);
  const accumulated = rewards.map(() => new Float64Array(n));
  const propagated: Float64Array[] = rewards.map((reward) => reward.slice());
  for (let k = 0; k < pmf.length && (pmf[k]! > 1e-40 || k < 4); k++) {
    addScaled(matrix, power, pmf[k]!);
    for (const [r, gain] of accumulated.entries()) {
      for (let s = 0; s < n; s++) gain[s]! += (tail[k]! / jumps.rate) * propagated[r]![s]!;
      propagated[r] = Float64Array.from(once, (row) => weightedStateSum(row, propagated[r]!));
    }
    power = power.map((row) => applyUniformizedJump(target, jumps.staying, row));
  }
  return { matrix, accumulated };
}

function jumpMatrix(chain: SparseRateMatrix, { staying, taking }: UniformizedChain): Float64Array[] {
  const rows = toDenseRateMatrix({ ...chain, rate: taking });
  for (const [s, row] of rows.entries()) row[s]! += staying[s]!;
  return rows;
}

const zeros = (n: number): Float64Array[] => Array.from({ length: n }, () => new Float64Array(n));

function identity(n: number): Float64Array[] {
  const rows = zeros(n);
  for (let s = 0; s < n; s++) rows[s]![s] = 1;
  return rows;
}

function addScaled(target: Float64Array[], rows: Float64Array[], factor: number): void {
  for (const [s, row] of rows.entries()) {
    const sum = target[s]!;
    for (let t = 0; t < row.length; t++) sum[t]! += factor * row[t]!;
  }
}

/**
 * Multiplies a row vector by a matrix, four matrix rows at a time, because loading and storing the sums costs more than
 * adding.
 */
function multiplyRow(row: Float64Array, matrix: readonly Float64Array[]): Float64Array {
  const out = new Float64Array(row.length);
  for (let k = 0; k < row.length; k += 4) {
    const [w = 0, x = 0, y = 0, z = 0] = row.subarray(k, k + 4);
    if (w + x + y + z === 0) continue;
    const [a, b = a, c = a, d = a] = matrix.slice(k, k + 4) as [Float64Array, ...Float64Array[]];
    for (let t = 0; t < out.length; t++) out[t] = out[t]! + w * a[t]! + x * b[t]! + y * c[t]! + z * d[t]!;
  }
  return out;
}
