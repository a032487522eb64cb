import type { Estimate } from "../kernel/statistics/estimateArithmetic.js";
import type { MetricDisplayFormat } from "./metricDefinition.js";
import type { SolverResultReader } from "./solverResultReader.js";

/** A metric that only some designs have, or that appears only on request. It is listed under `figures` in `--json`. */
interface DesignMetric {
  readonly label: string;
  readonly unit: MetricDisplayFormat;
  readonly description: string;
  /**
   * Absent if the metric is a reward declared by a mechanism or comes from a workload tracker. Returns null if it does
   * not apply.
   */
  readonly measure?: ((source: SolverResultReader) => Estimate | null) | undefined;
}

const spansSites = (source: SolverResultReader): boolean => source.has("onRecoverySite");
const hasStorage = (source: SolverResultReader): boolean => source.has("dataLost");

const define = (
  label: string,
  unit: MetricDisplayFormat,
  description: string,
  measure?: DesignMetric["measure"],
): DesignMetric => ({ label, unit, description, measure });

/** The design-specific metrics by key. They are displayed in the order in which they are measured. */
export const OPTIONAL_METRIC_DEFINITIONS: Readonly<Record<string, DesignMetric>> = {
  nodesUp: define("nodes working", "count", "Nodes that work, on average."),
  slotsServed: define("work placed", "share", "Share of the work that has a node, on average."),
  jobSpeed: define("speed of the job", "share", "Speed of a job while it runs, of its full one, on average."),
  belowFull: define("below full service", "share", "Share of the time down or with less than the demand.", (source) =>
    source.share("degraded", "down"),
  ),
  onRecoverySite: define("on the recovery site", "share", "Share of the time in which another site has taken over."),
  bothSitesDown: define("neither site could serve", "share", "Share of the time in which neither site could serve."),
  siteFailoversPerYear: define("site failovers", "rate", "How often a year another site takes over.", (source) =>
    spansSites(source) ? source.siteFailovers() : null,
  ),
  missionSiteFailovers: define(
    "site failovers, from new",
    "number",
    "How often it does in a mission that begins with everything new.",
    (source) => (spansSites(source) ? source.countInMission("siteFailovers") : null),
  ),
  missionSiteFailover: define("  chance of one", "chance", "Probability that it does in such a mission.", (source) =>
    spansSites(source) ? source.probabilityInMission("siteFailovers") : null,
  ),
  partitioned: define(
    "nodes out of touch",
    "share",
    "Share of the time in which nodes that work cannot reach one another.",
  ),
  dataLost: define(
    "data lost, until restored",
    "share",
    "Share of the time in which storage has lost its data and is not restored.",
  ),
  dataShort: define("too few copies to write", "share", "Share of the time with too few copies to write."),
  timeToDataLoss: define(
    "first loss of data after",
    "seconds",
    "Mean seconds until storage that is new loses its data.",
    (source) => (hasStorage(source) ? source.meanTimeToFirst("dataLosses") : null),
  ),
  missionDataLoss: define("data lost in the mission", "chance", "Probability that it does in a mission.", (source) =>
    hasStorage(source) ? source.probabilityInMission("dataLosses") : null,
  ),
  availabilityInHours: define("in service hours", "share", "Share of the service hours in which a service is up."),
  downtimeInHours: define("  down a year", "seconds", "Seconds of service hours a year in which it is down."),
  downAtPeakPrice: define(
    "downtime at peak price",
    "share",
    "Downtime weighted by its price at the time: the share of time that would cost as much at the highest price.",
  ),
  effectiveTime: define("effective training time", "share", "Share of the time that becomes training which lasts."),
  checkpointTime: define(
    "  spent on checkpoints",
    "share",
    "Share of the time in which a job stands still for checkpoints.",
  ),
  lostTime: define("  spent on work that is lost", "share", "Share of the time whose work an interruption undoes."),
  slowTime: define("  spent waiting for slow nodes", "share", "Share of the time in which nodes wait for slow ones."),
  interruptionsPerDay: define("interruptions", "perDay", "How often a day a job is interrupted."),
  betweenInterruptions: define("  running between them", "seconds", "Seconds that it runs between two interruptions."),
  lostPerInterruption: define("  work lost with each", "seconds", "Seconds of work that an interruption undoes."),
  checkpointEvery: define("a checkpoint every", "seconds", "Seconds of work from one checkpoint to the next."),
  optimalEvery: define("  best would be", "seconds", "The same where most work is saved."),
  youngEvery: define("  by Young's formula", "seconds", "The same by Young's formula."),
  dalyEvery: define("  by Daly's formula", "seconds", "The same by Daly's formula."),
  ofOptimum: define("  work saved, of the most", "share", "Work saved, as a share of what the best interval saves."),
  jobTakes: define("the whole job takes", "seconds", "Seconds until the whole job is done."),
  behind: define("work waits", "share", "Share of the time in which work waits that came in during an outage."),
  caughtUpAfter: define("  caught up after", "seconds", "Seconds from an outage until it is worked off."),
  caughtUpAfterP95: define("    95 % within", "seconds", "Seconds within which it is after 95 % of outages."),
  caughtUpLatePerYear: define("  later than asked", "rate", "How often a year that takes longer than asked."),
  caughtUpYears: define("  years without that", "chance", "Probability of a year in which it never does."),
  deadlinesMissedPerYear: define("deadlines missed", "rate", "How often a year a batch is late."),
  deadlineYears: define("  years without one", "chance", "Probability of a year without a late one."),
  latencyP99: define("p99 latency", "wait", "Seconds within which 99 % of requests are answered."),
  latencyP99OneLost: define("  with one node lost", "wait", "The same with one node lost."),
  latencyP99TwoLost: define("  with two lost", "wait", "The same with two lost."),
  timeAboveLatency: define("  above what is asked", "share", "Share of the time in which it is above what is asked."),
  enoughFor: define("enough nodes for", "seconds", "Seconds until growing demand needs more nodes."),
  enoughForOneLost: define("  with one lost", "seconds", "The same with one node lost."),
};

/** Rewards that have standard metrics of their own, or that only workload trackers read. */
const STANDARD_REWARDS: ReadonlySet<string> = new Set([
  "down",
  "serviceDown",
  "degraded",
  "served",
  "reached",
  "twoWriters",
]);

/** Returns those of the given rewards that appear in a result under their own names. */
export const filterRewardsShownAsMetrics = (rewards: readonly string[]): string[] =>
  rewards.filter((reward) => !STANDARD_REWARDS.has(reward));

/** Measures the design-specific metrics and the mean of every reward that mechanisms declare. */
export function measureOptionalMetrics(source: SolverResultReader): Record<string, Estimate> {
  const metrics = Object.fromEntries(
    filterRewardsShownAsMetrics(source.rewards).map((reward) => [reward, source.mean(reward)]),
  );
  for (const [key, { measure }] of Object.entries(OPTIONAL_METRIC_DEFINITIONS)) {
    const value = measure?.(source);
    if (value) metrics[key] = value;
  }
  return metrics;
}
