import { withRoom } from "./portable.js";

/** Interns integer sequences: equal sequences get the same id, counted from 0. Used to number states. */
export class Words {
  /** Number of distinct sequences interned. */
  count = 0;
  private letters = new Int32Array(1 << 12);
  /** Sequence s is `elements[ends[s]]` … `elements[ends[s + 1] − 1]`. */
  private ends = new Int32Array(1 << 9);
  private hashes = new Int32Array(1 << 9);
  /** Open-addressing hash table of ids, at most half full; −1 marks a free bucket. */
  private table = new Int32Array(1 << 10).fill(-1);

  /** Returns the id of `source[from]` … `source[to − 1]`, assigning the next id if the sequence is new. */
  numberOf(source: Int32Array, from: number, to: number): number {
    const hash = hashed(source, from, to);
    const place = this.placeOf(hash, source, from, to);
    if (this.table[place]! >= 0) return this.table[place]!;
    this.table[place] = this.count;
    return this.add(hash, source, from, to);
  }

  /** Returns the id of a sequence, or −1 if it has not been interned. */
  find(source: Int32Array, from: number, to: number): number {
    return this.table[this.placeOf(hashed(source, from, to), source, from, to)]!;
  }

  /** Returns a view of the sequence with this id. Callers must not modify it. */
  lettersOf(word: number): Int32Array {
    return this.letters.subarray(this.ends[word], this.ends[word + 1]);
  }

  /** Returns the bucket that holds a sequence, or the free bucket where it would go. */
  private placeOf(hash: number, source: Int32Array, from: number, to: number): number {
    const mask = this.table.length - 1;
    let place = hash & mask;
    for (let word = this.table[place]!; word >= 0; word = this.table[place]!) {
      if (this.hashes[word] === hash && this.isWord(word, source, from, to)) break;
      place = (place + 1) & mask;
    }
    return place;
  }

  private isWord(word: number, source: Int32Array, from: number, to: number): boolean {
    const at = this.ends[word]!;
    if (this.ends[word + 1]! - at !== to - from) return false;
    for (let i = from; i < to; i++) if (this.letters[at + i - from] !== source[i]) return false;
    return true;
  }

  private add(hash: number, source: Int32Array, from: number, to: number): number {
    const word = this.count++;
    const at = this.ends[word]!;
    this.letters = withRoom(this.letters, at + to - from);
    for (let i = from; i < to; i++) this.letters[at + i - from] = source[i]!;
    this.ends = withRoom(this.ends, word + 2);
    this.ends[word + 1] = at + to - from;
    this.hashes = withRoom(this.hashes, word + 1);
    this.hashes[word] = hash;
    if (2 * this.count > this.table.length) this.rehash();
    return word;
  }

  private rehash(): void {
    this.table = new Int32Array(2 * this.table.length).fill(-1);
    const mask = this.table.length - 1;
    for (let word = 0; word < this.count; word++) {
      let place = this.hashes[word]! & mask;
      while (this.table[place]! >= 0) place = (place + 1) & mask;
      this.table[place] = word;
    }
  }
}

function hashed(source: Int32Array, from: number, to: number): number {
  let hash = to - from;
  for (let i = from; i < to; i++) {
    hash = Math.imul(hash ^ source[i]!, 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}
