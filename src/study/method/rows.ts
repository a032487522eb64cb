import { withRoom } from "../../kernel/portable.js";

const EMPTY = new Float64Array(0);
/** Rows for which room is made at once. */
const FEWEST = 64;

/** A table of numbers that grows by rows and is kept by columns, as it is read. Most columns hold nothing but zeros, and take no room. */
export class Rows {
  count = 0;
  /** Behind the end of each stand zeros. */
  private readonly columns: Float64Array[];
  private zeros = EMPTY;

  constructor(width: number) {
    this.columns = Array.from({ length: width }, () => EMPTY);
  }

  add(row: Float64Array): void {
    const { columns, count } = this;
    for (let i = 0; i < row.length; i++) {
      if (row[i] === 0) continue;
      if (count >= columns[i]!.length) columns[i] = withRoom(columns[i]!, count + FEWEST);
      columns[i]![count] = row[i]!;
    }
    this.count++;
  }

  /** One column, as it is so far: not to be written to. */
  column(index: number): Float64Array {
    const { columns, count } = this;
    if (columns[index] === EMPTY) this.zeros = withRoom(this.zeros, count);
    else columns[index] = withRoom(columns[index]!, count);
    return (columns[index] === EMPTY ? this.zeros : columns[index]!).subarray(0, count);
  }
}
