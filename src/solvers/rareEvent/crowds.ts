import type { Law } from "../../kernel/distributions/law.js";
import { withRoom } from "../../kernel/portable.js";

/** Room for members that is made at first. */
const FEW = 8;
/** So many are copied one by one sooner than a view of them is made. */
const BY_HAND = 64;

/**
 * Clocks without a memory that follow one law at one speed. Which of them strikes next matters only when one does: until then they are
 * one clock that ages as fast as all together, as Poisson processes add up to one. So thousands of nodes cost no more than a few.
 */
export class Crowds {
  /** Of each crowd: the law, the speed of a member, and how many there are. A crowd that nobody is left in makes room for another. */
  readonly laws: Law[] = [];
  readonly speeds: number[] = [];
  readonly counts: number[] = [];
  /** Of each clock the crowd it is in; −1 = none. */
  readonly of: Int32Array;
  private readonly members: Int32Array[] = [];
  /** Of each clock its place among the members. */
  private readonly place: Int32Array;

  /** Clocks have numbers below `clocks`. */
  constructor(clocks: number) {
    this.of = new Int32Array(clocks).fill(-1);
    this.place = new Int32Array(clocks);
  }

  /** Nobody is in any crowd. */
  clear(): void {
    this.of.fill(-1);
    this.counts.fill(0);
  }

  /** Becomes the same crowds as others. */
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

  /** A clock that is in no crowd joins its like. @returns the crowd. */
  join(clock: number, law: Law, speed: number): number {
    const crowd = this.crowdOf(law, speed);
    const place = this.counts[crowd]!++;
    if (place === this.members[crowd]!.length) this.members[crowd] = withRoom(this.members[crowd]!, place + 1);
    this.members[crowd]![place] = clock;
    this.place[clock] = place;
    this.of[clock] = crowd;
    return crowd;
  }

  /** A clock leaves its crowd. @returns the crowd. */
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

  /** One of a crowd, each as likely as any other, by a number that is uniform on (0, 1). */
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
