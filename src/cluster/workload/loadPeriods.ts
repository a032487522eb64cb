import { HOUR, MONTH } from "../../input/units/timeConstants.js";
import type { ClusterConfig } from "../clusterConfig.js";
import type { DemandAndCapacitySpec } from "../clusterSpec.js";

/**
 * How the load varies over the day and the year. Each is divided into segments, such that the number of slots needed is
 * constant in every combination of a daily and a yearly segment.
 */
export interface LoadPeriods {
  /** The length in seconds of each segment of the day, and of the year. */
  readonly day: readonly number[];
  readonly year: readonly number[];
  /** Entry 0 covers all times. Then follow the daily segments, each split into the yearly segments. */
  readonly periods: readonly Period[];
  /** The mean demand, as a fraction of the peak. */
  readonly mean: number;
}

interface Period {
  /** The hours of the day and the months of the year that the period covers, counted from 0. */
  readonly hours: readonly number[];
  readonly months: readonly number[];
  /** The number of slots that must be served throughout the period. */
  readonly needed: number;
  /** The demand levels in the period, as fractions of the peak, and the fraction of its time spent at each. */
  readonly demands: readonly number[];
  readonly times: readonly number[];
}

/** The tolerance for rounding errors in products of fractions. */
const TOLERANCE = 1e-9;

/** Returns the number of nodes or slots needed to serve the minimum fraction of the demand; at least 1. */
export const countNodesForLoad = ({ minimum, demand, capacityPerNode }: DemandAndCapacitySpec): number =>
  Math.max(1, Math.ceil(((minimum * demand) / capacityPerNode) * (1 - TOLERANCE)));

/** Returns the number of slots that must be served at peak load. */
export const countWorkSlotsNeededAtPeak = ({ need, hosting, load }: ClusterConfig): number =>
  hosting === "each" || !load ? need : Math.max(need, countNodesForLoad(load));

/**
 * Divides a cluster's load pattern into periods. Returns null if the load is constant or each service has its own node.
 */
export function buildLoadPeriods({ load, pattern, hosting, minNeed = 1 }: ClusterConfig): LoadPeriods | null {
  if (!load || !pattern || hosting === "each") return null;
  const { hours, months } = pattern;
  const needed = (hour: number, month: number) =>
    Math.max(minNeed, countNodesForLoad({ ...load, demand: load.demand * hours[hour]! * months[month]! }));
  const day = groupCyclicRuns(hours.map((_, hour) => months.map((_, month) => needed(hour, month)).join()));
  const year = groupCyclicRuns(months.map((_, month) => hours.map((_, hour) => needed(hour, month)).join()));
  const buildPeriod = (atHours: readonly number[], inMonths: readonly number[]): Period => {
    const levels = atHours.flatMap((hour) => inMonths.map((month) => hours[hour]! * months[month]!));
    const demands = [...new Set(levels)];
    return {
      hours: atHours,
      months: inMonths,
      needed: Math.max(...atHours.flatMap((hour) => inMonths.map((month) => needed(hour, month)))),
      demands,
      times: demands.map((demand) => levels.filter((other) => other === demand).length / levels.length),
    };
  };
  const always = buildPeriod([...hours.keys()], [...months.keys()]);
  return {
    day: day.map(({ length }) => length * HOUR),
    year: year.map(({ length }) => length * MONTH),
    periods: [always, ...day.flatMap((atHours) => year.map((inMonths) => buildPeriod(atHours, inMonths)))],
    mean: always.demands.reduce((sum, demand, i) => sum + demand * always.times[i]!, 0),
  };
}

/** Groups the indices of a cyclic list into runs of equal keys. The last index is adjacent to the first. */
function groupCyclicRuns(keys: readonly string[]): number[][] {
  const starts = [...keys.keys()].filter((i) => keys[i] !== keys.at(i - 1));
  if (starts.length === 0) return [[...keys.keys()]];
  return starts.map((start, run) => {
    const end = starts[run + 1] ?? starts[0]! + keys.length;
    return Array.from({ length: end - start }, (_, i) => (start + i) % keys.length);
  });
}

/**
 * The fraction of a period's time in which demand is not fully served, and the unserved demand relative to the mean
 * demand.
 */
export interface DemandShortfall {
  time: number;
  demand: number;
}

/**
 * Computes a period's shortfall, given that a fraction `reached` of the requests reach a serving node and that these
 * nodes can handle `capacity`, a fraction of the peak demand.
 */
export function computeDemandShortfall(
  { periods, mean }: LoadPeriods,
  period: number,
  reached: number,
  capacity: number,
  into: DemandShortfall,
): void {
  const { demands, times } = periods[period]!;
  let time = 0;
  let missing = 0;
  for (let i = 0; i < demands.length; i++) {
    const demand = demands[i]!;
    const done = Math.min(reached * demand, capacity);
    if (done >= demand * (1 - TOLERANCE)) continue;
    time += times[i]!;
    missing += times[i]! * (demand - done);
  }
  into.time = time;
  into.demand = missing / mean;
}
