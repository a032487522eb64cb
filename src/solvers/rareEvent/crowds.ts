import type { Law } from "../../kernel/distributions/law.js";
import { withRoom } from "../../kernel/portable.js";

/** Initial capacity of a group's member list. */
const FEW = 8;
/** Up to this many elements, copying in a loop is faster than creating a view. */
const BY_HAND = 64;

/**
 * Groups of exponential clocks with the same distribution and speed. By superposition of Poisson processes, a group
 * acts as one clock with the sum of the rates, and the member is chosen only when it fires. So thousands of nodes cost
 * no more than a few.
 */
export class Crowds {
  /** For each group: the distribution, a member's speed, and the member count. An empty group's slot is reused. */
  readonly laws: Law[] = [];
  readonly speeds: number[] = [];
  readonly counts: number[] = [];
  /** The group of each clock; −1 for none. */
  readonly of: Int32Array;
  private readonly members: Int32Array[] = [];
  /** The index of each clock in its group's member list. */
  private readonly place: Int32Array;

  /** Clock ids must be below `clocks`. */
  constructor(clocks: number) {
    this.of = new Int32Array(clocks).fill(-1);
    this.place = new Int32Array(clocks);
  }

  /** Empties all groups. */
  clear(): void {
    this.of.fill(-1);
    this.counts.fill(0);
  }

  /** Copies the groups of another instance. */
  copy(other: Crowds): void {
    this.of.set(other.of);
    this.place.set(other.place);
    for (let crowd = other.counts.length; crowd < this.counts.length; crowd++) this.counts[crowd] = 0;
    for (let crowd = 0; crowd < other.counts.length; crowd++) {
      const count = other.counts[crowd]!;
      if (this.members.length === crowd) this.members.push(new Int32Array(FEW));
      this.laws[crowd] = other.laws[crowd]!;
      this.speeds[crowd] = other.speeds[crowd]!;
      this.counts[crowd] = count;
      if (this.members[crowd]!.length < count) this.members[crowd] = new Int32Array(2 * count);
      const from = other.members[crowd]!;
      const to = this.members[crowd]!;
      if (count > BY_HAND) to.set(from.subarray(0, count));
      else for (let i = 0; i < count; i++) to[i] = from[i]!;
    }
  }

  /**
   * Adds an ungrouped clock to the group for its distribution and speed.
   * @returns the group.
   */
  join(clock: number, law: Law, speed: number): number {
    const crowd = this.crowdOf(law, speed);
    const place = this.counts[crowd]!++;
    if (place === this.members[crowd]!.length) this.members[crowd] = withRoom(this.members[crowd]!, place + 1);
    this.members[crowd]![place] = clock;
    this.place[clock] = place;
    this.of[clock] = crowd;
    return crowd;
  }

  /**
   * Removes a clock from its group.
   * @returns the group.
   */
  leave(clock: number): number {
    const crowd = this.of[clock]!;
    const members = this.members[crowd]!;
    const last = members[--this.counts[crowd]!]!;
    const place = this.place[clock]!;
    members[place] = last;
    this.place[last] = place;
    this.of[clock] = -1;
    return crowd;
  }

  /** Picks a member of a group with equal probability, using a number that is uniform on (0, 1). */
  pick(crowd: number, uniform: number): number {
    return this.members[crowd]![Math.floor(uniform * this.counts[crowd]!)]!;
  }

  private crowdOf(law: Law, speed: number): number {
    const { laws, speeds, counts } = this;
    let free = -1;
    for (let crowd = 0; crowd < counts.length; crowd++) {
      if (laws[crowd] === law && speeds[crowd] === speed) return crowd;
      if (free < 0 && counts[crowd] === 0) free = crowd;
    }
    if (free < 0) {
      free = counts.push(0) - 1;
      this.members.push(new Int32Array(FEW));
    }
    laws[free] = law;
    speeds[free] = speed;
    return free;
  }
}
