import type { SparseRateMatrix } from "../stateSpace/markovChain.js";

/**
 * Returns the stationary distribution of an irreducible chain by GTH elimination (Grassmann, Taksar and Heyman,
 * Operations Research 33(5), 1985). It never subtracts, so each probability keeps full relative accuracy however small
 * it is. Time is cubic at worst, and memory quadratic.
 */
export function solveByGthElimination(chain: SparseRateMatrix): Float64Array {
  const n = chain.states;
  const rates = toDenseRateMatrix(chain);
  for (let k = n - 1; k > 0; k--) eliminate(rates, k);
  const pi = new Float64Array(n);
  pi[0] = 1;
  let total = 1;
  for (let k = 1; k < n; k++) {
    let flow = 0;
    for (let i = 0; i < k; i++) flow += pi[i]! * rates[i]![k]!;
    pi[k] = flow;
    total += flow;
  }
  return pi.map((share) => share / total);
}

/**
 * Eliminates state k into the lower-numbered states. `rates[i][k]` is left as the rate from i into k divided by k's
 * exit rate.
 */
function eliminate(rates: Float64Array[], k: number): void {
  const row = rates[k]!;
  let exitRate = 0;
  const nonzero: number[] = [];
  for (let j = 0; j < k; j++) if (row[j] !== 0) nonzero.push(j);
  for (const j of nonzero) exitRate += row[j]!;
  for (let i = 0; i < k; i++) {
    const from = rates[i]!;
    if (from[k] === 0) continue;
    const share = from[k]! / exitRate;
    from[k] = share;
    for (let w = 0; w < nonzero.length; w++) from[nonzero[w]!]! += share * row[nonzero[w]!]!;
  }
}

export function toDenseRateMatrix({ states, firstEdge, target, rate }: SparseRateMatrix): Float64Array[] {
  return Array.from({ length: states }, (_, s) => {
    const row = new Float64Array(states);
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) row[target[e]!]! += rate[e]!;
    return row;
  });
}
