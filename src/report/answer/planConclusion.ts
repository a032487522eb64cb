import { joinMessages } from "../../input/format/messages/combineMessages.js";
import { type Message, toTypedText } from "../../input/format/messages/message.js";
import { formatInteger, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { describeClusterThenRecovery } from "../../planner/designs/candidateNames.js";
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
import {
  describeExcludingConstraint,
  describeNoOption,
  findRecommendedResult,
  getDisplayedStrategy,
} from "../plan/decision.js";
import { findTodayId } from "../plan/evaluatedOptions.js";
import { formatCostWithDowntime, isDowntimePriced } from "../plan/planCosts.js";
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
  none: "You need no redundancy: use",
  dr: "DR is enough: use",
  ha: "Use HA:",
  "ha+dr": "Use HA and DR:",
} as const;

/** The repair contract that the conclusion does not name. */
export const USUAL_CONTRACT = "next-business-day";

function describeRecommendedDesign(plan: PlanSummary): string {
  const { strategy, candidate } = plan.recommendation!;
  const own = { ...candidate, practices: [] };
  const name = describeClusterThenRecovery(own, { ...own, features: [], repairContract: USUAL_CONTRACT });
  const design = locateRecommendedDesign(plan, name);
  // A job with spares has no strategy, but it is not without redundancy.
  if (strategy === "none" && candidate.nodes > 1) return `Use ${design}.`;
  return `${OPENINGS[getDisplayedStrategy(plan.recommendation!)]} ${design}.`;
}

/** Adds to the name of the recommended design where it runs, and a witness that it needs elsewhere. */
function locateRecommendedDesign(plan: PlanSummary, name: string): string {
  const recommendation = plan.recommendation!;
  const { candidate } = recommendation;
  // With the scenario's own repair times, no contract says that the machines are rented.
  const isRented =
    candidate.repairContract === null && recommendation.purchases.some(({ what }) => what === "instance");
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
  return isDowntimePriced(own) && !own.gpuJob
    ? `${stated}, or ${formatCostWithDowntime(own, currency)} with downtime.`
    : `${stated}.`;
}
