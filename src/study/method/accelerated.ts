import { DOWN, type Model } from "../../kernel/model.js";
import { masterKey } from "../../kernel/random/streams.js";
import { remembered } from "../../kernel/remembered.js";
import type { Interval } from "../../kernel/statistics/interval.js";
import { meanInterval } from "../../kernel/statistics/means/mean.js";
import { noneSeenRate, poissonRateInterval } from "../../kernel/statistics/means/poissonRate.js";
import { nextLook, precisionReached } from "../../kernel/statistics/stopping.js";
import { compensatedSum } from "../../kernel/statistics/sum.js";
import { task } from "../../kernel/tasks/task.js";
import type { AcceleratedSample, Table } from "../../metrics/sample.js";
import { Acceleration, EFFORT, type Effort } from "../../solvers/rareEvent/accelerate.js";
import { type Pilot, pilot } from "../../solvers/rareEvent/pilot.js";
import { record, replay } from "../../solvers/rareEvent/recording.js";
import { Column, type Observation, UNSEEN_OUTAGE } from "../../solvers/simulation/observers/observation.js";
import { isOver, type Progress } from "./ask.js";
import { Blocks } from "./blocks.js";
import type { Plan } from "./replications.js";
import type { Seen } from "./watched.js";

/** What of a sample says how much it knows. */
type Counted = Pick<Table, "replications" | "observation" | "events" | "column">;

export const TOO_LATE = "the time was over before enough of it was accelerated to go by (--max-time)";

/** Activities of the pilot. */
export const PILOT_EVENTS = 3_000;
/** Excursions of a replication, on average. */
const EXCURSIONS = 32;
/** Weighted rows are skewed: fewer replications, or more looks, make sequential intervals undercover. */
const LEAST_REPLICATIONS = 100;
const GROWTH = 0.2;
/** More activities than that in one excursion, and too little time is left in which all is well. */
const LONGEST_EXCURSION = 200;

/** One of its activities takes as long as so many ordinary ones. */
const WEIGHT = 6;

const LEAST_EFFECTIVE = 100;
/** Fewer will do where no more is asked for than they tell: n of them, all alike, tell a figure to 2/√n. */
const leastEffective = ({ precision }: Target): number => Math.min(LEAST_EFFECTIVE, 4 / (precision * precision));
const LEAST_STRIKES = 20;
const LARGEST_SHARE = 0.05;
const HALVES_SIGMAS = 3;

/** How far to go; the seed belongs to the run. */
type Target = Omit<Plan, "seed">;

/**
 * Accelerated replications of one model, which go on from where they are when more is asked: a forecast, a first look at one of many
 * services and the answer share them. What comes out is the same as from a run of its own for each.
 */
export class AcceleratedRun {
  /** What a short ordinary run said beforehand, or one of a model much like this. */
  readonly seen: Pilot;
  private readonly observation: Observation;
  private begun: Begun | null = null;

  constructor(
    private readonly model: Model,
    what: Observation,
    private readonly seed: string,
    private readonly effort: Effort = EFFORT,
    seen?: Pilot,
  ) {
    this.seen = seen ?? pilot(model, masterKey(seed), PILOT_EVENTS);
    this.observation = { ...what, horizon: EXCURSIONS * this.seen.cycle };
  }

  /**
   * As many replications as it takes until the unavailability of the whole is known to the precision of the plan. Their length is the run's
   * own choice, as only long-run figures come of them. A sample is to be read before more are asked for: durations are kept in one place.
   * @returns why it cannot be done, where all is seldom well.
   */
  until(plan: Target, progress: Progress = () => {}): AcceleratedSample | { readonly refused: string } {
    const { model, seen, observation } = this;
    const refused = refusal(model, seen);
    if (refused !== null) return { refused };
    const wanted = plan.replications === "auto" ? null : plan.replications;
    const begun = this.begun && goesOn(this.begun, plan) ? this.begun : this.begin();
    begun.plan = plan;
    const { reading, rows, blocks } = begun;
    blocks.until = wanted ?? Number.POSITIVE_INFINITY;
    const eventsPerSecond = seen.eventsPerExcursion / seen.cycle;
    const first = Math.min(LEAST_REPLICATIONS, wanted ?? LEAST_REPLICATIONS);
    let frequent: string[] = [];
    const soFar = () => reading.terms.sum / (rows.length * observation.horizon) || null;
    for (;;) {
      const done = rows.length;
      if (done === first) frequent = needless(rows, observation, eventsPerSecond, begun.events, plan);
      if (frequent.length > 0 || isEnough(begun, observation, plan)) break;
      if (done > 0 && done < LEAST_REPLICATIONS && isOver(plan)) return { refused: TOO_LATE };
      begun.advance();
      progress(rows.length, wanted, soFar);
    }
    blocks.drop();
    const [detection, recovery, outage] = reading.tally.durations;
    return {
      replications: rows.length,
      observation,
      levelNames: [...model.levels, ...model.causes],
      durations: {
        detection: detection.weighted,
        recovery: recovery.weighted,
        outage: outage.weighted,
      },
      failed: Float64Array.from(begun.failed),
      failedSeconds: Float64Array.from(begun.failedSeconds),
      events: begun.events,
      cut: !isPrecise(begun, observation, plan),
      column: (index) => Float64Array.from(rows, (row) => row[index]!),
      terms: reading.terms,
      eventsPerSecond,
      renews: seen.ageing === 0 && model.renews === true,
      doubts: [
        ...frequent,
        ...doubts(reading, rows, observation, leastEffective(plan)),
        ...fewerThanSeen(reading.outages, compensatedSum(begun.failed)),
      ],
    };
  }

  private begin(): Begun {
    const { model, seed, observation, seen, effort } = this;
    this.begun = new Begun({ model, observation, seed, reach: seen.excursion, effort });
    return this.begun;
  }
}

/** All that an accelerated replication depends on beside its number. */
interface Pushed extends Seen {
  readonly reach: number;
  readonly effort: Effort;
}

const readingOf = ({ model, seed, observation, reach, effort }: Pushed): Acceleration =>
  new Acceleration(model, masterKey(seed), observation, reach, effort);

const recorderOf = remembered(readingOf, new WeakMap());

const blockOf = task("accelerated replications", (pushed: Pushed, from: number, count: number) =>
  Array.from({ length: count }, (_, i) => record(recorderOf(pushed), from + i)),
);

/** Replications so far. */
class Begun {
  readonly rows: Float64Array[] = [];
  readonly failed: number[] = [];
  readonly failedSeconds: number[] = [];
  events = 0;
  /** What they were run for last. */
  plan: Target | null = null;
  /** The number of them at which to look next. */
  look = LEAST_REPLICATIONS;
  readonly reading: Acceleration;
  readonly blocks: Blocks<readonly Float64Array[]>;
  /** The next ones, where they were made elsewhere; last first. */
  private recorded: Float64Array[] = [];

  constructor(pushed: Pushed) {
    this.reading = readingOf(pushed);
    this.blocks = new Blocks((from, count) => blockOf(pushed, from, count), WEIGHT);
  }

  advance(): void {
    const { reading, blocks, events } = this;
    const done = this.rows.length;
    // The first ones tell whether it is worth going on.
    if (done >= LEAST_REPLICATIONS) this.recorded = blocks.after(done, events)?.toReversed() ?? this.recorded;
    const recorded = this.recorded.pop();
    const row = recorded ? replay(reading, done, recorded) : reading.replicate(done);
    const { failed, failedSeconds } = reading.tally;
    this.rows.push(row.slice());
    this.failed.push(failed);
    this.failedSeconds.push(failedSeconds);
    this.events += row[Column.EVENTS]!;
  }
}

/** Would the plan have come this far? Replications are not taken back. */
function goesOn({ rows, plan: before }: Begun, plan: Target): boolean {
  if (plan.replications !== "auto") return rows.length <= plan.replications && rows.length <= LEAST_REPLICATIONS;
  if (rows.length <= LEAST_REPLICATIONS) return true;
  return before?.replications === "auto" && plan.precision <= before.precision && plan.maxEvents >= before.maxEvents;
}

/** Are there as many as the plan asks for? */
function isEnough(begun: Begun, what: Observation, plan: Target): boolean {
  const done = begun.rows.length;
  if (done === plan.replications || (done >= LEAST_REPLICATIONS && isOver(plan))) return true;
  if (plan.replications !== "auto") return false;
  if (done >= LEAST_REPLICATIONS && begun.events >= plan.maxEvents) return true;
  if (done !== begun.look) return false;
  if (isPrecise(begun, what, plan)) return true;
  begun.look = nextLook(done, GROWTH);
  return false;
}

function isPrecise({ rows, reading }: Begun, what: Observation, plan: Target): boolean {
  const wanted = { relative: plan.precision, leastEvents: leastEffective(plan) };
  return precisionReached(rows.length, mean(rows, what, plan.level), reading.terms.effective, wanted);
}

/**
 * Where outages are frequent the weights of branches spread more than outages do, and their rare heavy ones may never be seen: the
 * estimate is low then, and more sure of itself than it may be. An ordinary simulation is better there, and cheaper.
 */
function needless(
  rows: readonly Float64Array[],
  observation: Observation,
  eventsPerSecond: number,
  events: number,
  { precision }: Target,
): string[] {
  const sample = {
    replications: rows.length,
    observation,
    events,
    column: (index: number) => Float64Array.from(rows, (row) => row[index]!),
  };
  const [crude, own] = [crudeEvents(sample, eventsPerSecond, precision), acceleratedEvents(sample, precision)];
  if (!(crude < own)) return [];
  return [
    `outages are frequent: an ordinary simulation needs about ${rough(crude)} events, an accelerated one ${rough(own)}`,
  ];
}

/** Unavailability of the whole, by Student's t over replications. */
export function acceleratedUnavailability(sample: Counted, level: number): Interval {
  return perSecond(sample.column(Column.LEVELS + DOWN), sample.observation, level);
}

/**
 * About how many activities an ordinary simulation needs for the same precision at 95 %: outages taken as a Poisson process
 * with the sizes found here, and as long as it takes until long ones that it has not seen cannot matter. +Infinity when none was found.
 */
export function crudeEvents(sample: Counted, eventsPerSecond: number, precision: number): number {
  const total = (column: number) => compensatedSum(sample.column(column));
  const squares = total(Column.OUTAGE_SQUARES);
  const seconds = total(Column.OUTAGE_SECONDS);
  if (!(seconds > 0)) return Number.POSITIVE_INFINITY;
  const { horizon, unseenOutage = UNSEEN_OUTAGE } = sample.observation;
  const time = sample.replications * horizon;
  const effectivePerSecond = ((seconds / squares) * seconds) / time;
  const width = precision / (1 + precision);
  const wanted = NORMAL_95 / width;
  const unseen = (noneSeenRate(1, 0.95) * unseenOutage * time) / seconds;
  return ((wanted * wanted) / effectivePerSecond + unseen / (2 * width)) * eventsPerSecond;
}

/** The same for the accelerated reading itself, by the spread of its replications. */
export function acceleratedEvents(sample: Counted, precision: number): number {
  const { mean: centre, high } = acceleratedUnavailability(sample, 0.95);
  if (centre === null || !(centre > 0)) return Number.POSITIVE_INFINITY;
  const wide = ((high - centre) / centre) * ((1 + precision) / precision);
  return Math.max(LEAST_REPLICATIONS / sample.replications, wide * wide) * sample.events;
}

const NORMAL_95 = 1.959963984540054;

function mean(rows: readonly Float64Array[], what: Observation, level: number): Interval {
  return perSecond(
    Float64Array.from(rows, (row) => row[Column.LEVELS + DOWN]!),
    what,
    level,
  );
}

function perSecond(totals: Float64Array, { horizon }: Observation, level: number): Interval {
  const rates = totals.map((x) => x / horizon);
  return meanInterval(rates, level);
}

function refusal(model: Model, { outcome, eventsPerExcursion }: Pilot): string | null {
  if (!model.activities.some((kind) => kind.clock)) return "the model does not say which of its activities are faults";
  if (model.gathers) return "work stays where it fell to, so that one fault may take all of it long after the last one";
  if (outcome === "quiet") return "nothing failed in a pilot run";
  if (outcome === "lost") return "all was never well again in a pilot run";
  if (eventsPerExcursion > LONGEST_EXCURSION) {
    return `all is seldom well: ${Math.round(eventsPerExcursion)} activities from one such moment to the next`;
  }
  return null;
}

function doubts(reading: Acceleration, rows: readonly Float64Array[], what: Observation, least: number): string[] {
  const { terms, lost } = reading;
  const list: string[] = [];
  if (lost > 0) list.push(`${lost} excursions did not come back to all well`);
  const strikes = (rows.length * what.horizon) / reading.seldomest;
  if (strikes < LEAST_STRIKES)
    list.push(`a rare fault whose law cannot be drawn more often was due ${strikes.toPrecision(2)} times`);
  if (terms.effective < least)
    list.push(`the effective sample size is ${Math.round(terms.effective)}, below ${Math.round(least)}`);
  if (terms.largest > ((LARGEST_SHARE * LEAST_EFFECTIVE) / least) * terms.sum)
    list.push(`one term makes up ${Math.round((100 * terms.largest) / terms.sum)} % of the downtime`);
  const half = (parity: number): Float64Array[] => rows.filter((_, r) => r % 2 === parity);
  const [even, odd] = [spread(half(0), what), spread(half(1), what)];
  const apart = Math.abs(even.mean - odd.mean);
  const sigma = Math.sqrt(even.error * even.error + odd.error * odd.error);
  if (!(apart <= HALVES_SIGMAS * sigma))
    list.push("the two halves of the run differ by more than three standard errors");
  return list;
}

/** What the trunk saw is a lower bound: at most one run in a thousand sees so many more than are expected. */
function fewerThanSeen(seen: number, expected: number): string[] {
  if (seen === 0 || poissonRateInterval(seen, 1, SEEN_LEVEL).low <= expected) return [];
  return [`${seen} excursions had an outage by chance where the weights expect ${expected.toPrecision(2)}`];
}

const SEEN_LEVEL = 0.998;
const ONE_SIGMA = 0.6826894921370859;

function spread(rows: readonly Float64Array[], what: Observation): { mean: number; error: number } {
  const { mean: centre, high } = mean(rows, what, ONE_SIGMA);
  return { mean: centre ?? 0, error: high - (centre ?? 0) };
}

/** A number of one digit, as a forecast deserves. */
export function rough(events: number): string {
  const digits = Number(events.toPrecision(1));
  return digits < 1e6 ? String(digits) : `${digits < 1e9 ? `${digits / 1e6} million` : digits.toExponential(0)}`;
}
