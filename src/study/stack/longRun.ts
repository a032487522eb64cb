import type { ClusterSpec } from "../../cluster/spec.js";
import { YEAR } from "../../input/units/time.js";
import { added, complement, type Estimate, times, UNKNOWN } from "../../kernel/statistics/estimates.js";
import type { Figures } from "../../metrics/figures.js";
import { NOBODY, type Reader } from "../../metrics/reader.js";
import { defaultWarmup, goesByAge, longestCycle, longestRepair, MOST } from "../method/warmup.js";
import type { Combination } from "./combination.js";
import type { StackQuestion } from "./stackQuestion.js";

/** What the long run of the whole comes to, and under `figures` that of each service that depends on others, where only the whole tells. */
export type LongRun = Pick<
  Figures,
  "unavailability" | "served" | "outagesPerYear" | "degraded" | "perService" | "figures"
>;

/** To users the whole is one service. */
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

/** What a figure can ask where nothing but the long run is known. */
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

/** Of services that share nothing. */
export const longRunOf = (together: Combination): LongRun => {
  const { whole } = together;
  return longRun(together.share(whole.down), together.perYear(whole.down), together.degraded(whole));
};

/** Seconds until it does not matter any more how things stood. */
export const forgottenAfter = (question: StackQuestion): number =>
  longest(question, defaultWarmup, (outage) => Math.min(MOST, OUTAGES * outage));

/** The longest interval at which something comes regularly. */
export const cycleOf = (question: StackQuestion): number => longest(question, longestCycle, () => 0);

/** Are there services in which what was new together stays old together? */
export const goByAge = ({ clusters }: StackQuestion): boolean =>
  clusters.some((cluster) => cluster && goesByAge(cluster.scenario.spec));

/** Of a service that others run, the mean outages that must pass until it is forgotten that it was up at first. */
const OUTAGES = 20;

export const longestOutage = (question: StackQuestion): number => longest(question, longestRepair, (outage) => outage);

/** The most that any service gives: a cluster by its specification, one that others run by its mean outage. */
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
