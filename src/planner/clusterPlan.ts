import type { InvalidInputResult } from "../input/diagnostics/inputProblem.js";
import { currentTaskPool } from "../kernel/tasks/taskPool.js";
import { describeDefaultCounts, reportDefaults } from "../results/assumptionSchemas.js";
import { CURRENT_RELEASE } from "../results/formatVersions.js";
import type { PlanResult } from "../results/planResultSchema.js";
import { AMBIGUOUS_INPUT_WARNING_CODE, listAmbiguousInputWarnings } from "../study/ambiguousInputWarnings.js";
import { listDefaultPricesOfDesign } from "../study/defaultPrices.js";
import type { ProgressCallback } from "../study/method/solverRunOptions.js";
import { explainDowntimePricing } from "../study/modelingAssumptionNotes.js";
import { warnOfSlowLinkInAll } from "../study/siteLoss/slowLinkWarning.js";
import {
  keepDoubtsOfMetTargets,
  warnOfUnusedInputs,
  withUncheckedTargets,
} from "../study/unusedInputs/findUnusedInputs.js";
import { listBillOfMaterials } from "./advice/billOfMaterials.js";
import { listUncoveredDisruptions } from "./advice/coverageGaps/uncoveredDisruptions.js";
import { comparePracticesWithHardware } from "./advice/environment/practicesVersusHardware.js";
import { listAddedHazards } from "./advice/explanation/addedHazards.js";
import { assessRecommendation } from "./advice/explanation/assessRecommendation.js";
import {
  buildCandidateResult,
  extractCandidateIdentity,
  isTiedWithRecommendation,
} from "./advice/explanation/candidateResult.js";
import { findCheaperWithRisk } from "./advice/explanation/cheaperWithRisk.js";
import { crossCheckBySimulation } from "./advice/explanation/crossCheck.js";
import { type DecidingFactor, findDecidingFactors } from "./advice/explanation/decidingFactors.js";
import { explainBackupProtection } from "./advice/explanation/explainBackupProtection.js";
import { explainRecommendation } from "./advice/explanation/explainRecommendation.js";
import { explainDataSafeguardAssumptions } from "./advice/explanation/explainSafeguards.js";
import { describeNearMiss, findNearMiss } from "./advice/explanation/nearMiss.js";
import { listOperationalPrerequisites } from "./advice/explanation/operationalPrerequisites.js";
import {
  describeNodeCountSearchLimit,
  listPlanCaveats,
  listPrunedCandidateNotes,
  listSensitivityNotes,
  summarizeSearch,
} from "./advice/explanation/planCaveats.js";
import { findUnfencedAlternative } from "./advice/explanation/unfencedAlternative.js";
import { warnOfUnpricedLicense } from "./advice/explanation/unpricedLicense.js";
import {
  doubtComparedOptions,
  listUnusedPlanInputs,
  selectDistinctDesigns,
} from "./advice/explanation/unusedPlanInputs.js";
import { describeWriteLatency } from "./advice/explanation/writeLatency.js";
import { compareOptions } from "./advice/options/compareOptions.js";
import { buildOfferedOptionDetails, selectOfferedOptions } from "./advice/options/selectOfferedOptions.js";
import { selectShortlist } from "./advice/options/selectShortlist.js";
import { scheduleNodePurchases } from "./advice/purchaseSchedule.js";
import { describeRecommendedRecovery } from "./advice/recovery/recommendedRecovery.js";
import { assessRobustness } from "./advice/sensitivity/assumptions/assessRobustness.js";
import { listCandidateDefaults } from "./advice/sensitivity/assumptions/candidateDefaults.js";
import { findBreakEvenPoints } from "./advice/sensitivity/breakEvenPoints.js";
import {
  analyzeClusterAloneSensitivity,
  downtimeSensitivityTask,
} from "./advice/sensitivity/clusterAloneSensitivity.js";
import { explainInfeasibility } from "./advice/sensitivity/explainInfeasibility.js";
import { findConstraintRelaxations } from "./advice/sensitivity/relaxConstraints.js";
import { formatBestCandidateProgress } from "./designs/candidateNames.js";
import { listPracticesForProduction } from "./designs/environment/practicesForProduction.js";
import {
  listExternalOutageAssumptions,
  listExternalOutageNotes,
  summarizeHostingEnvironment,
} from "./designs/environment/reportHostingEnvironment.js";
import { exportCandidateScenario, parseExportedScenario } from "./designs/exportScenario.js";
import { findClosestExcludedDesign } from "./designs/generateCandidates.js";
import { findJobCheckpointSchedule } from "./designs/jobCheckpointSchedule.js";
import type { PlanCandidate } from "./designs/planCandidate.js";
import type { CandidateEvaluator } from "./evaluation/candidateEvaluator.js";
import { meanOrUpperBound } from "./evaluation/candidateEvaluator.js";
import { assessCandidate, type CandidateAssessment } from "./judgment/assessCandidate.js";
import { describeCloseCall } from "./judgment/closeCall.js";
import { listDroppedPlanInputs } from "./request/droppedRequestValues.js";
import { getPlanScope } from "./request/environment/assumedHostingEnvironment.js";
import type { ParsedPlanRequest, PlanRequest } from "./request/planRequest.js";
import type { PlanRequirements } from "./request/planRequirements.js";
import { applyCheapestPracticesToEach, type CandidatesWithEvaluator, rankByTotalCost } from "./search/candidateSet.js";
import type { Choice } from "./search/choose.js";
import { recommend } from "./search/choose.js";
import { countOwnedServers } from "./search/currentDeployment.js";
import type { PlanProblem } from "./search/planProblem.js";
import { createPlanProblem } from "./search/planProblem.js";

/** The outcome of the search, before it is explained. */
type SearchOutcome = PlanProblem & Choice;

/**
 * Chooses what to buy for a scenario's `needs:`: the candidate with the lowest total cost (infrastructure, plus downtime
 * and data loss where they are priced) that meets every objective and the budget. Returns all problems instead if the
 * input is invalid.
 * @param progress receives the number of candidates assessed so far.
 * @param evaluator may have the figures of earlier plans.
 */
export function chooseRecommendation(
  request: PlanRequest,
  progress?: ProgressCallback,
  evaluator?: CandidateEvaluator,
): SearchOutcome | InvalidInputResult {
  const problem = createPlanProblem(request, evaluator);
  return "problems" in problem ? problem : { ...problem, ...recommend(problem.space, problem.requirements, progress) };
}

/**
 * Builds the plan from the outcome of its search: why the choice won, why the others lost, and what would change it. If
 * nothing is feasible, it names the obstacle and the requirements to relax.
 */
export function explainPlan(outcome: SearchOutcome, progress: ProgressCallback = () => {}): PlanResult {
  const { context, requirements, current, considered, rejected, space, chosen } = outcome;
  const { evaluator } = space;
  const nearMiss = chosen && findNearMiss(space, chosen, requirements);
  const candidateSet = selectShortlist(outcome, nearMiss);
  const assess = (candidate: PlanCandidate) =>
    candidate.id === chosen?.candidate.id ? chosen : assessCandidate(evaluator, candidate, requirements);
  const assessments = [...rankByTotalCost(candidateSet, requirements)].map(assess);
  // It has won any tie, so it comes before the other feasible candidates.
  const firstFeasible = assessments.findIndex(({ feasible }) => feasible);
  if (chosen) assessments.splice(firstFeasible, 0, ...assessments.splice(assessments.indexOf(chosen), 1));
  const skipped = considered.filter((cluster) => !candidateSet.candidates.includes(cluster)).length;
  const infeasibility = chosen
    ? null
    : explainInfeasibility(
        candidateSet,
        requirements,
        findConstraintRelaxations(context, evaluator, requirements),
        findClosestExcludedDesign(context, rejected),
      );
  const obstacle = infeasibility && {
    ...infeasibility.report,
    ...findUnfencedAlternative(context, evaluator, rejected, requirements),
    searchEnd: describeNodeCountSearchLimit(context, considered),
  };
  const options = selectOfferedOptions({
    candidateSet,
    requirements,
    recommended: chosen?.candidate,
    closestInBudget: infeasibility?.closestInBudget ?? [],
    today: current,
  });
  const others = assessments.filter((assessment) => assessment !== chosen);
  const onProgress = (done: number, total: number) =>
    progress(
      done,
      total,
      () => chosen && formatBestCandidateProgress(chosen.candidate),
      "finding what would change the recommendation",
    );
  const factors = chosen ? findDecidingFactors(candidateSet, chosen, requirements) : [];
  const cheaperWithRisk = chosen && findCheaperWithRisk(space, chosen, requirements);
  const writeLatency = chosen && describeWriteLatency(context, chosen.candidate);
  const recommendation = chosen && {
    ...buildRecommendation(context, candidateSet, requirements, chosen, others, factors, nearMiss, onProgress),
    ...(cheaperWithRisk && { cheaperWithRisk }),
    ...(writeLatency && { writeLatency }),
    disasterRecovery: describeRecommendedRecovery({
      context,
      space: { ...space, candidates: considered },
      requirements,
      chosen: chosen.candidate,
    }),
  };
  const closest = assessments.find(({ candidate }) => candidate.id === obstacle?.relaxations[0]?.to) ?? nearMiss;
  const mentioned = [
    ...factors.flatMap(({ rival }) => rival ?? []),
    ...options.keys(),
    ...(closest ? [closest.candidate] : []),
  ];
  const comparison = compareOptions({ candidateSet, requirements, considered, assessments, chosen, mentioned });
  const displayed = new Set(comparison.rows.map(({ id }) => id));
  const summarize = (assessment: CandidateAssessment) =>
    buildCandidateResult(candidateSet, assessment, chosen, requirements, displayed.has(assessment.candidate.id));
  const results = new Map(assessments.map((assessment) => [assessment.candidate, summarize(assessment)]));
  const losesData = [...results.values()].some(({ dataLossCost }) => dataLossCost);
  const explained = listUnusedPlanInputs(context, considered, losesData);
  const subject = chosen?.candidate ?? considered[0];
  const defaults = reportDefaults([
    ...(context.idlePrice ? [context.idlePrice] : []),
    ...(chosen ? listCandidateDefaults(context, chosen.candidate) : context.base.assumptions),
    ...(subject ? listExternalOutageAssumptions(context, subject) : []),
    ...(subject ? listDefaultPricesOfDesign(subject.scenario, subject.design) : []),
  ]);
  const exported = recommendation && parseExportedScenario(context, recommendation.scenario);
  const assessment = chosen && assessRecommendation(candidateSet.evaluator, chosen, requirements, exported!);
  const dropped = listDroppedPlanInputs(
    context.request,
    selectDistinctDesigns([...results.keys(), ...options.keys(), ...considered], subject).map(
      (candidate) => () => exportCandidateScenario(context, candidate),
    ),
    subject?.scenario ?? context.base,
    [...warnOfUnusedInputs(explained), ...(recommendation?.warnings ?? [])],
  );
  const unused = [...explained, ...keepDoubtsOfMetTargets(dropped, assessment)];
  const practices = exported ? listPracticesForProduction(context, recommendation.scenario, exported) : [];
  const measures =
    chosen && comparePracticesWithHardware(context, candidateSet, considered, chosen.candidate, practices);
  const notCovered = chosen
    ? listUncoveredDisruptions({ context, requirements, evaluator, chosen: chosen.candidate })
    : [];
  const hazards = listAddedHazards(context);
  const backupProtection = subject && explainBackupProtection(context, subject, requirements, chosen !== null);

  return {
    formatVersion: "1.0",
    release: CURRENT_RELEASE,
    scenario: context.base.title,
    seed: context.base.seed,
    currency: context.base.prices.currency,
    services: context.services,
    asked: context.document,
    scope: getPlanScope(context),
    assessment: assessment && withUncheckedTargets(assessment, unused),
    recommendation: recommendation && {
      ...recommendation,
      warnings: recommendation.warnings.filter((warning) => dropped.every(({ field }) => field !== warning.field)),
    },
    ...(subject && { environment: summarizeHostingEnvironment(context, subject, chosen !== null) }),
    ...(measures && { measures }),
    ...(backupProtection && { backupProtection }),
    ...(notCovered.length > 0 && { notCovered }),
    ...(hazards.length > 0 && { hazards }),
    options: [...options].map(([candidate, kinds]) => ({
      ...(results.get(candidate) ?? summarize(assess(candidate))),
      ...buildOfferedOptionDetails(candidateSet.evaluator, candidate, requirements, current),
      is: kinds,
    })),
    comparison: doubtComparedOptions(comparison, unused),
    todayUnfit: current?.reason ?? null,
    obstacle,
    candidates: [...results.values()],
    search: summarizeSearch(considered.length, skipped, assessments),
    pareto: findParetoFront({
      ...candidateSet,
      candidates: applyCheapestPracticesToEach(candidateSet, requirements),
    }),
    unfit: rejected.map(({ architecture, why }) => ({ architecture, why })),
    warnings: [
      ...warnOfUnusedInputs(unused),
      ...warnOfUnpricedLicense(context, candidateSet.candidates),
      ...warnOfSlowLinkInAll(context.base, candidateSet.candidates),
    ],
    notes: [
      ...listPrunedCandidateNotes(skipped),
      ...listSensitivityNotes(recommendation),
      ...listPlanCaveats(context, assessments),
      ...(subject ? listExternalOutageNotes(subject) : []),
      ...(chosen
        ? explainDowntimePricing(chosen.candidate.scenario, chosen.candidate.design.model, chosen.metrics.modelMetrics)
        : []),
      ...(chosen ? explainDataSafeguardAssumptions(chosen.candidate) : []),
    ],
    assumed: describeDefaultCounts(defaults.defaultCounts),
    ...defaults,
  };
}

/**
 * Builds the recommendation with its reasons, bill of materials and break-even points.
 * @param onProgress called before each kind of break-even search.
 */
function buildRecommendation(
  context: ParsedPlanRequest,
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  chosen: CandidateAssessment,
  others: readonly CandidateAssessment[],
  factors: readonly DecidingFactor[],
  nearMiss: CandidateAssessment | null,
  onProgress: (done: number, total: number) => void,
): NonNullable<PlanResult["recommendation"]> {
  const { candidate, metrics } = chosen;
  const sensitivity = currentTaskPool.submit(downtimeSensitivityTask(candidate.design));
  const because = factors.map(({ decides, instead, text }) => ({ decides, instead, text }));
  const variesModel = !candidateSet.isShortlist;

  const wouldChangeIf = findBreakEvenPoints(candidateSet, chosen, requirements, variesModel, onProgress);
  const insight = sensitivity.result();
  const { robustness, measureFor } = assessRobustness(
    context,
    candidateSet.evaluator,
    requirements,
    chosen,
    others,
    nearMiss,
  );
  const crossCheck = context.needs.thorough
    ? crossCheckBySimulation(candidateSet.evaluator, candidate, requirements)
    : undefined;
  const closeCall = describeCloseCall(metrics, chosen.byObjective.rto, requirements.objectives);
  return {
    candidate: extractCandidateIdentity(candidate),
    scenario: exportCandidateScenario(context, candidate),
    takesForGranted: [
      ...listOperationalPrerequisites(context, candidate),
      ...(context.idlePrice ? [`Downtime costs ${context.idlePrice.value}, the price of the idle nodes.`] : []),
    ],
    safeguards: candidate.safeguards,
    purchases: listBillOfMaterials(candidate, countOwnedServers(context)),
    growing: scheduleNodePurchases(context, candidate, requirements),
    strategy: candidate.strategy,
    checkpointEvery: findJobCheckpointSchedule(candidate)?.every ?? null,
    reasons: explainRecommendation(candidateSet, chosen, others, because, requirements),
    because,
    warnings: [
      ...listAmbiguousInputWarnings(context.base),
      ...context.assumed.map(({ warning }) => warning),
      ...metrics.warnings.filter(({ code }) => code !== AMBIGUOUS_INPUT_WARNING_CODE),
    ],
    wouldChangeIf,
    robustness,
    ...(nearMiss && {
      nearMiss: describeNearMiss(candidateSet, nearMiss, chosen, requirements, measureFor(nearMiss.candidate)),
    }),
    ...(crossCheck && { crossCheck }),
    ...(insight ? { insight } : { insight: analyzeClusterAloneSensitivity(candidate), insightCovers: "cluster" }),
    ...(closeCall && { closeCall }),
    ties: others
      .filter((other) => other.feasible && isTiedWithRecommendation(candidateSet, chosen, other, requirements))
      .map((assessment) => assessment.candidate.id),
  };
}

/** Returns the ids of the candidates on the Pareto front of infrastructure cost and downtime, cheapest first. */
function findParetoFront({ candidates, evaluator }: CandidatesWithEvaluator): string[] {
  const points = candidates.map((candidate) => ({
    id: candidate.id,
    cost: candidate.infrastructure,
    down: meanOrUpperBound(evaluator.measure(candidate).unavailability),
  }));
  points.sort((a, b) => a.cost - b.cost || a.down - b.down);
  const front = points.filter(({ down }, i) => points.slice(0, i).every((cheaper) => down < cheaper.down));
  return front.map(({ id }) => id);
}
