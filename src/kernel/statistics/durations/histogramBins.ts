import { highWord, type int } from "../../portable.js";

/** Number of bins into which each octave (factor of two) is divided. */
export const BINS_PER_OCTAVE = 256;
const OCTAVES = 2048;
/**
 * Numbers per bin: its count, then the fields at the offsets below. They are adjacent so that an update touches one
 * cache line.
 */
export const HISTOGRAM_BIN_STRIDE = 4;
export const BIN_MIN_FIELD_OFFSET = 1;
export const BIN_MAX_FIELD_OFFSET = 2;
/** Offset of the number of durations that equal the bin's minimum. */
export const BIN_COUNT_AT_MIN_OFFSET = 3;
/** Numbers per packed bin: its key, then its fields. */
export const PACKED_BIN_STRIDE = 1 + HISTOGRAM_BIN_STRIDE;

/** Returns whether two durations are equal, up to the rounding of the timestamps they were computed from. */
export function isSameDuration(a: number, b: number): boolean {
  return Math.fround(a) === Math.fround(b);
}

function updateBinMin(octave: Float64Array, bin: int, min: number, minCount: number): void {
  const oldMin = octave[bin + BIN_MIN_FIELD_OFFSET];
  if (isSameDuration(min, oldMin)) octave[bin + BIN_COUNT_AT_MIN_OFFSET] += minCount;
  else if (min < oldMin) octave[bin + BIN_COUNT_AT_MIN_OFFSET] = minCount;
  if (min < oldMin) octave[bin + BIN_MIN_FIELD_OFFSET] = min;
}

function rejectDuration(seconds: number): void {
  throw new RangeError(`a duration must be zero or more, not ${seconds}`);
}

/**
 * Log-linear histogram bins for durations in seconds. A bin's key is the exponent and the first 8 bits of the mantissa.
 */
export class LogLinearHistogramBins {
  /** The bins of each octave, indexed by exponent and allocated on first use. */
  protected readonly octaves: (Float64Array | null)[] = [];
  /** The exponents of the allocated octaves, ascending. */
  readonly exponents: int[] = [];

  /**
   * Adds a duration `times` times.
   * @throws RangeError if it is negative or NaN.
   */
  add(seconds: number, times: number = 1): void {
    if (!(seconds >= 0)) rejectDuration(seconds);
    this.addBin(highWord(seconds + 0) >>> 12, times, seconds + 0, seconds + 0, times);
  }

  protected addBin(key: int, count: number, min: number, max: number, minCount: number): void {
    const octave = this.getOctave(key >>> 8);
    const bin = HISTOGRAM_BIN_STRIDE * (key & 255);
    const before = octave[bin];
    octave[bin] = before + count;
    if (max > octave[bin + BIN_MAX_FIELD_OFFSET]) octave[bin + BIN_MAX_FIELD_OFFSET] = max;
    if (before === 0) octave[bin + BIN_MIN_FIELD_OFFSET] = min;
    if (Math.fround(min) <= Math.fround(octave[bin + BIN_MIN_FIELD_OFFSET])) updateBinMin(octave, bin, min, minCount);
  }

  /**
   * Writes the occupied bins of an octave to `into`, starting at `at`.
   * @returns the index after the last number written.
   */
  pack(exponent: int, into: Float64Array, at: int): int {
    const octave = this.getOctave(exponent);
    let end = at;
    for (let bin = 0; bin < BINS_PER_OCTAVE; bin++) {
      if (octave[HISTOGRAM_BIN_STRIDE * bin] === 0) continue;
      into[end++] = exponent * BINS_PER_OCTAVE + bin;
      for (let i = 0; i < HISTOGRAM_BIN_STRIDE; i++) into[end++] = octave[HISTOGRAM_BIN_STRIDE * bin + i];
    }
    return end;
  }

  /** Resets the bins of an octave. */
  clearOctave(exponent: int): void {
    this.getOctave(exponent).fill(0);
  }

  private getOctave(exponent: int): Float64Array {
    const octave = exponent < this.octaves.length ? this.octaves[exponent] : null;
    if (octave) return octave;
    return this.allocateOctave(exponent);
  }

  private allocateOctave(exponent: int): Float64Array {
    const { exponents } = this;
    const octave = new Float64Array(HISTOGRAM_BIN_STRIDE * BINS_PER_OCTAVE);
    let at = exponents.length;
    for (exponents.push(exponent); at > 0 && exponents[at - 1] > exponent; at--) exponents[at] = exponents[at - 1];
    exponents[at] = exponent;
    this.octaves.length = OCTAVES;
    this.octaves[exponent] = octave;
    return octave;
  }
}
