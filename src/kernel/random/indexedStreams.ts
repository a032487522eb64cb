import { imul, type int, truncated } from "../portable.js";
import { RandomStream } from "./randomStream.js";

/** The MurmurHash3 finalizer: a permutation of 32-bit integers in which every input bit affects every output bit. */
export function murmurMix32(h: int): int {
  h = imul(h ^ (h >>> 16), 0x85ebca6b);
  h = imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}

class LazyStream extends RandomStream {
  /** The epoch in which the stream was last seeded. */
  seededAt: int = 0;
}

/** Placeholder for streams that have not been drawn from yet. */
const UNUSED = new LazyStream();

/**
 * Random streams by index. A stream's output in a replication depends only on the master key, the replication number
 * and the stream's own hash.
 */
export class KeyedRandomStreams {
  private readonly streams: LazyStream[] = [];
  private epoch: int = 1;
  private low: int = 0;
  private high: int = 0;

  /**
   * @param master four integers.
   * @param hashes two integers per stream.
   */
  constructor(
    readonly master: Int32Array,
    readonly hashes: Int32Array,
  ) {
    // Allocate lazily: of thousands of streams, most are never drawn from.
    for (let i = 0; i < hashes.length >> 1; i++) this.streams.push(UNUSED);
  }

  /** Moves every stream to the start of replication r, an integer from 0 to 2^53 - 1, in constant time. */
  startReplication(r: number): void {
    this.low = truncated(r);
    this.high = truncated(r / 4294967296);
    this.epoch = (this.epoch + 1) | 0;
  }

  /** Returns stream i for the current replication (replication 0 until `startReplication` is called). */
  stream(i: int): RandomStream {
    const stream = this.streams[i];
    return stream.seededAt === this.epoch ? stream : this.reseed(i);
  }

  /** Returns stream i marked as seeded for the current replication. The caller must set its state. */
  protected claimUnseeded(i: int): RandomStream {
    if (this.streams[i] === UNUSED) this.streams[i] = new LazyStream();
    this.streams[i].seededAt = this.epoch;
    return this.streams[i];
  }

  /**
   * Seeds a stream from the master key, its name hash and the replication, with two rounds of MurmurHash3-like mixing.
   * Every step is invertible, so under one master key no two pairs (name hash, replication) share a state.
   */
  private reseed(i: int): RandomStream {
    const stream = this.claimUnseeded(i);
    const { master, hashes } = this;
    let a = master[0] ^ hashes[2 * i];
    let b = master[1] ^ hashes[2 * i + 1];
    let c = master[2] ^ this.low;
    let d = master[3] ^ this.high;
    for (let round = 0; round < 2; round++) {
      a = (a + b + c + d) | 0;
      b = murmurMix32(b + a);
      c = murmurMix32(c + a);
      d = murmurMix32(d + a);
      a = murmurMix32(a + b + c + d + 0x9e3779b9);
    }
    stream.seed((a + b) | 0, (b + c) | 0, (c + d) | 0, d);
    return stream;
  }
}
