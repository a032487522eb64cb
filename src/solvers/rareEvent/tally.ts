import { YEAR } from "../../input/units/time.js";
import { DOWN, type Model } from "../../kernel/model.js";
import { withRoom } from "../../kernel/portable.js";
import { WeightedDurations } from "../../kernel/statistics/durations/weightedDurations.js";
import { Column, type Observation } from "../simulation/observers/observation.js";
import { type Collector, Paths } from "../simulation/observers/paths.js";
import { rtoOf, sightOf } from "../simulation/observers/sight.js";
import type { Listener } from "../simulation/simulation.js";
import type { Course } from "./course.js";

// Module constants rather than fields of an imported object, so that the JIT compiler can inline their values in hot
// paths.
const { LEVELS, OUTAGES, OUTAGE_SECONDS, OUTAGE_SQUARES, FIRST_HALF_DOWN } = Column;
const FIRST_PATH = Column.SERVICE_OUTAGES;
const LAST_PATH = Column.SPLITS;
const FOR_EVER = 1000 * YEAR;

/** Holds durations until their weight is known. */
class Waiting implements Collector {
  readonly weighted = new WeightedDurations();
  private waiting = new Float64Array(16);
  private many = 0;
  /** If set, durations and weights are appended here instead, so that another thread can add them up. */
  tape: number[] | null = null;

  add(seconds: number): void {
    if (this.many === this.waiting.length) this.waiting = withRoom(this.waiting, this.many + 1);
    this.waiting[this.many++] = seconds;
  }

  count(weight: number, replication: number): void {
    for (let i = 0; i < this.many && weight > 0; i++) {
      if (this.tape) this.tape.push(this.waiting[i]!, weight);
      else this.weighted.add(this.waiting[i]!, weight, replication);
    }
    this.many = 0;
  }
}

/**
 * Accumulates excursions in the columns of `MonteCarloRunner`, each contribution with the likelihood ratio at the time
 * it becomes known. Rewards are counted relative to their values in a new world.
 */
export class Tally implements Listener {
  readonly row: Float64Array;
  /** The durations of detections, recoveries and outages. */
  readonly durations = [new Waiting(), new Waiting(), new Waiting()] as const;
  replication = 0;
  /** Whether the current excursion has had an outage. */
  hasFailed = false;
  /**
   * For the replication, weighted: the number of excursions with an outage, and the seconds from the outage's start to
   * the excursion's end.
   */
  failed = 0;
  failedSeconds = 0;
  /** True for an excursion that began in the first half of the observation period. */
  firstHalf = false;

  private readonly model: Model;
  private readonly paths: Paths<Waiting>;
  private readonly best: Float64Array;
  private readonly firstCause: number;
  /** What the path observer has added since the last event, before weighting. */
  private readonly fresh: Float64Array;
  private readonly written: number[] = [];
  private course: Course;
  private origin = 0;
  private down = false;
  /** Whether the path observer has been notified of anything since the last event. */
  private hasHeard = false;
  private downSince = 0;

  constructor(course: Course, what: Observation) {
    const { model } = course;
    this.model = model;
    this.course = course;
    this.best = new Float64Array(model.levels.length);
    model.measure(model.newWorld(), this.best);
    this.firstCause = LEVELS + model.levels.length;
    this.row = new Float64Array(this.firstCause + model.causes.length);
    this.fresh = new Float64Array(this.row.length);
    // An excursion is not divided into months or years.
    this.paths = new Paths(this.fresh, ...sightOf(model, { ...what, horizon: FOR_EVER }, 0));
    if (what.charges) this.paths.bill = { wasDown() {}, dearerBy: what.charges.dearerBy };
    this.paths.rto.set(rtoOf(what));
    this.paths.durations.push(...this.durations);
    this.paths.written = this.written;
  }

  /** Starts an excursion on a healthy sample path. Durations are timed from here. */
  begin(course: Course): void {
    this.course = course;
    course.listener = this;
    this.origin = course.now;
    this.down = false;
    this.hasFailed = false;
    this.paths.begin(0);
  }

  /** Starts a replication. */
  open(replication: number): void {
    this.replication = replication;
    this.row.fill(0);
    this.failed = 0;
    this.failedSeconds = 0;
  }

  heard(mark: number, subject: number): void {
    this.paths.now = this.course.now - this.origin;
    this.paths.heard(mark, subject);
    this.hasHeard = true;
  }

  /** Accumulates the rewards for `seconds` in which the world did not change. */
  pass(seconds: number, weight: number): void {
    const { row, best } = this;
    const { levels, world } = this.course;
    for (let i = 0; i < levels.length; i++) row[LEVELS + i]! += (levels[i]! - best[i]!) * seconds * weight;
    if (this.hasFailed) this.failedSeconds += seconds * weight;
    if (levels[DOWN] === 0) return;
    this.model.attribute(world, seconds * weight, this.row, this.firstCause);
    if (this.firstHalf) row[FIRST_HALF_DOWN]! += seconds * weight;
  }

  /** Accumulates a healthy stretch, in which rewards may still differ from their values in a new world. */
  rest({ levels }: Course, seconds: number): void {
    for (let i = 0; i < levels.length; i++) this.row[LEVELS + i]! += (levels[i]! - this.best[i]!) * seconds;
  }

  /** Called after each event, to start outages or to end and count them. */
  look(weight: number): void {
    const now = this.course.now - this.origin;
    this.paths.now = now;
    const down = this.course.levels[DOWN]! > 0;
    if (down !== this.down) {
      this.down = down;
      if (down) this.outageBegan(now, weight);
      else if (weight > 0) this.outageEnded(now - this.downSince, weight);
      this.paths.wholeTurned(down);
      this.hasHeard = true;
    }
    if (!this.hasHeard) return;
    for (let i = 0; i < this.durations.length; i++) this.durations[i]!.count(weight, this.replication);
    this.hasHeard = false;
    for (let column = FIRST_PATH; column <= LAST_PATH; column++) this.weigh(column, weight);
    while (this.written.length > 0) this.weigh(this.written.pop()!, weight);
  }

  private weigh(column: number, weight: number): void {
    const { row, fresh } = this;
    if (fresh[column] === 0) return;
    row[column]! += weight * fresh[column]!;
    fresh[column] = 0;
  }

  /**
   * Completes a replication's row, with rewards as integrals over the observation period. The row has no information
   * about a mission that starts new.
   */
  finish(horizon: number, events: number): void {
    for (let i = 0; i < this.best.length; i++) this.row[LEVELS + i]! += this.best[i]! * horizon;
    this.row[Column.EVENTS] = events;
    this.row[Column.FIRST_OUTAGE] = Number.POSITIVE_INFINITY;
  }

  private outageBegan(now: number, weight: number): void {
    this.downSince = now;
    if (!this.hasFailed) this.failed += weight;
    this.hasFailed = true;
  }

  private outageEnded(seconds: number, weight: number): void {
    this.row[OUTAGES]! += weight;
    this.row[OUTAGE_SECONDS]! += weight * seconds;
    this.row[OUTAGE_SQUARES]! += weight * seconds * seconds;
  }
}
