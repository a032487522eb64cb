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

/** The fields of a sample that determine its precision. */
type Counted = Pick<Table, "replications" | "observation" | "events" | "column">;

/** The reason given when the time limit ends a rare-event simulation too early. */
export const TOO_LATE = "the time was over before enough of it was accelerated to go by (--max-time)";

/** The number of activities in the pilot run. */
export const PILOT_EVENTS = 3_000;
/** The mean number of excursions per replication. */
const EXCURSIONS = 32;
/**
 * Weighted samples are skewed: with fewer replications, or more frequent checks, sequential confidence intervals
 * undercover.
 */
const LEAST_REPLICATIONS = 100;
const GROWTH = 0.2;
/** With more activities than this per excursion, the cluster is too rarely fully healthy for the method to work. */
const LONGEST_EXCURSION = 200;

/** The CPU cost of a rare-event activity, in plain activities. */
const WEIGHT = 6;

const LEAST_EFFECTIVE = 100;
/**
 * Returns the required effective sample size, which is lower for a rough precision: n equal terms give a precision of
 * 2/√n.
 */
const leastEffective = ({ precision }: Target): number => Math.min(LEAST_EFFECTIVE, 4 / (precision * precision));
const LEAST_STRIKES = 20;
const LARGEST_SHARE = 0.05;
const HALVES_SIGMAS = 3;

/** When to stop. The seed belongs to the run. */
type Target = Omit<Plan, "seed">;

/**
 * A rare-event (importance sampling) run of one model that resumes when more replications are requested, so that the
 * method choice, a first look at one of many services and the result can share them. Each gets the same output as from
 * a separate run.
 */
export class AcceleratedRun {
  /** The result of a short plain pilot run of this model or a similar one. */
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
   * Runs replications until the overall unavailability reaches the plan's precision. The run chooses their length,
   * since they yield only steady-state metrics. Read a sample before requesting more, because the duration histograms
   * are shared.
   * @returns the sample, or the reason for refusing, for example that the cluster is rarely fully healthy.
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

/** Everything that a rare-event replication depends on, apart from its number. */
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

/** The replications of a run so far. */
class Begun {
  readonly rows: Float64Array[] = [];
  readonly failed: number[] = [];
  readonly failedSeconds: number[] = [];
  events = 0;
  /** The plan that they were last run for. */
  plan: Target | null = null;
  /** The replication count at which to check the stopping rule next. */
  look = LEAST_REPLICATIONS;
  readonly reading: Acceleration;
  readonly blocks: Blocks<readonly Float64Array[]>;
  /** The next replications, if a worker made them, in reverse order. */
  private recorded: Float64Array[] = [];

  constructor(pushed: Pushed) {
    this.reading = readingOf(pushed);
    this.blocks = new Blocks((from, count) => blockOf(pushed, from, count), WEIGHT);
  }

  advance(): void {
    const { reading, blocks, events } = this;
    const done = this.rows.length;
    // The first replications show whether it is worth continuing.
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

/** Checks whether the plan would have run at least this far, since replications cannot be undone. */
function goesOn({ rows, plan: before }: Begun, plan: Target): boolean {
  if (plan.replications !== "auto") return rows.length <= plan.replications && rows.length <= LEAST_REPLICATIONS;
  if (rows.length <= LEAST_REPLICATIONS) return true;
  return before?.replications === "auto" && plan.precision <= before.precision && plan.maxEvents >= before.maxEvents;
}

/** Checks whether the plan's stopping rule is met. */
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
 * Returns a doubt if plain Monte Carlo would be cheaper. When outages are frequent, the branch weights vary more than
 * the outages do and rare heavy weights may never be drawn, so the estimate is too low and its interval too narrow.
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

/** Estimates the overall unavailability, with a Student's t interval over replications. */
export function acceleratedUnavailability(sample: Counted, level: number): Interval {
  return perSecond(sample.column(Column.LEVELS + DOWN), sample.observation, level);
}

/**
 * Predicts how many activities plain Monte Carlo needs for a precision at 95% confidence. It treats outages as a
 * Poisson process with the sizes found here, and adds enough time for unobserved long outages not to matter. Returns
 * +Infinity if no outage was found.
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

/**
 * Predicts how many activities the rare-event simulation needs for a precision, from the variance of its replications.
 */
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

/**
 * Returns a doubt if the unweighted trunk saw more outages than the weights predict, by a margin that chance gives in
 * at most one run in a thousand.
 */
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

/** Formats a predicted count with one significant digit. */
export function rough(events: number): string {
  const digits = Number(events.toPrecision(1));
  return digits < 1e6 ? String(digits) : `${digits < 1e9 ? `${digits / 1e6} million` : digits.toExponential(0)}`;
}
