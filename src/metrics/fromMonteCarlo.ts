import { listDataLossKindIndices } from "../cluster/disruption/dataLossCauses.js";
import { FAILURE_CAUSES, failureCauseIndex } from "../cluster/disruption/failureCause.js";
import { formatInteger } from "../input/format/numbers.js";
import { formatDuration } from "../input/units/duration.js";
import { YEAR } from "../input/units/timeConstants.js";
import { lazily, memoize } from "../kernel/memoize.js";
import { compensatedSum } from "../kernel/statistics/compensatedSum.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import type { DurationHistogram } from "../kernel/statistics/durations/durationHistogram.js";
import { effectiveEventCount } from "../kernel/statistics/effectiveSampleSize.js";
import {
  complementEstimate,
  type DurationQuantiles,
  type Estimate,
  scaleEstimate,
  UNKNOWN_ESTIMATE,
} from "../kernel/statistics/estimateArithmetic.js";
import { inferEventSumsFromTotals } from "../kernel/statistics/eventSumsFromTotals.js";
import {
  compoundPoissonInterval,
  downtimeConfidenceInterval,
  estimateEventRate,
} from "../kernel/statistics/means/compoundPoissonInterval.js";
import { meanConfidenceInterval } from "../kernel/statistics/means/meanInterval.js";
import { ratioEstimatorInterval } from "../kernel/statistics/means/ratioEstimator.js";
import { clopperPearsonInterval } from "../kernel/statistics/proportions/clopperPearson.js";
import { timeFractionConfidenceInterval } from "../kernel/statistics/proportions/timeFractionInterval.js";
import { type Model, SYSTEM_DOWN_REWARD_INDEX } from "../kernel/stochasticModel.js";
import type { RtoViolationStats } from "../objectives/rtoResult.js";
import { incidentFreeYearProbability } from "../objectives/verdict.js";
import {
  ASSUMED_UNSEEN_OUTAGE_SECONDS,
  ReplicationResultColumn,
} from "../solvers/simulation/observers/measurementSpec.js";
import { buildDurationQuantiles } from "./durationStatistics.js";
import { readMetricsFromSolver } from "./metricRegistry.js";
import {
  estimateMissionDowntime,
  estimateMissionEventCount,
  estimateMissionEventProbability,
  extrapolateProbabilityToMission,
  extrapolateTotalToMission,
} from "./missionTimeEstimates.js";
import {
  estimateSampleRtoCompliance,
  getDataLossCounts,
  getRewardSecondsPerReplication,
  getServiceOutageStats,
  getSystemOutageStats,
  getUnplannedDowntimeSeconds,
  getUnservedDemandSeconds,
  type MonteCarloSample,
  type MonteCarloSampleTable,
} from "./monteCarloSample.js";
import { estimateLongOutageSurcharge, estimateYearlySlaCredits } from "./outageSurchargesAndSlaCredits.js";
import { getRtoRelevantIncidentRate } from "./rtoCompliance.js";
import { collectSampledRecoveries } from "./sampledRecoveries.js";
import { type ModelMetrics, parseDowntimeCause } from "./solverMetricsResult.js";
import {
  type CountedIncidentKind,
  getTotalAndRequiredServices,
  measureInitialStateRewards,
  type SolverResultReader,
} from "./solverResultReader.js";
import { allowForUnseen, boundUnseenDowntime } from "./unseenOutages/unseenDowntime.js";
import { estimateWorkloadMetrics } from "./workloadMetrics.js";

/**
 * Computes a model's metrics from plain Monte Carlo replications, with confidence intervals at the given level.
 * `mission` defaults to the length of a replication.
 */
export function computeMonteCarloMetrics(
  model: Model,
  sample: MonteCarloSample,
  mttf: Estimate | null,
  level: number,
  mission = sample.observation.horizon,
): ModelMetrics {
  const { horizon, charges, unseenOutage = ASSUMED_UNSEEN_OUTAGE_SECONDS } = sample.observation;
  const services = model.services.count;
  const metrics = readMetricsFromSolver(createMonteCarloSource(model, sample, mttf, level, mission));
  const getViolationsByCause = lazily(() =>
    FAILURE_CAUSES.map((_, index) => estimateViolations(sample, services, level, columnsForCause(index))),
  );
  return {
    ...metrics,
    solver: "monte-carlo",
    replications: sample.replications,
    simulatedYears: (sample.replications * horizon) / YEAR,
    cut: sample.isTruncated,
    effectiveSampleSize: effectiveEventCount(getSystemOutageStats(sample)),
    violations: {
      ...estimateViolations(sample, services, level, ALL_CAUSE_COLUMNS),
      get byCause() {
        return getViolationsByCause();
      },
    },
    getRecoveries: lazily(() => collectSampledRecoveries(sample)),
    incidents: (index) =>
      getRtoRelevantIncidentRate(failureCauseIndex(index), (kind) =>
        scaleEstimate(countPerYear(sample, ReplicationResultColumn.INCIDENTS_BY_KIND + kind, level), 1 / services),
      ),
    dataLosses: (cause, index) =>
      countPerYear(sample, getDataLossCounts(sample, listDataLossKindIndices(cause, index)), level),
    work: estimateWorkloadMetrics(model, sample, level),
    dearer: estimateLongOutageSurcharge(sample, services, level),
    credits: estimateYearlySlaCredits(sample, services, level),
    yearlyCost: charges ? sample.durations.yearlyCost : null,
    yearly: sample.durations.yearly,
    notes: [...noteIfPrecisionNotReached(sample), ...unseenNote(metrics.unavailability, unseenOutage)],
    warnings: warmupWarning(sample),
  };
}

/** The columns that count each event in the mission. `MISSION_FLAG_COLUMNS` say whether it occurred at all. */
const MISSION_COUNT_COLUMNS = {
  outages: ReplicationResultColumn.MISSION_OUTAGES,
  siteFailovers: ReplicationResultColumn.MISSION_SITE_FAILOVERS,
} as const;
const MISSION_FLAG_COLUMNS = {
  outages: ReplicationResultColumn.MISSION_FAILED,
  siteFailovers: ReplicationResultColumn.MISSION_SITE_FAILED_OVER,
  dataLosses: ReplicationResultColumn.MISSION_DATA_LOST,
} as const;

function createMonteCarloSource(
  model: Model,
  sample: MonteCarloSample,
  mttf: Estimate | null,
  level: number,
  mission: number,
): SolverResultReader {
  const { horizon, unseenOutage = ASSUMED_UNSEEN_OUTAGE_SECONDS, unseenHitsOneService = false } = sample.observation;
  const { durations, rewardNames } = sample;
  const services = model.services.count;
  const rest = mission - horizon;
  const initial = measureInitialStateRewards(model);
  const secondsIn = (name: string) => getRewardSecondsPerReplication(sample, name);
  const fraction = (totals: Float64Array, events = inferEventSumsFromTotals(totals, horizon), unseen = unseenOutage) =>
    downtimeConfidenceInterval(totals, horizon, events, level, unseen, 1);
  const { system, perService } = boundUnseenDowntime(model, sample.replications * horizon, level);
  const rewardFraction = memoize((name: string) => {
    if (name === "down") return allowForUnseen(fraction(secondsIn(name), getSystemOutageStats(sample)), system);
    // Averaged over all services: each one that is down adds its share.
    if (name === "serviceDown") {
      const unseen = unseenHitsOneService ? unseenOutage / services : unseenOutage;
      return allowForUnseen(fraction(secondsIn(name), getServiceOutageStats(sample), unseen), perService);
    }
    return fraction(secondsIn(name));
  });
  const perYear = (totals: Float64Array) =>
    scaleEstimate(timeFractionConfidenceInterval(totals, horizon, level, unseenOutage), YEAR);
  const frequency = memoize((event: CountedIncidentKind): Estimate => {
    if (event === "serviceOutages")
      return scaleEstimate(countPerYear(sample, ReplicationResultColumn.SERVICE_OUTAGES, level), 1 / services);
    if (event === "dataLosses") return countPerYear(sample, getDataLossCounts(sample, STORAGE_DATA_LOSS_KINDS), level);
    return countPerYear(
      sample,
      event === "splits" ? ReplicationResultColumn.SPLIT_BRAINS : ReplicationResultColumn.OUTAGES,
      level,
    );
  });
  const siteFailovers = () => countPerYear(sample, ReplicationResultColumn.SITE_FAILOVERS, level);
  const yearlyRate = (event: "outages" | "siteFailovers" | "dataLosses") =>
    event === "siteFailovers" ? siteFailovers() : frequency(event);
  return {
    services: getTotalAndRequiredServices(model),
    mission,
    has: (name) => rewardNames.includes(name),
    share: (...names) =>
      names.length === 1 ? rewardFraction(names[0]!) : fraction(getRewardSecondsPerReplication(sample, ...names)),
    served: () => complementEstimate(allowForUnseen(fraction(getUnservedDemandSeconds(sample)), perService)),
    planned: () => (model.plans ? perYear(secondsIn("phase:planned")) : UNKNOWN_ESTIMATE),
    unplanned: () =>
      scaleEstimate(
        model.plans ? allowForUnseen(fraction(getUnplannedDowntimeSeconds(sample)), system) : rewardFraction("down"),
        YEAR,
      ),
    secondsPerYear(name) {
      const totals = secondsIn(name);
      const events = inferEventSumsFromTotals(totals, services * horizon);
      return scaleEstimate(compoundPoissonInterval(totals, horizon, events, level, unseenOutage, services), YEAR);
    },
    causes: (partition) => estimateDowntimeByCause(sample, partition, perYear),
    rewards: model.levels,
    mean(name) {
      const values = secondsIn(name);
      const whole = initial[model.levels.indexOf(name)]!;
      if (whole === 0) return timeFractionConfidenceInterval(values, horizon, level);
      const missing = values.map((x) => Math.max(0, horizon - x / whole));
      return complementEstimate(scaleEstimate(timeFractionConfidenceInterval(missing, horizon, level), whole), whole);
    },
    frequency,
    siteFailovers,
    meanTimeToFirst: (event) => (event === "outages" ? mttf : estimateTimeToDataLoss(sample, frequency(event))),
    downtimeInMission: () =>
      extrapolateTotalToMission(estimateMissionDowntime(sample, level), rewardFraction("down"), rest),
    countInMission: (event) =>
      extrapolateTotalToMission(
        estimateMissionEventCount(sample, MISSION_COUNT_COLUMNS[event], level),
        yearlyRate(event),
        rest / YEAR,
      ),
    probabilityInMission: (event) =>
      extrapolateProbabilityToMission(
        estimateMissionEventProbability(sample, MISSION_FLAG_COLUMNS[event], level),
        yearlyRate(event),
        rest / YEAR,
      ),
    durations: (kind) =>
      estimateDurationQuantiles(sample, durations[kind], SUM_AND_COUNT_COLUMNS_BY_DURATION[kind], level),
    outageQuantile: (share) => (durations.outage.count > 0 ? durations.outage.quantileInterval(share, level) : null),
  };
}

function countPerYear(sample: MonteCarloSample, column: number | Float64Array, level: number): Estimate {
  const counts = typeof column === "number" ? sample.column(column) : column;
  return scaleEstimate(estimateEventRate(counts, sample.observation.horizon, level), YEAR);
}

/** The kinds of data loss in which the storage loses its data. */
export const STORAGE_DATA_LOSS_KINDS = [
  ...listDataLossKindIndices("storage"),
  ...listDataLossKindIndices("everything"),
];

/** Estimates the yearly downtime of each cause in one breakdown, omitting causes that have none. */
export function estimateDowntimeByCause(
  sample: MonteCarloSampleTable,
  partition: string,
  perYear: (totals: Float64Array) => Estimate,
): Record<string, Estimate> {
  const totals = new Map<string, Float64Array>();
  for (const [i, reward] of sample.rewardNames.entries()) {
    const cause = parseDowntimeCause(reward);
    if (cause?.partition !== partition) continue;
    const own = sample.column(ReplicationResultColumn.REWARDS + i);
    // Origins with the same name are reported as one.
    totals.set(cause.name, totals.get(cause.name)?.map((x, r) => x + own[r]!) ?? own);
  }
  const causes: Record<string, Estimate> = {};
  for (const [name, sums] of totals) if (compensatedSum(sums) > 0) causes[name] = perYear(sums);
  return causes;
}

/**
 * Estimates the mean time in seconds from new or restored storage to its next data loss: the time with intact data
 * divided by the number of losses.
 */
export function estimateTimeToDataLoss(sample: MonteCarloSampleTable, { mean, low, high, level }: Estimate): Estimate {
  const { horizon } = sample.observation;
  const lostSeconds = compensatedSum(getRewardSecondsPerReplication(sample, "dataLost"));
  const intact = 1 - lostSeconds / (horizon * sample.replications);
  const between = (perYear: number) => (intact * YEAR) / perYear;
  return { mean: mean === null ? null : between(mean), low: between(high), high: between(low), level };
}

/** The columns with the sum and the count of each kind of duration. */
export const SUM_AND_COUNT_COLUMNS_BY_DURATION = {
  detection: [ReplicationResultColumn.DETECTION_SECONDS, ReplicationResultColumn.DETECTIONS],
  recovery: [ReplicationResultColumn.RECOVERY_SECONDS, ReplicationResultColumn.RECOVERIES],
  outage: [ReplicationResultColumn.SERVICE_SECONDS, ReplicationResultColumn.SERVICE_OUTAGES],
} as const;

/**
 * Returns the quantiles of durations, and their mean from the columns with their sum and count. Returns null if there
 * are none.
 */
export function estimateDurationQuantiles(
  sample: MonteCarloSampleTable,
  durations: Pick<DurationHistogram, "count" | "max" | "quantileInterval">,
  [sum, count]: readonly [sum: number, count: number],
  level: number,
): DurationQuantiles | null {
  if (durations.count === 0) return null;
  const mean = ratioEstimatorInterval(sample.column(sum), sample.column(count), level);
  return buildDurationQuantiles(durations, mean, (q) => durations.quantileInterval(q, level));
}

/** The columns for RTO violations over all failure causes. */
const ALL_CAUSE_COLUMNS: Readonly<Record<"outages" | "violations" | "yearsViolated", number>> & {
  readonly causes: readonly number[];
} = {
  outages: ReplicationResultColumn.SERVICE_OUTAGES,
  violations: ReplicationResultColumn.VIOLATIONS,
  yearsViolated: ReplicationResultColumn.YEARS_VIOLATED,
  causes: [...FAILURE_CAUSES.keys()],
};

/** Returns the columns for RTO violations of one failure cause. */
const columnsForCause = (index: number): typeof ALL_CAUSE_COLUMNS => ({
  outages: ReplicationResultColumn.OUTAGES_BY_CAUSE + index,
  violations: ReplicationResultColumn.VIOLATIONS_BY_CAUSE + index,
  yearsViolated: ReplicationResultColumn.YEARS_VIOLATED_BY_CAUSE + index,
  causes: [index],
});

/** Estimates a service's RTO violations. Years are service-years that lie wholly within the observation period. */
function estimateViolations(
  sample: MonteCarloSample,
  services: number,
  level: number,
  column: typeof ALL_CAUSE_COLUMNS,
): RtoViolationStats {
  const perYear = scaleEstimate(countPerYear(sample, column.violations, level), 1 / services);
  const outages = compensatedSum(sample.column(column.outages));
  const late = compensatedSum(sample.column(column.violations));
  const years = sample.replications * services * Math.floor(sample.observation.horizon / YEAR);
  const violated = compensatedSum(sample.column(column.yearsViolated));
  return {
    perYear,
    yearWithout:
      years > 0 ? clopperPearsonInterval(years - violated, years, level) : incidentFreeYearProbability(perYear),
    withinShare: outages > 0 ? clopperPearsonInterval(outages - late, outages, level) : null,
    kept: estimateSampleRtoCompliance(sample, column.causes, level),
  };
}

/** Returns a note if the requested precision was not reached. */
export function noteIfPrecisionNotReached(sample: MonteCarloSampleTable): string[] {
  if (!sample.isTruncated) return [];
  return [
    `The requested precision was not reached after ${formatInteger(sample.events)} events. Raise --max-events, or relax --precision.`,
  ];
}

function unseenNote(unavailability: ConfidenceInterval, unseenOutage: number): string[] {
  if (unavailability.mean !== null) return [];
  return [
    `No outage was observed. The upper bound on downtime is the highest plausible outage rate times ${formatDuration(unseenOutage)}, the longest MTTR in the model, or more if repairs have a long tail.`,
  ];
}

/**
 * Warns if the two halves of the observation period differ significantly, which means that the warm-up was too short.
 */
function warmupWarning(sample: MonteCarloSample): ModelMetrics["warnings"] {
  const down = sample.column(ReplicationResultColumn.REWARDS + SYSTEM_DOWN_REWARD_INDEX);
  const first = sample.column(ReplicationResultColumn.FIRST_HALF_DOWN);
  const excess = first.map((x, r) => x - down[r]! / 2);
  const { low, high } = meanConfidenceInterval(excess, 0.999);
  // Replications without any randomness differ only by rounding.
  const negligible = 1e-9 * down[0]!;
  if (!(low > negligible || high < -negligible)) return [];
  return [
    {
      code: "warmup",
      text: "The simulation has not reached a steady state: its first half differs from its second. Raise `warmup`.",
    },
  ];
}
