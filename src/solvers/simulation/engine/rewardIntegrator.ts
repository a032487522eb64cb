import { YEAR } from "../../../input/units/timeConstants.js";
import type { int } from "../../../kernel/portable.js";
import { DurationHistogramKind, ReplicationResultColumn } from "../observers/measurementSpec.js";
import type { OutageTracker } from "../observers/outageTracker.js";
import type { SimulationEventLoop } from "./eventLoop.js";
import { HistogramInsertBuffer } from "./histogramInsertBuffer.js";
import type { SparseRewardVector } from "./rewardVector.js";

// Module constants rather than fields of an imported object, so that the JIT compiler can inline their values in hot
// paths.
const {
  REWARDS,
  EVENTS,
  MISSION_DOWN,
  FIRST_HALF_DOWN,
  MISSION_OUTAGES,
  MISSION_FAILED,
  FIRST_OUTAGE,
  OUTAGES,
  OUTAGE_SECONDS,
  OUTAGE_SQUARES,
} = ReplicationResultColumn;
const { YEARLY } = DurationHistogramKind;

/** Number of events beyond the horizon after which an unending outage is abandoned. */
const MAX_OVERRUN_EVENTS = 1_000_000;

/** Callbacks to the workload trackers, which follow quantities that are not time averages of a reward. */
export interface WorkloadTrackerHooks {
  /** Reports an interval during which the world had the rewards in the buffer of `RewardVectorCache`. */
  pass(from: number, to: number): void;
  /** Returns whether any tracker needs the replication to continue beyond its end (see `WorkloadTracker.isOpen`). */
  areOpen(): boolean;
}

/** Runs replications and integrates the rewards of each over time into a row of sums. */
export class RewardIntegrator {
  /** Null if there are no workload trackers. */
  trackerHooks: WorkloadTrackerHooks | null = null;
  /** Downtime in each whole year of the observation period, followed by that of the remainder. */
  readonly yearDown: Float64Array;

  /** The start, end and midpoint of the current replication's observation period. */
  private from: number = 0;
  private end: number = 0;
  private middle: number = 0;
  /** The year to which downtime was last charged, and its end. */
  private year: int = 0;
  private yearEnd: number = 0;
  private down: int = 0;
  private downSince: number = 0;
  /** Number of events fired beyond the end of the period. */
  private overrunEvents: int = 0;

  constructor(
    readonly loop: SimulationEventLoop,
    readonly tracker: OutageTracker<HistogramInsertBuffer>,
    readonly row: Float64Array,
    private readonly horizon: number,
    private readonly years: int,
  ) {
    this.yearDown = new Float64Array(years + 1);
  }

  /** Starts collecting durations in histograms. */
  enableHistograms(): void {
    for (let kind = 0; kind <= YEARLY; kind++) this.tracker.durations.push(new HistogramInsertBuffer());
  }

  /** Starts a replication whose observation period begins at `from`. */
  begin(replication: number, from: number, randomAges: boolean): void {
    this.from = from;
    this.end = from + this.horizon;
    this.middle = from + this.horizon / 2;
    this.row.fill(0);
    this.row[FIRST_OUTAGE] = Number.POSITIVE_INFINITY;
    this.yearDown.fill(0);
    this.tracker.begin(from);
    this.down = 0;
    this.year = 0;
    this.yearEnd = this.endOfYear();
    this.overrunEvents = 0;
    this.loop.reset(replication, randomAges, this.tracker);
    this.advance(-1);
  }

  /** Runs until more than `max` events have fired or the replication is over. Returns true if it is over. */
  advance(max: int): boolean {
    const { loop } = this;
    for (;;) {
      const isBeyond = loop.due >= this.end;
      if (isBeyond) if (!this.shouldOverrun()) break;
      loop.step();
      if (loop.due >= this.from || this.needsWarmupRewards()) {
        const vector = this.observe();
        if (isBeyond) continue;
        this.pass(vector);
      }
      if (loop.events > max) return false;
    }
    return true;
  }

  /**
   * Returns whether anything reads the rewards during the warm-up. Once the mission is over and has had an outage, only
   * trackers do: those of a workload, and that of outages if the model does not mark them.
   */
  private needsWarmupRewards(): boolean {
    if (this.trackerHooks || !this.tracker.marked) return true;
    return this.loop.now <= this.horizon || this.row[FIRST_OUTAGE] === Number.POSITIVE_INFINITY;
  }

  /**
   * Returns whether to continue beyond the end, which is needed while counted outages are in progress. A replication of
   * zero length is still started.
   */
  private shouldOverrun(): boolean {
    const { loop, trackerHooks } = this;
    if (loop.events < 0) return true;
    if (loop.due === Number.POSITIVE_INFINITY || this.overrunEvents++ >= MAX_OVERRUN_EVENTS) return false;
    if (this.tracker.openOutages > 0 || (this.down === 1 && this.isObserved(this.downSince))) return true;
    return trackerHooks ? trackerHooks.areOpen() : false;
  }

  finish(): void {
    const { durations } = this.tracker;
    this.row[EVENTS] = this.loop.events;
    for (let year = 0; year < this.years && durations.length > 0; year++) durations[YEARLY].add(this.yearDown[year]);
    this.tracker.finish();
  }

  /** Observes the world after an activity and all resulting immediate ones. */
  private observe(): SparseRewardVector {
    const vector = this.loop.currentRewards();
    if (vector.down !== this.down) this.onDownChanged(vector.down);
    if (this.trackerHooks) this.notifyTrackers(vector);
    return vector;
  }

  private notifyTrackers(vector: SparseRewardVector): void {
    const { rewards, now, due } = this.loop;
    vector.write(rewards.buffer);
    this.trackerHooks!.pass(now, due);
  }

  /** Accumulates the rewards until the next event. */
  private pass(vector: SparseRewardVector): void {
    const { row, horizon, middle } = this;
    const { now, due } = this.loop;
    const to = due < this.end ? due : this.end;
    const begin = now > this.from ? now : this.from;
    if (this.down === 1) {
      if (now < horizon) row[MISSION_DOWN] += (to < horizon ? to : horizon) - now;
      if (begin < middle) if (begin < to) row[FIRST_HALF_DOWN] += (to < middle ? to : middle) - begin;
    }
    if (to <= begin) return;
    const seconds = to - begin;
    const { values, indices, count, share } = vector;
    for (let i = 0; i < count; i++) row[REWARDS + indices[i]] += values[i] * seconds;
    if (share > 0) {
      if (to > this.yearEnd) this.chargeYears(begin, to, share);
      else this.yearDown[this.year] += seconds * share;
    }
  }

  /** Adds the downtime of a fraction of the services to the years it spans, when it extends beyond the current year. */
  private chargeYears(from: number, to: number, share: number): void {
    let begin = from;
    while (to > this.yearEnd) {
      if (this.yearEnd > begin) {
        this.yearDown[this.year] += (this.yearEnd - begin) * share;
        begin = this.yearEnd;
      }
      this.year++;
      this.yearEnd = this.endOfYear();
    }
    this.yearDown[this.year] += (to - begin) * share;
  }

  private endOfYear(): number {
    return this.year < this.years ? this.from + (this.year + 1) * YEAR : Number.POSITIVE_INFINITY;
  }

  private onDownChanged(down: int): void {
    this.down = down;
    if (down) this.outageBegan();
    else if (this.isObserved(this.downSince)) this.outageEnded();
    this.tracker.onSystemDownChanged(down === 1);
  }

  private isObserved(time: number): boolean {
    return time >= this.from && time < this.end;
  }

  private outageBegan(): void {
    const { now } = this.loop;
    this.downSince = now;
    if (now < this.row[FIRST_OUTAGE]) this.row[FIRST_OUTAGE] = now;
    if (now > this.horizon) return;
    this.row[MISSION_OUTAGES]++;
    this.row[MISSION_FAILED] = 1;
  }

  private outageEnded(): void {
    const seconds = this.loop.now - this.downSince;
    this.row[OUTAGES]++;
    this.row[OUTAGE_SECONDS] += seconds;
    this.row[OUTAGE_SQUARES] += seconds * seconds;
  }
}
