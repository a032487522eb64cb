import { said } from "../../input/format/said.js";
import { YEAR } from "../../input/units/time.js";
import type { Table } from "../../metrics/sample.js";
import type { Observation } from "../../solvers/simulation/observers/observation.js";
import { mostEvents, type Pace } from "../../solvers/simulation/tooManyEvents.js";
import type { Ask, TimeLimit } from "./ask.js";

/** Fewer replications say little about their variance. If the budget would end before this many, they are shortened. */
const MANY = 20;
/** Headroom for a replication that has more activities than the first. */
const ROOM = 1.2;
/** A replication with this many activities is never too long, since starting one is work too. */
const SHORT = 10_000;
/**
 * The number of activities between two checks of the time limit. `MIN_TIME_MS` is the least time that a replication
 * gets.
 */
const GLANCE = 200;
const LEAST_TIME = 300;
/** The most time that a replication gets, and thus how far a run may overshoot its time limit. */
const MOST_TIME = 1000;

/** Thrown when the first replication is so long that only a few would fit the budget. */
export class TooLong extends Error {
  /**
   * Creates the error.
   * @param maxSeconds the simulated time that one replication may last, including warm-up.
   * @param isTimeLimited true if the time limit was exceeded, rather than the event budget.
   */
  constructor(
    readonly reach: number,
    readonly hurried: boolean,
  ) {
    super("a replication is too long");
  }
}

/** Thrown from a run's only replication when the time limit is reached. */
export class OutOfTime extends Error {}

type Allowed = TimeLimit & Pick<Ask, "maxEvents" | "replications">;

/**
 * Creates a check that the first replication is short enough for many to fit the event budget or time limit. The check
 * throws `SimulationRunTooLongError` otherwise.
 * @param models the number of models that share the time.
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

/** Creates a check of the time limit for a run's only replication. The check throws `OutOfTimeError`. */
export function paceOfOnlyOne({ left }: TimeLimit, otherwise: Pace): Pace {
  if (!left) return otherwise;
  return (events, now, end) => {
    if (left() <= 0) throw new OutOfTime();
    if (events > 0) otherwise(events, now, end);
    return events + GLANCE;
  };
}

/**
 * Shortens an observation, to whole years if at least one fits. The observed time stays at least as long as the
 * warm-up, except under a time limit, where the initial bias may then remain.
 */
export function shorter(what: Observation, { reach, hurried }: TooLong): Observation {
  const from = untilForgotten(what);
  if (hurried && reach < 2 * from) return ofLength(what, reach / 2);
  const length = Math.max(reach - from, from);
  const years = Math.floor((ROOM * length) / YEAR) * YEAR;
  return ofLength(what, years > 0 && years >= from ? years : length);
}

const untilForgotten = ({ warmup, cycle = 0 }: Observation): number => warmup + cycle / 2;

/**
 * Limits the observed time to `length` seconds. If that is less than the warm-up, the warm-up is cut to the same
 * length.
 */
export function ofLength(what: Observation, length: number): Observation {
  const horizon = Math.min(what.horizon, length);
  return length < untilForgotten(what) ? { ...what, warmup: length, cycle: 0, horizon } : { ...what, horizon };
}

/** Returns the `length` that shortened the requested observation to the actual one; empty if it was not shortened. */
export function lengthOf(seen: Observation, asked: Observation): { readonly length?: number } {
  if (seen.warmup < asked.warmup) return { length: seen.warmup };
  return seen.horizon < asked.horizon ? { length: seen.horizon } : {};
}

/** Returns notes on replications that are fewer or shorter than requested. */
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
