import type { Distribution } from "../../kernel/distributions/distribution.js";
import { withRoom } from "../../kernel/portable.js";
import { PathTimer } from "./pathTimer.js";

/** Up to this many elements, copying in a loop is faster than calling `set`. */
const MAX_LOOP_COPY = 12;

/**
 * Groups of exponential clocks with the same distribution and speed. By superposition of Poisson processes, a group
 * acts as one clock with the sum of the rates, and the member is chosen only when it fires. So thousands of nodes cost
 * no more than a few.
 */
export class MergedExponentialClocks {
  /** An empty group is reused. */
  private readonly groups = [new PathTimer(0, true, true)];
  /** Two numbers for each clock: the index of its group, −1 for none, and its index among the group's members. */
  private readonly places: Int32Array;

  /** Clock ids must be below `clocks`. */
  constructor(clocks: number) {
    this.places = new Int32Array(2 * clocks).fill(-1);
  }

  /** Empties all groups. */
  clear(): void {
    this.places.fill(-1);
    for (const group of this.groups) group.count = 0;
  }

  /** Copies the groups of another instance, without their ages. */
  copy(other: MergedExponentialClocks): void {
    this.places.set(other.places);
    for (let i = other.groups.length; i < this.groups.length; i++) this.groups[i]!.count = 0;
    for (let i = 0; i < other.groups.length; i++) {
      const { distribution, memberSpeed, count, members: from } = other.groups[i]!;
      const group = this.getGroup(i);
      group.setDistribution(distribution);
      group.memberSpeed = memberSpeed;
      group.count = count;
      if (group.members.length < from.length) group.members = new Int32Array(from.length);
      const to = group.members;
      if (count > MAX_LOOP_COPY) to.set(from);
      else for (let member = 0; member < count; member++) to[member] = from[member]!;
    }
  }

  /** Returns the group with this index, creating it if it is the next one. */
  getGroup(index: number): PathTimer {
    if (index === this.groups.length) this.groups.push(new PathTimer(index, true, true));
    return this.groups[index]!;
  }

  /** Returns the group that a clock is in; null for none. */
  findGroupOfClock(clock: number): PathTimer | null {
    const index = this.places[2 * clock]!;
    return index < 0 ? null : this.groups[index]!;
  }

  /**
   * Adds an ungrouped clock to the group for its distribution and speed.
   * @returns the group.
   */
  join(clock: number, distribution: Distribution, speed: number): PathTimer {
    const { places } = this;
    const group = this.findGroup(distribution, speed);
    const position = group.count++;
    if (position === group.members.length) group.members = withRoom(group.members, position + 1);
    group.members[position] = clock;
    places[2 * clock] = group.id;
    places[2 * clock + 1] = position;
    return group;
  }

  /** Removes a clock from the group that it is in. */
  leave(clock: number, group: PathTimer): void {
    const { places } = this;
    const { members } = group;
    const last = members[--group.count]!;
    const position = places[2 * clock + 1]!;
    members[position] = last;
    places[2 * last + 1] = position;
    places[2 * clock] = -1;
  }

  private findGroup(distribution: Distribution, speed: number): PathTimer {
    const { groups } = this;
    for (let i = 0; i < groups.length; i++) {
      const group = groups[i]!;
      if (group.distribution === distribution && group.memberSpeed === speed) return group;
    }
    return this.openGroup(distribution, speed);
  }

  private openGroup(distribution: Distribution, speed: number): PathTimer {
    const { groups } = this;
    let index = 0;
    while (index < groups.length && groups[index]!.count > 0) index++;
    const group = this.getGroup(index);
    group.setDistribution(distribution);
    group.memberSpeed = speed;
    return group;
  }
}
