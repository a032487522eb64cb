import { withRoom } from "../../kernel/portable.js";

const EMPTY = new Float64Array(0);
/**
 * Rows are transposed into the columns in batches of this size: writing one number to each column would miss the CPU
 * cache every time.
 */
const BATCH_ROWS = 32;

export interface IndexedColumn {
  readonly index: number;
  readonly values: Float64Array;
}

/**
 * A table of numbers that is appended by rows and stored by columns, as it is read. Most columns are all zero and take
 * no memory.
 */
export class ColumnStore {
  count = 0;
  /** Values past the end of a column's array are zero. */
  private readonly columns: Float64Array[];
  private zeros = EMPTY;
  /** The latest rows, concatenated. `flushed` counts the rows before them. */
  private readonly buffer: Float64Array;
  private flushed = 0;

  constructor(width: number) {
    this.columns = Array.from({ length: width }, () => EMPTY);
    this.buffer = new Float64Array(BATCH_ROWS * width);
  }

  add(row: Float64Array): void {
    this.buffer.set(row, (this.count++ - this.flushed) * this.columns.length);
    if (this.count - this.flushed === BATCH_ROWS) this.flush();
  }

  /** Returns a view of one column so far. The caller must not modify it. */
  column(index: number): Float64Array {
    const { columns, count } = this;
    if (this.flushed < count) this.flush();
    if (columns[index] === EMPTY) this.zeros = withRoom(this.zeros, count);
    else columns[index] = withRoom(columns[index]!, count);
    return (columns[index] === EMPTY ? this.zeros : columns[index]!).subarray(0, count);
  }

  /** Returns copies of the columns that are not all zero. */
  copyNonzeroColumns(): IndexedColumn[] {
    this.flush();
    return this.columns.flatMap((column, index) =>
      column === EMPTY ? [] : { index, values: this.column(index).slice() },
    );
  }

  private flush(): void {
    const { columns, buffer, flushed, count } = this;
    for (let i = 0; i < columns.length; i++) {
      let column = columns[i]!;
      for (let r = flushed, at = i; r < count; r++, at += columns.length) {
        const value = buffer[at]!;
        if (value === 0) continue;
        if (r >= column.length) columns[i] = column = withRoom(column, r + 2 * BATCH_ROWS);
        column[r] = value;
      }
    }
    this.flushed = count;
  }
}
