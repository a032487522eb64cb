import { YEAR } from "../../src/input/units/timeConstants.js";

const SHARES =
  /^(availability|unavailability|served|degraded|unreliability|yearWithout|withinShare|probability|without|slotsServed|belowFull|effectiveTime|checkpointTime|lostTime|ofOptimum|missionDataLoss|missionSiteFailover|onRecoverySite|timeAboveLatency|behind|dataLost|ceiling|share|withinYears|coverage|compliance|dataLossShare|lossShare|survives)$/;
/** Matches the metrics that are in seconds per year. */
const SECONDS_PER_YEAR = /^(downtimePerYear|planned|unplanned|wouldSave|secondsPerYear)$/;
/** Matches the metrics that may be negative: differences between designs, and savings. */
const SIGNED = /^(differences|purchases|wouldChangeIf|because|reasons|levers|saves|change)$/;

type Fields = Readonly<Record<string, unknown>>;

/** The limits that the enclosing result sets for a metric. */
interface Limits {
  readonly horizon: number;
  readonly nodes: number;
}

/** Returns the largest possible value of a metric, given its path in the result. */
function findUpperBound(path: readonly string[], { horizon, nodes }: Limits): number {
  const key = path.at(-1) ?? "";
  const before = path.at(-2) ?? "";
  if (before === "mission" && key === "downtime") return horizon;
  // Under `requests`, "served" is a rate per second, not a share.
  if (SHARES.test(key)) return path[0] === "requests" ? Infinity : 1;
  if (key === "nodesUp") return nodes;
  if (key === "downtimePerMonth") return YEAR / 12;
  if (SECONDS_PER_YEAR.test(key) || /^downtimeBy/.test(before) || path.join(".").includes("yearlyDowntime.quantiles"))
    return YEAR;
  return Number.POSITIVE_INFINITY;
}

/**
 * Lists the impossible values in any command's result, with their paths. It checks estimates, and numbers recognized by
 * their name.
 */
export function findImpossibleValues(result: unknown): string[] {
  const found: string[] = [];
  const report = (path: readonly string[], what: string) => found.push(`${path.join(".")}: ${what}`);
  const walk = (x: unknown, path: readonly string[], limits: Limits): void => {
    const highest = findUpperBound(path, limits) * (1 + 1e-12);
    const isSigned = path.some((key) => SIGNED.test(key));
    if (typeof x === "number" && (Number.isNaN(x) || (!isSigned && (x > highest || (x < 0 && highest < Infinity)))))
      report(path, String(x));
    if (typeof x !== "object" || x === null) return;
    if (!("low" in x && "high" in x && "mean" in x)) {
      const { nodes, horizon } = x as Fields;
      const inside = {
        nodes: typeof nodes === "number" ? nodes : limits.nodes,
        horizon: typeof horizon === "number" ? horizon : limits.horizon,
      };
      for (const [key, child] of Object.entries(x)) walk(child, [...path, key], inside);
      return;
    }
    const mean: number | null = x.mean;
    const low: number = x.low ?? 0;
    const high: number = x.high ?? Infinity;
    if (mean === null && low === 0 && high === Infinity) return;
    // Sums are rounded, so the last digits may differ.
    const tolerance = 1e-9 * Math.abs(mean ?? 0);
    const isInOrder = low <= high && (mean === null || (low <= mean + tolerance && mean <= high + tolerance));
    if (!isInOrder || (!isSigned && (!(low >= 0) || high > highest))) report(path, `${mean} (${low} to ${high})`);
  };
  walk(result, [], { horizon: Infinity, nodes: Infinity });
  return found;
}
