import type { DemandAndCapacitySpec } from "../../cluster/clusterSpec.js";
import type { StreamBacklogSpec } from "../../cluster/workload/streamBacklogSection.js";
import { DAY, YEAR } from "../../input/units/timeConstants.js";
import { DurationHistogram } from "../../kernel/statistics/durations/durationHistogram.js";
import { ratioEstimatorInterval } from "../../kernel/statistics/means/ratioEstimator.js";
import { timeFractionConfidenceInterval } from "../../kernel/statistics/proportions/timeFractionInterval.js";
import type { Model } from "../../kernel/stochasticModel.js";
import type { WorkloadTracker } from "../../solvers/simulation/observers/workProgressTracker.js";
import type { DemandProfile } from "./demandProfile.js";
import {
  estimateViolationFreeYearChance,
  estimateViolationsPerYear,
  WorkloadViolationCounter,
} from "./objectiveViolationRates.js";

/**
 * The tracker's columns: seconds behind, number of catch-ups, their total duration, late catch-ups, and years with a
 * late one.
 */
const BEHIND = 0;
const CATCH_UPS = 1;
const CATCH_UP_SECONDS = 2;
const LATE = 3;
const YEARS_LATE = 4;
const WIDTH = 5;

/** A share of the requests that counts as all of them, allowing for rounding. */
const NEARLY_ALL = 1 - 1e-9;

/**
 * Creates a tracker of a stream's backlog, as a fluid measured in seconds of demand. It grows by the input above
 * throughput and drains by spare capacity: an outage of length d at utilization ρ takes d·ρ/(1 − ρ) to catch up. Work
 * sent to a node whose failure is undetected waits there, and a service that is down processes nothing.
 */
export function createStreamBacklogTracker(
  { caughtUp }: StreamBacklogSpec,
  load: DemandAndCapacitySpec,
  demand: DemandProfile,
  slots: number,
  model: Model,
): WorkloadTracker {
  const [reaches, placed] = ["reached", "slotsServed"].map((name) => model.levels.indexOf(name)) as [number, number];
  const fullCapacity = (slots * load.capacityPerNode) / load.demand;
  const catchUpTimes = new DurationHistogram();
  let row: Float64Array = new Float64Array(0);
  let at = 0;
  let start = 0;
  let end = 0;
  let waiting = 0;
  let since = 0;
  let backSince = 0;
  let isLate = false;
  let late = new WorkloadViolationCounter(0);
  /** The state at the start of a day in which only the demand changes, and the catch-ups since. */
  const day = { from: 0, waiting: 0, row: new Float64Array(WIDTH), took: [] as number[], hasEmptied: false };
  const isObserved = () => since >= start && since < end;
  const addTimeBehind = (from: number, to: number) => {
    row[at + BEHIND]! += Math.max(0, Math.min(end, to) - Math.max(start, from));
  };
  const recordCatchUp = (now: number) => {
    waiting = 0;
    day.hasEmptied = true;
    if (!isObserved()) return;
    const took = now - backSince;
    catchUpTimes.add(took);
    day.took.push(took);
    row[at + CATCH_UPS]!++;
    row[at + CATCH_UP_SECONDS]! += took;
  };
  /**
   * Records whether the backlog, still present at `to`, has lasted too long since the service came back. One that never
   * ends is late in every year from then on.
   */
  const recordLateness = (to: number) => {
    const from = Math.max(start, backSince + (caughtUp ?? Number.POSITIVE_INFINITY));
    if (from >= Math.min(to, end)) return;
    late.add(isLate ? 0 : 1, from - start, Math.min(to, end) - start);
    isLate = true;
    row[at + LATE] = late.count;
    row[at + YEARS_LATE] = late.years;
  };
  const startBacklog = (from: number) => {
    since = backSince = from;
    isLate = false;
  };
  /** Applies linear growth or drain over a period, and returns the time until which there was a backlog. */
  const flow = (growth: number, from: number, to: number): number => {
    if (growth > 0) {
      if (waiting === 0) startBacklog(from);
      waiting += growth * (to - from);
      addTimeBehind(from, to);
      return to;
    }
    if (waiting === 0) return from;
    const empty = growth < 0 ? from - waiting / growth : Number.POSITIVE_INFINITY;
    addTimeBehind(from, Math.min(empty, to));
    if (empty <= to) recordCatchUp(empty);
    else waiting += growth * (to - from);
    return Math.min(empty, to);
  };
  const startDay = (now: number) => {
    day.from = now;
    day.waiting = waiting;
    day.row.set(row.subarray(at, at + WIDTH));
    day.took.length = 0;
    day.hasEmptied = false;
  };
  /**
   * Repeats the last day's totals for the identical days that follow, and returns when the last of them ends. Stepping
   * hour by hour through years would be slow.
   */
  const skipRepeatedDays = (now: number, to: number): number => {
    const days = Math.floor((Math.min(to, end, demand.repeatsUntil(day.from)) - now) / DAY);
    const repeats = day.hasEmptied || day.waiting === 0 ? waiting === day.waiting : waiting >= day.waiting;
    if (day.from < start || days < 1 || !repeats) return now;
    const then = now + days * DAY;
    // A backlog that is never cleared counts as late only once.
    const eachDay = day.hasEmptied ? row[at + LATE]! - day.row[LATE]! : 0;
    if (eachDay > 0) late.add(days * eachDay, now - start, then - start);
    for (const column of [BEHIND, CATCH_UPS, CATCH_UP_SECONDS])
      row[at + column]! += days * (row[at + column]! - day.row[column]!);
    [row[at + LATE], row[at + YEARS_LATE]] = [late.count, late.years];
    for (const took of day.took) catchUpTimes.add(took, days);
    waiting += days * (waiting - day.waiting);
    if (since >= day.from) since += days * DAY;
    if (backSince > day.from) backSince += days * DAY;
    return then;
  };
  return {
    width: WIDTH,
    get isOpen() {
      return waiting > 0 && fullCapacity > demand.mean && isObserved();
    },
    begin(into, first, from, to) {
      [row, at, start, end] = [into, first, from, to];
      late = new WorkloadViolationCounter(Math.floor((to - from) / YEAR));
      waiting = 0;
    },
    advance(levels, from, until) {
      // Work sent to failed nodes is not processed, whatever capacity the others have.
      const reached = levels[reaches]!;
      const capacity = reached > 0 ? fullCapacity * levels[placed]! : 0;
      const isHealthy = reached > NEARLY_ALL;
      if (waiting === 0 && isHealthy && capacity >= 1) return;
      const to = Math.min(until, Math.max(from, end) + YEAR);
      day.from = Number.NEGATIVE_INFINITY;
      day.took.length = 0;
      for (let now = from; now < to; ) {
        if (now > from && now >= day.from + DAY) {
          if (now === day.from + DAY) now = skipRepeatedDays(now, to);
          startDay(now);
          if (now >= to) break;
        }
        const offered = demand.at(now);
        const next = Math.min(to, demand.until(now));
        const throughput = capacity < load.minimum * offered * NEARLY_ALL ? 0 : capacity;
        const growth = isHealthy ? offered - throughput : offered - Math.min(offered * reached, throughput);
        const waited = flow(growth, now, next);
        if (!isHealthy || (growth > 0 && capacity < fullCapacity)) backSince = next;
        else if (waited > now) recordLateness(waited);
        now = next;
      }
    },
    metrics: {
      behind: ({ column, horizon, level }) => timeFractionConfidenceInterval(column(BEHIND), horizon, level),
      caughtUpAfter: ({ column, level }) => ratioEstimatorInterval(column(CATCH_UP_SECONDS), column(CATCH_UPS), level),
      caughtUpAfterP95: ({ level }) => catchUpTimes.quantileInterval(0.95, level),
      ...(caughtUp !== undefined && {
        caughtUpLatePerYear: (columns) => estimateViolationsPerYear(columns.column(LATE), columns),
        caughtUpYears: (columns) =>
          estimateViolationFreeYearChance(columns.column(LATE), columns.column(YEARS_LATE), columns),
      }),
    },
  };
}
