import { FIVE_NINES_UNAVAILABILITY, NO_COMMON_CAUSE_WARNING_CODE } from "../../../cluster/node/commonCauseSection.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { type Estimate, exactEstimate, unavailabilityToNines } from "../../../kernel/statistics/estimateArithmetic.js";
import { parseDowntimeCause } from "../../../metrics/solverMetricsResult.js";
import type {
  CandidateIdentity,
  CandidateResult,
  OfferedOptionReason,
  OfferedPlanOption,
} from "../../../results/planResultSchema.js";
import { PRODUCTION_CAUSES } from "../../../scenario/environment/scope.js";
import { type DesignFeature, isPlacement } from "../../designs/choices/designFeature.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { describeFeature, describeRepairContract, getFeatures, subtractFeatures } from "../../designs/settingLabels.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import { assessCandidate, assessEachObjective } from "../../judgment/assessCandidate.js";
import { withOperatingPractices } from "../../judgment/practiceVariants.js";
import { formatOperatingPractices } from "../../request/environment/operatingPractices.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { withOnlyObjective } from "../../request/planRequirements.js";
import {
  type CandidatesWithEvaluator,
  expandPracticeVariants,
  MAX_SEARCHED_RTO,
  rankByTotalCost,
  requirementsWithRto,
} from "../../search/candidateSet.js";
import type { CurrentDeployment } from "../../search/currentDeployment.js";
import { formatAddedDataSafeguards } from "../explanation/explainSafeguards.js";

/** The inputs of the search for options, including the plan's results so far. */
interface OptionSearch {
  readonly candidateSet: CandidatesWithEvaluator;
  readonly requirements: PlanRequirements;
  readonly recommended: PlanCandidate | undefined;
  /** Without a recommendation: the candidates that looser targets would make feasible, nearest first. */
  readonly closestInBudget: readonly PlanCandidate[];
  readonly today: CurrentDeployment | null;
}

/**
 * Selects the options to offer, each candidate once with everything that it is best at: the recommendation, the least
 * downtime within the budget, the smallest change from the current setup, and the current setup itself.
 */
export function selectOfferedOptions(search: OptionSearch): ReadonlyMap<PlanCandidate, readonly OfferedOptionReason[]> {
  const options = new Map<PlanCandidate, OfferedOptionReason[]>();
  for (const [kind, candidate] of findOptionsByKind(search)) {
    if (candidate) options.set(candidate, [...(options.get(candidate) ?? []), kind]);
  }
  return options;
}

/** Lists the steps from the current setup to an option; null if there is no current setup. */
export function listChangesFromCurrent(current: CurrentDeployment | null, candidate: PlanCandidate): string[] | null {
  const safeguards = formatAddedDataSafeguards(candidate.safeguards);
  return (
    current && [...listMigrationSteps(current.name, candidate).texts, ...(safeguards ? [`provide ${safeguards}`] : [])]
  );
}

/** Builds the details that an option has beyond those of every candidate. */
export function buildOfferedOptionDetails(
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): Omit<OfferedPlanOption, keyof CandidateResult | "is" | "changes"> {
  const { unavailability, phases, origins } = evaluator.measure(candidate);
  // Programs read these causes by name, so they are 0 in a scope that does not count them.
  const uncounted = candidate.outageProfile?.name ? PRODUCTION_CAUSES.filter((cause) => !(cause in origins)) : [];
  return {
    objectives: assessEachObjective(evaluator, candidate, requirements).flatMap((result) => result.rows()),
    nines: unavailabilityToNines(unavailability),
    downtimeByPhase: phases,
    downtimeByOrigin: {
      ...origins,
      ...boundUnfollowedOrigins(evaluator, candidate),
      ...Object.fromEntries(uncounted.map((cause) => [cause, exactEstimate(0)])),
    },
  };
}

/** Returns a range for the causes that were too rare for the episode solver to follow, since programs read causes by name. */
function boundUnfollowedOrigins(evaluator: CandidateEvaluator, candidate: PlanCandidate): Record<string, Estimate> {
  const { origins, modelMetrics } = evaluator.measure(candidate);
  if (modelMetrics.solver !== "episodes") return {};
  const high = evaluator.evaluate(candidate).episodes!.fine.leftOutShare * YEAR;
  const unseen = candidate.design.model.causes
    .flatMap((cause) => parseDowntimeCause(cause) ?? [])
    .filter(({ partition, name }) => partition === "origin" && !(name in origins));
  return Object.fromEntries(unseen.map(({ name }) => [name, { ...exactEstimate(0), high }]));
}

function findOptionsByKind({
  candidateSet: clusters,
  requirements,
  recommended,
  closestInBudget,
  today: current,
}: OptionSearch): [OfferedOptionReason, PlanCandidate | undefined][] {
  const candidateSet = expandPracticeVariants(clusters);
  const hasBudget = requirements.objectives.budget !== undefined;
  return [
    ["cheapest", recommended],
    ["bestForBudget", hasBudget && recommended ? findMostAvailable(candidateSet, requirements) : undefined],
    [
      "nearestInBudget",
      hasBudget && !recommended ? findNearestInBudget(candidateSet, requirements, closestInBudget) : undefined,
    ],
    [
      "leastChange",
      current && recommended
        ? sortByMigrationStepCount(current, [...rankByTotalCost(candidateSet, requirements)]).find(
            isFeasibleIn(candidateSet, requirements),
          )
        : undefined,
    ],
    [
      "today",
      current
        ? (candidateSet.candidates.find(({ id }) => id === current.candidate?.id) ??
          (current.candidate ? withOperatingPractices(current.candidate) : undefined))
        : undefined,
    ],
  ];
}

const isFeasibleIn =
  ({ evaluator }: CandidatesWithEvaluator, requirements: PlanRequirements) =>
  (candidate: PlanCandidate): boolean =>
    assessCandidate(evaluator, candidate, requirements).feasible;

/** No preset is accurate to 1%, so smaller differences in downtime are ties. */
const TIE_FACTOR = 1.01;

/**
 * Finds the feasible candidate with the lowest upper bound on downtime; among ties, the cheapest in total. Without
 * correlated failures in the model, everything beyond five nines is a tie.
 */
function findMostAvailable(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
): PlanCandidate | undefined {
  const down = (candidate: PlanCandidate) => {
    const { unavailability, warnings } = candidateSet.evaluator.measure(candidate);
    const min = warnings.some(({ code }) => code === NO_COMMON_CAUSE_WARNING_CODE) ? FIVE_NINES_UNAVAILABILITY : 0;
    return { low: Math.max(min, unavailability.low), high: Math.max(min, unavailability.high) };
  };
  const best = candidateSet.candidates
    .toSorted((a, b) => down(a).high - down(b).high)
    .find(isFeasibleIn(candidateSet, requirements));
  if (!best) return undefined;
  const tied = [...rankByTotalCost(candidateSet, requirements)].filter(
    (candidate) => down(candidate).low <= TIE_FACTOR * down(best).high,
  );
  return tied.find(isFeasibleIn(candidateSet, requirements));
}

/**
 * For an infeasible plan, finds the affordable candidate that comes closest, or else the one with the least downtime.
 * With an RTO or RPO it prefers one that can recover at all.
 */
function findNearestInBudget(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  closest: readonly PlanCandidate[],
): PlanCandidate | undefined {
  const affordable = candidateSet.candidates.filter(
    ({ infrastructure }) => infrastructure <= requirements.objectives.budget!,
  );
  // A tuned candidate is not among those listed, so its untuned form stands for it.
  const [nearest] = closest.flatMap((one) => affordable.find(({ id }) => id === (one.untuned ?? one).id) ?? []);
  const budgetOnly = withOnlyObjective(requirements, "budget");
  const { rto, rpo } = requirements.objectives;
  const recovering =
    rto === undefined && rpo === undefined ? budgetOnly : requirementsWithRto(budgetOnly, MAX_SEARCHED_RTO);
  const inBudget = { ...candidateSet, candidates: affordable };
  return nearest ?? findMostAvailable(inBudget, recovering) ?? findMostAvailable(inBudget, budgetOnly);
}

/** Sorts candidates by the number of changes from the current setup. The sort is stable. */
export function sortByMigrationStepCount(
  { name }: CurrentDeployment,
  candidates: readonly PlanCandidate[],
): PlanCandidate[] {
  const changes = new Map(candidates.map((candidate) => [candidate, listMigrationSteps(name, candidate).count]));
  return candidates.toSorted((a, b) => changes.get(a)! - changes.get(b)!);
}

type DesignSummary = Omit<CandidateIdentity, "id">;

/** The steps from one setup to another; none if they are the same. */
interface MigrationSteps {
  readonly texts: readonly string[];
  /** Each added or removed node counts as one change, and so does each changed design choice. */
  readonly count: number;
}

/**
 * Lists the steps from one setup to another.
 * @param from if its repair contract is null (unspecified), the contract does not count as a change.
 */
function listMigrationSteps(from: DesignSummary, to: DesignSummary): MigrationSteps {
  const nodes = to.copies * to.nodes - from.copies * from.nodes;
  const removed = subtractSettings(from, to);
  const added = subtractSettings(to, from);
  const isNewDesign = to.architecture !== from.architecture;
  const contracts = [to.repairContract, from.repairContract].flatMap((name) => name ?? []);
  const isNewContract = new Set(contracts).size > 1;
  const { practices = [] } = to;
  const texts = [
    formatNodeChange(nodes),
    isNewDesign ? `switch to ${to.architecture}` : "",
    ...describeSettingSteps(added, removed),
    isNewContract
      ? formatReplacement([describeRepairContract(contracts[0]!)], [describeRepairContract(contracts[1]!)])
      : "",
    practices.length > 0 ? `adopt ${formatOperatingPractices(practices)}` : "",
  ].filter((text) => text !== "");
  const settingChanges = Math.max(removed.length, added.length);
  return {
    texts,
    count: Math.abs(nodes) + Number(isNewDesign) + Number(isNewContract) + settingChanges + practices.length,
  };
}

function formatNodeChange(nodes: number): string {
  const count = Math.abs(nodes);
  return count === 0 ? "" : `${nodes > 0 ? "add" : "remove"} ${count === 1 ? "one node" : `${count} nodes`}`;
}

/** Returns the settings that `others` lacks. */
const subtractSettings = (design: DesignSummary, others: DesignSummary): DesignFeature[] =>
  subtractFeatures(getFeatures(design), getFeatures(others));

/** Words the steps to other settings. A setting replaces only one of its own kind. */
function describeSettingSteps(added: readonly DesignFeature[], removed: readonly DesignFeature[]): string[] {
  const isReplaced = (old: DesignFeature): boolean =>
    added.some((other) => other.kind === old.kind || (isPlacement(other) && isPlacement(old)));
  return [
    formatReplacement(added.map(describeFeature), removed.filter(isReplaced).map(describeFeature)),
    formatReplacement([], removed.filter((old) => !isReplaced(old)).map(describeFeature)),
  ];
}

function formatReplacement(added: readonly string[], removed: readonly string[]): string {
  const [to, from] = [added, removed].map((details) => details.join(" and "));
  if (to === from) return "";
  if (to === "") return `stop using ${from}`;
  return from === "" ? `use ${to}` : `use ${to} instead of ${from}`;
}
