import { DOWN, SERVICE_DOWN } from "../../../kernel/model.js";
import type { int } from "../../../kernel/portable.js";

/** What a second of a world adds to each level and, while it is down, to each cause. */
export class Worth {
  /** 1 while the whole is down, else 0. */
  down: int = 0;
  /** The share of the services that are down. */
  share: number = 0;
  /** The levels and causes that are not 0, and their places: the first `count` of each. */
  count: int = 0;
  readonly values: Float64Array;
  readonly places: Int32Array;

  constructor(room: int) {
    this.values = new Float64Array(room);
    this.places = new Int32Array(room);
  }

  /** Becomes that of some levels, and of the causes behind them. */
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

/** Makes worths of what the host has measured. */
export class Worths {
  /** The levels, then the causes. */
  readonly levels: Float64Array;
  private readonly newest: Worth;
  /** Many states share a few, which then stay in the cache of the processor. */
  private readonly shared: Worth[] = [];

  constructor(
    private readonly firstCause: int,
    causes: int,
  ) {
    this.levels = new Float64Array(firstCause + causes);
    this.newest = new Worth(firstCause + causes);
  }

  /** That of the levels as they are, until the next call. */
  measured(): Worth {
    this.newest.read(this.levels, this.firstCause);
    return this.newest;
  }

  /** The same for good. */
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
