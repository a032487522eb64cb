import type { Transitions } from "../stateSpace/chain.js";

/**
 * Returns the stationary distribution of an irreducible chain by GTH elimination (Grassmann, Taksar and Heyman,
 * Operations Research 33(5), 1985). It never subtracts, so each probability keeps full relative accuracy however small
 * it is. Time is cubic at worst, and memory quadratic.
 */
export function byElimination(chain: Transitions): Float64Array {
  const n = chain.states;
  const rates = denseRates(chain);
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
  let leaving = 0;
  const ways: number[] = [];
  for (let j = 0; j < k; j++) if (row[j] !== 0) ways.push(j);
  for (const j of ways) leaving += row[j]!;
  for (let i = 0; i < k; i++) {
    const from = rates[i]!;
    if (from[k] === 0) continue;
    const share = from[k]! / leaving;
    from[k] = share;
    for (let w = 0; w < ways.length; w++) from[ways[w]!]! += share * row[ways[w]!]!;
  }
}

export function denseRates({ states, firstEdge, target, rate }: Transitions): Float64Array[] {
  return Array.from({ length: states }, (_, s) => {
    const row = new Float64Array(states);
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) row[target[e]!]! += rate[e]!;
    return row;
  });
}
