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

/** Seconds behind; times that a backlog was caught up with, and how long that took; those that lasted too long, and years with one. */
const BEHIND = 0;
const TIMES = 1;
const CATCHING_UP = 2;
const LATE = 3;
const YEARS_LATE = 4;
const WIDTH = 5;

/** A share of the requests that is all of them, but for rounding. */
const ALL = 1 - 1e-9;

/**
 * What waits while it is not done, as a fluid and in seconds of demand: it grows by what comes in beyond what is worked off, and
 * shrinks by what capacity is left over. After an outage of d at utilisation ρ that takes d·ρ/(1 − ρ). What is sent to a node that
 * is gone and not yet missed waits there; a service that is down works nothing off.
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
  /** How a day began, in hours in which nothing but the demand changes, and what was caught up with since. */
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
  /** Since the service is back something has waited until `to`: for too long? One that never ends is late in each year from then on. */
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
  /** For a while the backlog grows, or shrinks, evenly. Until when something waited. */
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
  /** Hour by hour, years of busy hours would take long: what a day has come to, those like it come to as well. When the last of them ends. */
  const repeated = (now: number, to: number): number => {
    const days = Math.floor((Math.min(to, end, demand.alikeUntil(day.from)) - now) / DAY);
    const goesOn = day.hasEmptied || day.waiting === 0 ? waiting === day.waiting : waiting >= day.waiting;
    if (day.from < start || days < 1 || !goesOn) return now;
    const then = now + days * DAY;
    // A backlog that is never caught up with is late once.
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
      // What is sent to nodes that are gone is not done, whatever the others could do.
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
