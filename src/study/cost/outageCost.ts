import { COST_WEIGHTED_DOWNTIME_REWARD, peakDowntimeCostFactor } from "../../cluster/workload/downtimeCostProfile.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { normalQuantile } from "../../kernel/math/special/cdfsAndQuantiles.js";
import type { DurationHistogram } from "../../kernel/statistics/durations/durationHistogram.js";
import {
  complementEstimate,
  scaleEstimate,
  shiftEstimate,
  sumDependentEstimates,
  UNKNOWN_ESTIMATE,
} from "../../kernel/statistics/estimateArithmetic.js";
import { defineReplayableFactory } from "../../kernel/tasks/replayableFactories.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import type { Estimate } from "../../results/runResult.js";
import { computeOutageEscalationCost } from "../../scenario/prices/escalatingDowntimeCost.js";
import { computeSlaCredit } from "../../scenario/prices/slaCredit.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { OutageCostModel } from "../../solvers/simulation/observers/measurementSpec.js";
import type {
  PeakDowntimePricing,
  TimeOfDayOutageCostModel,
} from "../../solvers/simulation/observers/timeOfDayDowntimeCost.js";

/** The quantile that defines a bad year: one year in twenty is worse. */
export const BAD_YEAR_QUANTILE = 0.95;

type OutagePricing = Pick<Scenario, "downtimeCost" | "slaCredit">;

/** Annual costs of outages; each is null if it has no price. */
interface OutageCosts {
  /** The cost of downtime at its initial rate, plus the escalation of long outages. */
  readonly outage: Estimate | null;
  /** The SLA credits paid to customers. */
  readonly credits: Estimate | null;
}

/** Describes how the price of downtime varies with the hour; undefined if it does not. */
export function getHourlyDowntimeCostProfile({
  downtimeCost,
  spec,
}: Pick<Scenario, "downtimeCost" | "spec">): PeakDowntimePricing | undefined {
  if (!downtimeCost?.profile) return undefined;
  return {
    peakFactor: peakDowntimeCostFactor(downtimeCost.profile, spec.pattern),
    replacedAfter: downtimeCost.later?.[0]?.after ?? Number.POSITIVE_INFINITY,
  };
}

/**
 * Estimates the share of time that is paid for at the average price of downtime: downtime weighted by its price at the
 * hour it occurs, plus the requests that fail while the service is up, or the time that a training job spends on
 * checkpoints, lost work and slow nodes.
 */
export function estimateCostWeightedDowntime(scenario: Scenario, metrics: ModelMetrics): Estimate {
  const { perService, figures, work } = metrics;
  const { unavailability: down } = perService;
  const atPeak = work?.[COST_WEIGHTED_DOWNTIME_REWARD] ?? figures[COST_WEIGHTED_DOWNTIME_REWARD];
  const hourly = getHourlyDowntimeCostProfile(scenario);
  // Even where no outage was seen in a priced hour, no more than all downtime can be at the peak price.
  const priced =
    atPeak && hourly
      ? scaleEstimate(
          { ...atPeak, high: Math.max(atPeak.mean ?? 0, Math.min(atPeak.high, down.high)) },
          hourly.peakFactor,
        )
      : down;
  if (!work?.effectiveTime || work.effectiveTime.mean === null) {
    const failed = estimateFailedRequestShare(scenario, metrics);
    if (failed === 0) return priced;
    // Failed requests can be most of the cost, so the interval needs the sampling error of the share served.
    const { low, high, ...sum } = addFailedRequests(priced, failed);
    const error = (metrics.served.high - metrics.served.low) / 2;
    return { ...sum, low: Math.max(0, low - error), high: high + error };
  }
  return priced === down
    ? complementEstimate(work.effectiveTime)
    : shiftEstimate(priced, estimateTrainingTimeLostShare(metrics));
}

/**
 * Estimates the share of time that a training job runs without making lasting progress; 0 for a service or if unknown.
 */
export function estimateTrainingTimeLostShare({ perService, work }: ModelMetrics): number {
  const effective = work?.effectiveTime?.mean ?? null;
  return effective === null ? 0 : Math.max(0, 1 - effective - (perService.unavailability.mean ?? 0));
}

/**
 * Computes the annual outage costs of a service from its unavailability and, where available, the sampled cost of
 * individual outages.
 */
export function computeOutageCosts(
  { downtimeCost, slaCredit }: OutagePricing,
  down: Estimate,
  sampled: Pick<ModelMetrics, "dearer" | "credits">,
): OutageCosts {
  const flat = downtimeCost ? scaleEstimate(down, YEAR * downtimeCost.perSecond) : null;
  const outage = flat && downtimeCost?.later ? sumDependentEstimates([flat, sampled.dearer ?? UNKNOWN_ESTIMATE]) : flat;
  const credits = slaCredit ? (sampled.credits ?? UNKNOWN_ESTIMATE) : null;
  return { outage, credits };
}

/** Builds the outage pricing that a simulation needs; undefined if outages have no price. */
export function buildOutagePricingSpec(scenario: OutagePricing & Pick<Scenario, "spec">): OutageCostModel | undefined {
  const { downtimeCost, slaCredit } = scenario;
  return downtimeCost || slaCredit
    ? createCharges({ downtimeCost, slaCredit }, getHourlyDowntimeCostProfile(scenario))
    : undefined;
}

const createCharges = defineReplayableFactory(
  "charges",
  ({ downtimeCost, slaCredit }: OutagePricing, hourly: PeakDowntimePricing | undefined): TimeOfDayOutageCostModel => ({
    hourly,
    perSecond: downtimeCost?.perSecond ?? 0,
    surcharge: (seconds) => (downtimeCost ? computeOutageEscalationCost(downtimeCost, seconds) : 0),
    credits: slaCredit && { period: slaCredit.period, amount: (seconds) => computeSlaCredit(slaCredit, seconds) },
  }),
);

/**
 * Estimates the expected shortfall (CVaR), the mean of the years beyond the 95% quantile q: q + E[(x − q)⁺]/0.05, with
 * the standard error of that mean over years. Years are read from bins 0.4% wide. Source: Rockafellar & Uryasev,
 * Journal of Risk 2(3), 2000.
 */
export function expectedShortfall(years: DurationHistogram, level: number): Estimate {
  const q = years.quantile(BAD_YEAR_QUANTILE) ?? 0;
  const n = years.count;
  let sum = 0;
  let squares = 0;
  for (const { count, min, max } of years.bins()) {
    const excess = Math.max(0, (min + max) / 2 - q);
    sum += count * excess;
    squares += count * excess * excess;
  }
  const mean = sum / n;
  const error = Math.sqrt(Math.max(0, squares / n - mean * mean) / n) / (1 - BAD_YEAR_QUANTILE);
  const half = normalQuantile((1 + level) / 2) * error;
  const shortfall = q + mean / (1 - BAD_YEAR_QUANTILE);
  return { mean: shortfall, low: Math.max(q, shortfall - half), high: shortfall + half, level };
}

/**
 * Whether unserved requests have a price. They have none where work waits, or `service.minimum` accepts a share. With a
 * demand pattern, the share served is weighted by demand, so it cannot tell them from downtime at the peak.
 */
const pricesFailedRequests = ({ spec }: Pick<Scenario, "spec">, services: number): boolean =>
  (spec.stream ?? spec.batch ?? spec.checkpoints ?? spec.pattern) === undefined &&
  services <= 1 &&
  (spec.load?.minimum ?? 1) >= 1;

/**
 * Estimates the share of requests that fail while the service counts as up, such as those sent to a dead node until it
 * is detected. It is 0 where they have no price.
 */
export function estimateFailedRequestShare(
  scenario: Pick<Scenario, "spec">,
  { served, perService }: ModelMetrics,
): number {
  if (served.mean === null || !pricesFailedRequests(scenario, perService.services)) return 0;
  const down = perService.unavailability.mean ?? 0;
  const failed = 1 - served.mean - down;
  return failed > ROUNDING_ERROR * down + Number.EPSILON ? failed : 0;
}

/** The relative difference up to which a solver's two rewards for the same downtime may differ. */
const ROUNDING_ERROR = 1e-4;

/** Adds a share of failed requests to an unavailability, which then has a mean even if no outage was observed. */
export const addFailedRequests = (down: Estimate, failed: number): Estimate =>
  failed > 0 ? shiftEstimate({ ...down, mean: down.mean ?? 0 }, failed) : down;
