import type { StreamSpec } from "../../cluster/demands/streamSection.js";
import type { LoadSpec } from "../../cluster/spec.js";
import { DAY, YEAR } from "../../input/units/time.js";
import type { Model } from "../../kernel/model.js";
import { Durations } from "../../kernel/statistics/durations/durations.js";
import { ratioInterval } from "../../kernel/statistics/means/ratio.js";
import { shareOfTime } from "../../kernel/statistics/shares/shareOfTime.js";
import type { Account } from "../../solvers/simulation/observers/account.js";
import type { DemandOver } from "./demandOver.js";
import { perYear, Violations, yearWithout } from "./violations.js";

/**
 * The account's columns: seconds behind, number of catch-ups, their total duration, late catch-ups, and years with a
 * late one.
 */
const BEHIND = 0;
const TIMES = 1;
const CATCHING_UP = 2;
const LATE = 3;
const YEARS_LATE = 4;
const WIDTH = 5;

/** A share of the requests that counts as all of them, allowing for rounding. */
const ALL = 1 - 1e-9;

/**
 * Creates an account of a stream's backlog, as a fluid measured in seconds of demand. It grows by the input above
 * throughput and drains by spare capacity: an outage of length d at utilization ρ takes d·ρ/(1 − ρ) to catch up. Work
 * sent to a node whose failure is undetected waits there, and a service that is down processes nothing.
 */
export function backlog(
  { caughtUp }: StreamSpec,
  load: LoadSpec,
  demand: DemandOver,
  slots: number,
  model: Model,
): Account {
  const [reaches, placed] = ["reached", "slotsServed"].map((name) => model.levels.indexOf(name)) as [number, number];
  const whole = (slots * load.capacityPerNode) / load.demand;
  const taken = new Durations();
  let row: Float64Array = new Float64Array(0);
  let at = 0;
  let start = 0;
  let end = 0;
  let waiting = 0;
  let since = 0;
  let backSince = 0;
  let isLate = false;
  let late = new Violations(0);
  /** The state at the start of a day in which only the demand changes, and the catch-ups since. */
  const day = { from: 0, waiting: 0, row: new Float64Array(WIDTH), took: [] as number[], hasEmptied: false };
  const counts = () => since >= start && since < end;
  const behind = (from: number, to: number) => {
    row[at + BEHIND]! += Math.max(0, Math.min(end, to) - Math.max(start, from));
  };
  const isCaughtUp = (now: number) => {
    waiting = 0;
    day.hasEmptied = true;
    if (!counts()) return;
    const took = now - backSince;
    taken.add(took);
    day.took.push(took);
    row[at + TIMES]!++;
    row[at + CATCHING_UP]! += took;
  };
  /**
   * Records whether the backlog, still present at `to`, has lasted too long since the service came back. One that never
   * ends is late in every year from then on.
   */
  const judge = (to: number) => {
    const from = Math.max(start, backSince + (caughtUp ?? Number.POSITIVE_INFINITY));
    if (from >= Math.min(to, end)) return;
    late.add(isLate ? 0 : 1, from - start, Math.min(to, end) - start);
    isLate = true;
    row[at + LATE] = late.count;
    row[at + YEARS_LATE] = late.years;
  };
  const begins = (from: number) => {
    since = backSince = from;
    isLate = false;
  };
  /** Applies linear growth or drain over a period, and returns the time until which there was a backlog. */
  const flow = (grows: number, from: number, to: number): number => {
    if (grows > 0) {
      if (waiting === 0) begins(from);
      waiting += grows * (to - from);
      behind(from, to);
      return to;
    }
    if (waiting === 0) return from;
    const empty = grows < 0 ? from - waiting / grows : Number.POSITIVE_INFINITY;
    behind(from, Math.min(empty, to));
    if (empty <= to) isCaughtUp(empty);
    else waiting += grows * (to - from);
    return Math.min(empty, to);
  };
  const dayBegins = (now: number) => {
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
  const repeated = (now: number, to: number): number => {
    const days = Math.floor((Math.min(to, end, demand.alikeUntil(day.from)) - now) / DAY);
    const goesOn = day.hasEmptied || day.waiting === 0 ? waiting === day.waiting : waiting >= day.waiting;
    if (day.from < start || days < 1 || !goesOn) return now;
    const then = now + days * DAY;
    // A backlog that is never cleared counts as late only once.
    const eachDay = day.hasEmptied ? row[at + LATE]! - day.row[LATE]! : 0;
    if (eachDay > 0) late.add(days * eachDay, now - start, then - start);
    for (const column of [BEHIND, TIMES, CATCHING_UP])
      row[at + column]! += days * (row[at + column]! - day.row[column]!);
    [row[at + LATE], row[at + YEARS_LATE]] = [late.count, late.years];
    for (const took of day.took) taken.add(took, days);
    waiting += days * (waiting - day.waiting);
    if (since >= day.from) since += days * DAY;
    if (backSince > day.from) backSince += days * DAY;
    return then;
  };
  return {
    width: WIDTH,
    get open() {
      return waiting > 0 && whole > demand.mean && counts();
    },
    begin(into, first, from, to) {
      [row, at, start, end] = [into, first, from, to];
      late = new Violations(Math.floor((to - from) / YEAR));
      waiting = 0;
    },
    pass(levels, from, until) {
      // Work sent to failed nodes is not processed, whatever capacity the others have.
      const reached = levels[reaches]!;
      const capacity = reached > 0 ? whole * levels[placed]! : 0;
      const isWell = reached > ALL;
      if (waiting === 0 && isWell && capacity >= 1) return;
      const to = Math.min(until, Math.max(from, end) + YEAR);
      day.from = Number.NEGATIVE_INFINITY;
      day.took.length = 0;
      for (let now = from; now < to; ) {
        if (now > from && now >= day.from + DAY) {
          if (now === day.from + DAY) now = repeated(now, to);
          dayBegins(now);
          if (now >= to) break;
        }
        const asked = demand.at(now);
        const next = Math.min(to, demand.until(now));
        const does = capacity < load.minimum * asked * ALL ? 0 : capacity;
        const grows = isWell ? asked - does : asked - Math.min(asked * reached, does);
        const waited = flow(grows, now, next);
        if (!isWell || (grows > 0 && capacity < whole)) backSince = next;
        else if (waited > now) judge(waited);
        now = next;
      }
    },
    figures: {
      behind: ({ column, horizon, level }) => shareOfTime(column(BEHIND), horizon, level),
      caughtUpAfter: ({ column, level }) => ratioInterval(column(CATCHING_UP), column(TIMES), level),
      caughtUpAfterP95: ({ level }) => taken.quantileInterval(0.95, level),
      ...(caughtUp !== undefined && {
        caughtUpLatePerYear: (sums) => perYear(sums.column(LATE), sums),
        caughtUpYears: (sums) => yearWithout(sums.column(LATE), sums.column(YEARS_LATE), sums),
      }),
    },
  };
}
