import type { int } from "../../../kernel/portable.js";
import { SERVICE_DOWN_SHARE_REWARD_INDEX, SYSTEM_DOWN_REWARD_INDEX } from "../../../kernel/stochasticModel.js";

/** The rate at which a world adds to each reward and, while it is down, to each cause of downtime, stored sparsely. */
export class SparseRewardVector {
  /** 1 while the whole system is down, otherwise 0. */
  down: int = 0;
  /** The fraction of services that are down. */
  share: number = 0;
  /** The nonzero rewards and causes and their indices, in the first `count` elements of each array. */
  count: int = 0;
  readonly values: Float64Array;
  readonly indices: Int32Array;

  constructor(capacity: int) {
    this.values = new Float64Array(capacity);
    this.indices = new Int32Array(capacity);
  }

  /** Fills this vector from a dense array of rewards followed by causes. */
  read(dense: Float64Array, firstCause: int): void {
    this.down = dense[SYSTEM_DOWN_REWARD_INDEX] > 0 ? 1 : 0;
    this.share = dense[SERVICE_DOWN_SHARE_REWARD_INDEX];
    const { indices, values } = this;
    const end = this.down === 1 ? dense.length : firstCause;
    let count = 0;
    for (let index = 0; index < end; index++) {
      const value = dense[index];
      if (value === 0) continue;
      indices[count] = index;
      values[count++] = value;
    }
    this.count = count;
  }

  equals(other: SparseRewardVector): boolean {
    if (this.count !== other.count) return false;
    for (let i = 0; i < this.count; i++)
      if (this.indices[i] !== other.indices[i] || this.values[i] !== other.values[i]) return false;
    return true;
  }

  write(dense: Float64Array): void {
    dense.fill(0);
    for (let i = 0; i < this.count; i++) dense[this.indices[i]] = this.values[i];
  }
}

const MAX_SHARED = 64;

/** Turns the host's measurements into sparse reward vectors, sharing equal ones. */
export class RewardVectorCache {
  /** The rewards followed by the causes, as written by the host. */
  readonly buffer: Float64Array;
  private readonly scratch: SparseRewardVector;
  /** Many states share a few vectors, which then stay in the CPU cache. */
  private readonly shared: SparseRewardVector[] = [];

  constructor(
    private readonly firstCause: int,
    causes: int,
  ) {
    this.buffer = new Float64Array(firstCause + causes);
    this.scratch = new SparseRewardVector(firstCause + causes);
  }

  /** Returns the vector for the current buffer, valid until the next call. */
  readTemporary(): SparseRewardVector {
    this.scratch.read(this.buffer, this.firstCause);
    return this.scratch;
  }

  /** Returns a vector for the current buffer that stays valid. */
  readPermanent(): SparseRewardVector {
    const { shared } = this;
    const measured = this.readTemporary();
    for (let i = 0; i < shared.length; i++) if (shared[i].equals(measured)) return shared[i];
    const vector = new SparseRewardVector(measured.count);
    vector.read(this.buffer, this.firstCause);
    if (shared.length < MAX_SHARED) shared.push(vector);
    return vector;
  }
}
