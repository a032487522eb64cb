import { highWord, type int } from "../../portable.js";

/** Number of bins into which each octave (factor of two) is divided. */
export const BINS = 256;
const OCTAVES = 2048;
/**
 * Numbers per bin: its count, then the fields at the offsets below. They are adjacent so that an update touches one
 * cache line.
 */
export const WIDTH = 4;
export const LEAST = 1;
export const GREATEST = 2;
/** Offset of the number of durations that equal the bin's minimum. */
export const AT_LEAST = 3;
/** Numbers per packed bin: its key, then its fields. */
export const PACKED = 1 + WIDTH;

/** Returns whether two durations are equal, up to the rounding of the timestamps they were computed from. */
export function isSame(a: number, b: number): boolean {
  return Math.fround(a) === Math.fround(b);
}

function addToLeast(octave: Float64Array, bin: int, min: number, atLeast: number): void {
  const least = octave[bin + LEAST];
  if (isSame(min, least)) octave[bin + AT_LEAST] += atLeast;
  else if (min < least) octave[bin + AT_LEAST] = atLeast;
  if (min < least) octave[bin + LEAST] = min;
}

function refuse(seconds: number): void {
  throw new RangeError(`a duration is zero or more, not ${seconds}`);
}

/**
 * Log-linear histogram bins for durations in seconds. A bin's key is the exponent and the first 8 bits of the mantissa.
 */
export class Bins {
  /** The bins of each octave, indexed by exponent and allocated on first use. */
  protected readonly octaves: (Float64Array | null)[] = [];
  /** The exponents of the allocated octaves, ascending. */
  readonly opened: int[] = [];

  /**
   * Adds a duration `times` times.
   * @throws RangeError if it is negative or NaN.
   */
  add(seconds: number, times: number = 1): void {
    if (!(seconds >= 0)) refuse(seconds);
    this.addBin(highWord(seconds + 0) >>> 12, times, seconds + 0, seconds + 0, times);
  }

  protected addBin(key: int, count: number, min: number, max: number, atLeast: number): void {
    const octave = this.octaveOf(key >>> 8);
    const bin = WIDTH * (key & 255);
    const before = octave[bin];
    octave[bin] = before + count;
    if (max > octave[bin + GREATEST]) octave[bin + GREATEST] = max;
    if (before === 0) octave[bin + LEAST] = min;
    if (Math.fround(min) <= Math.fround(octave[bin + LEAST])) addToLeast(octave, bin, min, atLeast);
  }

  /**
   * Writes the occupied bins of an octave to `into`, starting at `at`.
   * @returns the index after the last number written.
   */
  pack(exponent: int, into: Float64Array, at: int): int {
    const octave = this.octaveOf(exponent);
    let end = at;
    for (let bin = 0; bin < BINS; bin++) {
      if (octave[WIDTH * bin] === 0) continue;
      into[end++] = exponent * BINS + bin;
      for (let i = 0; i < WIDTH; i++) into[end++] = octave[WIDTH * bin + i];
    }
    return end;
  }

  /** Resets the bins of an octave. */
  empty(exponent: int): void {
    this.octaveOf(exponent).fill(0);
  }

  private octaveOf(exponent: int): Float64Array {
    const octave = exponent < this.octaves.length ? this.octaves[exponent] : null;
    if (octave) return octave;
    return this.open(exponent);
  }

  private open(exponent: int): Float64Array {
    const { opened } = this;
    const octave = new Float64Array(WIDTH * BINS);
    let at = opened.length;
    for (opened.push(exponent); at > 0 && opened[at - 1] > exponent; at--) opened[at] = opened[at - 1];
    opened[at] = exponent;
    this.octaves.length = OCTAVES;
    this.octaves[exponent] = octave;
    return octave;
  }
}
