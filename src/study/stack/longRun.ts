import type { ClusterSpec } from "../../cluster/spec.js";
import { YEAR } from "../../input/units/time.js";
import { added, complement, type Estimate, times, UNKNOWN } from "../../kernel/statistics/estimates.js";
import type { Figures } from "../../metrics/figures.js";
import { NOBODY, type Reader } from "../../metrics/reader.js";
import { defaultWarmup, goesByAge, longestCycle, longestRepair, MOST } from "../method/warmup.js";
import type { Combination } from "./combination.js";
import type { StackQuestion } from "./stackQuestion.js";

/**
 * The steady-state metrics of a whole stack. `figures` holds those of each dependent service, if only the whole model
 * can give them.
 */
export type LongRun = Pick<
  Figures,
  "unavailability" | "served" | "outagesPerYear" | "degraded" | "perService" | "figures"
>;

/** Creates a stack's steady-state metrics. To users, the whole stack is one service. */
export function longRun(
  unavailability: Estimate,
  outagesPerYear: Estimate,
  degraded: Estimate,
  figures: LongRun["figures"] = {},
): LongRun {
  const downtimePerYear = times(unavailability, YEAR);
  return {
    unavailability,
    served: complement(unavailability),
    outagesPerYear,
    degraded,
    perService: { services: 1, needed: 1, unavailability, outagesPerYear, downtimePerYear },
    figures,
  };
}

/** Creates a metric reader that knows only the steady state. */
export function readerOf({ unavailability, degraded, served, outagesPerYear }: LongRun): Reader {
  const shares: Readonly<Record<string, Estimate>> = { down: unavailability, serviceDown: unavailability, degraded };
  const share = (level: string) => shares[level] ?? UNKNOWN;
  return {
    ...NOBODY,
    has: (level) => level in shares,
    share: (...levels) => levels.map(share).reduce(added),
    secondsOf: (level) => times(share(level), YEAR),
    served: () => served,
    often: (event) => (event === "outages" || event === "serviceOutages" ? outagesPerYear : UNKNOWN),
  };
}

/** Computes the steady-state metrics of a stack of independent services. */
export const longRunOf = (together: Combination): LongRun => {
  const { whole } = together;
  return longRun(together.share(whole.down), together.perYear(whole.down), together.degraded(whole));
};

/** Returns the seconds after which a stack's initial state no longer matters. */
export const forgottenAfter = (question: StackQuestion): number =>
  longest(question, defaultWarmup, (outage) => Math.min(MOST, OUTAGES * outage));

/** Returns the longest interval of anything that recurs regularly in a stack. */
export const cycleOf = (question: StackQuestion): number => longest(question, longestCycle, () => 0);

/** Checks whether any service has components that start new together and age together. */
export const goByAge = ({ clusters }: StackQuestion): boolean =>
  clusters.some((cluster) => cluster && goesByAge(cluster.scenario.spec));

/** The warm-up of an external service, in mean outage durations. */
const OUTAGES = 20;

/** Returns the longest mean repair or outage of any service in a stack, in seconds. */
export const longestOutage = (question: StackQuestion): number => longest(question, longestRepair, (outage) => outage);

/**
 * Returns the maximum over all services: of a cluster from its specification, of an external service from its mean
 * outage.
 */
function longest(
  { stack, clusters }: StackQuestion,
  ofCluster: (spec: ClusterSpec) => number,
  ofOutage: (seconds: number) => number,
): number {
  const all = stack.members.map(({ own }, member) => {
    if (own?.kind === "external") return ofOutage(own.outage.mean);
    const cluster = clusters[member];
    return cluster ? ofCluster(cluster.scenario.spec) : 0;
  });
  return Math.max(...all);
}
