import { exp } from "../../../kernel/math/maths.js";
import { leavingRates, type Transitions } from "../stateSpace/chain.js";

/**
 * A chain that jumps at the same rate in every state, with some jumps being self-loops, so that the number of jumps in
 * an interval is Poisson distributed (uniformization: A. Jensen, Skandinavisk Aktuarietidskrift 36, 1953).
 */
export interface Jumps {
  /** Jumps per second. */
  readonly rate: number;
  /**
   * The probability that a jump from each state is a self-loop. The choice of rate makes it at least 2%, so computing
   * it causes no cancellation.
   */
  readonly staying: Float64Array;
  /** The probability that a jump takes each edge of the chain. */
  readonly taking: Float64Array;
}

export function jumpsOf(chain: Transitions): Jumps {
  const leaving = leavingRates(chain);
  const rate = jumpRate(leaving);
  return { rate, staying: leaving.map((one) => 1 - one / rate), taking: chain.rate.map((one) => one / rate) };
}

/**
 * Returns the distribution after one jump. The chain must be transposed, with the `taking` probabilities as its rates.
 */
export function jump(
  { firstEdge, target: source, rate: taking }: Transitions,
  staying: Float64Array,
  from: Float64Array,
): Float64Array {
  const to = new Float64Array(staying.length);
  for (let s = 0; s < to.length; s++) {
    let sum = from[s]! * staying[s]!;
    const end = firstEdge[s + 1]!;
    for (let e = firstEdge[s]!; e < end; e++) sum += from[source[e]!]! * taking[e]!;
    to[s] = sum;
  }
  return to;
}

/** Returns a rate slightly above the largest exit rate. */
export const jumpRate = (leaving: Float64Array): number => 1.02 * leaving.reduce((most, one) => Math.max(most, one), 0);

/**
 * Returns the non-negligible Poisson probabilities for a mean q ≤ 600, and for each k the probability of more than k.
 * At least 60 terms beyond the mean are included, so that states dozens of jumps away get their share however short the
 * time.
 */
export function poisson(q: number): { at: number[]; above: number[] } {
  const at: number[] = [exp(-q)];
  for (let k = 1; k < q + 60 || at[k - 1]! > 1e-40; k++) at.push((at[k - 1]! * q) / k);
  const above = new Array<number>(at.length).fill(0);
  for (let k = at.length - 2; k >= 0; k--) above[k] = above[k + 1]! + at[k + 1]!;
  return { at, above };
}

/** Rescales probabilities to sum to 1. */
export function normalised(chances: Float64Array): Float64Array {
  let sum = 0;
  for (const x of chances) sum += x;
  return chances.map((x) => x / sum);
}
