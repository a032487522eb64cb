// The key `answer` of a result: what its screen says, as data. Each summary reads the selections of its screen in `../answer/`.

import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import { toSummarizedPlan } from "../../results/planSummary.js";
import type { RecoveryPlanResult } from "../../results/recoveryPlanResultSchema.js";
import type { RunResult } from "../../results/runResult.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import type { Answered, ShortAnswer } from "../../results/shortAnswerSchema.js";
import type { StackPlanResult } from "../../results/stackPlanResultSchema.js";
import type { PurchaseResult } from "../capacity/purchaseView.js";
import { type AnswerParts, completeAnswer } from "./figures.js";
import { summarizeComparison } from "./summarizeComparison.js";
import { summarizeDrill } from "./summarizeDrill.js";
import { summarizeClusterPlan } from "./summarizePlan.js";
import { summarizePurchase } from "./summarizePurchase.js";
import { summarizeRun, summarizeStack } from "./summarizeRun.js";
import { summarizeRecoveryPlan, summarizeStackPlan } from "./summarizeSitePlan.js";

/** What a job returns, as far as its answer needs it. */
export type AnswerableOutcome = { readonly areTargetsMet: boolean } & (
  | { readonly kind: "result"; readonly result: RunResult }
  | { readonly kind: "stack"; readonly result: StackResult }
  | { readonly kind: "comparison"; readonly result: StackComparisonResult }
  | { readonly kind: "plan"; readonly result: PlanResult }
  | { readonly kind: "stackPlan"; readonly result: StackPlanResult }
  | { readonly kind: "recoveryPlan"; readonly result: RecoveryPlanResult }
  | { readonly kind: "capacity" | "poolCapacity" | "inventoryCapacity"; readonly result: PurchaseResult }
  | { readonly kind: "drill" | "survival"; readonly result: Parameters<typeof summarizeDrill>[0] }
);

function summarize(outcome: AnswerableOutcome): AnswerParts {
  switch (outcome.kind) {
    case "result":
      return summarizeRun(outcome.result);
    case "stack":
      return summarizeStack(outcome.result);
    case "comparison":
      return summarizeComparison(outcome.result);
    case "plan":
      return summarizeClusterPlan(toSummarizedPlan(outcome.result));
    case "stackPlan":
      return summarizeStackPlan(outcome.result);
    case "recoveryPlan":
      return summarizeRecoveryPlan(outcome.result);
    case "drill":
    case "survival":
      return summarizeDrill(outcome.result);
    default:
      return summarizePurchase(outcome.result);
  }
}

/** Returns the answer of a job. That of a comparison is about one design, whatever the others miss. */
export const summarizeOutcome = (outcome: AnswerableOutcome): ShortAnswer =>
  completeAnswer(summarize(outcome), outcome.areTargetsMet || outcome.kind === "comparison");

/** Returns the result of a job as users get it, with its answer first. */
export const toAnsweredResult = <Outcome extends AnswerableOutcome>(outcome: Outcome): Answered<Outcome["result"]> => ({
  answer: summarizeOutcome(outcome),
  ...outcome.result,
});
