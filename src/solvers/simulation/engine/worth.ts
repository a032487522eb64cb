import { DOWN, SERVICE_DOWN } from "../../../kernel/model.js";
import type { int } from "../../../kernel/portable.js";

/** The rate at which a world adds to each reward and, while it is down, to each cause of downtime, stored sparsely. */
export class Worth {
  /** 1 while the whole system is down, otherwise 0. */
  down: int = 0;
  /** The fraction of services that are down. */
  share: number = 0;
  /** The nonzero rewards and causes and their indices, in the first `count` elements of each array. */
  count: int = 0;
  readonly values: Float64Array;
  readonly places: Int32Array;

  constructor(room: int) {
    this.values = new Float64Array(room);
    this.places = new Int32Array(room);
  }

  /** Fills this vector from a dense array of rewards followed by causes. */
  read(levels: Float64Array, firstCause: int): void {
    this.down = levels[DOWN] > 0 ? 1 : 0;
    this.share = levels[SERVICE_DOWN];
    const { places, values } = this;
    const end = this.down === 1 ? levels.length : firstCause;
    let count = 0;
    for (let place = 0; place < end; place++) {
      const value = levels[place];
      if (value === 0) continue;
      places[count] = place;
      values[count++] = value;
    }
    this.count = count;
  }

  isSameAs(other: Worth): boolean {
    if (this.count !== other.count) return false;
    for (let i = 0; i < this.count; i++)
      if (this.places[i] !== other.places[i] || this.values[i] !== other.values[i]) return false;
    return true;
  }

  write(levels: Float64Array): void {
    levels.fill(0);
    for (let i = 0; i < this.count; i++) levels[this.places[i]] = this.values[i];
  }
}

const MOST_SHARED = 64;

/** Turns the host's measurements into sparse reward vectors, sharing equal ones. */
export class Worths {
  /** The rewards followed by the causes, as written by the host. */
  readonly levels: Float64Array;
  private readonly newest: Worth;
  /** Many states share a few vectors, which then stay in the CPU cache. */
  private readonly shared: Worth[] = [];

  constructor(
    private readonly firstCause: int,
    causes: int,
  ) {
    this.levels = new Float64Array(firstCause + causes);
    this.newest = new Worth(firstCause + causes);
  }

  /** Returns the vector for the current buffer, valid until the next call. */
  measured(): Worth {
    this.newest.read(this.levels, this.firstCause);
    return this.newest;
  }

  /** Returns a vector for the current buffer that stays valid. */
  kept(): Worth {
    const { shared } = this;
    const measured = this.measured();
    for (let i = 0; i < shared.length; i++) if (shared[i].isSameAs(measured)) return shared[i];
    const worth = new Worth(measured.count);
    worth.read(this.levels, this.firstCause);
    if (shared.length < MOST_SHARED) shared.push(worth);
    return worth;
  }
}
