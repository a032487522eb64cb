import { formatMoneyAmount, formatRoughMoney } from "../../../input/format/numbers.js";
import { formatDuration, formatRoughDuration } from "../../../input/units/duration.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { scaleEstimate } from "../../../kernel/statistics/estimateArithmetic.js";
import type { RecommendationDecidingFactor } from "../../../results/planResultSchema.js";
import type { Estimate } from "../../../results/runResult.js";
import { estimateTrainingTimeLostShare } from "../../../study/cost/outageCost.js";
import { describeAlternative } from "../../designs/candidateNames.js";
import { findJobCheckpointSchedule } from "../../designs/jobCheckpointSchedule.js";
import { assessEachObjective, type CandidateAssessment, computeCandidateCost } from "../../judgment/assessCandidate.js";
import { toSentence } from "../../judgment/sentences.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { type CandidatesWithEvaluator, estimateTotalAnnualCost } from "../../search/candidateSet.js";
import { subtractRoundedTotals } from "./roundedTotals.js";

/** Explains in sentences, with numbers, why a candidate is recommended. */
export function explainRecommendation(
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  others: readonly CandidateAssessment[],
  factors: readonly RecommendationDecidingFactor[],
  requirements: PlanRequirements,
): string[] {
  return [
    explainCost(candidateSet, chosen, others, requirements),
    ...factors.map(({ text }) => text),
    ...explainInconclusive(candidateSet, chosen, others, requirements),
    ...assessEachObjective(candidateSet.evaluator, chosen.candidate, requirements).flatMap((result) =>
      result.reasons().map(toSentence),
    ),
    ...explainCheckpoints(chosen),
    ...explainRunnerUp(candidateSet, chosen, others, requirements),
  ];
}

function explainCost(
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  others: readonly CandidateAssessment[],
  requirements: PlanRequirements,
): string {
  const { candidate, metrics } = chosen;
  const { currency } = candidate.scenario.prices;
  const cost = computeCandidateCost(candidate, metrics, requirements);
  // The search skips more expensive candidates whether or not they are feasible.
  const scope = candidateSet.isShortlist ? "shortlisted " : "";
  const among = others.every(({ verdict }) => verdict !== "met")
    ? `No other ${scope}option ${[chosen, ...others].some(({ verdict }) => verdict === "inconclusive") ? "is known to meet" : "meets"} the requirements.`
    : "It is the cheapest option that meets the requirements.";
  const down = formatOrBound(scaleEstimate(metrics.unavailability, YEAR), formatRoughDuration);
  const formatPaid = (estimate: Estimate) => formatOrBound(estimate, (amount) => formatRoughMoney(amount, currency));
  const bought = candidate.practices?.length ? "infrastructure and practices" : "infrastructure";
  const parts = [`${formatMoneyAmount(cost.infrastructure, currency)} for ${bought}`];
  const lostWork = estimateTrainingTimeLostShare(metrics.modelMetrics) * YEAR;
  const besides = lostWork > 0 ? ` and ${formatRoughDuration(lostWork)} of lost work and checkpointing` : "";
  if (requirements.downtimeCost > 0) parts.push(`${formatPaid(cost.outage)} for ${down} of downtime${besides}`);
  if (cost.credits) parts.push(`${formatPaid(cost.credits)} for SLA credits`);
  if (cost.dataLoss !== null && cost.dataLoss >= 1)
    parts.push(`${formatRoughMoney(cost.dataLoss, currency)} for lost data`);
  const costs = parts.length > 1 ? parts.join(", plus ") : `${parts[0]} and has ${down} of downtime`;
  return `Each year it costs ${costs}. ${among}`;
}

/** Formats the mean of an estimate, or its upper bound if no event was observed. */
const formatOrBound = ({ mean, high }: Estimate, format: (value: number) => string): string =>
  mean === null ? `at most ${format(high)}` : format(mean);

/** Mentions the candidates with an inconclusive verdict, of which only the cost is known. */
function explainInconclusive(
  candidateSet: CandidatesWithEvaluator,
  { candidate }: CandidateAssessment,
  others: readonly CandidateAssessment[],
  requirements: PlanRequirements,
): string[] {
  const own = estimateTotalAnnualCost(candidateSet, candidate, requirements);
  const unclear = others.filter(({ verdict }) => verdict === "inconclusive");
  const cheaper = unclear.filter((other) => estimateTotalAnnualCost(candidateSet, other.candidate, requirements) < own);
  const costlier = unclear.length - cheaper.length;
  const names = cheaper.map((other) => describeAlternative(other.candidate, candidate)).join("; ");
  return [
    ...(cheaper.length > 0
      ? [
          `The result is inconclusive for ${cheaper.length > 1 ? "these cheaper options" : "one cheaper option"}: ${names}.`,
        ]
      : []),
    ...(costlier > 0
      ? [`The result is inconclusive for ${costlier} more expensive ${costlier > 1 ? "options" : "option"}.`]
      : []),
  ];
}

/** Explains a job's checkpoint interval, and the optimal one if the RPO allowed more loss. */
function explainCheckpoints({ candidate }: CandidateAssessment): string[] {
  const schedule = findJobCheckpointSchedule(candidate);
  if (!schedule) return [];
  const [every, best, between, stall] = [schedule.every, schedule.optimal, schedule.between, schedule.stall].map(
    formatDuration,
  );
  const comparison =
    every === best
      ? `A checkpoint every ${every} of work loses the least time.`
      : `The job checkpoints every ${every} of work, although every ${best} would lose less time.`;
  return [`${comparison} The job is interrupted every ${between} on average, and pauses ${stall} for each checkpoint.`];
}

function explainRunnerUp(
  candidateSet: CandidatesWithEvaluator,
  { candidate }: CandidateAssessment,
  others: readonly CandidateAssessment[],
  requirements: PlanRequirements,
): string[] {
  const total = (assessment: CandidateAssessment) =>
    estimateTotalAnnualCost(candidateSet, assessment.candidate, requirements);
  const next = others
    .filter((other) => other.feasible && other.candidate.architecture !== candidate.architecture)
    .sort((a, b) => total(a) - total(b))[0];
  if (!next) return [];
  const more = subtractRoundedTotals(candidateSet, next.candidate, candidate, requirements);
  const costs = more > 0 ? `${formatRoughMoney(more, candidate.scenario.prices.currency)}/year more` : "the same";
  return [
    `The next best ${candidateSet.isShortlist ? "shortlisted " : ""}architecture is ${describeAlternative(next.candidate, candidate)}, which costs ${costs}.`,
  ];
}
