import { reversed, type Transitions } from "../stateSpace/chain.js";
import { denseRates } from "../steadyState/elimination.js";
import { weighted } from "../steadyState/steadyState.js";
import type { Elapsed } from "./elapsed.js";
import { type Jumps, jump, jumpsOf, normalised, poisson } from "./jumps.js";

/**
 * Solves a chain by scaling and squaring: it forms the transition matrix of a step with at most one expected jump, and
 * squares it until the step is the whole time, renormalizing the rows each time. Nothing is subtracted, so small values
 * keep their precision however stiff the chain is. Time is cubic in the number of states.
 */
export function bySquaring(chain: Transitions, time: number, rewards: readonly Float64Array[]): Elapsed {
  const jumps = jumpsOf(chain);
  const doublings = doublingsTo(jumps.rate * time);
  let { matrix, gained } = oneStep(chain, jumps, halved(time, doublings), rewards);
  let chances = matrix[0]!;
  for (let left = doublings; left > 0; left--) {
    gained = gained.map((sofar) => Float64Array.from(sofar, (x, s) => x + weighted(matrix[s]!, sofar)));
    if (left > 1) matrix = matrix.map((row) => normalised(product(row, matrix)));
    else chances = normalised(product(matrix[0]!, matrix));
  }
  return { gained: gained.map((g) => g[0]!), chances };
}

/** Returns the smallest m ≥ 0 with 2ᵐ ≥ x. */
export function doublingsTo(x: number): number {
  let m = 0;
  for (let power = 1; power < x; power *= 2) m++;
  return m;
}

function halved(x: number, times: number): number {
  return times === 0 ? x : halved(x / 2, times - 1);
}

/** Returns the transition matrix for a short time, and each reward accumulated over it from each state. */
function oneStep(chain: Transitions, jumps: Jumps, time: number, rewards: readonly Float64Array[]) {
  const n = chain.states;
  const { at, above } = poisson(jumps.rate * time);
  const once = jumpMatrix(chain, jumps);
  const into = reversed({ ...chain, rate: jumps.taking });
  const matrix = zeros(n);
  let power = identity(n);
  const gained = rewards.map(() => new Float64Array(n));
  const seen: Float64Array[] = rewards.map((reward) => reward.slice());
  for (let k = 0; k < at.length && (at[k]! > 1e-40 || k < 4); k++) {
    addScaled(matrix, power, at[k]!);
    for (const [r, gain] of gained.entries()) {
      for (let s = 0; s < n; s++) gain[s]! += (above[k]! / jumps.rate) * seen[r]![s]!;
      seen[r] = Float64Array.from(once, (row) => weighted(row, seen[r]!));
    }
    power = power.map((row) => jump(into, jumps.staying, row));
  }
  return { matrix, gained };
}

function jumpMatrix(chain: Transitions, { staying, taking }: Jumps): Float64Array[] {
  const rows = denseRates({ ...chain, rate: taking });
  for (const [s, row] of rows.entries()) row[s]! += staying[s]!;
  return rows;
}

const zeros = (n: number): Float64Array[] => Array.from({ length: n }, () => new Float64Array(n));

function identity(n: number): Float64Array[] {
  const rows = zeros(n);
  for (let s = 0; s < n; s++) rows[s]![s] = 1;
  return rows;
}

function addScaled(into: Float64Array[], rows: Float64Array[], factor: number): void {
  for (const [s, row] of rows.entries()) {
    const sum = into[s]!;
    for (let t = 0; t < row.length; t++) sum[t]! += factor * row[t]!;
  }
}

/**
 * Multiplies a row vector by a matrix, four matrix rows at a time, because loading and storing the sums costs more than
 * adding.
 */
function product(row: Float64Array, matrix: readonly Float64Array[]): Float64Array {
  const out = new Float64Array(row.length);
  for (let k = 0; k < row.length; k += 4) {
    const [w = 0, x = 0, y = 0, z = 0] = row.subarray(k, k + 4);
    if (w + x + y + z === 0) continue;
    const [a, b = a, c = a, d = a] = matrix.slice(k, k + 4) as [Float64Array, ...Float64Array[]];
    for (let t = 0; t < out.length; t++) out[t] = out[t]! + w * a[t]! + x * b[t]! + y * c[t]! + z * d[t]!;
  }
  return out;
}
