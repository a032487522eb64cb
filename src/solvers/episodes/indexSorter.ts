/** Up to this many keys, insertion sort is faster than radix sort. */
const FEW_KEYS = 32;

const DIGITS = 256;

/**
 * Sorts indices by keys in single precision, whose bits order like integers. A least-significant-digit radix sort on
 * reused buffers is several times faster than the native sort.
 */
export class IndexSorter {
  /** Room for the caller to note what each key belongs to. It is valid after `reserveKeys`. */
  labels = new Int32Array(0);
  private keys = new Float32Array(0);
  private bits = new Int32Array(0);
  private order = new Int32Array(0);
  private spare = new Int32Array(0);
  private readonly starts = new Int32Array(DIGITS);

  /** Returns the buffer into which the caller writes this many keys. Negative keys count as 0. */
  reserveKeys(count: number): Float32Array {
    if (count > this.keys.length) {
      this.keys = new Float32Array(2 * count);
      this.labels = new Int32Array(2 * count);
      this.bits = new Int32Array(this.keys.buffer);
      this.order = new Int32Array(2 * count);
      this.spare = new Int32Array(2 * count);
    }
    return this.keys;
  }

  /** Returns a buffer that starts with the indices of the keys, in stable ascending order. The next sort overwrites it. */
  sort(count: number): Int32Array {
    if (this.resetOrder(count) === 0) return this.order;
    if (count <= FEW_KEYS) this.sortByInsertion(count);
    else for (let shift = 0; shift < 32; shift += 8) this.sortByDigit(count, shift);
    return this.order;
  }

  /**
   * Puts the indices in their own order, and counts the keys that are then out of order. If `sort` had this loop, V8 could
   * compile it before the code after it had ever run, and would then leave that compiled code again on every call.
   */
  private resetOrder(count: number): number {
    const { bits, order } = this;
    let descents = 0;
    for (let i = 0; i < count; i++) {
      order[i] = i;
      if (bits[i] < 0) bits[i] = 0;
      if (i > 0 && bits[i] < bits[i - 1]) descents++;
    }
    return descents;
  }

  private sortByInsertion(count: number): void {
    const { bits, order } = this;
    for (let i = 1; i < count; i++) {
      let j = i;
      for (; j > 0 && bits[order[j - 1]] > bits[i]; j--) order[j] = order[j - 1];
      order[j] = i;
    }
  }

  private sortByDigit(count: number, shift: number): void {
    const { bits, order, spare, starts } = this;
    starts.fill(0);
    for (let i = 0; i < count; i++) starts[(bits[i] >> shift) & 255]++;
    for (let digit = 0, start = 0; digit < DIGITS; digit++) {
      const size = starts[digit];
      starts[digit] = start;
      start += size;
    }
    for (let i = 0; i < count; i++) spare[starts[(bits[order[i]] >> shift) & 255]++] = order[i];
    this.order = spare;
    this.spare = order;
  }
}
