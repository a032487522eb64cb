import type { Estimate } from "../kernel/statistics/estimates.js";
import type { Unit } from "./figure.js";
import type { Reader } from "./reader.js";

/** A metric that only some designs have, or that appears only on request. It is listed under `figures` in `--json`. */
interface Own {
  readonly words: string;
  readonly unit: Unit;
  readonly means: string;
  /**
   * Absent if the metric is a reward declared by a mechanism or comes from a work account. Returns null if it does not
   * apply.
   */
  readonly find?: ((by: Reader) => Estimate | null) | undefined;
}

const acrossSites = (by: Reader): boolean => by.has("onRecoverySite");
const keepsData = (by: Reader): boolean => by.has("dataLost");

const own = (words: string, unit: Unit, means: string, find?: Own["find"]): Own => ({ words, unit, means, find });

/** The design-specific metrics by key. They are displayed in the order in which they are measured. */
export const OWN: Readonly<Record<string, Own>> = {
  nodesUp: own("nodes working", "count", "Nodes that work, on average."),
  slotsServed: own("work placed", "share", "Share of the work that has a node, on average."),
  jobSpeed: own("speed of the job", "share", "Speed of a job while it runs, of its full one, on average."),
  belowFull: own("below full service", "share", "Share of the time down or with less than the demand.", (by) =>
    by.share("degraded", "down"),
  ),
  onRecoverySite: own("on the recovery site", "share", "Share of the time in which another site has taken over."),
  bothSitesDown: own("neither site could serve", "share", "Share of the time in which neither site could serve."),
  siteFailoversPerYear: own("site failovers", "rate", "How often a year another site takes over.", (by) =>
    acrossSites(by) ? by.siteFailovers() : null,
  ),
  missionSiteFailovers: own(
    "site failovers, from new",
    "number",
    "How often it does in a mission that begins with everything new.",
    (by) => (acrossSites(by) ? by.timesInMission("siteFailovers") : null),
  ),
  missionSiteFailover: own("  chance of one", "chance", "Probability that it does in such a mission.", (by) =>
    acrossSites(by) ? by.chanceInMission("siteFailovers") : null,
  ),
  partitioned: own(
    "nodes out of touch",
    "share",
    "Share of the time in which nodes that work cannot reach one another.",
  ),
  dataLost: own(
    "data lost, until restored",
    "share",
    "Share of the time in which storage has lost its data and is not restored.",
  ),
  dataShort: own("too few copies to write", "share", "Share of the time with too few copies to write."),
  timeToDataLoss: own(
    "first loss of data after",
    "seconds",
    "Mean seconds until storage that is new loses its data.",
    (by) => (keepsData(by) ? by.first("dataLosses") : null),
  ),
  missionDataLoss: own("data lost in the mission", "chance", "Probability that it does in a mission.", (by) =>
    keepsData(by) ? by.chanceInMission("dataLosses") : null,
  ),
  availabilityInHours: own("in service hours", "share", "Share of the service hours in which a service is up."),
  downtimeInHours: own("  down a year", "seconds", "Seconds of service hours a year in which it is down."),
  downAtPeakPrice: own(
    "downtime at peak price",
    "share",
    "Downtime weighted by its price at the time: the share of time that would cost as much at the highest price.",
  ),
  effectiveTime: own("effective training time", "share", "Share of the time that becomes training which lasts."),
  checkpointTime: own(
    "  spent on checkpoints",
    "share",
    "Share of the time in which a job stands still for checkpoints.",
  ),
  lostTime: own("  spent on work that is lost", "share", "Share of the time whose work an interruption undoes."),
  slowTime: own("  spent waiting for slow nodes", "share", "Share of the time in which nodes wait for slow ones."),
  interruptionsPerDay: own("interruptions", "perDay", "How often a day a job is interrupted."),
  betweenInterruptions: own("  running between them", "seconds", "Seconds that it runs between two interruptions."),
  lostPerInterruption: own("  work lost with each", "seconds", "Seconds of work that an interruption undoes."),
  checkpointEvery: own("a checkpoint every", "seconds", "Seconds of work from one checkpoint to the next."),
  optimalEvery: own("  best would be", "seconds", "The same where most work is saved."),
  youngEvery: own("  by Young's formula", "seconds", "The same by Young's formula."),
  dalyEvery: own("  by Daly's formula", "seconds", "The same by Daly's formula."),
  ofOptimum: own("  work saved, of the most", "share", "Work saved, as a share of what the best interval saves."),
  jobTakes: own("the whole job takes", "seconds", "Seconds until the whole job is done."),
  behind: own("work waits", "share", "Share of the time in which work waits that came in during an outage."),
  caughtUpAfter: own("  caught up after", "seconds", "Seconds from an outage until it is worked off."),
  caughtUpAfterP95: own("    95 % within", "seconds", "Seconds within which it is after 95 % of outages."),
  caughtUpLatePerYear: own("  later than asked", "rate", "How often a year that takes longer than asked."),
  caughtUpYears: own("  years without that", "chance", "Probability of a year in which it never does."),
  deadlinesMissedPerYear: own("deadlines missed", "rate", "How often a year a batch is late."),
  deadlineYears: own("  years without one", "chance", "Probability of a year without a late one."),
  latencyP99: own("p99 latency", "wait", "Seconds within which 99 % of requests are answered."),
  latencyP99OneLost: own("  with one node lost", "wait", "The same with one node lost."),
  latencyP99TwoLost: own("  with two lost", "wait", "The same with two lost."),
  timeAboveLatency: own("  above what is asked", "share", "Share of the time in which it is above what is asked."),
  enoughFor: own("enough nodes for", "seconds", "Seconds until growing demand needs more nodes."),
  enoughForOneLost: own("  with one lost", "seconds", "The same with one node lost."),
};

/** Rewards that have standard metrics of their own, or that only work accounts read. */
const TOLD_ELSEWHERE: ReadonlySet<string> = new Set([
  "down",
  "serviceDown",
  "degraded",
  "served",
  "reached",
  "twoWriters",
]);

/** Returns those of the given rewards that appear in a result under their own names. */
export const ownLevels = (levels: readonly string[]): string[] => levels.filter((level) => !TOLD_ELSEWHERE.has(level));

/** Measures the design-specific metrics and the mean of every reward that mechanisms declare. */
export function ownFoundBy(by: Reader): Record<string, Estimate> {
  const found = Object.fromEntries(ownLevels(by.levels).map((level) => [level, by.mean(level)]));
  for (const [key, { find }] of Object.entries(OWN)) {
    const value = find?.(by);
    if (value) found[key] = value;
  }
  return found;
}
