import seedrandom from "seedrandom";
import { KeyedRandomStreams, murmurMix32 } from "./indexedStreams.js";

/** Writes a 64-bit hash of a string as two integers, over its UTF-16 code units. */
function writeHash(text: string, into: Int32Array, at: number): void {
  let low = 0x243f6a88 ^ text.length;
  let high = 0x85a308d3;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    low = (murmurMix32(low ^ unit) + high) | 0;
    high = (murmurMix32(high + Math.imul(unit, 0x9e3779b1)) ^ (low >>> 7)) | 0;
  }
  low = murmurMix32(low + high);
  into[at] = low;
  into[at + 1] = murmurMix32(high ^ low);
}

/**
 * Derives the 128-bit master key (four integers) from a user's seed, which may be any string. It uses seedrandom's
 * ARC4, which sees only the low byte of each character, so a hash of the whole string is appended.
 */
export function deriveRngKeyFromSeed(seed: string): Int32Array {
  const hash = new Int32Array(2);
  writeHash(seed, hash, 0);
  const random = seedrandom(`${seed} ${hash.join(" ")}`);
  return Int32Array.from({ length: 4 }, () => random.int32());
}

/** The 64-bit hashes of a list of stream names. */
export class RandomStreamNameHashes {
  /** Two integers for each name. */
  readonly hashes: Int32Array;

  /** @throws RangeError if two names are equal or have the same hash (never observed). */
  constructor(names: readonly string[]) {
    this.hashes = new Int32Array(2 * names.length);
    for (let i = 0; i < names.length; i++) writeHash(names[i], this.hashes, 2 * i);
    this.rejectCollisions(names);
  }

  private rejectCollisions(names: readonly string[]): void {
    const { hashes } = this;
    // Fast check: sort by as many bits of the hash as a float holds, so that duplicates are adjacent.
    const keys = Float64Array.from(names, (_, i) => hashes[2 * i] * 4294967296 + hashes[2 * i + 1]).sort();
    if (!keys.some((key, i) => key === keys[i - 1])) return;
    const seen = new Map<string, string>();
    for (const [i, name] of names.entries()) {
      const hash = `${hashes[2 * i]} ${hashes[2 * i + 1]}`;
      const other = seen.get(hash);
      if (other !== undefined)
        throw new RangeError(
          `streams "${other}" and "${name}" have the same hash and would yield the same random numbers`,
        );
      seen.set(hash, name);
    }
  }
}

/**
 * Random streams by name. The output of stream `names[i]` in replication r depends only on the master key, r and that
 * name. Adding, removing or reordering names or replications changes no other draws, which gives compared designs
 * common random numbers.
 */
export class NamedRandomStreams extends KeyedRandomStreams {
  constructor(master: Int32Array, names: RandomStreamNameHashes | readonly string[]) {
    super(
      master.slice(0, 4),
      (names instanceof RandomStreamNameHashes ? names : new RandomStreamNameHashes(names)).hashes,
    );
  }

  /** Returns the state of every stream in the current replication, four integers each. */
  saveStates(): Int32Array {
    const states = new Int32Array(2 * this.hashes.length);
    for (let i = 0; 4 * i < states.length; i++) this.stream(i).save(states, 4 * i);
    return states;
  }

  /** Restores states from `saveStates`, taken from this object or from another with the same names. */
  restoreStates(states: Int32Array): void {
    for (let i = 0; 4 * i < states.length; i++) this.claimUnseeded(i).load(states, 4 * i);
  }
}
