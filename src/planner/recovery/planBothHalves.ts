import { InputError } from "../../input/diagnostics/inputError.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import { keepDistinct } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import { reportDefaults } from "../../results/assumptionSchemas.js";
import { exceedsBudget } from "../../results/budgetSchema.js";
import type { PlanWithRecovery } from "../../results/convertPlanFormats.js";
import type { RecoveryPlanResult } from "../../results/recoveryPlanResultSchema.js";
import type { StackPlanResult } from "../../results/stackPlanResultSchema.js";
import { listUncheckedRequirements } from "../../results/unusedInputWarnings.js";
import type { ProgressCallback } from "../../study/method/solverRunOptions.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { planStackChanges } from "../stack/createStackPlan.js";
import type { ChangeSetOutcome } from "../stack/evaluateChanges.js";
import type { StackChange } from "../stack/stackChange.js";
import type { ParsedStackPlanRequest } from "../stack/stackPlanRequest.js";
import { StackVariations } from "../stack/stackVariations.js";
import type { RecoveryPlan } from "./createRecoveryPlan.js";

type Verdict = RecoveryPlanResult["disasterRecovery"]["verdict"];

/** Judges the local changes of a plan. */
export function judgeLocalChanges(plan: StackPlanResult): Verdict {
  const { recommendation, closest, assessment } = plan;
  if (!recommendation)
    return closest!.targets.some(({ unmet }) => unmet && !unmet.isInconclusive) ? "missed" : "inconclusive";
  return assessment?.targets.some(({ verdict }) => verdict === "inconclusive") ? "inconclusive" : "met";
}

/**
 * Plans local changes to a stack, and the recovery of the changed stack, within one budget.
 * @param today the recovery of the stack as it is.
 * @param recover plans that of any other, given what its changes take of the budget, and whether it is the one to report.
 * @param moves the changes that use the place of recovery for a dead server.
 */
export function planBothHalves(
  request: ParsedStackPlanRequest,
  today: RecoveryPlan,
  recover: (stack: ServiceStackWithDesigns, spent: number, isFinal: boolean) => RecoveryPlan,
  moves: readonly StackChange[],
  progress?: ProgressCallback,
): PlanWithRecovery | InvalidInputResult {
  const variations = new StackVariations(request);
  const recoverChanged: typeof recover = (stack, spent, isFinal) => {
    try {
      return recover(stack, spent, isFinal);
    } catch (error) {
      // An upgrade may leave a stack that has no plan of its own, such as one of external services alone.
      if (error instanceof InputError) return today;
      throw error;
    }
  };
  const recoverSet = memoize((set: ChangeSetOutcome) =>
    set.changes[0] ? recoverChanged(variations.build(set.changes)!, set.cost, false) : today,
  );
  const planned = planStackChanges(request, variations, progress, (set) => recoverSet(set).disasterRecovery, moves);
  if ("problems" in planned) return planned;
  const { plan, costed } = planned;
  const recovery = recoverChanged(
    costed.changes[0] ? variations.build(costed.changes)! : request.today,
    costed.cost,
    true,
  );
  const { assumptions, defaultCounts: _, ...local } = plan;
  const warnings = keepDistinct([...plan.warnings, ...recovery.warnings], ({ text }) => text);
  const { disasterRecovery } = recovery;
  const verdicts = [disasterRecovery.verdict, judgeLocalChanges(plan)];
  const costPerYear = costed.cost + disasterRecovery.costPerYear;
  const isMissed = verdicts.includes("missed") || exceedsBudget(costPerYear, plan.budget);
  const isInconclusive = verdicts.includes("inconclusive") || listUncheckedRequirements({ warnings }).length > 0;
  return {
    ...local,
    failureTable: [...(plan.failureTable ?? []), ...recovery.failureTable!],
    warnings,
    notes: [...plan.notes, ...recovery.notes],
    disasterRecovery: {
      ...disasterRecovery,
      restoreOnly: today.disasterRecovery.restoreOnly,
      today: today.disasterRecovery.today!,
    },
    overall: {
      verdict: isMissed ? "missed" : isInconclusive ? "inconclusive" : "met",
      costPerYear,
    },
    ...reportDefaults(keepDistinct([...recovery.assumptions, ...assumptions], ({ what, value }) => `${what} ${value}`)),
  };
}
