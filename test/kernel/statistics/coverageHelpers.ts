import { RandomStream } from "../../../src/kernel/random/randomStream.js";

/** The range of hits that 95% coverage gives in 999 of 1,000 such studies (a 99.9% binomial band). */
export const COVERAGE_BAND_1000 = [926, 971] as const;
export const COVERAGE_BAND_400 = [364, 393] as const;

export function seededStream(seed: number): RandomStream {
  const stream = new RandomStream();
  stream.seed(seed, 5, 6, 7);
  return stream;
}

/** P(low ≤ Binomial(n, p) ≤ high), summed term by term. */
export function binomialBetween(n: number, p: number, low: number, high: number): number {
  let lnTerm = n * Math.log1p(-p);
  let sum = 0;
  for (let k = 0; k <= Math.min(n, high); k++) {
    if (k >= low) sum += Math.exp(lnTerm);
    lnTerm += Math.log(((n - k) / (k + 1)) * (p / (1 - p)));
  }
  return sum;
}
