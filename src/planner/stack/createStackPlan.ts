import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { doubtFailureTable } from "../../objectives/failures/failureTable.js";
import { withoutMetTargets } from "../../results/assessmentSchema.js";
import { CURRENT_RELEASE } from "../../results/formatVersions.js";
import type { StackPlanResult } from "../../results/stackPlanResultSchema.js";
import type { UsualLosses } from "../../study/cost/lossCurve.js";
import type { ProgressCallback } from "../../study/method/solverRunOptions.js";
import { createStackEstimator, readStackEstimate } from "../../study/stack/estimateStack.js";
import { warnOfDeniedObjectives } from "../../study/stack/stackDoubts.js";
import { tabulateStackFailures } from "../../study/stack/stackFailureTable.js";
import { addStackStandbys } from "../../study/stack/stackStandbys.js";
import { warnOfUnusedInputs, withUncheckedTargets } from "../../study/unusedInputs/findUnusedInputs.js";
import { listPracticesForProduction } from "../designs/environment/practicesForProduction.js";
import { parseExportedScenario } from "../designs/exportScenario.js";
import { listDroppedPlanInputs } from "../request/droppedRequestValues.js";
import type { PlanRequest } from "../request/planRequest.js";
import type { RecoveryHalf } from "./bothHalves.js";
import { evaluateCandidateChanges } from "./candidateChanges.js";
import { createConflictTest } from "./changeConflicts.js";
import { groupIntoDecisions } from "./changeDecisions.js";
import { ChangeSetResults } from "./changeSetResults.js";
import { type ChosenChanges, chooseWithRecovery, leaveRoomFor } from "./chooseWithRecovery.js";
import { ChangeSetEvaluator, type ChangeSetOutcome, type SubjectEffect } from "./evaluateChanges.js";
import { buyInOrderOfReturn, sortByReturn } from "./greedyChanges.js";
import {
  chooseBestSet,
  compareForGoal,
  findParetoFront,
  isWithinBudget,
  type PlanGoal,
  thinOut,
} from "./search/planGoal.js";
import { searchChangeSets } from "./search/searchChangeSets.js";
import { findStackBreakEvenPoints } from "./stackBreakEvens.js";
import { listStackPlanCaveats } from "./stackPlanCaveats.js";
import { type ParsedStackPlanRequest, parseStackPlanRequest } from "./stackPlanRequest.js";
import { listStackPurchases, withStatedPrices } from "./stackPurchases.js";
import { StackVariations, toKey } from "./stackVariations.js";
import { listUnusedStackPlanInputs } from "./unusedStackPlanInputs.js";
import { checkUserUpgrades } from "./userUpgrades.js";

/**
 * The work that a plan may do: how many changes of its own it evaluates, how many combinations of them within one
 * service, and how many sets. Large stacks get fewer sets, since each takes longer.
 */
const EFFORT = {
  normal: { proposed: 80, combinations: 16, sets: 4_096, serviceEvaluations: 60_000 },
  thorough: { proposed: 400, combinations: 200, sets: 65_536, serviceEvaluations: 1_000_000 },
};

const MAX_FRONT_POINTS = 100;

type AlternativeKind = StackPlanResult["alternatives"][number]["is"][number];

/**
 * Recommends a set of changes to a stack, among the user's upgrades and the designs and settings that the planner knows
 * for each service. Within the budget and the targets, it minimizes the total cost if downtime has a price; otherwise
 * the cost if there are targets, and the downtime if there is only a budget. Returns all problems instead if the input
 * is invalid.
 */
export function createStackPlan(input: PlanRequest, progress?: ProgressCallback): StackPlanResult | InvalidInputResult {
  const request = parseStackPlanRequest(input);
  const planned = "problems" in request ? request : planStackChanges(request, new StackVariations(request), progress);
  return "problems" in planned ? planned : planned.plan;
}

/** A plan for a stack, with what the recovery from a lost site needs to know about it. */
interface PlannedChanges extends Pick<ChosenChanges, "forTargets"> {
  readonly plan: StackPlanResult;
  /** The recommended set, or else the closest. */
  readonly shown: ChangeSetOutcome;
  listEffects(): SubjectEffect[];
  listLosses(): Record<"today" | "plan", UsualLosses>;
}

/**
 * Does the work of `createStackPlan`.
 * @param half present if the stack also has a recovery from a lost site, which then shares the budget.
 */
export function planStackChanges(
  request: ParsedStackPlanRequest,
  variations: StackVariations,
  progress: ProgressCallback = () => {},
  half?: RecoveryHalf,
): PlannedChanges | InvalidInputResult {
  const problems = checkUserUpgrades(request, variations);
  if (problems.length > 0) return { problems };
  const { scenario, stack } = request.today;
  const effort = EFFORT[request.needs.thorough ? "thorough" : "normal"];
  const evaluator = new ChangeSetEvaluator(request, variations);
  const today = evaluator.evaluate([])!;
  const isPriced = today.loss > 0;
  const hasTargets = today.targets.length > 0;
  const { budget } = request;
  const recovery = half?.recover(today);
  const hasAnyTarget = hasTargets || recovery?.tiers.some(({ rto, rpo }) => (rto ?? rpo) !== null);
  const minimizes = isPriced ? "total" : hasAnyTarget || budget === undefined ? "cost" : "downtime";
  const stated: PlanGoal = { minimizes, budget, needsTargets: true };
  const searched = recovery ? leaveRoomFor(stated, recovery) : stated;
  const { singles, skipped } = evaluateCandidateChanges(
    request,
    { variations, evaluator },
    { maxProposed: effort.proposed, mayShrinkPools: isPriced || hasTargets },
    (done, total) => progress(done, total, undefined, "changes evaluated"),
    half?.moves,
  );
  const conflict = createConflictTest(request.document);
  const clusters = new Set(stack.members.filter(({ own }) => own?.kind === "cluster").map(({ name }) => name));
  const { decisions, isComplete } = groupIntoDecisions(singles, today, conflict, clusters, effort.combinations);
  const maxEvaluations = Math.min(effort.sets, Math.ceil(effort.serviceEvaluations / stack.members.length));
  const search = searchChangeSets(
    { decisions, conflict, evaluate: (changes) => evaluator.evaluate(changes) },
    [searched, ...(searched === stated ? [] : [stated]), ...listOtherGoals(searched, hasTargets).values()],
    {
      maxEvaluations,
      onProgress: (done) => progress(done, Math.max(done, maxEvaluations), undefined, "combinations evaluated"),
    },
  );
  const greedy = buyInOrderOfReturn(sortByReturn(singles, today), evaluator, conflict, searched);
  const outcomes = [...new Set([...search.outcomes, greedy])];
  const { best, closest, forTargets, goal, rivals }: ChosenChanges = half
    ? chooseWithRecovery(outcomes, stated, { variations, evaluator }, half)
    : { best: chooseBestSet(outcomes, stated), goal: stated, rivals: outcomes };
  const shown = best ?? closest ?? findClosestSet(outcomes, goal);
  // Only the choice with a recovery has found these.
  const found = unique([shown, forTargets?.set].flatMap((set) => set?.changes ?? [])).filter((change) =>
    singles.every((single) => single.change !== change),
  );
  const ranked = sortByReturn(
    [...singles, ...found.map((change) => ({ change, outcome: evaluator.evaluate([change])! }))],
    today,
  );
  const alternatives: [AlternativeKind, ChangeSetOutcome | undefined][] = [
    ["greedy", best && rivals.includes(greedy) && (budget !== undefined || hasTargets) ? greedy : undefined],
    ...[...listOtherGoals(goal, hasTargets)].map(([kind, other]): [AlternativeKind, ChangeSetOutcome | undefined] => [
      kind,
      kind === "cheapestWithoutBudget" && forTargets ? forTargets.set : chooseBestSet(rivals, other),
    ]),
  ];
  const distinct = alternatives.filter(
    ([kind, set]) =>
      set &&
      set !== shown &&
      set !== today &&
      !(best && kind === "cheapestWithoutBudget") &&
      !(kind === "leastDowntime" && set.unavailability > (1 - CLOSENESS) * shown.unavailability),
  );
  const planned = evaluator.estimate(shown.changes)!;
  const document = variations.toDocument(shown.changes);
  // A variation keeps today's environment unless the scope counts it, but the wider scopes depend on the changes too.
  const exported = addStackStandbys(
    { ...planned.query, scenario: parseExportedScenario(request, document) },
    request.survived,
  );
  const assessed = readStackEstimate({ ...planned.query, scenario: exported }, planned.estimate.diagram);
  // In the cluster scope, the user's own figures are taken as complete.
  const practices =
    scenario.environment.scope === "cluster" ? [] : listPracticesForProduction(request, document, exported);
  const explained = listUnusedStackPlanInputs(request, planned.query);
  const designs = request.hasRecovery ? [] : [() => document, () => request.document];
  const dropped = listDroppedPlanInputs(request.request, designs.values(), scenario, warnOfUnusedInputs(explained));
  const unused = [...explained, ...dropped.filter(({ field, wouldMiss }) => wouldMiss?.length || !half?.reads(field))];
  const denials = warnOfDeniedObjectives(
    planned.query,
    shown.targets.map(({ objective }) => objective),
  );
  const isFullyChecked = denials.length === 0 && unused.every(({ target, wouldMiss }) => !target && !wouldMiss?.length);
  const results = new ChangeSetResults(evaluator, isPriced, isFullyChecked);
  const assessment = best && assessed.assess(evaluator.infrastructureToday + best.cost);
  const hasRecoveryTarget = shown.targets.some(({ objective }) => objective === "rto" || objective === "rpo");
  const table = hasRecoveryTarget && tabulateStackFailures(planned.query, planned.estimate.whole.listFailures());
  const front = findParetoFront(
    outcomes,
    ({ cost }) => cost,
    ({ loss, unavailability }) => (isPriced ? loss : unavailability),
  );
  const isSimulated =
    shown.targets.some(({ objective }) => objective === "availability") &&
    planned.estimate.diagram.failures.some((failure) => failure.getSource().isSimulated);
  const plan: StackPlanResult = {
    formatVersion: "1.0",
    release: CURRENT_RELEASE,
    scenario: scenario.title,
    seed: scenario.seed,
    currency: scenario.prices.currency,
    asked: request.asked,
    minimizes,
    budget: budget ?? null,
    scope: scenario.environment.scope,
    assessment: assessment
      ? withUncheckedTargets(isFullyChecked ? assessment : withoutMetTargets(assessment), unused)
      : null,
    ...(table && { failureTable: isFullyChecked ? table : doubtFailureTable(table) }),
    ...(practices.length > 0 && { measures: { rows: practices, conclusion: null } }),
    today: results.detail(
      request.unprotected ? { ...today, targets: createStackEstimator()(request.unprotected).listTargets() } : today,
    ),
    recommendation: best
      ? {
          ...results.detail(best),
          scenario: withStatedPrices(document, request, variations, best.changes),
          purchases: listStackPurchases(request, variations, best.changes),
          wouldChangeIf: findStackBreakEvenPoints({
            request,
            evaluator,
            conflict,
            goal,
            outcomes: rivals,
            best,
          }).filter(
            // These would leave out the cost of the recovery.
            ({ input }) => !recovery || input !== "budget",
          ),
        }
      : null,
    closest: best ? null : results.detail(shown),
    alternatives: [...groupBy(distinct, ([, set]) => toKey(set!.changes)).values()].map((same) => ({
      ...results.summarize(same[0][1]!),
      is: same.map(([kind]) => kind),
    })),
    changes: ranked.map((single) => results.describeChange(single, best)),
    front: thinOut(front, MAX_FRONT_POINTS).map((set) => results.outline(set)),
    search: { isExhaustive: search.isExhaustive && isComplete, evaluated: outcomes.length },
    ...(isSimulated && { isSimulated }),
    ...listStackPlanCaveats(
      request,
      planned.query,
      singles.filter(({ change }) => shown.changes.includes(change)),
      skipped,
      unused,
      denials,
    ),
  };
  return {
    plan,
    shown,
    listEffects: () => evaluator.listEffects(shown),
    listLosses: () => ({ today: evaluator.estimate([])!.estimate.listLosses(), plan: planned.estimate.listLosses() }),
    ...(forTargets && { forTargets }),
  };
}

/** Lists the goals whose best sets a plan shows beside its recommendation. */
function listOtherGoals(goal: PlanGoal, hasTargets: boolean): Map<AlternativeKind, PlanGoal> {
  const goals = new Map<AlternativeKind, PlanGoal>();
  if (hasTargets) goals.set("cheapest", { ...goal, minimizes: "cost" });
  if (goal.budget === undefined) return goals;
  goals.set("leastDowntime", { ...goal, minimizes: "downtime" });
  if (goal.minimizes !== "downtime") goals.set("withoutBudget", { ...goal, budget: undefined });
  if (hasTargets) goals.set("cheapestWithoutBudget", { minimizes: "cost", budget: undefined, needsTargets: true });
  return goals;
}

/** Sets whose downtime or shortfall differs by less than this share are not worth showing side by side. */
const CLOSENESS = 0.02;

/** Among the affordable sets that come closest to the targets, returns today's stack or else the cheapest one. */
function findClosestSet(outcomes: readonly ChangeSetOutcome[], goal: PlanGoal): ChangeSetOutcome {
  const affordable = outcomes.filter((set) => isWithinBudget(set, goal));
  const { misses } = affordable.toSorted(compareForGoal(goal))[0]!;
  const close = affordable.filter((set) =>
    set.misses.every((miss, i) => miss <= Math.max(1, (misses[i] ?? 0) * (1 + CLOSENESS))),
  );
  return (
    close.find(({ changes }) => changes.length === 0) ??
    chooseBestSet(close, { ...goal, minimizes: "cost", needsTargets: false })!
  );
}
