import { withRoom } from "../../kernel/portable.js";

const EMPTY = new Float64Array(0);
/**
 * Rows are transposed into the columns in batches of this size: writing one number to each column would miss the CPU
 * cache every time.
 */
const AT_ONCE = 32;

/**
 * A table of numbers that is appended by rows and stored by columns, as it is read. Most columns are all zero and take
 * no memory.
 */
export class Rows {
  count = 0;
  /** Values past the end of a column's array are zero. */
  private readonly columns: Float64Array[];
  private zeros = EMPTY;
  /** The latest rows, concatenated. `flushed` counts the rows before them. */
  private readonly newest: Float64Array;
  private sorted = 0;

  constructor(width: number) {
    this.columns = Array.from({ length: width }, () => EMPTY);
    this.newest = new Float64Array(AT_ONCE * width);
  }

  add(row: Float64Array): void {
    this.newest.set(row, (this.count++ - this.sorted) * this.columns.length);
    if (this.count - this.sorted === AT_ONCE) this.sort();
  }

  /** Returns a view of one column so far. The caller must not modify it. */
  column(index: number): Float64Array {
    const { columns, count } = this;
    if (this.sorted < count) this.sort();
    if (columns[index] === EMPTY) this.zeros = withRoom(this.zeros, count);
    else columns[index] = withRoom(columns[index]!, count);
    return (columns[index] === EMPTY ? this.zeros : columns[index]!).subarray(0, count);
  }

  private sort(): void {
    const { columns, newest, sorted, count } = this;
    for (let i = 0; i < columns.length; i++) {
      let column = columns[i]!;
      for (let r = sorted, at = i; r < count; r++, at += columns.length) {
        const value = newest[at]!;
        if (value === 0) continue;
        if (r >= column.length) columns[i] = column = withRoom(column, r + 2 * AT_ONCE);
        column[r] = value;
      }
    }
    this.sorted = count;
  }
}
