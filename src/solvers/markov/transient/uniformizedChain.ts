import { exp } from "../../../kernel/math/deterministicMath.js";
import { exitRates, type SparseRateMatrix } from "../stateSpace/markovChain.js";

/**
 * A chain that jumps at the same rate in every state, with some jumps being self-loops, so that the number of jumps in
 * an interval is Poisson distributed (uniformization: A. Jensen, Skandinavisk Aktuarietidskrift 36, 1953).
 */
export interface UniformizedChain {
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

export function uniformize(chain: SparseRateMatrix): UniformizedChain {
  const leaving = exitRates(chain);
  const rate = uniformizationRate(leaving);
  return { rate, staying: leaving.map((value) => 1 - value / rate), taking: chain.rate.map((value) => value / rate) };
}

/**
 * Returns the distribution after one jump. The chain must be transposed, with the `taking` probabilities as its rates.
 */
export function applyUniformizedJump(
  { firstEdge, target: source, rate: taking }: SparseRateMatrix,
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
export const uniformizationRate = (leaving: Float64Array): number =>
  1.02 * leaving.reduce((max, value) => Math.max(max, value), 0);

/**
 * Returns the non-negligible Poisson probabilities for a mean q ≤ 600, and for each k the probability of more than k.
 * At least 60 terms beyond the mean are included, so that states dozens of jumps away get their share however short the
 * time.
 */
export function poissonWeights(q: number): { pmf: number[]; tail: number[] } {
  const pmf: number[] = [exp(-q)];
  for (let k = 1; k < q + 60 || pmf[k - 1]! > 1e-40; k++) pmf.push((pmf[k - 1]! * q) / k);
  const tail = new Array<number>(pmf.length).fill(0);
  for (let k = pmf.length - 2; k >= 0; k--) tail[k] = tail[k + 1]! + pmf[k + 1]!;
  return { pmf, tail };
}

/** Rescales probabilities to sum to 1. */
export function normalizeProbabilities(probabilities: Float64Array): Float64Array {
  let sum = 0;
  for (const x of probabilities) sum += x;
  return probabilities.map((x) => x / sum);
}
