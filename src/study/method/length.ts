import { said } from "../../input/format/said.js";
import { YEAR } from "../../input/units/time.js";
import type { Table } from "../../metrics/sample.js";
import type { Observation } from "../../solvers/simulation/observers/observation.js";
import { mostEvents, type Pace } from "../../solvers/simulation/tooManyEvents.js";
import type { Ask, TimeLimit } from "./ask.js";

/** Fewer replications tell little of how much they differ: where the work allowed is over before, shorter ones are made. */
const MANY = 20;
/** Room for one that has more activities than the first. */
const ROOM = 1.2;
/** Activities of a replication that is never too long: to start one is work as well. */
const SHORT = 10_000;
/** Activities between two looks at the time that is left, and the least of it, in milliseconds, that a replication gets. */
const GLANCE = 200;
const LEAST_TIME = 300;
/** The most: so much later than asked a run may end. */
const MOST_TIME = 1000;

/** Thrown out of a first replication that is so long that few of them could be made. */
export class TooLong extends Error {
  /**
   * @param reach seconds of the model, warm-up included, that one may last.
   * @param hurried it is the time that is short, not the work.
   */
  constructor(
    readonly reach: number,
    readonly hurried: boolean,
  ) {
    super("a replication is too long");
  }
}

/** Thrown out of an only one when the time is over. */
export class OutOfTime extends Error {}

type Allowed = TimeLimit & Pick<Ask, "maxEvents" | "replications">;

/**
 * Looks whether a first replication is short enough, by the activities or the time that many of them may take.
 * @param models that share the time.
 * @throws TooLong where it is not.
 */
export function paceOfFirst({ maxEvents, replications, left }: Allowed, models: number): Pace {
  const each = replications === "auto" ? Math.max(SHORT, maxEvents / MANY) : Number.POSITIVE_INFINITY;
  const begin = left?.() ?? 0;
  const time = Math.min(MOST_TIME, Math.max(LEAST_TIME, begin / MANY)) / models;
  const next = left ? GLANCE : each;
  return (events, now, end) => {
    if (events === 0) return next;
    if (left && begin - left() > time) throw new TooLong(now / ROOM / ROOM, true);
    if (!left) mostEvents(events, now, end);
    if (events >= each && events * end > each * now) throw new TooLong((now * each) / events / ROOM, false);
    return events + next;
  };
}

/** Looks at the time in one that is alone. @throws OutOfTime */
export function paceOfOnlyOne({ left }: TimeLimit, otherwise: Pace): Pace {
  if (!left) return otherwise;
  return (events, now, end) => {
    if (left() <= 0) throw new OutOfTime();
    if (events > 0) otherwise(events, now, end);
    return events + GLANCE;
  };
}

/**
 * The same, seen for less time: whole years, where there is time for one. What is not seen yet is not shorter than what is, unless
 * nobody has the time (`hurried`): then the start may not be forgotten when the long run begins.
 */
export function shorter(what: Observation, { reach, hurried }: TooLong): Observation {
  const from = untilForgotten(what);
  if (hurried && reach < 2 * from) return ofLength(what, reach / 2);
  const length = Math.max(reach - from, from);
  const years = Math.floor((ROOM * length) / YEAR) * YEAR;
  return ofLength(what, years > 0 && years >= from ? years : length);
}

const untilForgotten = ({ warmup, cycle = 0 }: Observation): number => warmup + cycle / 2;

/** The same, seen for so many seconds at most; where these are fewer than it takes to forget the start, as many are left out before. */
export function ofLength(what: Observation, length: number): Observation {
  const horizon = Math.min(what.horizon, length);
  return length < untilForgotten(what) ? { ...what, warmup: length, cycle: 0, horizon } : { ...what, horizon };
}

/** The length that made one of the other; none where it was left as it is. */
export function lengthOf(seen: Observation, asked: Observation): { readonly length?: number } {
  if (seen.warmup < asked.warmup) return { length: seen.warmup };
  return seen.horizon < asked.horizon ? { length: seen.horizon } : {};
}

/** What is said of replications that are not as many, or not as long, as they were asked to be. */
export function lengthNotes(
  { replications, observation: seen }: Pick<Table, "replications" | "observation">,
  asked: Observation,
  { replications: wanted }: Pick<Allowed, "replications">,
): string[] {
  if (wanted !== "auto" && replications < wanted)
    return [
      `the time was over after ${replications} of ${wanted} replications (allow more --max-time)`,
      ...lengthNotes({ replications, observation: seen }, asked, { replications: "auto" }),
    ];
  if (seen.horizon >= asked.horizon) return [];
  const years = rounded(seen.horizon / YEAR);
  return said(
    `so much happens that replications of ${years} y each were simulated, for enough of them; the rest of a mission is as the long run`,
    seen.horizon < YEAR && "single years are longer than these, and were not seen",
    seen.warmup < asked.warmup &&
      "there was too little time to simulate until the start is forgotten: the long run may differ (allow more --max-time)",
  );
}

const rounded = (years: number): number => Number(years.toPrecision(2));
