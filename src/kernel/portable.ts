// A module that imports this one is portable: it runs as JavaScript, and is compiled to WebAssembly too. `solvers/README.md` says what it
// may contain. `build/portable.as.ts` is this file for WebAssembly.

/** An integer of 32 bits; every `number` is a float of 64. */
export type int = number;

const float = new Float64Array(1);
const words = new Int32Array(float.buffer);
const HIGH = new Uint8Array(new Uint16Array([1]).buffer)[0] === 1 ? 1 : 0;
const LOW = 1 - HIGH;

/** The lower 32 bits of its whole part; |x| < 2^53. */
export const truncated = (x: number): int => x | 0;

/** The bits of an integer, read as 0 … 2^32 − 1. */
export const unsigned = (bits: int): number => bits >>> 0;

/** The lower 32 bits of a product. */
export const imul: (a: int, b: int) => int = Math.imul;

/** Sign, exponent and the first 20 bits of the significand. */
export function highWord(x: number): int {
  float[0] = x;
  return words[HIGH];
}

/** x with another high word. */
export function withHighWord(x: number, word: int): number {
  float[0] = x;
  words[HIGH] = word;
  return float[0];
}

/** x with the lower 32 bits of its significand cleared. */
export function upperHalf(x: number): number {
  float[0] = x;
  words[LOW] = 0;
  return float[0];
}

/** The array, or a copy of at least twice the length when it does not hold `size` elements. */
export function withRoom<A extends Int16Array | Int32Array | Float64Array>(array: A, size: int): A {
  if (size <= array.length) return array;
  const larger = new (array.constructor as new (size: number) => A)(Math.max(size, 2 * array.length));
  larger.set(array);
  return larger;
}
