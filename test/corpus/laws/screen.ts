import { identifyResult } from "../../../src/api/identifyResult.js";
import type { AnswerOpening } from "../../../src/report/answer/answer.js";
import { buildComparisonAnswer } from "../../../src/report/answer/comparisonAnswer.js";
import { buildDrillAnswer } from "../../../src/report/answer/drillAnswer.js";
import { stagePlanAnswer } from "../../../src/report/answer/planAnswer.js";
import { buildPurchaseAnswer } from "../../../src/report/answer/purchaseAnswer.js";
import { buildRecoveryAnswer } from "../../../src/report/answer/recoveryAnswer.js";
import { buildRunAnswer } from "../../../src/report/answer/runAnswer.js";
import { buildStackAnswer } from "../../../src/report/answer/stackAnswer.js";
import { buildStackPlanAnswer } from "../../../src/report/answer/stackPlanAnswer.js";
import { buildSurvivalAnswer } from "../../../src/report/answer/survivalAnswer.js";
import type { Answer } from "../answerSystem.js";

const SCREENS = {
  result: buildRunAnswer,
  stack: buildStackAnswer,
  comparison: buildComparisonAnswer,
  drill: buildDrillAnswer,
  stackPlan: buildStackPlanAnswer,
  recoveryPlan: buildRecoveryAnswer,
  capacity: buildPurchaseAnswer,
  poolCapacity: buildPurchaseAnswer,
  inventoryCapacity: buildPurchaseAnswer,
};

/** Returns an answer's default screen up to the end of its tables. The plan for a cluster may have none. */
export function buildScreen({ result }: Answer): AnswerOpening | undefined {
  if (result.outcome) return result.screen ? stagePlanAnswer(result.screen).opening : undefined;
  if (result.experiment) return buildDrillAnswer(result);
  return (result.otherFailures ? buildSurvivalAnswer : SCREENS[identifyResult(result)!])(result);
}
