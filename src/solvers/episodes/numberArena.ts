import { withRoom } from "../../kernel/portable.js";

/** Hands out parts of one reused array, because thousands of small typed arrays are slow to allocate and to collect. */
export class NumberArena {
  /** `take` may replace this array with a longer copy. */
  numbers = new Float64Array(0);
  private used = 0;

  /** Returns the offset of a part, which may hold old values. */
  take(length: number): number {
    this.used += length;
    if (this.used > this.numbers.length) this.numbers = withRoom(this.numbers, this.used);
    return this.used - length;
  }

  /** Frees all parts. */
  clear(): void {
    this.used = 0;
  }
}
