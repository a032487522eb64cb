import { formatPointEstimate } from "../../../input/format/estimates.js";
import { formatRoughMoney } from "../../../input/format/numbers.js";
import { formatRoughDuration } from "../../../input/units/duration.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { scaleEstimate, shiftEstimate } from "../../../kernel/statistics/estimateArithmetic.js";
import type { CandidateIdentity, CandidateResult } from "../../../results/planResultSchema.js";
import type { CandidateSummary } from "../../../results/planSummary.js";
import { describeGpuJob, priceUsefulTime } from "../../../study/workload/gpuJob.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { boundDataThreatLoss } from "../../designs/settings/backupProtection.js";
import { type CandidateAssessment, computeCandidateCost } from "../../judgment/assessCandidate.js";
import { sumPracticeAndExternalOutageCost } from "../../judgment/practiceVariants.js";
import { listSiteLossVerdicts } from "../../judgment/siteLossJudgment.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { losesMoreData, slowsWritesForStandby } from "../../search/breakTie.js";
import { type CandidatesWithEvaluator, estimateCandidateCost } from "../../search/candidateSet.js";
import { subtractRoundedTotals } from "./roundedTotals.js";

const TIE_REASON = "no significant difference in total cost from the recommendation";

/** No price is accurate to 1%, so smaller differences are ties. */
const TIE_FACTOR = 1.01;

/**
 * Whether a candidate does not differ significantly from the recommendation in total cost nor, if downtime is not
 * priced, in downtime or data loss.
 */
export const isTiedWithRecommendation = (
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  other: CandidateAssessment,
  requirements: PlanRequirements,
): boolean =>
  hasSameCost(candidateSet, chosen, other, requirements) &&
  slowsWritesForStandby(other) === slowsWritesForStandby(chosen) &&
  (hasPrice(requirements) || (isAsAvailable(chosen, other) && !losesMoreData(other, chosen)));

/** A candidate that misses a target for a lost site is not assessed further, but that verdict is known. */
const findSiteLossMiss = (candidate: PlanCandidate, name: "rto" | "rpo", requirements: PlanRequirements) =>
  listSiteLossVerdicts(candidate, name, requirements).some(({ isMet }) => !isMet) ? "missed" : null;

const hasSameCost = (
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  other: CandidateAssessment,
  requirements: PlanRequirements,
): boolean =>
  estimateCandidateCost(candidateSet, other.candidate, requirements).total.low <=
  TIE_FACTOR * estimateCandidateCost(candidateSet, chosen.candidate, requirements).total.high -
    (TIE_FACTOR - 1) *
      (sumPracticeAndExternalOutageCost(chosen.candidate, requirements) +
        boundDataThreatLoss(chosen.candidate, requirements));

const hasPrice = ({ downtimeCost, slaCredit }: PlanRequirements): boolean => downtimeCost > 0 || slaCredit;

const isAsAvailable = (chosen: CandidateAssessment, other: CandidateAssessment): boolean =>
  other.metrics.unavailability.low <= TIE_FACTOR * chosen.metrics.unavailability.high;

/** Sums up a candidate, compared with the recommendation if there is one. */
export function summarizeCandidate(
  candidateSet: CandidatesWithEvaluator,
  assessment: CandidateAssessment,
  chosen: CandidateAssessment | null,
  requirements: PlanRequirements,
): CandidateSummary {
  const { candidate, verdict, feasible, misses, byObjective, metrics } = assessment;
  const { infrastructure, outage, credits, dataLoss, siteLoss, total } = computeCandidateCost(
    candidate,
    metrics,
    requirements,
  );
  const isTied = chosen !== null && isTiedWithRecommendation(candidateSet, chosen, assessment, requirements);
  const lost =
    feasible && chosen && chosen !== assessment
      ? [isTied ? TIE_REASON : explainWhyItLost(candidateSet, assessment, chosen, requirements)]
      : [];
  const { gpus } = candidate.scenario;
  const unmeasured = misses.find(({ hasFewObservations }) => hasFewObservations);
  return {
    ...extractCandidateIdentity(candidate),
    verdict,
    why: [...misses.map(({ text }) => text), ...lost],
    ...(unmeasured && { fewObservations: unmeasured.text }),
    infrastructure,
    outageCost: requirements.downtimeCost > 0 ? outage : null,
    credits,
    dataLossCost: dataLoss,
    ...(siteLoss !== null && { siteLossCost: siteLoss }),
    total,
    unavailability: metrics.unavailability,
    downtimePerYear: scaleEstimate(metrics.unavailability, YEAR),
    solver: metrics.solver,
    ...(metrics.fallback && { fallback: metrics.fallback }),
    ...(gpus !== undefined && {
      gpuJob: {
        ...describeGpuJob(gpus, candidate.scenario),
        ...priceUsefulTime(gpus * candidate.copies, infrastructure, metrics.modelMetrics),
      },
    }),
    underLoad: candidate.underLoad,
    rto: byObjective.rto?.verdict ?? findSiteLossMiss(candidate, "rto", requirements),
    rpo: byObjective.rpo?.verdict ?? findSiteLossMiss(candidate, "rpo", requirements),
    kept: byObjective.rto?.kept ?? null,
    safeguards: candidate.safeguards,
    warnings: metrics.warnings,
  };
}

/** Simulates a candidate's 95th-percentile year. */
export function estimateBadYear(
  { evaluator }: CandidatesWithEvaluator,
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): CandidateResult["badYear"] {
  const estimate = evaluator.badYear(candidate);
  if (!estimate) return null;
  const { down, cost, years } = estimate;
  const outageCost = requirements.downtimeCost > 0 || requirements.slaCredit ? cost : null;
  return {
    downtime: down,
    outageCost,
    total: outageCost && shiftEstimate(outageCost, candidate.infrastructure),
    simulatedYears: years,
  };
}

/** Explains why a feasible candidate was not recommended. */
function explainWhyItLost(
  candidateSet: CandidatesWithEvaluator,
  assessment: CandidateAssessment,
  chosen: CandidateAssessment,
  requirements: PlanRequirements,
): string {
  const { candidate, metrics } = assessment;
  if (hasSameCost(candidateSet, chosen, assessment, requirements)) {
    if (slowsWritesForStandby(assessment) && !slowsWritesForStandby(chosen))
      return "costs the same, but every write waits for the other site";
    if (losesMoreData(assessment, chosen)) return "costs the same, but loses more data";
    const down = ({ unavailability }: typeof metrics) =>
      formatPointEstimate(scaleEstimate(unavailability, YEAR), formatRoughDuration);
    return `costs the same, but has ${down(metrics)} of downtime/year instead of ${down(chosen.metrics)}`;
  }
  const more = subtractRoundedTotals(candidateSet, candidate, chosen.candidate, requirements);
  return `costs ${formatRoughMoney(more, candidate.scenario.prices.currency)}/year more`;
}

/** Extracts the identifying fields of a candidate. */
export function extractCandidateIdentity(candidate: CandidateIdentity): CandidateIdentity {
  const { id, architecture, nodes, repairContract, copies, settings, practices } = candidate;
  return { id, architecture, nodes, repairContract, settings, copies, ...(practices && { practices }) };
}
