import { withRoom } from "./portable.js";

/** Interns integer sequences: equal sequences get the same id, counted from 0. Used to number states. */
export class IntSequenceInterner {
  /** Number of distinct sequences interned. */
  count = 0;
  private elements = new Int32Array(1 << 12);
  /** Sequence s is `elements[ends[s]]` … `elements[ends[s + 1] − 1]`. */
  private ends = new Int32Array(1 << 9);
  private hashes = new Int32Array(1 << 9);
  /** Open-addressing hash table of ids, at most half full; −1 marks a free bucket. */
  private table = new Int32Array(1 << 10).fill(-1);

  /** Returns the id of `source[from]` … `source[to − 1]`, assigning the next id if the sequence is new. */
  intern(source: Int32Array, from: number, to: number): number {
    const hash = hashSequence(source, from, to);
    const bucket = this.findBucket(hash, source, from, to);
    if (this.table[bucket]! >= 0) return this.table[bucket]!;
    this.table[bucket] = this.count;
    return this.add(hash, source, from, to);
  }

  /** Returns the id of a sequence, or −1 if it has not been interned. */
  find(source: Int32Array, from: number, to: number): number {
    return this.table[this.findBucket(hashSequence(source, from, to), source, from, to)]!;
  }

  /** Returns a view of the sequence with this id. Callers must not modify it. */
  sequence(id: number): Int32Array {
    return this.elements.subarray(this.ends[id], this.ends[id + 1]);
  }

  /** Returns the bucket that holds a sequence, or the free bucket where it would go. */
  private findBucket(hash: number, source: Int32Array, from: number, to: number): number {
    const mask = this.table.length - 1;
    let bucket = hash & mask;
    for (let id = this.table[bucket]!; id >= 0; id = this.table[bucket]!) {
      if (this.hashes[id] === hash && this.matches(id, source, from, to)) break;
      bucket = (bucket + 1) & mask;
    }
    return bucket;
  }

  private matches(id: number, source: Int32Array, from: number, to: number): boolean {
    const at = this.ends[id]!;
    if (this.ends[id + 1]! - at !== to - from) return false;
    for (let i = from; i < to; i++) if (this.elements[at + i - from] !== source[i]) return false;
    return true;
  }

  private add(hash: number, source: Int32Array, from: number, to: number): number {
    const id = this.count++;
    const at = this.ends[id]!;
    this.elements = withRoom(this.elements, at + to - from);
    for (let i = from; i < to; i++) this.elements[at + i - from] = source[i]!;
    this.ends = withRoom(this.ends, id + 2);
    this.ends[id + 1] = at + to - from;
    this.hashes = withRoom(this.hashes, id + 1);
    this.hashes[id] = hash;
    if (2 * this.count > this.table.length) this.rehash();
    return id;
  }

  private rehash(): void {
    this.table = new Int32Array(2 * this.table.length).fill(-1);
    const mask = this.table.length - 1;
    for (let id = 0; id < this.count; id++) {
      let bucket = this.hashes[id]! & mask;
      while (this.table[bucket]! >= 0) bucket = (bucket + 1) & mask;
      this.table[bucket] = id;
    }
  }
}

function hashSequence(source: Int32Array, from: number, to: number): number {
  let hash = to - from;
  for (let i = from; i < to; i++) {
    hash = Math.imul(hash ^ source[i]!, 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}
