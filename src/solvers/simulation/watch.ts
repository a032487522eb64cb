import { PRICED_DOWN } from "../../cluster/demands/priceProfile.js";
import { YEAR } from "../../input/units/time.js";
import type { Model } from "../../kernel/model.js";
import { Durations } from "../../kernel/statistics/durations/durations.js";
import { engineFor, type Shared } from "./engine/engine.js";
import { Handlers } from "./engine/handlers.js";
import type { Accounts, Sums } from "./engine/sums.js";
import type { Account } from "./observers/account.js";
import { CLASSES, Collected, Column, longRunFrom, type Observation } from "./observers/observation.js";
import type { Bill } from "./observers/paths.js";
import { Periods } from "./observers/periods.js";
import { type HourlyCharges, PricedDowntime } from "./observers/pricedDowntime.js";
import { rtoOf, sightOf } from "./observers/sight.js";
import { mostEvents, type Pace } from "./tooManyEvents.js";

const { LEVELS, EVENTS, CREDITS } = Column;
const { YEARLY, YEARLY_COST } = Collected;

/** The columns that describe the mission, which starts with everything new. */
const OF_MISSION = [
  Column.MISSION_DOWN,
  Column.MISSION_OUTAGES,
  Column.MISSION_FAILED,
  Column.FIRST_OUTAGE,
  Column.MISSION_SITE_FAILOVERS,
  Column.MISSION_SITE_FAILED_OVER,
  Column.MISSION_DATA_LOST,
];

/** Events per call into the engine. Code that has been optimized in the meantime takes effect at the next call. */
const STINT = 5000;

/**
 * Creates the handler bridge that runners of one model share, along with its memoized scripts.
 * @param horizon the longest horizon that they will observe.
 */
export function handlersOf(model: Model, master: Int32Array, { horizon }: Observation): Handlers {
  const bytes = 8 * model.services.count * (horizon / YEAR) * CLASSES;
  return new Handlers(model, master, engineFor(bytes));
}

/**
 * Runs replications one after another, producing a row of sums for each and duration histograms over all. The
 * steady-state observation period starts after the warm-up; the mission starts at time 0 with everything new. Both last
 * one horizon.
 */
export class Watch implements Bill, Accounts {
  /**
   * Results of the latest replication: its sums, the worst recoveries by year (see `OutageTracker`), and the downtime
   * in seconds and its cost by year, averaged over the services.
   */
  readonly row: Float64Array;
  readonly worstOfYears: Float64Array;
  readonly downOfYears: Float64Array;
  readonly costOfYears: Float64Array;

  private readonly sums: Sums;
  private readonly found: Readonly<Record<"row" | "worstOfYears" | "yearDown" | "dearerOfYears", Shared<Float64Array>>>;
  /** Simulates the mission separately, if the steady-state run does not start with everything new. */
  private readonly mission: Watch | null;
  private readonly firstAccount: number;
  private readonly accounts: readonly Account[];
  /** Downtime by month or year, if service credits are paid for it. */
  private readonly periods: Periods | null;
  /** Downtime by year weighted by its price, if that depends on the time of day. */
  private readonly priced: PricedDowntime | null;
  private readonly pricedTotal = new Float64Array(1);
  /** Histograms indexed by `DurationHistogramIndex`, excluding durations that are still in the engine. */
  private collected: Durations[];

  /** @param collects false if durations are not needed; the histograms then stay empty. */
  constructor(
    private readonly handlers: Handlers,
    private readonly what: Observation,
    private readonly collects = true,
  ) {
    const { model, engine, runner } = handlers;
    const { calls } = engine;
    const { horizon, rto, rtoFrom, ofAllAges, accounts = [] } = what;
    const charges: HourlyCharges | undefined = what.charges;
    const years = Math.floor(horizon / YEAR);
    this.mission = ofAllAges ? new Watch(handlers, { warmup: 0, horizon, rto, rtoFrom }, false) : null;
    this.firstAccount = LEVELS + model.levels.length + model.causes.length;
    this.accounts = accounts;
    this.periods = charges?.credits ? new Periods(model.services.count, charges.credits, horizon) : null;
    const hourly = model.levels.includes(PRICED_DOWN) ? charges?.hourly : undefined;
    this.priced = hourly ? new PricedDowntime(model, hourly, years) : null;
    this.collected = noDurations();

    const sums = calls.newSums(runner, this.firstAccount, ...sightOf(model, what, years));
    engine.floats(calls.rto(sums))().set(rtoOf(what));
    if (collects) calls.collect(sums);
    if (charges) calls.bill(sums, engine.handle(this));
    if (accounts.length > 0 || hourly) calls.account(sums, engine.handle(this));
    this.sums = sums;
    this.found = {
      row: engine.floats(calls.row(sums)),
      worstOfYears: engine.floats(calls.worstOfYears(sums)),
      yearDown: engine.floats(calls.yearDown(sums)),
      dearerOfYears: engine.floats(calls.dearerOfYears(sums)),
    };
    this.row = new Float64Array(accounts.reduce((sum, { width }) => sum + width, this.firstAccount));
    this.worstOfYears = new Float64Array(this.found.worstOfYears().length);
    this.downOfYears = new Float64Array(years);
    this.costOfYears = new Float64Array(years);
  }

  /** Runs one replication through warm-up and horizon, and on until the outages that began within it have ended. */
  replicate(replication: number, pace: Pace = mostEvents): Float64Array {
    const { row, what, sums, handlers } = this;
    const { engine, runner } = handlers;
    const { calls } = engine;
    const mission = this.mission?.replicate(replication, pace);
    const from = longRunFrom(what, replication);
    const end = from + what.horizon;
    this.open(from, end);
    engine.serve(handlers, this);
    calls.begin(sums, replication, from, mission !== undefined);
    for (let most = pace(0, 0, end), events = 0; !calls.follow(sums, Math.floor(Math.min(most, events + STINT))); ) {
      events = calls.events(runner);
      if (events > most) most = pace(events, calls.now(runner), end);
      // The progress check may have used the engine for another simulation.
      engine.serve(handlers, this);
    }
    this.read();
    if (mission) {
      for (const column of OF_MISSION) row[column] = mission[column]!;
      row[EVENTS]! += mission[EVENTS]!;
    }
    return row;
  }

  /**
   * Returns the duration histograms of all replications so far, indexed by `DurationHistogramIndex`. Callers may add to
   * them.
   */
  durations(): readonly Durations[] {
    for (const [which, durations] of this.collected.entries())
      for (const some of this.drained(which)) durations.addPacked(some);
    return this.collected;
  }

  /** Removes and returns the durations collected since the last call, each histogram serialized in several pieces. */
  takeDurations(): readonly (readonly Float64Array[])[] {
    const taken = this.collected.map((durations, which) => [durations.packed(), ...this.drained(which)]);
    this.collected = noDurations();
    return taken;
  }

  wasDown(service: number, from: number, until: number): void {
    this.periods?.add(service, from, until);
  }

  dearerBy(seconds: number): number {
    return this.what.charges!.dearerBy(seconds);
  }

  pass(from: number, to: number): void {
    const levels = this.handlers.levels();
    for (let i = 0; i < this.accounts.length; i++) this.accounts[i]!.pass(levels, from, to);
    this.priced?.pass(levels, from, to);
  }

  areOpen(): boolean {
    return this.accounts.some(({ open }) => open);
  }

  /** Moves the durations of one kind out of the engine. */
  private drained(which: number): Float64Array[] {
    const { engine } = this.handlers;
    const octave = engine.floats(engine.calls.octave());
    const parts: Float64Array[] = [];
    for (let n = 0, end = 0; end >= 0 && this.collects && which <= YEARLY; n++) {
      end = engine.calls.drain(this.sums, which, n);
      if (end > 0) parts.push(octave().slice(0, end));
    }
    return parts;
  }

  private open(from: number, end: number): void {
    this.periods?.begin(from);
    this.priced?.begin(this.pricedTotal.fill(0), 0, from, end);
    let at = this.firstAccount;
    for (const account of this.accounts) {
      account.begin(this.row.fill(0, at, at + account.width), at, from, end);
      at += account.width;
    }
  }

  private read(): void {
    const { found, downOfYears, what } = this;
    const yearDown = found.yearDown();
    this.row.set(found.row());
    this.worstOfYears.set(found.worstOfYears());
    for (let year = 0; year < downOfYears.length; year++) downOfYears[year] = yearDown[year]!;
    if (what.charges) this.charge(what.charges);
  }

  private charge({ perSecond, hourly }: HourlyCharges): void {
    const { costOfYears, downOfYears, periods, priced } = this;
    const dearer = this.found.dearerOfYears();
    for (let year = 0; year < costOfYears.length; year++) {
      const seconds = priced ? priced.years[year]! * hourly!.peakFactor : downOfYears[year]!;
      costOfYears[year] = seconds * perSecond + dearer[year]! / this.handlers.model.services.count;
    }
    if (periods) this.row[CREDITS] = periods.charge(costOfYears);
    if (this.collects) for (const cost of costOfYears) this.collected[YEARLY_COST]!.add(cost);
  }
}

const noDurations = (): Durations[] => Array.from({ length: YEARLY_COST + 1 }, () => new Durations());
