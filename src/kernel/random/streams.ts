import seedrandom from "seedrandom";
import { KeyedStreams, mix } from "./keyedStreams.js";

/** Writes a 64-bit hash of a string as two integers, over its UTF-16 code units. */
function writeHash(text: string, into: Int32Array, at: number): void {
  let low = 0x243f6a88 ^ text.length;
  let high = 0x85a308d3;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    low = (mix(low ^ unit) + high) | 0;
    high = (mix(high + Math.imul(unit, 0x9e3779b1)) ^ (low >>> 7)) | 0;
  }
  low = mix(low + high);
  into[at] = low;
  into[at + 1] = mix(high ^ low);
}

/**
 * The 128-bit key that a person's seed, any string, stands for: four integers of seedrandom's ARC4, which sees only
 * the low byte of a character, so the whole string's hash is part of what it is given.
 */
export function masterKey(seed: string): Int32Array {
  const hash = new Int32Array(2);
  writeHash(seed, hash, 0);
  const random = seedrandom(`${seed} ${hash.join(" ")}`);
  return Int32Array.from({ length: 4 }, () => random.int32());
}

/** Names of streams, each with its 64-bit hash. */
export class StreamNames {
  /** Two integers for each name. */
  readonly hashes: Int32Array;

  /** @throws RangeError when two names are equal (or, never seen, have the same hash). */
  constructor(names: readonly string[]) {
    this.hashes = new Int32Array(2 * names.length);
    for (let i = 0; i < names.length; i++) writeHash(names[i], this.hashes, 2 * i);
    this.tellApart(names);
  }

  private tellApart(names: readonly string[]): void {
    const { hashes } = this;
    // By as much of both halves as a number holds: sorted, equal ones are neighbours.
    const keys = Float64Array.from(names, (_, i) => hashes[2 * i] * 4294967296 + hashes[2 * i + 1]).sort();
    if (!keys.some((key, i) => key === keys[i - 1])) return;
    const seen = new Map<string, string>();
    for (const [i, name] of names.entries()) {
      const hash = `${hashes[2 * i]} ${hashes[2 * i + 1]}`;
      const other = seen.get(hash);
      if (other !== undefined) throw new RangeError(`streams "${other}" and "${name}" would give the same numbers`);
      seen.set(hash, name);
    }
  }
}

/**
 * Random streams by name. What stream `names[i]` gives in replication r depends on the master key, r and that name
 * alone: adding, removing or reordering names, or the order of replications, moves nobody else's draws.
 */
export class Streams extends KeyedStreams {
  constructor(master: Int32Array, names: StreamNames | readonly string[]) {
    super(master.slice(0, 4), (names instanceof StreamNames ? names : new StreamNames(names)).hashes);
  }

  /** Where every stream stands in the present replication: four integers for each. */
  positions(): Int32Array {
    const positions = new Int32Array(2 * this.hashes.length);
    for (let i = 0; 4 * i < positions.length; i++) this.of(i).save(positions, 4 * i);
    return positions;
  }

  /** Moves every stream to where it, or its like under the same names, stood. */
  moveTo(positions: Int32Array): void {
    for (let i = 0; 4 * i < positions.length; i++) this.unseeded(i).load(positions, 4 * i);
  }
}
