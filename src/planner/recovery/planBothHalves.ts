import { InputError } from "../../input/diagnostics/inputError.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import { keepDistinct } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import { reportDefaults } from "../../results/assumptionSchemas.js";
import { exceedsBudget } from "../../results/budgetSchema.js";
import type { PlanWithRecovery } from "../../results/convertPlanFormats.js";
import type { PortfolioResult } from "../../results/portfolioSchema.js";
import type { RecoveryPlanResult } from "../../results/recoveryPlanResultSchema.js";
import type { StackPlanResult } from "../../results/stackPlanResultSchema.js";
import { listUncheckedRequirements } from "../../results/unusedInputWarnings.js";
import type { ProgressCallback } from "../../study/method/solverRunOptions.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { includesDr } from "../designs/haDrChoice.js";
import { createConflictTest } from "../stack/changeConflicts.js";
import { planStackChanges } from "../stack/createStackPlan.js";
import type { ChangeSetOutcome } from "../stack/evaluateChanges.js";
import type { StackChange } from "../stack/stackChange.js";
import type { ParsedStackPlanRequest } from "../stack/stackPlanRequest.js";
import { StackVariations } from "../stack/stackVariations.js";
import { addLocalChanges } from "./addLocalChanges.js";
import type { RecoveryPlan } from "./createRecoveryPlan.js";
import type { RecoveryRequest } from "./decideRecovery.js";
import { findPairChange } from "./pairChanges.js";
import { RECOVERY_FIELDS } from "./recoveryTerms.js";

type Verdict = RecoveryPlanResult["disasterRecovery"]["verdict"];

/** Judges the local changes of a plan. */
export function judgeLocalChanges(plan: StackPlanResult): Verdict {
  const { recommendation, closest, assessment } = plan;
  if (!recommendation)
    return closest!.targets.some(({ unmet }) => unmet && !unmet.isInconclusive) ? "missed" : "inconclusive";
  return assessment?.targets.some(({ verdict }) => verdict === "inconclusive") ? "inconclusive" : "met";
}

/** The local changes that a recovery makes possible. */
interface FurtherChanges {
  /** Those that use today's place of recovery for a dead server. */
  readonly moves: readonly StackChange[];
  /** Lists the same at a second site. Absent if no service may become a pair in two sites. */
  readonly listMovesBesidePairs: (() => readonly StackChange[]) | undefined;
}

/** Plans the recovery of a stack with local changes. */
export type ChangedRecoveryPlanner = (
  stack: ServiceStackWithDesigns,
  request: Pick<RecoveryRequest, "spent" | "paired" | "isTrial" | "listLocalLosses">,
) => RecoveryPlan;

/**
 * Plans local changes to a stack, and the recovery of the changed stack, within one budget.
 * @param today the recovery of the stack as it is.
 */
export function planBothHalves(
  request: ParsedStackPlanRequest,
  today: RecoveryPlan,
  recover: ChangedRecoveryPlanner,
  { moves, listMovesBesidePairs }: FurtherChanges,
  progress?: ProgressCallback,
): PlanWithRecovery | InvalidInputResult {
  const variations = new StackVariations(request);
  /** Only the recovery that is reported has the losses of its stack. */
  const recoverChanged = (
    { changes }: ChangeSetOutcome,
    spent: number,
    listLocalLosses?: RecoveryRequest["listLocalLosses"],
  ): RecoveryPlan => {
    const paired = changes.flatMap(({ subject, spansSites }) => (spansSites ? subject! : []));
    try {
      return recover(changes.length > 0 ? variations.build(changes)! : request.today, {
        spent,
        paired,
        listLocalLosses,
        isTrial: !listLocalLosses,
      });
    } catch (error) {
      // An upgrade may leave a stack that has no plan of its own, such as one of external services alone.
      if (error instanceof InputError) return today;
      throw error;
    }
  };
  const findPair = memoize((service: string) => findPairChange(request, service));
  const conflict = createConflictTest(request.document);
  const recoverWithoutBudget = memoize(
    (set: ChangeSetOutcome) => recoverChanged(set, Number.NEGATIVE_INFINITY).disasterRecovery,
  );
  const planned = planStackChanges(request, variations, progress, {
    recover: memoize(
      (set: ChangeSetOutcome) => (set.changes.length > 0 ? recoverChanged(set, set.cost) : today).disasterRecovery,
    ),
    recoverWithoutBudget,
    reads: (field) => RECOVERY_FIELDS.test(field),
    moves,
    addPairs(changes, services) {
      if (!listMovesBesidePairs) return undefined;
      const isSame = (move: StackChange) => (other: StackChange) =>
        other.subject === move.subject && other.label === move.label;
      const kept = changes.map((one) => (moves.includes(one) ? listMovesBesidePairs().find(isSame(one)) : one));
      const pairs = services.map(findPair);
      const all = [...kept, ...pairs].filter((one) => one !== undefined);
      const fits = (pair: StackChange | undefined) => pair && all.every((one) => one === pair || !conflict(one, pair));
      return !kept.includes(undefined) && pairs.every(fits) ? all : undefined;
    },
  });
  if ("problems" in planned) return planned;
  const { plan, shown, forTargets, listEffects } = planned;
  const recovery = recoverChanged(shown, shown.cost, planned.listLosses);
  const { assumptions, defaultCounts: _, ...local } = plan;
  const warnings = keepDistinct([...plan.warnings, ...recovery.warnings], ({ text }) => text);
  const { disasterRecovery } = recovery;
  const { portfolio } = disasterRecovery;
  const stacks = { today: request.today, planned: variations.build(shown.changes)! };
  /** If the open targets need other local changes too, one step leads to them. */
  const listSteps = ({ steps, expectedLossPerYear, applications }: PortfolioResult): PortfolioResult["steps"] => {
    if (!forTargets || forTargets.set === shown) return steps;
    const { set, services } = forTargets;
    const ideal = recoverWithoutBudget(set);
    const rows = addLocalChanges(ideal.portfolio!, [], { ...stacks, planned: variations.build(set.changes)! });
    const step = {
      applications: rows.applications.flatMap(({ name, choice }) =>
        services.includes(name) ||
        applications.some((row) => row.name === name && includesDr(row.choice) !== includesDr(choice))
          ? { name, choice }
          : [],
      ),
      ...(ideal.place !== disasterRecovery.place && { place: ideal.place }),
      costPerYear: set.cost + ideal.costPerYear - shown.cost - disasterRecovery.costPerYear,
      avoidsPerYear: shown.loss + expectedLossPerYear - set.loss - rows.expectedLossPerYear,
      isWithinBudget: false,
    };
    return [...steps.filter(({ isWithinBudget }) => isWithinBudget), ...(step.applications.length > 0 ? [step] : [])];
  };
  const verdicts = [disasterRecovery.verdict, judgeLocalChanges(plan)];
  const costPerYear = shown.cost + disasterRecovery.costPerYear;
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
      ...(portfolio && {
        portfolio: { ...addLocalChanges(portfolio, listEffects(), stacks), steps: listSteps(portfolio) },
      }),
    },
    overall: {
      verdict: isMissed ? "missed" : isInconclusive ? "inconclusive" : "met",
      costPerYear,
      ...(forTargets && { beyondBudget: { services: forTargets.services, budget: forTargets.budget } }),
    },
    ...reportDefaults(keepDistinct([...recovery.assumptions, ...assumptions], ({ what, value }) => `${what} ${value}`)),
  };
}
