import type { InvalidInputResult } from "../input/diagnostics/inputProblem.js";
import { memoize } from "../kernel/memoize.js";
import { currentTaskPool } from "../kernel/tasks/taskPool.js";
import { readTargetsFromOtherSections } from "../objectives/registry.js";
import { describeDefaultCounts, reportDefaults } from "../results/assumptionSchemas.js";
import { CURRENT_RELEASE } from "../results/formatVersions.js";
import type { PlanResult, ShortlistingStatistics } from "../results/planResultSchema.js";
import { findFirstNonzeroCostRate } from "../scenario/prices/escalatingDowntimeCost.js";
import { AMBIGUOUS_INPUT_WARNING_CODE, listAmbiguousInputWarnings } from "../study/ambiguousInputWarnings.js";
import { listDefaultPricesOfDesign } from "../study/defaultPrices.js";
import type { ProgressCallback } from "../study/method/solverRunOptions.js";
import { explainDowntimePricing } from "../study/modelingAssumptionNotes.js";
import { warnOfUnusedInputs, withUncheckedTargets } from "../study/unusedInputs/findUnusedInputs.js";
import { formatBestCandidateProgress } from "./candidates/candidateNames.js";
import {
  addCurrentDeploymentCandidates,
  type CurrentDeployment,
  countOwnedServers,
  resolveCurrentDeployment,
} from "./candidates/currentDeployment.js";
import {
  type ExcludedDesign,
  findClosestExcludedDesign,
  generateCandidates,
  type PlanCandidate,
} from "./candidates/generateCandidates.js";
import { pruneExpensiveCandidates } from "./candidates/pruneExpensive.js";
import {
  applyCheapestPracticesToEach,
  type CandidatesWithEvaluator,
  estimateCandidateCost,
  estimateTotalAnnualCost,
  findCheapestFeasible,
  rankByTotalCost,
} from "./candidates/recommendationSearch.js";
import { findNextNodeCountsToEvaluate } from "./candidates/refineNodeCounts.js";
import { selectWideCandidates } from "./candidates/wideCandidates.js";
import { listUncoveredDisruptions } from "./coverageGaps/uncoveredDisruptions.js";
import {
  chooseExternalOutageSources,
  getPlanScope,
  rejectRtoRpoOnExternalOutages,
} from "./environment/assumedHostingEnvironment.js";
import { getCandidateBeforePractices } from "./environment/candidateBeforePractices.js";
import { listPracticesForProduction } from "./environment/practicesForProduction.js";
import { comparePracticesWithHardware } from "./environment/practicesVersusHardware.js";
import {
  listExternalOutageAssumptions,
  listExternalOutageNotes,
  summarizeHostingEnvironment,
} from "./environment/reportHostingEnvironment.js";
import {
  assessCandidate,
  type CandidateAssessment,
  type PlanRequirements,
  withoutObjective,
} from "./evaluation/assessCandidate.js";
import { createCandidateEvaluator, meanOrUpperBound } from "./evaluation/candidateEvaluator.js";
import { downtimeSensitivityTask } from "./evaluation/candidateSolver.js";
import { describeCloseCall } from "./evaluation/closeCall.js";
import { findJobCheckpointSchedule } from "./evaluation/jobCheckpointSchedule.js";
import { listAddedHazards } from "./explanation/addedHazards.js";
import { assessRecommendation } from "./explanation/assessRecommendation.js";
import {
  buildCandidateResult,
  extractCandidateIdentity,
  isTiedWithRecommendation,
} from "./explanation/candidateResult.js";
import { type DecidingFactor, findDecidingFactors } from "./explanation/decidingFactors.js";
import { explainBackupProtection } from "./explanation/explainBackupProtection.js";
import { explainRecommendation } from "./explanation/explainRecommendation.js";
import { listOperationalPrerequisites } from "./explanation/operationalPrerequisites.js";
import {
  describeNodeCountSearchLimit,
  listPlanCaveats,
  listPrunedCandidateNotes,
  listSensitivityNotes,
  listShortlistNotes,
} from "./explanation/planCaveats.js";
import { listUnusedPlanInputs } from "./explanation/unusedPlanInputs.js";
import { compareOptions } from "./options/compareOptions.js";
import {
  buildOfferedOptionDetails,
  selectOfferedOptions,
  sortByMigrationStepCount,
} from "./options/selectOfferedOptions.js";
import {
  checkDemandWithinPlanLimits,
  type ParsedPlanRequest,
  type PlanRequest,
  parsePlanRequest,
} from "./planRequest.js";
import { listBillOfMaterials } from "./purchase/billOfMaterials.js";
import { exportCandidateScenario, parseExportedScenario } from "./purchase/exportScenario.js";
import { scheduleNodePurchases } from "./purchase/purchaseSchedule.js";
import { explainDataSafeguardAssumptions } from "./safeguards/explainSafeguards.js";
import { findUnfencedAlternative } from "./safeguards/unfencedAlternative.js";
import { refineContenders } from "./selection/refineContenders.js";
import { readmitEliminatedKinds, shortlistCandidates } from "./selection/shortlist.js";
import { assessRobustness } from "./sensitivity/assumptions/assessRobustness.js";
import { listCandidateDefaults } from "./sensitivity/assumptions/candidateDefaults.js";
import { findBreakEvenPoints } from "./sensitivity/breakEvenPoints.js";
import { analyzeClusterAloneSensitivity } from "./sensitivity/clusterAloneSensitivity.js";
import { explainInfeasibility } from "./sensitivity/explainInfeasibility.js";
import { findConstraintRelaxations } from "./sensitivity/relaxConstraints.js";
import {
  addBackupProtectionVariants,
  findBestTunedCandidate,
  planRequestIfTuningAllowed,
} from "./settings/tuneSettings.js";
import { defaultDowntimeCostToNodePrice } from "./trainingJobDowntimeCost.js";

/**
 * Recommends what to buy for a scenario's `needs:`: the candidate with the lowest total cost (infrastructure, plus
 * downtime and data loss where they are priced) that meets every objective and the budget. The result explains why it
 * won, why the others lost, and what would change the recommendation. If nothing is feasible, it names the obstacle and
 * the requirements to relax. Returns all problems instead if the input is invalid.
 * @param progress receives the number of candidates assessed so far.
 */
export function createPlan(
  request: PlanRequest,
  progress: ProgressCallback = () => {},
): PlanResult | InvalidInputResult {
  const outcome = chooseRecommendation(request, progress);
  return "problems" in outcome ? outcome : explainPlan(outcome, progress);
}

/** Builds the plan from the outcome of its search. */
export function explainPlan(outcome: SearchOutcome, progress: ProgressCallback = () => {}): PlanResult {
  const { context, requirements, current, considered, rejected, search, evaluated, prunedCount, untuned, chosen } =
    outcome;
  const isTuned = chosen?.candidate.untuned !== undefined && !untuned.includes(chosen);
  const extra = isTuned ? [chosen] : chosen ? [] : findCheapestOverBudget(evaluated, considered, requirements);
  const candidateSet = {
    ...evaluated,
    candidates: [...evaluated.candidates, ...extra.map(({ candidate }) => getCandidateBeforePractices(candidate))],
  };
  const assessed = extra.length > 0 ? sortByTotalCost(candidateSet, requirements, [...untuned, ...extra]) : untuned;
  const infeasibility = chosen
    ? null
    : explainInfeasibility(
        candidateSet,
        requirements,
        findConstraintRelaxations(context, considered, candidateSet, requirements),
        findClosestExcludedDesign(context, rejected),
      );
  const obstacle = infeasibility && {
    ...infeasibility.report,
    ...findUnfencedAlternative(context, rejected, requirements),
    searchEnd: describeNodeCountSearchLimit(context, considered),
  };
  const options = selectOfferedOptions({
    candidateSet,
    requirements,
    recommended: chosen?.candidate,
    closestInBudget: infeasibility?.closestInBudget ?? [],
    today: current,
  });
  const assessThoroughly = (candidate: PlanCandidate) =>
    assessCandidate(candidateSet.evaluator, candidate, requirements, "thorough");
  const assessments = assessed.map((assessment) =>
    assessment !== chosen && options.has(assessment.candidate) ? assessThoroughly(assessment.candidate) : assessment,
  );
  const others = assessments.filter((assessment) => assessment !== chosen);
  const onProgress = (done: number, total: number) =>
    progress(
      done,
      total,
      () => chosen && formatBestCandidateProgress(chosen.candidate),
      "finding what would change the recommendation",
    );
  const factors = chosen ? findDecidingFactors(candidateSet, chosen, requirements) : [];
  const recommendation =
    chosen && buildRecommendation(context, candidateSet, requirements, chosen, others, factors, onProgress);
  const summarize = (assessment: CandidateAssessment) =>
    buildCandidateResult(candidateSet, assessment, chosen, requirements);
  const results = new Map(assessments.map((assessment) => [assessment.candidate, summarize(assessment)]));
  const losesData = [...results.values()].some(({ dataLossCost }) => dataLossCost);
  const unused = listUnusedPlanInputs(context, considered, losesData);
  const subject = chosen?.candidate ?? considered[0];
  const defaults = reportDefaults([
    ...(context.idlePrice ? [context.idlePrice] : []),
    ...(chosen ? listCandidateDefaults(context, chosen.candidate) : context.base.assumptions),
    ...(subject ? listExternalOutageAssumptions(context, subject) : []),
    ...(subject ? listDefaultPricesOfDesign(subject.scenario, subject.design) : []),
  ]);
  const exported = recommendation && parseExportedScenario(context, recommendation.scenario);
  const practices = exported ? listPracticesForProduction(context, recommendation.scenario, exported) : [];
  const measures =
    chosen && comparePracticesWithHardware(context, candidateSet, considered, chosen.candidate, practices);
  const notCovered = chosen ? listUncoveredDisruptions(context, requirements, chosen.candidate) : [];
  const hazards = listAddedHazards(context, considered);
  const backupProtection = subject && explainBackupProtection(context, subject, requirements, chosen !== null);
  const closest = assessments.find(({ candidate }) => candidate.id === obstacle?.relaxations[0]?.to)?.candidate;
  const mentioned = [...factors.flatMap(({ rival }) => rival ?? []), ...options.keys(), ...(closest ? [closest] : [])];
  return {
    formatVersion: "1.0",
    release: CURRENT_RELEASE,
    scenario: context.base.title,
    seed: context.base.seed,
    currency: context.base.prices.currency,
    services: context.services,
    asked: context.document,
    scope: getPlanScope(context),
    assessment:
      chosen &&
      withUncheckedTargets(assessRecommendation(candidateSet.evaluator, chosen, requirements, exported!), unused),
    recommendation,
    ...(subject && { environment: summarizeHostingEnvironment(context, subject, chosen !== null) }),
    ...(measures && { measures }),
    ...(backupProtection && { backupProtection }),
    ...(notCovered.length > 0 && { notCovered }),
    ...(hazards.length > 0 && { hazards }),
    options: [...options].map(([candidate, kinds]) => ({
      ...(results.get(candidate) ?? summarize(assessThoroughly(candidate))),
      ...buildOfferedOptionDetails(candidateSet.evaluator, candidate, requirements, current),
      is: kinds,
    })),
    comparison: compareOptions({ candidateSet, requirements, considered, assessments, chosen, mentioned }),
    todayUnfit: current?.reason ?? null,
    obstacle,
    candidates: [...results.values()],
    search: search && { ...search, excluded: search.excluded + prunedCount },
    pareto: findParetoFront({
      ...candidateSet,
      candidates: applyCheapestPracticesToEach(candidateSet, requirements),
    }),
    unfit: rejected.map(({ architecture, why }) => ({ architecture, why })),
    warnings: warnOfUnusedInputs(unused),
    notes: [
      ...listShortlistNotes(search),
      ...listPrunedCandidateNotes(prunedCount),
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

/** The outcome of the search, before it is explained. */
interface SearchOutcome {
  readonly context: ParsedPlanRequest;
  readonly requirements: PlanRequirements;
  readonly current: CurrentDeployment | null;
  /** Every candidate that was considered; `rejected` lists the designs that were not. */
  readonly considered: readonly PlanCandidate[];
  readonly rejected: readonly ExcludedDesign[];
  readonly search: ShortlistingStatistics | null;
  /** The candidates that were evaluated in full; `prunedCount` more were skipped on price alone. */
  readonly evaluated: CandidatesWithEvaluator;
  readonly prunedCount: number;
  /** Assessments of the evaluated candidates, with no tuning but backup protection, lowest total cost first. */
  readonly untuned: readonly CandidateAssessment[];
  /** Null if nothing meets the requirements. */
  readonly chosen: CandidateAssessment | null;
}

/**
 * Chooses the candidate to recommend. The choice is repeated with more cluster sizes while these could be better, and
 * with simulated metrics whenever a simulation contradicts the approximate Markov solution behind it.
 */
export function chooseRecommendation(
  request: PlanRequest,
  progress: ProgressCallback = () => {},
): SearchOutcome | InvalidInputResult {
  const parsed = parsePlanRequest(request);
  if ("problems" in parsed) return parsed;
  const tooLarge = checkDemandWithinPlanLimits(parsed);
  if (tooLarge) return { problems: [parsed.problemAt(tooLarge)] };
  const withPrice = defaultDowntimeCostToNodePrice(parsed);
  if ("problems" in withPrice) return withPrice;
  const context = { ...chooseExternalOutageSources(withPrice), spreadsWide: true };
  const uncoverable = rejectRtoRpoOnExternalOutages(context);
  if (uncoverable) return { problems: [context.problemAt(uncoverable)] };
  let requirements = extractPlanRequirements(context);
  const current = resolveCurrentDeployment(context, requirements);
  if (current && "problem" in current) return { problems: [current.problem] };
  const { candidates: generated, unfit: rejected } = generateCandidates(context);
  const evaluatorAt = memoize((level: number | undefined) => createCandidateEvaluator(level));
  // The best option for a budget, or the smallest change, may be any of the more expensive candidates.
  const takesAll = requirements.objectives.budget !== undefined || context.needs.thorough;
  const keepsAll = current !== null || takesAll;
  const near = generated.filter(({ isWide }) => takesAll || !isWide);
  const first = current ? addCurrentDeploymentCandidates(near, current) : near;
  let shortlisted = shortlistCandidates(
    first,
    requirements,
    progress,
    current ? sortByMigrationStepCount(current, first) : [],
  );
  for (let considered = first; ; ) {
    const { candidates, search, level } = shortlisted;
    const listed: CandidatesWithEvaluator = {
      candidates,
      evaluator: evaluatorAt(level),
      isShortlist:
        search !== null || generated.some((candidate) => candidate.isWide && !considered.includes(candidate)),
      tuningContext: planRequestIfTuningAllowed(context),
    };
    const pruned = keepsAll ? listed : pruneExpensiveCandidates(listed, requirements, progress);
    const plain = assessAll(pruned, requirements, progress);
    const untried = [
      ...findNextNodeCountsToEvaluate(context, considered, plain, requirements),
      ...generated.filter((candidate) => !considered.includes(candidate) && candidate.isWide),
    ];
    const extra = [...untried.filter(({ isWide }) => !isWide), ...selectWideCandidates(untried, plain, requirements)];
    if (extra.length > 0) {
      considered = [...considered, ...extra];
      shortlisted = {
        ...shortlisted,
        candidates: [...candidates, ...extra],
        search: search && { ...search, candidates: considered.length },
      };
      continue;
    }
    const evaluated = addBackupProtectionVariants(pruned, requirements);
    const untuned = evaluated === pruned ? plain : assessAll(evaluated, requirements, progress);
    const chosen = findBestTunedCandidate(evaluated, requirements, untuned.find(({ feasible }) => feasible) ?? null);
    if (chosen && listed.evaluator.crossCheck(chosen.candidate)) continue;
    if (chosen && refineContenders(listed.evaluator, chosen, untuned, requirements)) continue;
    // A candidate that was refined to decide a target may since have changed its place in the order of cost.
    if (untuned.some(({ candidate, metrics }) => metrics !== listed.evaluator.measure(candidate))) continue;
    const extended = !chosen && readmitEliminatedKinds(shortlisted, considered, requirements);
    if (extended) {
      shortlisted = extended;
      continue;
    }
    const lastResort = { ...requirements, acceptsCloseCall: true };
    const isCloseCall = ({ candidate, unclear }: CandidateAssessment) =>
      unclear && assessCandidate(listed.evaluator, candidate, lastResort, "thorough").feasible;
    if (!chosen && !requirements.acceptsCloseCall && untuned.some(isCloseCall)) {
      requirements = lastResort;
      continue;
    }
    const prunedCount = candidates.length - pruned.candidates.length + untried.length;
    return { context, requirements, current, considered, rejected, search, evaluated, prunedCount, untuned, chosen };
  }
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
  onProgress: (done: number, total: number) => void,
): NonNullable<PlanResult["recommendation"]> {
  const { candidate, metrics } = chosen;
  const sensitivity = currentTaskPool.submit(downtimeSensitivityTask(candidate.design));
  const because = factors.map(({ decides, instead, text }) => ({ decides, instead, text }));
  const variesModel = !candidateSet.isShortlist;
  // A break-even lies at the end of a confidence interval, so its search would refine every candidate to the utmost.
  const asMeasured = { ...candidateSet, evaluator: { ...candidateSet.evaluator, refine: () => false } };
  const wouldChangeIf = findBreakEvenPoints(asMeasured, chosen, others, requirements, variesModel, onProgress);
  const insight = sensitivity.result();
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
      ...metrics.warnings.filter(({ code }) => code !== AMBIGUOUS_INPUT_WARNING_CODE),
    ],
    wouldChangeIf,
    robustness: assessRobustness(context, candidateSet.evaluator, requirements, chosen, others),
    ...(insight ? { insight } : { insight: analyzeClusterAloneSensitivity(candidate), insightCovers: "cluster" }),
    ...(closeCall && { closeCall }),
    ties: others
      .filter((other) => other.feasible && isTiedWithRecommendation(candidateSet, chosen, other, requirements))
      .map((assessment) => assessment.candidate.id),
  };
}

/**
 * For an infeasible plan whose budget kept most candidates out of the race, finds the cheapest one that meets all other
 * requirements, so that the plan can report the budget needed.
 */
function findCheapestOverBudget(
  candidateSet: CandidatesWithEvaluator,
  considered: readonly PlanCandidate[],
  requirements: PlanRequirements,
): CandidateAssessment[] {
  if (!candidateSet.isShortlist || requirements.objectives.budget === undefined) return [];
  const relaxed = withoutObjective(requirements, "budget");
  const { candidates, level } = shortlistCandidates(considered, relaxed, () => {});
  const found = findCheapestFeasible(
    { ...candidateSet, candidates, evaluator: createCandidateEvaluator(level) },
    relaxed,
    "thorough",
  )?.candidate;
  return found && !candidateSet.candidates.includes(getCandidateBeforePractices(found))
    ? [assessCandidate(candidateSet.evaluator, found, requirements, "thorough")]
    : [];
}

/** Extracts the objectives and prices against which candidates are assessed. */
export function extractPlanRequirements(context: ParsedPlanRequest): PlanRequirements {
  const { base, needs } = context;
  return {
    objectives: { ...base.objectives, ...readTargetsFromOtherSections({ needs, spec: base.spec }) },
    downtimeCost: base.downtimeCost ? findFirstNonzeroCostRate(base.downtimeCost) : 0,
    slaCredit: base.slaCredit !== undefined,
    dataLossCost: needs.dataLossCost?.perSecond ?? base.dataLossCost,
  };
}

/**
 * Assesses every candidate, lowest total cost first. One that is significantly more expensive than the first feasible
 * candidate gets only a quick assessment, unless it is the same cluster under another repair contract.
 */
function assessAll(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  progress: ProgressCallback,
): CandidateAssessment[] {
  let bound = Number.POSITIVE_INFINITY;
  let best: PlanCandidate | null = null;
  return [...rankByTotalCost(candidateSet, requirements)].map((candidate, i) => {
    progress(i, candidateSet.candidates.length, () => best && formatBestCandidateProgress(best));
    const { total } = estimateCandidateCost(candidateSet, candidate, requirements);
    const effort = total.low <= bound || isSameCluster(candidate, best) ? "thorough" : "short";
    const assessment = assessCandidate(candidateSet.evaluator, candidate, requirements, effort);
    if (assessment.feasible) best ??= candidate;
    if (assessment.feasible) bound = Math.min(bound, total.high);
    return assessment;
  });
}

/** Sorts assessments by total cost, lowest first. */
function sortByTotalCost(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  assessed: readonly CandidateAssessment[],
): CandidateAssessment[] {
  const total = ({ candidate }: CandidateAssessment) => estimateTotalAnnualCost(candidateSet, candidate, requirements);
  return assessed.toSorted((a, b) => total(a) - total(b));
}

const isSameCluster = (candidate: PlanCandidate, other: PlanCandidate | null): boolean =>
  candidate.architecture === other?.architecture &&
  candidate.nodes === other.nodes &&
  candidate.settings === other.settings;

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
