import { YEAR } from "../../../input/units/time.js";
import type { int } from "../../../kernel/portable.js";
import { Collected, Column } from "../observers/observation.js";
import type { Paths } from "../observers/paths.js";
import { Batch } from "./batch.js";
import type { Runner } from "./runner.js";
import type { Worth } from "./worth.js";

// Module constants rather than fields of an imported object, so that the JIT compiler can inline their values in hot
// paths.
const {
  LEVELS,
  EVENTS,
  MISSION_DOWN,
  FIRST_HALF_DOWN,
  MISSION_OUTAGES,
  MISSION_FAILED,
  FIRST_OUTAGE,
  OUTAGES,
  OUTAGE_SECONDS,
  OUTAGE_SQUARES,
} = Column;
const { YEARLY } = Collected;

/** Number of events beyond the horizon after which an unending outage is abandoned. */
const FOLLOW_LIMIT = 1_000_000;

/** Callbacks to the accounts, which track quantities that are not time averages of a reward. */
export interface Accounts {
  /** Reports an interval during which the world had the rewards in the buffer of `RewardVectorCache`. */
  pass(from: number, to: number): void;
  /** Returns whether something that counts is still in progress. */
  areOpen(): boolean;
}

/** Runs replications and integrates the rewards of each over time into a row of sums. */
export class Sums {
  /** Null if there are no accounts. */
  accounts: Accounts | null = null;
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
  private followed: int = 0;

  constructor(
    readonly runner: Runner,
    readonly paths: Paths<Batch>,
    readonly row: Float64Array,
    private readonly horizon: number,
    private readonly years: int,
  ) {
    this.yearDown = new Float64Array(years + 1);
  }

  /** Starts collecting durations in histograms. */
  collect(): void {
    for (let which = 0; which <= YEARLY; which++) this.paths.durations.push(new Batch());
  }

  /** Starts a replication whose observation period begins at `from`. */
  begin(replication: number, from: number, ofAllAges: boolean): void {
    this.from = from;
    this.end = from + this.horizon;
    this.middle = from + this.horizon / 2;
    this.row.fill(0);
    this.row[FIRST_OUTAGE] = Number.POSITIVE_INFINITY;
    this.yearDown.fill(0);
    this.paths.begin(from);
    this.down = 0;
    this.year = 0;
    this.yearEnd = this.endOfYear();
    this.followed = 0;
    this.runner.reset(replication, ofAllAges, this.paths);
    this.follow(-1);
  }

  /** Runs until more than `max` events have fired or the replication is over. Returns true if it is over. */
  follow(most: int): boolean {
    const { runner } = this;
    for (;;) {
      const isBeyond = runner.due >= this.end;
      if (isBeyond) if (!this.goesOn()) break;
      runner.step();
      const worth = this.look();
      if (isBeyond) continue;
      this.pass(worth);
      if (runner.events > most) return false;
    }
    return true;
  }

  /**
   * Returns whether to continue beyond the end, which is needed while counted outages are in progress. A replication of
   * zero length is still started.
   */
  private goesOn(): boolean {
    const { runner, accounts } = this;
    if (runner.events < 0) return true;
    if (runner.due === Number.POSITIVE_INFINITY || this.followed++ >= FOLLOW_LIMIT) return false;
    if (this.paths.open > 0 || (this.down === 1 && this.counts(this.downSince))) return true;
    return accounts ? accounts.areOpen() : false;
  }

  finish(): void {
    const { durations } = this.paths;
    this.row[EVENTS] = this.runner.events;
    for (let year = 0; year < this.years && durations.length > 0; year++) durations[YEARLY].add(this.yearDown[year]);
    this.paths.finish();
  }

  /** Observes the world after an activity and all resulting immediate ones. */
  private look(): Worth {
    const worth = this.runner.worth();
    if (worth.down !== this.down) this.turned(worth.down);
    if (this.accounts) this.account(worth);
    return worth;
  }

  private account(worth: Worth): void {
    const { worths, now, due } = this.runner;
    worth.write(worths.levels);
    this.accounts!.pass(now, due);
  }

  /** Accumulates the rewards until the next event. */
  private pass(worth: Worth): void {
    const { row, horizon, middle } = this;
    const { now, due } = this.runner;
    const to = due < this.end ? due : this.end;
    const begin = now > this.from ? now : this.from;
    if (this.down === 1) {
      if (now < horizon) row[MISSION_DOWN] += (to < horizon ? to : horizon) - now;
      if (begin < middle) if (begin < to) row[FIRST_HALF_DOWN] += (to < middle ? to : middle) - begin;
    }
    if (to <= begin) return;
    const seconds = to - begin;
    const { values, places, count, share } = worth;
    for (let i = 0; i < count; i++) row[LEVELS + places[i]] += values[i] * seconds;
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

  private turned(down: int): void {
    this.down = down;
    if (down) this.outageBegan();
    else if (this.counts(this.downSince)) this.outageEnded();
    this.paths.wholeTurned(down === 1);
  }

  private counts(time: number): boolean {
    return time >= this.from && time < this.end;
  }

  private outageBegan(): void {
    const { now } = this.runner;
    this.downSince = now;
    if (now < this.row[FIRST_OUTAGE]) this.row[FIRST_OUTAGE] = now;
    if (now > this.horizon) return;
    this.row[MISSION_OUTAGES]++;
    this.row[MISSION_FAILED] = 1;
  }

  private outageEnded(): void {
    const seconds = this.runner.now - this.downSince;
    this.row[OUTAGES]++;
    this.row[OUTAGE_SECONDS] += seconds;
    this.row[OUTAGE_SQUARES] += seconds * seconds;
  }
}
