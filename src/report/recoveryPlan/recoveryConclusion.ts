import type { Message } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { toStackPlan } from "../../results/convertPlanFormats.js";
import type { RecoveryPlanResult, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { describeUncheckedRequirements } from "../format/uncheckedRequirements.js";
import { describeGuessedDisasters } from "../run/assumedRates.js";
import { concludeStackPlan } from "../stackPlan/stackPlanConclusion.js";
import { describeOtherPlace, describeRecommendation, describeToday, listObstacles } from "./recoverySentences.js";

/**
 * States the plan for a whole site. The answer, the details and the report open with it.
 * @param maxContext how many sentences on the other place and on today there is room for.
 */
export function concludeRecovery(result: RecoveryPlanResult, maxContext = 2): Message[] {
  const both = toStackPlan(result);
  if (both) return concludeStackPlan(both);
  const { disasterRecovery: plan, assumptions } = result;
  return flattenAndDropFalsy(
    describeUncheckedRequirements(result),
    summarizeRecovery(plan, maxContext),
    !!plan.ransomware?.optionalCostPerYear && describeGuessedDisasters(assumptions),
  );
}

/** States the recommendation, the other place, today, and why any target is missed. */
export const summarizeRecovery = (plan: SiteRecovery, maxContext = 2): Message[] =>
  flattenAndDropFalsy(
    describeRecommendation(plan),
    ...[describeOtherPlace(plan), describeToday(plan)].slice(0, maxContext),
    listObstacles(plan),
  );
