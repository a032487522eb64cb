/**
 * Memory that is never written costs nothing, whereas each shorter array stays until it is collected. So the array grows in
 * few, large steps.
 */
const GROWTH_FACTOR = 16;
const MIN_LENGTH = 40_000;
/** From this length on, it only doubles. */
const LARGE_LENGTH = 1e7;

/** Hands out parts of one reused array, because thousands of small typed arrays are slow to allocate and to collect. */
export class NumberArena {
  /** `take` may replace this array with a longer copy. */
  numbers = new Float64Array(0);
  private used = 0;

  /** Returns the offset of a part, which may hold old values. */
  take(length: number): number {
    this.used += length;
    if (this.used > this.numbers.length) this.grow();
    return this.used - length;
  }

  private grow(): void {
    let length = MIN_LENGTH;
    while (length < this.used) length *= length < LARGE_LENGTH ? GROWTH_FACTOR : 2;
    const longer = new Float64Array(length);
    longer.set(this.numbers);
    this.numbers = longer;
  }

  /** Frees all parts. */
  clear(): void {
    this.used = 0;
  }
}
