import { joinMessages } from "../../input/format/messages/combineMessages.js";
import { type Message, toTypedText } from "../../input/format/messages/message.js";
import { formatInteger, formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { describeCandidate } from "../../planner/designs/candidateNames.js";
import { getFeatures } from "../../planner/designs/settingLabels.js";
import { formatOperatingPractices } from "../../planner/request/environment/operatingPractices.js";
import type { PlanLookups, PlanSummary } from "../../results/planSummary.js";
import { describeCostSplit } from "../format/recoveryPhrases.js";
import { describeUncheckedRequirements } from "../format/uncheckedRequirements.js";
import {
  type BusinessCase,
  computeScheduledBusinessCase,
  describeExtraCost,
  describeReturn,
} from "../plan/businessCase.js";
import { listChoiceRows, USUAL_CONTRACT } from "../plan/choiceRows.js";
import { describeGapInSafeguards } from "../plan/currentSetupText.js";
import { describeExcludingConstraint, describeNoOption, findRecommendedResult } from "../plan/decision.js";
import { findTodayId } from "../plan/evaluatedOptions.js";
import { formatTotalAnnualCost, isDowntimePriced, roundCostParts } from "../plan/planCosts.js";
import { describeStalledJob } from "../run/gpuJobPhrases.js";
import { buildPlannedSparesTable, describeGpuJobPlan, describeUsefulGpuTime } from "./gpuJobAnswer.js";

/** States what to buy and what it costs, or else the obstacle. The answer, `--details` and the report all open with it. */
export function listPlanConclusions(plan: PlanSummary, lookups: PlanLookups): Message[] {
  const unchecked = describeUncheckedRequirements(plan);
  if (!plan.recommendation)
    return [
      ...unchecked,
      joinMessages(
        flattenAndDropFalsy<Message>(
          describeNoOption(plan),
          !describeExcludingConstraint(plan) && plan.obstacle?.text && toTypedText(plan.obstacle),
          plan.obstacle?.ifStateless && toTypedText(plan.obstacle.ifStateless),
        ),
      ),
    ];
  const job = findRecommendedResult(plan)?.gpuJob;
  const stalled = describeStalledJob(job);
  if (stalled) return flattenAndDropFalsy(unchecked, stalled);
  const business =
    findTodayId(plan) === undefined
      ? undefined
      : computeScheduledBusinessCase(plan, lookups.findPurchaseSchedule() ?? null);
  const isAboutSpares = buildPlannedSparesTable(plan) !== undefined;
  return flattenAndDropFalsy(
    unchecked,
    isAboutSpares ? describeGpuJobPlan(plan, job!) : describeRecommendedDesign(plan),
    (business || !isAboutSpares) && describeCost(plan, business),
    job && describeUsefulGpuTime(job, plan.currency),
  );
}

const OPENINGS = {
  neither: "You need no redundancy: use",
  dr: "Use DR:",
  ha: "Use HA:",
  both: "Use HA and DR:",
} as const;

/** The answer to a question that has neither a target nor a price. */
export const DEPENDS_ON_PRICE = "The choice depends on what an hour of downtime costs you.";

/** Names the recommended design, with where it runs. */
export function nameRecommendedDesign(plan: PlanSummary): string {
  const own = { ...plan.recommendation!.candidate, practices: [] };
  const name = describeCandidate(own, { ...own, features: [], repairContract: USUAL_CONTRACT });
  return locateRecommendedDesign(plan, name);
}

function describeRecommendedDesign(plan: PlanSummary): string {
  const { candidate } = plan.recommendation!;
  const design = nameRecommendedDesign(plan);
  if (plan.comparison?.dependsOnPrice) return `${DEPENDS_ON_PRICE} If that is next to nothing, use ${design}.`;
  if (plan.currentSetup?.isRecommended) return describeKeptDesign(plan, design);
  const { choice } = plan.recommendation!;
  // Neither a job with spares nor a standby in another zone of the site is HA or DR, but both are redundancy.
  return choice === "neither" && candidate.nodes > 1 ? `Use ${design}.` : `${OPENINGS[choice]} ${design}.`;
}

/** Says that the current setup stays, and whether it meets the targets as the user has stated it. */
function describeKeptDesign(plan: PlanSummary, design: string): string {
  const hasTargets = plan.comparison?.targets.length !== 0;
  if (hasTargets && plan.currentSetup!.verdict === "met")
    return `What you run today meets your targets: keep ${design}.`;
  if (hasTargets && describeGapInSafeguards(plan))
    return `What you run today meets your targets if it has its safeguards: keep ${design}.`;
  return `Keep what you run today: ${design}.`;
}

/** Adds to the name of the recommended design where it runs, and a witness that it needs elsewhere. */
function locateRecommendedDesign(plan: PlanSummary, name: string): string {
  const recommendation = plan.recommendation!;
  const { candidate } = recommendation;
  // With the scenario's own repair times, no contract says that the machines are rented.
  const isRented =
    candidate.repairContract === null && recommendation.purchases.some(({ item }) => item === "instance");
  const witness =
    recommendation.disasterRecovery?.needsThirdSite &&
    !getFeatures(candidate).some(({ kind }) => kind === "thirdSiteWitness");
  return `${name}${isRented ? " in the cloud" : ""}${witness ? " and a witness at a third site" : ""}`;
}

function describeCost(plan: PlanSummary, business: BusinessCase | undefined): string {
  const { currency, services, recommendation } = plan;
  const { practices = [] } = recommendation!.candidate;
  const own = findRecommendedResult(plan)!;
  const cost = flattenAndDropFalsy(
    `It costs about ${formatRoughMoney(own.infrastructure, currency)} a year`,
    services > 1 && `for ${formatInteger(services)} services`,
    practices.length > 0 && `with ${formatOperatingPractices(practices)}`,
  ).join(" ");
  const { staffCostPerYear: staff } = recommendation!;
  const split = staff && !own.gpuJob ? describeCostSplit(own.infrastructure, staff, currency) : undefined;
  const stated = split ? `${cost} (${split})` : cost;
  if (business)
    return flattenAndDropFalsy(
      `${flattenAndDropFalsy(stated, describeExtraCost(business)).join(", ")}.`,
      describeReturn(business),
    ).join(" ");
  // A job's downtime shows in its useful time, and has a price that the user may not have given.
  if (!isDowntimePriced(own) || own.gpuJob) return `${stated}.`;
  const neither = listChoiceRows(plan).find(({ choice }) => choice === "neither")?.option;
  const saving = neither ? roundCostParts(neither).total - roundCostParts(own).total : 0;
  return saving > 0
    ? `${stated}. Counting expected losses, it saves ${formatMoneyAmount(saving, currency)} a year against having neither.`
    : `${stated}, or ${formatTotalAnnualCost(own, currency)} with expected losses.`;
}
