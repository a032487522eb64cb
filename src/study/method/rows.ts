import { withRoom } from "../../kernel/portable.js";

const EMPTY = new Float64Array(0);
/** Rows that are sorted into the columns at once: to write one number into each of them would miss the cache of a processor every time. */
const AT_ONCE = 32;

/** A table of numbers that grows by rows and is kept by columns, as it is read. Most columns hold nothing but zeros, and take no room. */
export class Rows {
  count = 0;
  /** Behind the end of each stand zeros. */
  private readonly columns: Float64Array[];
  private zeros = EMPTY;
  /** The last rows, end to end, and how many came before them. */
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

  /** One column, as it is so far: not to be written to. */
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
