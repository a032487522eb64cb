import { DOWN } from "../../kernel/model.js";
import type { Course } from "./course.js";
import type { Forcing } from "./forcing.js";
import type { Tally } from "./tally.js";

/** Which part of an excursion is counted, and with what weight. */
export interface Share {
  /**
   * The fault counts at which counting starts and stops. Clock firings and rare outcomes of choices both count as
   * faults; the first fault is 1.
   */
  readonly from: number;
  readonly to: number;
  /** Weight applied to everything counted. */
  readonly factor: number;
}

/** Number of events after which an excursion that has not returned is abandoned. */
const FOLLOW_LIMIT = 100_000;
/** Number of faults after which a branch is no longer biased. */
const MOST_FORCED = 16;

/**
 * Follows an excursion from the firing of clock `first` in a healthy world until the world is healthy again. The trunk
 * counts the part before the second fault, which is frequent, and the branches count the rest, which is rare.
 * @returns false if it did not return to a healthy state.
 */
export function follow(course: Course, first: number, tally: Tally, share: Share, forcing: Forcing | null): boolean {
  const start = course.events;
  tally.begin(course);
  forcing?.settle(first);
  course.surprises = 0;
  course.happen(first);
  for (let clocks = 1; ; ) {
    const strikes = clocks + course.surprises;
    const counts = strikes >= share.from && strikes < share.to;
    tally.look(counts ? weightOf(share, forcing) : 0);
    if (course.allGood) return true;
    if (course.events - start > FOLLOW_LIMIT) return false;
    if (forcing?.on) push(course, forcing, strikes, share.from);
    const next = course.lookAhead();
    const pause = forcing?.on && forcing.until < course.due;
    const until = pause ? forcing.until : course.due;
    if (until === Number.POSITIVE_INFINITY) return false;
    const seconds = until - course.now;
    course.now = until;
    if (forcing?.on) forcing.settle(pause ? -1 : next);
    if (counts) tally.pass(seconds, weightOf(share, forcing));
    if (pause) continue;
    clocks += course.isClock[next]!;
    course.happen(next);
  }
}

const weightOf = ({ factor }: Share, forcing: Forcing | null): number =>
  factor * (forcing === null ? 1 : forcing.weight);

/**
 * Advances a sample path until it is healthy.
 * @returns false if that does not happen within `max` events.
 */
export function untilGood(course: Course, most = FOLLOW_LIMIT): boolean {
  const last = course.events + most;
  while (!course.allGood) {
    const next = course.lookAhead();
    if (next < 0 || course.events > last) return false;
    course.now = course.due;
    course.happen(next);
  }
  return true;
}

/** Keeps biasing toward another fault, but much less once the counted outage has begun and will last. */
function push(course: Course, forcing: Forcing, strikes: number, from: number): void {
  if (strikes > MOST_FORCED) return forcing.stop();
  if (strikes >= from && course.levels[DOWN]! > 0) forcing.reached();
  forcing.renew(strikes);
}
