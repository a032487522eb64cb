import { imul, type int, truncated } from "../portable.js";
import { Stream } from "./stream.js";

/** The finaliser of MurmurHash3: a permutation of 32-bit integers in which each input bit moves every output bit. */
export function mix(h: int): int {
  h = imul(h ^ (h >>> 16), 0x85ebca6b);
  h = imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}

class Keyed extends Stream {
  /** The turn in which it was last seeded. */
  seededAt: int = 0;
}

/** Stands where a stream has not been drawn from yet. */
const UNUSED = new Keyed();

/** Random streams by number. What one gives in a replication depends on the master key, the replication and its own hash alone. */
export class KeyedStreams {
  private readonly streams: Keyed[] = [];
  private turn: int = 1;
  private low: int = 0;
  private high: int = 0;

  /** @param master four integers. @param hashes two for each stream. */
  constructor(
    readonly master: Int32Array,
    readonly hashes: Int32Array,
  ) {
    // Of thousands of streams most are never drawn from.
    for (let i = 0; i < hashes.length >> 1; i++) this.streams.push(UNUSED);
  }

  /** Moves every stream to the start of replication r, an integer from 0 to 2^53 - 1. Costs the same for any number. */
  replication(r: number): void {
    this.low = truncated(r);
    this.high = truncated(r / 4294967296);
    this.turn = (this.turn + 1) | 0;
  }

  /** Stream i in the present replication (0 before the first call of `replication`). */
  of(i: int): Stream {
    const stream = this.streams[i];
    return stream.seededAt === this.turn ? stream : this.reseed(i);
  }

  /** Stream i, for who tells it where it stands in the present replication. */
  protected unseeded(i: int): Stream {
    if (this.streams[i] === UNUSED) this.streams[i] = new Keyed();
    this.streams[i].seededAt = this.turn;
    return this.streams[i];
  }

  /**
   * Master, name and replication through two rounds of MurmurHash3-like mixing. Every step can be undone, so under one
   * master no two pairs (name hash, replication) share a state.
   */
  private reseed(i: int): Stream {
    const stream = this.unseeded(i);
    const { master, hashes } = this;
    let a = master[0] ^ hashes[2 * i];
    let b = master[1] ^ hashes[2 * i + 1];
    let c = master[2] ^ this.low;
    let d = master[3] ^ this.high;
    for (let round = 0; round < 2; round++) {
      a = (a + b + c + d) | 0;
      b = mix(b + a);
      c = mix(c + a);
      d = mix(d + a);
      a = mix(a + b + c + d + 0x9e3779b9);
    }
    stream.seed((a + b) | 0, (b + c) | 0, (c + d) | 0, d);
    return stream;
  }
}
