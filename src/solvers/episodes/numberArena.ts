const ARENA_BLOCK = 1 << 14;

/** Hands out zeroed parts of large arrays, because a buffer for each of many small arrays is slow to allocate. */
export class NumberArena {
  private block = new ArrayBuffer(0);
  private used = 0;

  take(length: number): Float64Array {
    if (this.used + 8 * length > this.block.byteLength) {
      this.block = new ArrayBuffer(8 * Math.max(ARENA_BLOCK, length));
      this.used = 0;
    }
    this.used += 8 * length;
    return new Float64Array(this.block, this.used - 8 * length, length);
  }
}
