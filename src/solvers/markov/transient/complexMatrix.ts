/** An array of complex numbers, with real and imaginary parts stored separately. */
export interface ComplexArray {
  readonly re: Float64Array;
  readonly im: Float64Array;
}

export const complexZeros = (length: number): ComplexArray => ({
  re: new Float64Array(length),
  im: new Float64Array(length),
});

/** Multiplies a row-major n × n matrix by a matrix of n rows and `columns` columns (1 for a vector). */
export function multiplyComplexMatrices(a: ComplexArray, b: ComplexArray, n: number, columns: number): ComplexArray {
  const c = complexZeros(n * columns);
  const { re: bRe, im: bIm } = b;
  const { re: cRe, im: cIm } = c;
  for (let i = 0; i < n; i++) {
    for (let k = 0; k < n; k++) {
      const re = a.re[i * n + k]!;
      const im = a.im[i * n + k]!;
      if (re === 0 && im === 0) continue;
      for (let from = k * columns, to = i * columns, end = from + columns; from < end; from++, to++) {
        cRe[to]! += re * bRe[from]! - im * bIm[from]!;
        cIm[to]! += re * bIm[from]! + im * bRe[from]!;
      }
    }
  }
  return c;
}

/** Adds `factor` times `from` to `to`, in place. */
export function addScaledComplex(to: ComplexArray, from: ComplexArray, factor: number): void {
  for (let i = 0; i < to.re.length; i++) {
    to.re[i]! += factor * from.re[i]!;
    to.im[i]! += factor * from.im[i]!;
  }
}
