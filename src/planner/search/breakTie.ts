import { YEAR } from "../../input/units/timeConstants.js";
import { minBy } from "../../kernel/collections.js";
import { EPISODE_TOLERANCE } from "../../metrics/episodeEstimates.js";
import { findSurvivingDataCopyKind } from "../../objectives/dataLoss/lossModes.js";
import type { DataPrices } from "../../scenario/prices/dataPrices.js";
import { estimateYearlyDataLossCost } from "../../study/dataThreats/dataLossCost.js";
import { annualDowntime, costWeightedDowntime } from "../evaluation/candidateEvaluator.js";
import type { CandidateAssessment } from "../judgment/assessCandidate.js";
import type { PlanRequirements } from "../request/planRequirements.js";

/** The relative difference in downtime that the ripple of two solutions can cause. */
const TIE_TOLERANCE = 2 * EPISODE_TOLERANCE;

/** Expected losses that differ by less than this share, plus this many seconds of writes a year, are alike. */
const DATA_LOSS_TOLERANCE = { share: 0.05, seconds: 0.01 } as const;

/** The prices at which the cost of lost data is the seconds of lost writes. */
const ONE_PER_SECOND: DataPrices = {
  perSecond: 1,
  maxWrites: Number.POSITIVE_INFINITY,
  dataValue: 0,
  isAssumed: false,
};

/** Returns by how much another total cost may exceed that of a candidate and still be a tie. */
export function computeTieMargin({ metrics }: CandidateAssessment, { downtimeCost }: PlanRequirements): number {
  if (metrics.modelMetrics.solver !== "episodes") return 0;
  // Outages that have a closed form add no error, so they do not widen the margin.
  const { low, high } = metrics.costWeighted;
  return downtimeCost * Math.min(TIE_TOLERANCE * costWeightedDowntime(metrics.cluster ?? metrics), (high - low) * YEAR);
}

/** Returns the seconds of writes that a candidate loses in an average year; infinite if it has no copy of its data. */
function estimateYearlyDataLoss({ candidate, metrics }: CandidateAssessment): number {
  const { scenario, design } = candidate;
  if (scenario.state === "stateless") return 0;
  if (findSurvivingDataCopyKind(scenario.spec, design.recoveryPoint) === "none") return Number.POSITIVE_INFINITY;
  return estimateYearlyDataLossCost(scenario, ONE_PER_SECOND, {
    recoveryPoint: design.recoveryPoint,
    dataLosses: metrics.dataLosses,
  });
}

/** Whether one candidate clearly loses more data than another. */
export const losesMoreData = (one: CandidateAssessment, other: CandidateAssessment): boolean =>
  estimateYearlyDataLoss(one) >
  (1 + DATA_LOSS_TOLERANCE.share) * estimateYearlyDataLoss(other) + DATA_LOSS_TOLERANCE.seconds;

/** Whether every write waits for a standby site, although a failover to it waits for an operator. */
export const slowsWritesForStandby = ({ candidate: { scenario, design } }: CandidateAssessment): boolean =>
  scenario.state === "stateful" && scenario.spec.recovery?.automatic === false && design.recoveryPoint === "replicas";

/**
 * Chooses among candidates with the same total cost: the lowest price, then writes that wait for no standby site, then the
 * least data loss, then the least downtime.
 */
export function breakTie(tied: readonly CandidateAssessment[]): CandidateAssessment {
  const price = Math.min(...tied.map(({ candidate }) => candidate.infrastructure));
  const atPrice = tied.filter(({ candidate }) => candidate.infrastructure === price);
  const cheapest = atPrice.every(slowsWritesForStandby)
    ? atPrice
    : atPrice.filter((one) => !slowsWritesForStandby(one));
  if (cheapest.length === 1) return cheapest[0]!;
  const safest = minBy(cheapest, estimateYearlyDataLoss);
  return minBy(
    cheapest.filter((one) => !losesMoreData(one, safest)),
    ({ metrics }) => annualDowntime(metrics),
  );
}
