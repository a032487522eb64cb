import type { Distribution } from "../../kernel/distributions/distribution.js";
import { withRoom } from "../../kernel/portable.js";

/** Initial capacity of a group's member list. */
const INITIAL_CAPACITY = 8;
/** Up to this many elements, copying in a loop is faster than creating a view. */
const MAX_LOOP_COPY = 64;

/**
 * Groups of exponential clocks with the same distribution and speed. By superposition of Poisson processes, a group
 * acts as one clock with the sum of the rates, and the member is chosen only when it fires. So thousands of nodes cost
 * no more than a few.
 */
export class MergedExponentialClocks {
  /** For each group: the distribution, a member's speed, and the member count. An empty group's slot is reused. */
  readonly distributions: Distribution[] = [];
  readonly speeds: number[] = [];
  readonly counts: number[] = [];
  /** The group of each clock; −1 for none. */
  readonly groupOfClock: Int32Array;
  private readonly members: Int32Array[] = [];
  /** The index of each clock in its group's member list. */
  private readonly position: Int32Array;

  /** Clock ids must be below `clocks`. */
  constructor(clocks: number) {
    this.groupOfClock = new Int32Array(clocks).fill(-1);
    this.position = new Int32Array(clocks);
  }

  /** Empties all groups. */
  clear(): void {
    this.groupOfClock.fill(-1);
    this.counts.fill(0);
  }

  /** Copies the groups of another instance. */
  copy(other: MergedExponentialClocks): void {
    this.groupOfClock.set(other.groupOfClock);
    this.position.set(other.position);
    for (let group = other.counts.length; group < this.counts.length; group++) this.counts[group] = 0;
    for (let group = 0; group < other.counts.length; group++) {
      const count = other.counts[group]!;
      if (this.members.length === group) this.members.push(new Int32Array(INITIAL_CAPACITY));
      this.distributions[group] = other.distributions[group]!;
      this.speeds[group] = other.speeds[group]!;
      this.counts[group] = count;
      if (this.members[group]!.length < count) this.members[group] = new Int32Array(2 * count);
      const from = other.members[group]!;
      const to = this.members[group]!;
      if (count > MAX_LOOP_COPY) to.set(from.subarray(0, count));
      else for (let i = 0; i < count; i++) to[i] = from[i]!;
    }
  }

  /**
   * Adds an ungrouped clock to the group for its distribution and speed.
   * @returns the group.
   */
  join(clock: number, distribution: Distribution, speed: number): number {
    const group = this.findGroup(distribution, speed);
    const position = this.counts[group]!++;
    if (position === this.members[group]!.length) this.members[group] = withRoom(this.members[group]!, position + 1);
    this.members[group]![position] = clock;
    this.position[clock] = position;
    this.groupOfClock[clock] = group;
    return group;
  }

  /**
   * Removes a clock from its group.
   * @returns the group.
   */
  leave(clock: number): number {
    const group = this.groupOfClock[clock]!;
    const members = this.members[group]!;
    const last = members[--this.counts[group]!]!;
    const position = this.position[clock]!;
    members[position] = last;
    this.position[last] = position;
    this.groupOfClock[clock] = -1;
    return group;
  }

  /** Picks a member of a group with equal probability, using a number that is uniform on (0, 1). */
  pick(group: number, uniform: number): number {
    return this.members[group]![Math.floor(uniform * this.counts[group]!)]!;
  }

  private findGroup(distribution: Distribution, speed: number): number {
    const { distributions, speeds, counts } = this;
    let free = -1;
    for (let group = 0; group < counts.length; group++) {
      if (distributions[group] === distribution && speeds[group] === speed) return group;
      if (free < 0 && counts[group] === 0) free = group;
    }
    if (free < 0) {
      free = counts.push(0) - 1;
      this.members.push(new Int32Array(INITIAL_CAPACITY));
    }
    distributions[free] = distribution;
    speeds[free] = speed;
    return free;
  }
}
