import { formatPointEstimate } from "../../../input/format/estimates.js";
import { toTypedText } from "../../../input/format/messages/message.js";
import { formatNumber, formatRoughMoney } from "../../../input/format/numbers.js";
import { camelCaseToWords, joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../../input/units/duration.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { groupBy, maxBy } from "../../../kernel/collections.js";
import { scaleEstimate } from "../../../kernel/statistics/estimateArithmetic.js";
import { listRestoreSources } from "../../../objectives/dataLoss/lossModes.js";
import { listRtoRpoTargets } from "../../../objectives/rtoRpoTargets.js";
import type { RecommendationDecidingFactor } from "../../../results/planResultSchema.js";
import { describeAlternative } from "../../designs/candidateNames.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { explainSmallestSafeSize } from "../../designs/safeSizes.js";
import { describeFeature } from "../../designs/settingLabels.js";
import { findLeastLogAge } from "../../designs/settings/backups.js";
import { annualDowntime } from "../../evaluation/candidateEvaluator.js";
import { assessCandidate, type CandidateAssessment } from "../../judgment/assessCandidate.js";
import { withOperatingPractices } from "../../judgment/practiceVariants.js";
import { joinShortfalls } from "../../judgment/sentences.js";
import { estimateSiteLossCost } from "../../judgment/siteLossJudgment.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { listStatedObjectives, withoutObjective } from "../../request/planRequirements.js";
import {
  applyCheapestPracticesToEach,
  type CandidatesWithEvaluator,
  estimateTotalAnnualCost,
} from "../../search/candidateSet.js";
import { findCheapestFeasible } from "../../search/choose.js";
import { isTiedWithRecommendation } from "./candidateResult.js";
import { subtractRoundedTotals } from "./roundedTotals.js";

/** A deciding factor, with the alternative that its text rejects. */
export interface DecidingFactor extends RecommendationDecidingFactor {
  readonly rival?: PlanCandidate;
  /** The candidate that would win without this factor. The rival may be a larger one, nearer to the recommendation. */
  readonly cheapest?: PlanCandidate;
}

/**
 * Finds what determines the recommendation: each objective or price without which another candidate would win, and the
 * benefit of its settings. If no single one decides, it names a cheaper candidate and everything that it misses.
 */
export function findDecidingFactors(
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  requirements: PlanRequirements,
): DecidingFactor[] {
  const single = listStatedObjectives(requirements).flatMap((objective): DecidingFactor[] => {
    const other = findCheapestFeasible(candidateSet, withoutObjective(requirements, objective))?.candidate;
    return other && !isFeasible(candidateSet, other, requirements)
      ? [explainObjective(candidateSet, chosen, other, requirements, objective)]
      : [];
  });
  const factors = [...single, ...explainPrices(candidateSet, chosen, requirements)];
  const { untuned } = chosen.candidate;
  return [
    // Tuned settings come first, with their benefit.
    ...(untuned ? explainTuning(candidateSet, chosen, requirements) : []),
    ...(factors.length > 0
      ? factors.filter(({ instead }) => !untuned || instead !== untuned.id)
      : explainJointExclusion(candidateSet, chosen, requirements)),
    ...(untuned ? [] : explainDesignChoice(candidateSet, chosen)),
    ...explainWorseLargerDesign(candidateSet, chosen, requirements),
  ];
}

/**
 * If even the best larger design has more downtime, names the phase in which it spends most of it. Only if downtime has
 * a price or a target.
 */
function explainWorseLargerDesign(
  { candidates, evaluator }: CandidatesWithEvaluator,
  { candidate, metrics }: CandidateAssessment,
  requirements: PlanRequirements,
): DecidingFactor[] {
  if (requirements.downtimeCost === 0 && !requirements.slaCredit && requirements.objectives.availability === undefined)
    return [];
  const down = (entry: PlanCandidate) => annualDowntime(evaluator.measure(entry));
  // With an environment, the table of measures shows what another node does.
  if (candidate.outageProfile) return [];
  const larger = candidates
    .filter(({ nodes, settings, strategy }) => nodes > candidate.nodes && settings === null && strategy === "ha")
    .reduce<PlanCandidate | null>((best, entry) => (best && down(best) <= down(entry) ? best : entry), null);
  if (!larger || evaluator.measure(larger).unavailability.low <= metrics.unavailability.high) return [];
  const worse = evaluator.measure(larger);
  const phases = Object.entries(worse.phases).map(([phase, { mean }]) => ({ phase, seconds: mean ?? 0 }));
  const { phase, seconds } = maxBy(phases, ({ seconds }) => seconds);
  const [longer, own, inPhase] = [annualDowntime(worse), annualDowntime(metrics), seconds].map(formatRoughDuration);
  const text = `Why not ${describeAlternative(larger, candidate)}? It has more downtime, ${longer}/year instead of ${own}. The largest part is ${phase === "planned" ? "maintenance" : camelCaseToWords(phase)} (${inPhase}/year).`;
  return [{ decides: phase, instead: larger.id, text }];
}

function explainObjective(
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  other: PlanCandidate,
  requirements: PlanRequirements,
  objective: ReturnType<typeof listStatedObjectives>[number],
): DecidingFactor {
  const relaxed = withoutObjective(requirements, objective);
  const total = (subject: PlanCandidate) => estimateTotalAnnualCost(candidateSet, subject, requirements);
  const rival = findNearestRival(
    candidateSet,
    relaxed,
    chosen.candidate,
    other,
    (subject) =>
      total(subject) < total(chosen.candidate) &&
      isFeasible(candidateSet, subject, relaxed) &&
      !isFeasible(candidateSet, subject, requirements),
  );
  const text = rejectRival(candidateSet, chosen, rival, requirements);
  return { decides: objective, instead: other.id, rival, cheapest: other, text };
}

const isFeasible = ({ evaluator }: CandidatesWithEvaluator, candidate: PlanCandidate, requirements: PlanRequirements) =>
  assessCandidate(evaluator, candidate, requirements).feasible;

/**
 * Finds the rival that a reader would ask about. If the cheapest one has far fewer nodes than the recommendation, that
 * is the largest cluster between the two that `qualifies`: 31 nodes against 32, not 24.
 */
function findNearestRival(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  recommended: PlanCandidate,
  cheapest: PlanCandidate,
  qualifies: (rival: PlanCandidate) => boolean,
): PlanCandidate {
  const between = candidateSet.candidates.filter(
    ({ nodes, copies }) => copies === recommended.copies && nodes > cheapest.nodes && nodes < recommended.nodes,
  );
  const differences = ({ architecture, settings, repairContract }: PlanCandidate): number =>
    4 * Number(architecture !== recommended.architecture) +
    2 * Number(settings !== recommended.settings) +
    Number(repairContract !== recommended.repairContract);
  return (
    applyCheapestPracticesToEach({ ...candidateSet, candidates: between }, requirements)
      .sort((a, b) => b.nodes - a.nodes || differences(a) - differences(b) || a.infrastructure - b.infrastructure)
      .find(qualifies) ?? cheapest
  );
}

/** Asks why a cheaper candidate is not recommended, and answers with what it misses. */
function rejectRival(
  candidateSet: CandidatesWithEvaluator,
  { candidate }: CandidateAssessment,
  rival: PlanCandidate,
  requirements: PlanRequirements,
): string {
  const { misses } = assessCandidate(candidateSet.evaluator, rival, requirements);
  const saving = subtractRoundedTotals(candidateSet, candidate, rival, requirements, true);
  const isPriced = requirements.downtimeCost > 0 || requirements.slaCredit || Boolean(requirements.dataLossCost);
  const { currency } = candidate.scenario.prices;
  const amount = `about ${formatRoughMoney(saving, currency)}`;
  const cost = saving > 0 ? `${amount}/year less${isPriced ? " in total" : ""}` : "no more";
  // One way of missing an objective is reason enough.
  const reasons = [...groupBy(misses, ({ objective }) => objective).values()].map(([first]) => first);
  const logs = reasons.some(({ objective }) => objective === "rpo")
    ? explainLogShippingLimit(candidateSet, rival, requirements)
    : "";
  return `Why not ${describeAlternative(rival, candidate)}? It costs ${cost}, but ${joinShortfalls(reasons)}.${logs}`;
}

/** A reader would ask whether fresher backups meet a short RPO. Nobody expects that of an RPO of zero. */
function explainLogShippingLimit(
  { tuningContext }: CandidatesWithEvaluator,
  rival: PlanCandidate,
  { objectives }: PlanRequirements,
): string {
  if (!tuningContext || listRestoreSources(rival).length === 0) return "";
  const age = findLeastLogAge(tuningContext);
  const isTooShort = listRtoRpoTargets(objectives.rpo).some(({ seconds }) => seconds > 0 && seconds < age);
  return isTooShort ? ` Even log shipping can lose ${formatDuration(age)}.` : "";
}

/** Explains how the downtime cost or SLA credits decide, if a cheaper candidate would meet the objectives. */
const explainPrices = (
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  requirements: PlanRequirements,
): DecidingFactor[] => [
  ...(requirements.downtimeCost > 0
    ? explainPrice(candidateSet, chosen, requirements, "downtimeCost", { ...requirements, downtimeCost: 0 })
    : []),
  ...(requirements.slaCredit
    ? explainPrice(candidateSet, chosen, requirements, "slaCredit", { ...requirements, slaCredit: false })
    : []),
];

/**
 * Explains the effect of one price on the recommendation.
 * @param unpriced the requirements without this price.
 */
function explainPrice(
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  requirements: PlanRequirements,
  decides: "downtimeCost" | "slaCredit",
  unpriced: PlanRequirements,
): DecidingFactor[] {
  const { candidate, metrics } = chosen;
  const cheapest = findCheapestFeasible(candidateSet, unpriced)?.candidate;
  if (!cheapest || cheapest.id === candidate.id) return [];
  const costs = (subject: PlanCandidate) =>
    estimateTotalAnnualCost(candidateSet, subject, requirements) -
    estimateTotalAnnualCost(candidateSet, subject, unpriced);
  const rival = findNearestRival(
    candidateSet,
    requirements,
    candidate,
    cheapest,
    (subject) =>
      subject.infrastructure < candidate.infrastructure &&
      costs(subject) > costs(candidate) &&
      isFeasible(candidateSet, subject, requirements),
  );
  const assessment = assessCandidate(candidateSet.evaluator, rival, requirements);
  const { currency } = candidate.scenario.prices;
  const extra = subtractRoundedTotals(candidateSet, rival, candidate, requirements);
  const longer = annualDowntime(assessment.metrics) - annualDowntime(metrics);
  const lost = (subject: PlanCandidate) => estimateSiteLossCost(subject, requirements) ?? 0;
  const isSlowerAfterLoss = lost(rival) - lost(candidate) > longer * requirements.downtimeCost;
  const outages = isSlowerAfterLoss
    ? "a slower recovery from a lost site"
    : longer > 0
      ? `${formatRoughDuration(longer)} more downtime`
      : "more costly outages";
  const cause = decides === "slaCredit" ? `SLA credits for ${outages}` : outages;
  const cost =
    extra < 1 || isTiedWithRecommendation(candidateSet, chosen, assessment, requirements)
      ? `the same in total, but has ${outages}`
      : `${formatRoughMoney(extra, currency)}/year more in total, because of ${cause}`;
  const text = `Why not ${describeAlternative(rival, candidate)}? It costs about ${cost}.`;
  return [{ decides, instead: cheapest.id, rival, cheapest, text }];
}

/** If every cheaper candidate misses two or more objectives, names the closest design and everything that it misses. */
function explainJointExclusion(
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  requirements: PlanRequirements,
): DecidingFactor[] {
  const total = (subject: PlanCandidate) => estimateTotalAnnualCost(candidateSet, subject, requirements);
  const own = total(chosen.candidate);
  const cheaper = applyCheapestPracticesToEach(candidateSet, requirements).filter(
    (subject) =>
      subject.infrastructure < own && total(subject) < own && !isFeasible(candidateSet, subject, requirements),
  );
  cheaper.sort((a, b) => total(a) - total(b));
  const other = cheaper.find(({ architecture }) => architecture === cheaper.at(-1)!.architecture);
  if (!other)
    return [
      {
        decides: "cost",
        instead: null,
        ...toTypedText(explainSmallestSafeSize(chosen.candidate) ?? "No other option has a lower total cost."),
      },
    ];
  const { misses } = assessCandidate(candidateSet.evaluator, other, requirements);
  const rival = findNearestRival(
    candidateSet,
    requirements,
    chosen.candidate,
    other,
    (subject) => total(subject) < own && !isFeasible(candidateSet, subject, requirements),
  );
  const text = rejectRival(candidateSet, chosen, rival, requirements);
  return [{ decides: misses[0]!.objective, instead: other.id, rival, cheapest: other, text }];
}

const describeSettings = (features: PlanCandidate["features"]): string => joinWithAnd(features.map(describeFeature));

/** Explains the benefit of tuning: what the untuned candidate misses, or how much more it costs. */
function explainTuning(
  candidateSet: CandidatesWithEvaluator,
  { candidate }: CandidateAssessment,
  requirements: PlanRequirements,
): DecidingFactor[] {
  const { untuned, tuning, infrastructure, scenario } = candidate;
  const { misses } = assessCandidate(candidateSet.evaluator, untuned!, requirements);
  const { currency } = scenario.prices;
  const extra = infrastructure - untuned!.infrastructure;
  const price = extra < 1 ? "nothing" : `${formatRoughMoney(extra, currency)}/year`;
  const saving = subtractRoundedTotals(candidateSet, untuned!, candidate, requirements);
  const without =
    misses.length > 0 ? joinShortfalls(misses) : `the total cost is ${formatRoughMoney(saving, currency)}/year higher`;
  const text = `Why ${describeSettings(tuning!.features)}? This costs ${price}. Without it, ${without}.`;
  return [{ decides: "settings", instead: untuned!.id, text }];
}

/** Explains the benefit of a design choice by comparing with the same candidate without it, if there is one. */
function explainDesignChoice(
  { candidates, evaluator }: CandidatesWithEvaluator,
  { candidate, metrics }: CandidateAssessment,
): DecidingFactor[] {
  const { architecture, nodes, repairContract, settings, features } = candidate.local ?? candidate;
  const alike = candidates.filter(
    (other) => other.architecture === architecture && other.nodes === nodes && other.repairContract === repairContract,
  );
  const cluster = alike.find((other) => other.settings === null);
  // The table of measures shows the benefit of spreading the nodes.
  if (settings === null || !cluster || candidate.isSpread) return [];
  const untuned = withOperatingPractices(cluster, candidate.practices);
  const other = evaluator.measure(untuned);
  const down = (other: typeof metrics) =>
    formatPointEstimate(scaleEstimate(other.unavailability, YEAR), formatRoughDuration);
  const splitBrains = other.splitBrains.mean ?? 0;
  const splitNote =
    splitBrains > 0.001 ? ` Without it, split brain occurs ${formatNumber(splitBrains, 2)} times a year.` : "";
  const text = `Why ${describeSettings(features)}? Downtime is ${down(metrics)}/year with this choice and ${down(other)} without it.${splitNote}`;
  return [{ decides: "settings", instead: untuned.id, text }];
}
