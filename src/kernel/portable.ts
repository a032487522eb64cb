// A module that imports this one is portable: it runs as JavaScript and is also compiled to WebAssembly.
// `solvers/README.md` lists what it may contain. `build/portable.as.ts` is the WebAssembly version of this file.

/** A 32-bit integer. In portable code, every `number` is a 64-bit float. */
export type int = number;

const float = new Float64Array(1);
const words = new Int32Array(float.buffer);
const HIGH = new Uint8Array(new Uint16Array([1]).buffer)[0] === 1 ? 1 : 0;
const LOW = 1 - HIGH;

/** Returns the low 32 bits of the integer part of x, for |x| < 2^53. */
export const truncated = (x: number): int => x | 0;

/** Reinterprets an integer's bits as an unsigned value in 0 … 2^32 − 1. */
export const unsigned = (bits: int): number => bits >>> 0;

/** Returns the low 32 bits of a product. */
export const imul: (a: int, b: int) => int = Math.imul;

/** Returns the high 32 bits of a float: the sign, the exponent and the first 20 bits of the significand. */
export function highWord(x: number): int {
  float[0] = x;
  return words[HIGH];
}

/** Returns x with its high 32 bits replaced by `word`. */
export function withHighWord(x: number, word: int): number {
  float[0] = x;
  words[HIGH] = word;
  return float[0];
}

/** Returns x with the low 32 bits of its significand cleared. */
export function upperHalf(x: number): number {
  float[0] = x;
  words[LOW] = 0;
  return float[0];
}

/** Returns the array if it can hold `size` elements, otherwise a copy at least twice as long. */
export function withRoom<A extends Int16Array | Int32Array | Float64Array>(array: A, size: int): A {
  if (size <= array.length) return array;
  const larger = new (array.constructor as new (size: number) => A)(Math.max(size, 2 * array.length));
  larger.set(array);
  return larger;
}
