/** Cells of an entry: three of its key, and 1 + its value; 0 = the entry is free. */
const WIDTH = 4;

/** A hash table from three whole numbers to one that is not negative, in one flat array. */
export class Triples {
  size = 0;
  private cells = new Int32Array(64 * WIDTH);

  /** −1 where there is none. */
  get(a: number, b: number, c: number): number {
    return this.cells[this.placeOf(a, b, c) + 3]! - 1;
  }

  /** Of a key that is not there yet. */
  add(a: number, b: number, c: number, value: number): void {
    if (2 * WIDTH * this.size >= this.cells.length) this.grow();
    const { cells } = this;
    const at = this.placeOf(a, b, c);
    cells[at] = a;
    cells[at + 1] = b;
    cells[at + 2] = c;
    cells[at + 3] = value + 1;
    this.size++;
  }

  private placeOf(a: number, b: number, c: number): number {
    const { cells } = this;
    const mask = cells.length - WIDTH;
    const hash = Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca6b) ^ Math.imul(c, 0xc2b2ae35);
    let at = (hash ^ (hash >>> 15)) & mask;
    while (cells[at + 3] !== 0 && (cells[at] !== a || cells[at + 1] !== b || cells[at + 2] !== c))
      at = (at + WIDTH) & mask;
    return at;
  }

  private grow(): void {
    const old = this.cells;
    this.cells = new Int32Array(2 * old.length);
    this.size = 0;
    for (let at = 0; at < old.length; at += WIDTH)
      if (old[at + 3] !== 0) this.add(old[at]!, old[at + 1]!, old[at + 2]!, old[at + 3]! - 1);
  }
}
