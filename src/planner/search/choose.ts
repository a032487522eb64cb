import { memoize } from "../../kernel/memoize.js";
import { reportStep } from "../../kernel/tasks/workSteps.js";
import type { ProgressCallback } from "../../study/method/solverRunOptions.js";
import { formatBestCandidateProgress } from "../designs/candidateNames.js";
import { getCandidateBeforePractices } from "../designs/environment/candidateBeforePractices.js";
import type { ExcludedDesign } from "../designs/generateCandidates.js";
import { generateCandidates } from "../designs/generateCandidates.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import { findMotives } from "../designs/usefulChoices.js";
import type { CandidateEvaluator } from "../evaluation/candidateEvaluator.js";
import type { CandidateAssessment } from "../judgment/assessCandidate.js";
import { assessCandidate, conservativeTotalCost, listObjectivesMissedUpFront } from "../judgment/assessCandidate.js";
import { type DesignRisk, listUnacceptedRisks } from "../judgment/designRisks.js";
import { chooseCheapestPractices, totalCostLowerBound } from "../judgment/practiceVariants.js";
import { boundSiteLossCostIfTuned } from "../judgment/siteLossJudgment.js";
import { missesByDataThreats } from "../judgment/sureMisses.js";
import type { ParsedPlanRequest } from "../request/planRequest.js";
import { type PlanRequirements, withoutObjective } from "../request/planRequirements.js";
import { breakTie, computeTieMargin } from "./breakTie.js";
import type { CandidatesWithEvaluator } from "./candidateSet.js";
import { boundTotalCost } from "./candidateSet.js";
import { findNextNodeCountsToEvaluate } from "./refineNodeCounts.js";
import { clearlyMissesRto, clearlyMissesSiteRto } from "./screenByRto.js";
import { addBackupProtectionVariants, planRequestIfTuningAllowed, tuneCandidate } from "./tuneSettings.js";

/** The outcome of a search. */
export interface Choice {
  /** Null if no candidate is known to meet the requirements. */
  readonly chosen: CandidateAssessment | null;
  /** The clusters that it started with, and the sizes that it has added. */
  readonly considered: readonly PlanCandidate[];
  /** Lists those that neither their price nor their design ruled out. */
  listEvaluated(): PlanCandidate[];
}

/** Generates the candidates of a request, to be searched with all their sizes and settings. */
export function createDesignSpace(
  context: ParsedPlanRequest,
  evaluator: CandidateEvaluator,
): CandidatesWithEvaluator & { readonly unfit: readonly ExcludedDesign[] } {
  return {
    ...generateCandidates(context),
    evaluator,
    tuningContext: planRequestIfTuningAllowed(context),
    sizingContext: context,
  };
}

/**
 * Finds the candidate with the lowest total cost that meets the requirements, and has only the risks that they accept.
 * If none does, whatever the budget, its writes may wait for a distant site. It is a pure function of its arguments.
 */
export function choose(
  space: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  progress?: ProgressCallback,
): Choice {
  const choice = chooseWithRisks(space, requirements, [], progress);
  if (choice.chosen || !space.candidates.some((one) => listUnacceptedRisks(one, requirements).includes("sync-writes")))
    return choice;
  const isOnlyOverBudget =
    requirements.objectives.budget !== undefined &&
    chooseWithRisks(space, withoutObjective(requirements, "budget"), []).chosen !== null;
  return isOnlyOverBudget ? choice : chooseWithRisks(space, requirements, ["sync-writes"]);
}

/** Finds the cheapest feasible candidate that has no other risks than these, and those that the requirements accept. */
export function chooseWithRisks(
  space: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  risks: readonly DesignRisk[],
  progress?: ProgressCallback,
): Choice {
  reportStep();
  const { isPriced, limitsDowntime } = findMotives(requirements);
  const isAdmitted = (cluster: PlanCandidate): boolean =>
    space.isWanted?.(cluster) !== false &&
    (!cluster.isWide || isPriced || limitsDowntime) &&
    listUnacceptedRisks(cluster, requirements).every((risk) => risks.includes(risk));
  return branchAndBound(space, requirements, isAdmitted, progress);
}

/** Finds the cheapest feasible candidate that is admitted: first among the clusters, then among their other sizes, and then among their settings. */
function branchAndBound(
  space: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  isAdmitted: (cluster: PlanCandidate) => boolean,
  progress?: ProgressCallback,
): Choice {
  const { evaluator, sizingContext, tuningContext, isPlausible = () => true } = space;
  const assessed: CandidateAssessment[] = [];
  const total = memoize((assessment: CandidateAssessment) => conservativeTotalCost(assessment, requirements));
  let best: CandidateAssessment | undefined;
  const getLimit = () => (best ? total(best) + computeTieMargin(best, requirements) : Number.POSITIVE_INFINITY);
  const add = (assessment: CandidateAssessment) => {
    assessed.push(assessment);
    if (assessment.feasible && (!best || total(assessment) < total(best))) best = assessment;
  };

  const reached: PlanCandidate[] = [];
  const passesUpFront = (cluster: PlanCandidate): boolean =>
    !clearlyMissesSiteRto(cluster, requirements) &&
    listObjectivesMissedUpFront(cluster, requirements).length === 0 &&
    isPlausible(cluster);
  const mayQualify = (cluster: PlanCandidate): boolean =>
    !missesByDataThreats(cluster, requirements) && passesUpFront(cluster);

  function assessWhileCheaper(clusters: readonly PlanCandidate[]): void {
    const bound = memoize((cluster: PlanCandidate) => boundTotalCost(cluster, requirements));
    const pending = clusters.toSorted((a, b) => bound(a) - bound(b));
    for (const [i, cluster] of pending.entries()) {
      if (bound(cluster) > getLimit()) return;
      reached.push(cluster);
      if (!mayQualify(cluster)) continue;
      if (clearlyMissesRto(evaluator, cluster, requirements)) continue;
      progress?.(i, pending.length, () => (best ? formatBestCandidateProgress(best.candidate) : null));
      evaluator.measure(cluster, function* () {
        for (const next of pending.slice(i + 1)) if (bound(next) <= getLimit() && mayQualify(next)) yield next;
      });
      add(assessCandidate(evaluator, chooseCheapestPractices(evaluator, cluster, requirements), requirements));
    }
  }

  const considered: PlanCandidate[] = [];
  for (let more = space.candidates.filter(isAdmitted); more.length > 0; more = more.filter(isAdmitted)) {
    considered.push(...more);
    assessWhileCheaper(addBackupProtectionVariants({ ...space, candidates: more }, requirements).candidates);
    more = sizingContext
      ? findNextNodeCountsToEvaluate(
          sizingContext,
          considered,
          assessed.toSorted((a, b) => total(a) - total(b)),
          requirements,
        )
      : [];
  }
  const listEvaluated = () =>
    reached
      .filter((cluster) => passesUpFront(cluster) && !clearlyMissesRto(evaluator, cluster, requirements))
      .map(getCandidateBeforePractices);

  if (tuningContext) {
    const findFixedLoss = (cluster: PlanCandidate): number => boundSiteLossCostIfTuned(cluster, requirements);
    const bound = memoize((one: PlanCandidate) => totalCostLowerBound(one, requirements) + findFixedLoss(one));
    for (const cluster of considered.filter(({ untuned }) => !untuned).sort((a, b) => bound(a) - bound(b))) {
      if (bound(cluster) >= getLimit()) break;
      const tuned = isPlausible(cluster) && tuneCandidate(tuningContext, evaluator, cluster, requirements, getLimit());
      if (tuned) add(tuned);
    }
  }
  const tied = assessed.filter((assessment) => assessment.feasible && total(assessment) <= getLimit());
  return { chosen: tied.length > 0 ? breakTie(tied) : null, considered, listEvaluated };
}

/** Returns what `choose` chooses. */
export const findCheapestFeasible = (
  space: CandidatesWithEvaluator,
  requirements: PlanRequirements,
): CandidateAssessment | null => choose(space, requirements).chosen;

/**
 * Chooses what a plan recommends. If nothing is known to meet the requirements, the last resort is a design that lies at
 * a target and probably meets it; the returned requirements then accept that.
 */
export function recommend(
  space: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  progress?: ProgressCallback,
): Choice & { readonly requirements: PlanRequirements } {
  const strict = { ...requirements, acceptsCloseCall: false };
  const sure = { ...choose(space, strict, progress), requirements: strict };
  if (sure.chosen) return sure;
  const lenient = { ...requirements, acceptsCloseCall: true };
  const probable = { ...choose(space, lenient), requirements: lenient };
  return probable.chosen ? probable : sure;
}
