import { sum } from "../../../kernel/collections.js";
import { exitRates, type SparseRateMatrix } from "../stateSpace/markovChain.js";
import { addScaledComplex, type ComplexArray, complexZeros, multiplyComplexMatrices } from "./complexMatrix.js";

/** Number of Taylor terms for a step whose norm is at most 1. */
const TAYLOR_TERMS = 20;

/**
 * Returns 1 − E[exp(−∫ loss(Xₜ) dt)] over `time` seconds for each initial state: the mass lost when state s loses at
 * the complex rate lossₛ. Uses scaling and squaring of the matrix exponential. The lost mass is accumulated separately,
 * never found by subtracting from 1, and each row is rescaled to agree with it, so neither a small loss nor a long time
 * costs precision. When nearly everything is lost, the row sums give the small remainder. Time is cubic in the number
 * of states.
 */
export function rewardLaplaceComplement(
  chain: SparseRateMatrix,
  loss: ComplexArray,
  time: number,
): { lost: ComplexArray; remaining: Float64Array } {
  const n = chain.states;
  const leaving = exitRates(chain);
  const fastest = leaving.reduce(
    (max, rate, s) => Math.max(max, rate + Math.abs(loss.re[s]!) + Math.abs(loss.im[s]!)),
    0,
  );
  let doublings = 0;
  let step = time;
  for (; fastest * step > 0.5; step /= 2) doublings++;
  let [matrix, lost] = shortStep(chain, leaving, loss, step);
  for (; doublings > 0; doublings--) {
    const later = multiplyComplexMatrices(matrix, lost, n, 1);
    matrix = multiplyComplexMatrices(matrix, matrix, n, n);
    addScaledComplex(lost, later, 1);
    renormalizeRows(matrix, lost, n);
  }
  return { lost, remaining: Float64Array.from({ length: n }, (_, s) => sum(matrix.re.subarray(s * n, (s + 1) * n))) };
}

/**
 * Returns exp(A·step) and the mass it loses, where A is the generator with the losses on its diagonal: Σ (A·step)ᵏ/k!
 * and Σ (A·step)ᵏ/(k+1)! · loss·step.
 */
function shortStep(
  chain: SparseRateMatrix,
  leaving: Float64Array,
  loss: ComplexArray,
  step: number,
): [ComplexArray, ComplexArray] {
  const n = chain.states;
  const generator = complexZeros(n * n);
  for (let s = 0; s < n; s++) {
    generator.re[s * n + s] = -(leaving[s]! + loss.re[s]!) * step;
    generator.im[s * n + s] = -loss.im[s]! * step;
    for (let e = chain.firstEdge[s]!; e < chain.firstEdge[s + 1]!; e++)
      generator.re[s * n + chain.target[e]!]! += chain.rate[e]! * step;
  }
  const matrix = complexZeros(n * n);
  const lost = complexZeros(n);
  let power = complexZeros(n * n);
  for (let s = 0; s < n; s++) power.re[s * n + s] = 1;
  let losing = complexZeros(n);
  addScaledComplex(losing, loss, step);
  for (let k = 0, factor = 1; k < TAYLOR_TERMS; k++, factor /= k) {
    addScaledComplex(matrix, power, factor);
    addScaledComplex(lost, losing, factor / (k + 1));
    power = multiplyComplexMatrices(power, generator, n, n);
    losing = multiplyComplexMatrices(generator, losing, n, 1);
  }
  return [matrix, lost];
}

/** Scales each row to sum to 1 minus its lost mass. Rows with almost nothing left are not changed. */
function renormalizeRows(matrix: ComplexArray, lost: ComplexArray, n: number): void {
  for (let s = 0; s < n; s++) {
    let re = 0;
    let im = 0;
    for (let i = s * n; i < (s + 1) * n; i++) {
      re += matrix.re[i]!;
      im += matrix.im[i]!;
    }
    const size = re * re + im * im;
    if (size < 1e-6) continue;
    const x = 1 - lost.re[s]!;
    const y = -lost.im[s]!;
    const factorRe = (x * re + y * im) / size;
    const factorIm = (y * re - x * im) / size;
    for (let i = s * n; i < (s + 1) * n; i++) {
      const a = matrix.re[i]!;
      const b = matrix.im[i]!;
      matrix.re[i] = a * factorRe - b * factorIm;
      matrix.im[i] = a * factorIm + b * factorRe;
    }
  }
}
