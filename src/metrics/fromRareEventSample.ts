import { listDataLossKindIndices } from "../cluster/disruption/dataLossCauses.js";
import { FAILURE_CAUSES, failureCauseIndex } from "../cluster/disruption/failureCause.js";
import { YEAR } from "../input/units/timeConstants.js";
import { expm1 } from "../kernel/math/deterministicMath.js";
import { compensatedSum } from "../kernel/statistics/compensatedSum.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import { effectiveEventCount } from "../kernel/statistics/effectiveSampleSize.js";
import {
  capUpperBoundAtOne,
  complementEstimate,
  type Estimate,
  scaleEstimate,
  UNKNOWN_ESTIMATE,
} from "../kernel/statistics/estimateArithmetic.js";
import { meanConfidenceInterval } from "../kernel/statistics/means/meanInterval.js";
import { zeroEventRateBound } from "../kernel/statistics/means/poissonRate.js";
import { ratioEstimatorInterval } from "../kernel/statistics/means/ratioEstimator.js";
import type { Model } from "../kernel/stochasticModel.js";
import type { RtoViolationStats } from "../objectives/rtoResult.js";
import { incidentFreeYearProbability } from "../objectives/verdict.js";
import {
  ASSUMED_UNSEEN_OUTAGE_SECONDS,
  ReplicationResultColumn,
} from "../solvers/simulation/observers/measurementSpec.js";
import {
  estimateDowntimeByCause,
  estimateDurationQuantiles,
  estimateTimeToDataLoss,
  noteIfPrecisionNotReached,
  STORAGE_DATA_LOSS_KINDS,
  SUM_AND_COUNT_COLUMNS_BY_DURATION,
} from "./fromMonteCarlo.js";
import { readMetricsFromSolver } from "./metricRegistry.js";
import {
  createIncidentCounter,
  getDataLossCounts,
  getRewardSecondsPerReplication,
  getUnplannedDowntimeSeconds,
  getUnservedDemandSeconds,
  type RareEventSample,
  sumColumnsPerReplication,
} from "./monteCarloSample.js";
import { estimateRtoCompliance, getRtoRelevantIncidentRate, type OnTimeRecoveryShare } from "./rtoCompliance.js";
import { type ModelMetrics, NULL_PER_OUTAGE_METRICS } from "./solverMetricsResult.js";
import {
  type CountedIncidentKind,
  getTotalAndRequiredServices,
  measureInitialStateRewards,
  type SolverResultReader,
} from "./solverResultReader.js";
import { allowForUnseen, boundUnseenDowntime } from "./unseenOutages/unseenDowntime.js";

/**
 * Computes a model's metrics from the weighted rows of rare-event simulation, each with Student's t over replications;
 * the sample's diagnostics say whether that is trustworthy. Individual years are not observed, and mission metrics are
 * available only if lifetimes are memoryless.
 */
export function computeRareEventMetrics(
  model: Model,
  sample: RareEventSample,
  mission: number,
  level: number,
): ModelMetrics {
  const { horizon, charges, unseenOutage = ASSUMED_UNSEEN_OUTAGE_SECONDS } = sample.observation;
  const services = model.services.count;
  const column = (index: number) => sample.column(index);
  const perYear = (totals: Float64Array) => scaleEstimate(estimateRate(totals, horizon, level, 1), YEAR);
  const onTime = (kinds: readonly number[]): OnTimeRecoveryShare | null => {
    const late = sumColumnsPerReplication(sample, ReplicationResultColumn.LATE_BY_KIND, kinds);
    const incidents = sumColumnsPerReplication(sample, ReplicationResultColumn.INCIDENTS_BY_KIND, kinds);
    const share = estimateWithinShare(late, incidents, level);
    return share && { share, observed: 1 - compensatedSum(late) / compensatedSum(incidents) };
  };
  // Excursions form a Poisson process. On average, each puts one of its violations within the year ahead of d years'
  // worth of moments. So the number of excursions that violate the year after a given moment is Poisson with mean rate
  // · d, and the probability of none is e^(−rate · d).
  const violations = (count: number, ahead: number, outages: number, causes: readonly number[]): RtoViolationStats => ({
    perYear: scaleEstimate(perYear(column(count)), 1 / services),
    yearWithout: incidentFreeYearProbability(scaleEstimate(perYear(column(ahead)), 1 / services)),
    withinShare: estimateWithinShare(column(count), column(outages), level),
    kept: estimateRtoCompliance(causes, createIncidentCounter(sample), onTime),
  });
  const metrics = readMetricsFromSolver(createRareEventSource(model, sample, mission, level));
  return {
    ...metrics,
    ...NULL_PER_OUTAGE_METRICS,
    solver: "rare-event",
    replications: sample.replications,
    simulatedYears: (sample.replications * horizon) / YEAR,
    cut: sample.isTruncated,
    effectiveSampleSize: sample.terms.effective,
    violations: {
      ...violations(
        ReplicationResultColumn.VIOLATIONS,
        ReplicationResultColumn.VIOLATION_AHEAD,
        ReplicationResultColumn.SERVICE_OUTAGES,
        [...FAILURE_CAUSES.keys()],
      ),
      byCause: FAILURE_CAUSES.map((_, index) =>
        violations(
          ReplicationResultColumn.VIOLATIONS_BY_CAUSE + index,
          ReplicationResultColumn.VIOLATION_AHEAD_BY_CAUSE + index,
          ReplicationResultColumn.OUTAGES_BY_CAUSE + index,
          [index],
        ),
      ),
    },
    incidents: (index) =>
      getRtoRelevantIncidentRate(failureCauseIndex(index), (kind) =>
        scaleEstimate(perYear(column(ReplicationResultColumn.INCIDENTS_BY_KIND + kind)), 1 / services),
      ),
    dataLosses: (cause, index) => perYear(getDataLossCounts(sample, listDataLossKindIndices(cause, index))),
    dearer: scaleEstimate(
      estimateRate(
        column(ReplicationResultColumn.SURCHARGES),
        horizon,
        level,
        charges?.surcharge(3 * unseenOutage) ?? 0,
      ),
      YEAR / services,
    ),
    notes: [
      ...noteIfPrecisionNotReached(sample),
      metrics.mttf
        ? "The metrics for the simulated period are derived from long-run rates, because components do not age in this model. Year-to-year variation needs --method monte-carlo."
        : "Components age in this model, so the metrics for the simulated period and the year-to-year variation need --method monte-carlo.",
      "The chance of a year without an RTO or RPO violation assumes that violations occur independently (a Poisson process).",
    ],
    warnings: sample.diagnostics.map((text) => ({ code: "accelerated", text })),
  };
}

const COUNT_COLUMNS = {
  outages: ReplicationResultColumn.OUTAGES,
  serviceOutages: ReplicationResultColumn.SERVICE_OUTAGES,
  splits: ReplicationResultColumn.SPLIT_BRAINS,
} as const;

function createRareEventSource(
  model: Model,
  sample: RareEventSample,
  mission: number,
  level: number,
): SolverResultReader {
  const { horizon, unseenOutage = ASSUMED_UNSEEN_OUTAGE_SECONDS } = sample.observation;
  const { durations, rewardNames } = sample;
  const initial = measureInitialStateRewards(model);
  const secondsIn = (name: string) => getRewardSecondsPerReplication(sample, name);
  const fraction = (totals: Float64Array) => capUpperBoundAtOne(estimateRate(totals, horizon, level, unseenOutage));
  const perYear = (totals: Float64Array) => scaleEstimate(estimateRate(totals, horizon, level, 1), YEAR);
  const missing = (name: string, whole: number) => secondsIn(name).map((x) => Math.max(0, whole * horizon - x));
  const { system, perService } = boundUnseenDowntime(model, sample.replications * horizon, level, "rare-event");
  const unseen: Readonly<Record<string, number>> = { down: system, serviceDown: perService };
  const share = (...names: string[]): Estimate =>
    allowForUnseen(fraction(getRewardSecondsPerReplication(sample, ...names)), unseen[names[0]!] ?? 0);
  const unavailability = share("down");
  const mttf = sample.renews ? estimateMttf(sample, level) : null;
  const frequency = (event: CountedIncidentKind): Estimate => {
    if (event === "dataLosses") return perYear(getDataLossCounts(sample, STORAGE_DATA_LOSS_KINDS));
    const all = perYear(sample.column(COUNT_COLUMNS[event]));
    return event === "serviceOutages" ? scaleEstimate(all, 1 / model.services.count) : all;
  };
  const dataLost = () => estimateTimeToDataLoss(sample, frequency("dataLosses"));
  return {
    services: getTotalAndRequiredServices(model),
    mission,
    has: (name) => rewardNames.includes(name),
    share,
    served: () => complementEstimate(fraction(getUnservedDemandSeconds(sample))),
    planned: () => (model.plans ? scaleEstimate(fraction(secondsIn("phase:planned")), YEAR) : UNKNOWN_ESTIMATE),
    unplanned: () => scaleEstimate(model.plans ? fraction(getUnplannedDowntimeSeconds(sample)) : unavailability, YEAR),
    secondsPerYear: (name) => perYear(secondsIn(name)),
    causes: (partition) =>
      estimateDowntimeByCause(sample, partition, (totals) =>
        scaleEstimate(
          widenForUnsampled(estimateRate(totals, horizon, level, unseenOutage), totals, unavailability.mean ?? 0),
          YEAR,
        ),
      ),
    rewards: model.levels,
    mean(name) {
      const whole = initial[model.levels.indexOf(name)]!;
      return whole === 0 ? fraction(secondsIn(name)) : complementEstimate(fraction(missing(name, whole)), whole);
    },
    frequency,
    // Weighted rows have no column for this.
    siteFailovers: () => null,
    meanTimeToFirst: (event) => (event === "outages" ? mttf : dataLost()),
    downtimeInMission: () => mttf && scaleEstimate(unavailability, mission),
    countInMission: (event) => (event === "outages" ? mttf && scaleEstimate(frequency(event), mission / YEAR) : null),
    probabilityInMission(event) {
      const first = event === "outages" ? mttf : event === "dataLosses" ? dataLost() : null;
      return first && probabilityWithin(first, mission);
    },
    durations(kind) {
      const histogram = durations[kind];
      if (histogram.count < MIN_DURATIONS) return null;
      const quantiles = estimateDurationQuantiles(sample, histogram, SUM_AND_COUNT_COLUMNS_BY_DURATION[kind], level)!;
      // The longest sample may have almost no weight. Report what the longest of as many unweighted ones would be.
      const { mean: max } = histogram.quantileInterval(Math.max(0.99, 1 - 1 / histogram.count), level);
      return { ...quantiles, max: Math.min(quantiles.max, max ?? quantiles.max) };
    },
    outageQuantile: (share) =>
      durations.outage.count < MIN_DURATIONS ? null : durations.outage.quantileInterval(share, level),
  };
}

/**
 * Estimates a rate per second with Student's t. If nothing was observed, returns the zero-event bound for the time
 * simulated on the trunk.
 */
function estimateRate(totals: Float64Array, horizon: number, level: number, unseenSize: number): ConfidenceInterval {
  if (!(compensatedSum(totals) > 0)) {
    return { mean: null, low: 0, high: zeroEventRateBound(totals.length * horizon, level) * unseenSize, level };
  }
  const { mean, low, high } = meanConfidenceInterval(totals, level);
  return { mean: (mean ?? 0) / horizon, low: Math.max(0, low / horizon), high: high / horizon, level };
}

/** What branches that have not been sampled yet may add to a cause, as a fraction of all downtime. */
const UNSAMPLED_FRACTION = 1e-3;

/**
 * Widens the upper bound of a minor cause that rests on fewer than half of the replications. Branches are biased toward
 * downtime of any cause, so its heaviest contributions may be missing.
 */
function widenForUnsampled(cause: ConfidenceInterval, totals: Float64Array, down: number): ConfidenceInterval {
  const { mean, high } = cause;
  const sum = compensatedSum(totals);
  const sumOfSquares = compensatedSum(totals.map((x) => x * x));
  if (mean === null || effectiveEventCount({ count: 0, sum, sumOfSquares }) > totals.length / 2) return cause;
  const unsampled = UNSAMPLED_FRACTION * down;
  return { ...cause, high: mean + Math.sqrt((high - mean) * (high - mean) + unsampled * unsampled) };
}

/** The effective number of durations below which their quantiles are not reported. */
const MIN_DURATIONS = 30;

/**
 * Estimates the mean time from a healthy state to the first outage: the time before outages, divided by the number of
 * excursions that have one.
 */
function estimateMttf(sample: RareEventSample, level: number): Estimate | null {
  const { horizon } = sample.observation;
  const before = sample.failedSeconds.map((seconds) => horizon - seconds);
  const { mean, low, high } = ratioEstimatorInterval(before, sample.failed, level);
  return mean === null ? null : { mean, low, high, level };
}

/** Returns 1 − e^(−time/mean), the probability that an exponentially distributed event occurs by `time`. */
function probabilityWithin({ mean, low, high, level }: Estimate, time: number): Estimate {
  const cdf = (expected: number) => -expm1(-time / expected);
  return { mean: mean === null ? null : cdf(mean), low: cdf(high), high: cdf(low), level };
}

function estimateWithinShare(violations: Float64Array, outages: Float64Array, level: number): Estimate | null {
  if (!(compensatedSum(outages) > 0)) return null;
  return complementEstimate(capUpperBoundAtOne(ratioEstimatorInterval(violations, outages, level)));
}
