import { HOUR, MONTH } from "../../input/units/time.js";
import type { Plant } from "../plant.js";
import type { LoadSpec } from "../spec.js";

/** How the load goes over day and year: in each turn it takes as many slots all the time, whatever turn of the other it meets. */
export interface LoadPeriods {
  /** Seconds that each turn of the day lasts, and each turn of the year. */
  readonly day: readonly number[];
  readonly year: readonly number[];
  /** At any time (0); then in each turn of the day, and within it in each turn of the year. */
  readonly periods: readonly Period[];
  /** The mean demand, as a share of the greatest. */
  readonly mean: number;
}

interface Period {
  /** The hours of the day and the months of the year that it covers, counted from 0. */
  readonly hours: readonly number[];
  readonly months: readonly number[];
  /** Slots that must be served at all times of it. */
  readonly needed: number;
  /** The demands there are in it, as shares of the greatest, and which share of its time each takes. */
  readonly demands: readonly number[];
  readonly times: readonly number[];
}

/** What products of shares may be off by. */
const ROUNDING = 1e-9;

/** Nodes, or slots, that the stated minimum of a demand takes; at least one. */
export const nodesFor = ({ minimum, demand, capacityPerNode }: LoadSpec): number =>
  Math.max(1, Math.ceil(((minimum * demand) / capacityPerNode) * (1 - ROUNDING)));

/** Slots that must be served when the load is greatest. */
export const neededAtMost = ({ need, hosting, load }: Plant): number =>
  hosting === "each" || !load ? need : Math.max(need, nodesFor(load));

/** How the load of a plant goes; null where it is always the same, or each service has a node of its own. */
export function loadPeriods({ load, pattern, hosting, needAlways = 1 }: Plant): LoadPeriods | null {
  if (!load || !pattern || hosting === "each") return null;
  const { hours, months } = pattern;
  const needed = (hour: number, month: number) =>
    Math.max(needAlways, nodesFor({ ...load, demand: load.demand * hours[hour]! * months[month]! }));
  const day = turnsOf(hours.map((_, hour) => months.map((_, month) => needed(hour, month)).join()));
  const year = turnsOf(months.map((_, month) => hours.map((_, hour) => needed(hour, month)).join()));
  const periodOf = (atHours: readonly number[], inMonths: readonly number[]): Period => {
    const all = atHours.flatMap((hour) => inMonths.map((month) => hours[hour]! * months[month]!));
    const demands = [...new Set(all)];
    return {
      hours: atHours,
      months: inMonths,
      needed: Math.max(...atHours.flatMap((hour) => inMonths.map((month) => needed(hour, month)))),
      demands,
      times: demands.map((demand) => all.filter((other) => other === demand).length / all.length),
    };
  };
  const always = periodOf([...hours.keys()], [...months.keys()]);
  return {
    day: day.map(({ length }) => length * HOUR),
    year: year.map(({ length }) => length * MONTH),
    periods: [always, ...day.flatMap((atHours) => year.map((inMonths) => periodOf(atHours, inMonths)))],
    mean: always.demands.reduce((sum, demand, i) => sum + demand * always.times[i]!, 0),
  };
}

/** Numbers going round, put together where neighbours have the same key; the last is a neighbour of the first. */
function turnsOf(keys: readonly string[]): number[][] {
  const starts = [...keys.keys()].filter((i) => keys[i] !== keys.at(i - 1));
  if (starts.length === 0) return [[...keys.keys()]];
  return starts.map((start, turn) => {
    const end = starts[turn + 1] ?? starts[0]! + keys.length;
    return Array.from({ length: end - start }, (_, i) => (start + i) % keys.length);
  });
}

/** Of a period: the share of its time in which less than is asked is done, and how much that is beside the mean demand. */
export interface Shortfall {
  time: number;
  demand: number;
}

/**
 * Finds what a period falls short of, where a share `reached` of the requests finds a node that serves and these nodes do as much as
 * `capacity`, a share of the greatest demand.
 */
export function fallShort(
  { periods, mean }: LoadPeriods,
  period: number,
  reached: number,
  capacity: number,
  into: Shortfall,
): void {
  const { demands, times } = periods[period]!;
  let time = 0;
  let missing = 0;
  for (let i = 0; i < demands.length; i++) {
    const asked = demands[i]!;
    const done = Math.min(reached * asked, capacity);
    if (done >= asked * (1 - ROUNDING)) continue;
    time += times[i]!;
    missing += times[i]! * (asked - done);
  }
  into.time = time;
  into.demand = missing / mean;
}
