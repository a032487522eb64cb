import { findArchitecture } from "../../../architectures/registry.js";
import { runsSingleJob } from "../../../cluster/architectureTraits.js";
import { formatDuration } from "../../../input/units/duration.js";
import { formatPercent } from "../../../input/units/fraction.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { maxBy, minBy, sumBy } from "../../../kernel/collections.js";
import { scaleEstimate } from "../../../kernel/statistics/estimateArithmetic.js";
import { describeAllowedDowntime } from "../../../objectives/availability.js";
import type { ObjectiveVerdict } from "../../../objectives/objectiveResultSchemas.js";
import { getObjectiveDefinition, type ObjectiveName } from "../../../objectives/registry.js";
import { listRtoRpoTargets, type RtoRpoObjective } from "../../../objectives/rtoRpoTargets.js";
import type { ComparedOption, OptionComparison } from "../../../results/planResultSchema.js";
import { getCandidateBeforePractices } from "../../designs/environment/candidateBeforePractices.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import {
  assessCandidate,
  type CandidateAssessment,
  computeCandidateCost,
  conservativeTotalCost,
  listObjectivesMissedUpFront,
} from "../../judgment/assessCandidate.js";
import { withOperatingPractices } from "../../judgment/practiceVariants.js";
import { surelyMisses } from "../../judgment/sureMisses.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { listStatedObjectives, withOnlyObjective } from "../../request/planRequirements.js";
import {
  boundTotalCost,
  type CandidatesWithEvaluator,
  estimateTotalAnnualCost,
  rankByTotalCost,
} from "../../search/candidateSet.js";
import { applyAllTunableSettings } from "../../search/tuneSettings.js";
import { extractCandidateIdentity } from "../explanation/candidateResult.js";
import { describeRecoveries, describeRecoveryTargets } from "../recovery/describeRecoveries.js";
import type { OptionRanking } from "./rankOptions.js";

interface ComparisonQuery {
  readonly candidateSet: CandidatesWithEvaluator;
  readonly requirements: PlanRequirements;
  /** All clusters of the search, including those that it eliminated. */
  readonly considered: readonly PlanCandidate[];
  readonly ranking: OptionRanking;
  /** The candidates that may meet the requirements, lowest total cost first. */
  readonly assessments: readonly CandidateAssessment[];
  readonly chosen: CandidateAssessment | null;
  /** Other candidates that the plan's text refers to. */
  readonly mentioned: readonly PlanCandidate[];
  /** The candidates that would win without one of the requirements. */
  readonly cheapest: readonly PlanCandidate[];
}

const STRATEGIES = ["none", "dr", "ha", "ha+dr"] as const;

/** A cluster that the search eliminated is evaluated for the comparison only up to this size, which is quick. */
const MAX_NODES_TO_EVALUATE = 3;

/**
 * Selects the few options that a decision is between, by strategy and then by price: the recommendation, the best option of each other
 * strategy (no redundancy, DR, HA, both), the next best design, and the candidates that the plan mentions.
 */
export function compareOptions(query: ComparisonQuery): OptionComparison {
  const { requirements, assessments, chosen, mentioned } = query;
  const representatives = STRATEGIES.flatMap((strategy) =>
    strategy === chosen?.candidate.strategy ? [chosen] : (findBestOfStrategy(query, strategy) ?? []),
  );
  const runnerUp = assessments.find(
    ({ candidate, feasible }) => feasible && chosen && !hasSameShape(candidate, chosen.candidate),
  );
  const all = [
    ...representatives,
    ...mentioned.map((other) => query.ranking.assess(other)),
    ...(runnerUp ? [runnerUp] : []),
  ];
  // What a requirement costs shows only beside a design as small as the one that would do without it.
  for (const other of query.cheapest)
    if (all.every(({ candidate }) => candidate.nodes > other.nodes)) all.push(query.ranking.assess(other));
  const baseline = findDoNothingBaseline(query, representatives);
  const listed = baseline ? [...all, baseline] : all;
  const distinct = listed.filter(
    ({ candidate }, i) => listed.findIndex((other) => other.candidate.id === candidate.id) === i,
  );
  const rank = ({ candidate }: CandidateAssessment): number => STRATEGIES.indexOf(candidate.strategy);
  return {
    targets: listStatedObjectives(requirements).map((objective) => ({
      objective,
      label: labelTarget(objective, requirements),
    })),
    ...describeAllowedDowntime(requirements.objectives),
    recoveryTargets: describeRecoveryTargets(requirements),
    rows: distinct
      .toSorted((a, b) => rank(a) - rank(b) || a.candidate.infrastructure - b.candidate.infrastructure)
      .map((assessment) => ({
        ...buildRow(query, assessment),
        isBestOfStrategy: representatives.includes(assessment),
        isBaselineOnly: !all.includes(assessment),
      })),
  };
}

/** Finds the cheapest purchase without redundancy or new practices, if the best one without redundancy has some. */
function findDoNothingBaseline(
  query: ComparisonQuery,
  representatives: readonly CandidateAssessment[],
): CandidateAssessment | undefined {
  const best = representatives.find(({ candidate }) => candidate.strategy === "none")?.candidate;
  if (!best?.practices?.length) return undefined;
  const alike = query.considered.filter((candidate) => hasSameShape(candidate, best));
  const cheapest = minBy([getCandidateBeforePractices(best), ...alike], ({ infrastructure }) => infrastructure);
  return query.ranking.assess(withOperatingPractices(cheapest));
}

const hasSameShape = (candidate: PlanCandidate, other: PlanCandidate): boolean =>
  candidate.architecture === other.architecture && candidate.nodes === other.nodes;

const countMissedObjectives = ({ misses, verdict }: CandidateAssessment): number =>
  verdict === "undecided" ? 0.5 : new Set(misses.map(({ objective }) => objective)).size;

/**
 * Finds the candidate of a strategy that misses the fewest objectives, and among those the cheapest in total. Unless it
 * meets the requirements, it gets the practices of the recommendation, so that the two differ only in their design.
 */
function findBestOfStrategy(
  query: ComparisonQuery,
  strategy: PlanCandidate["strategy"],
): CandidateAssessment | undefined {
  const { candidateSet, requirements, assessments, chosen } = query;
  // A second facility that nobody asked for, and that cannot win, is priced among the risks that are not covered.
  const isOption = (candidate: PlanCandidate): boolean =>
    candidate.strategy === strategy &&
    !(candidate.isWide && chosen && candidate.infrastructure > conservativeTotalCost(chosen, requirements));
  const feasible = assessments.find((assessment) => assessment.feasible && isOption(assessment.candidate));
  if (feasible) return feasible;
  const withPractices = (candidate: PlanCandidate, own = candidate.practices) =>
    query.ranking.assess(withOperatingPractices(candidate, chosen ? chosen.candidate.practices : own));
  const total = ({ candidate }: CandidateAssessment) => estimateTotalAnnualCost(candidateSet, candidate, requirements);
  // Without a recommendation, a tie goes to the option that a relaxation leads to.
  const rank = ({ candidate }: CandidateAssessment) => (!chosen && query.mentioned.includes(candidate) ? 0 : 1);
  const compare = (a: CandidateAssessment, b: CandidateAssessment): number =>
    countMissedObjectives(a) - countMissedObjectives(b) || rank(a) - rank(b) || total(a) - total(b);
  let best: CandidateAssessment | undefined;
  const consider = (candidate: PlanCandidate): void => {
    const other = withPractices(candidate);
    if (!best || compare(other, best) < 0) best = other;
  };
  const mayBeBetter = (cluster: PlanCandidate): boolean => {
    if (!best) return true;
    const mayWinTie = chosen
      ? boundTotalCost(withOperatingPractices(cluster, chosen.candidate.practices), requirements) <= total(best)
      : query.mentioned.some((other) => getCandidateBeforePractices(other) === cluster);
    const missed = Math.max(1, countMissedObjectives(best));
    return !surelyMisses(cluster, requirements, mayWinTie ? missed + 1 : missed);
  };
  const ofStrategy = { ...candidateSet, candidates: candidateSet.candidates.filter(isOption) };
  for (const candidate of rankByTotalCost(ofStrategy, requirements, mayBeBetter))
    if (isOption(candidate)) consider(candidate);
  // The search has evaluated only the cheap ways to add HA to DR, whose weaker recovery would make an unfair rival.
  const addsHa = strategy === "ha+dr" && chosen?.candidate.strategy === "dr";
  if (!best || addsHa) for (const candidate of listEliminated(query, strategy)) consider(candidate);
  if (!best || strategy !== "dr" || !candidateSet.tuningContext || best.candidate.untuned) return best;
  // Fresher backups are cheap, and DR without them would be an unfair rival.
  const cluster = getCandidateBeforePractices(best.candidate);
  const tuned = applyAllTunableSettings(candidateSet.tuningContext, cluster, requirements);
  const improved = tuned && withPractices(tuned, best.candidate.practices);
  const judge = (one: CandidateAssessment) => judgeEachObjective(candidateSet.evaluator, one, requirements).verdicts;
  const countMet = (one: CandidateAssessment) => Object.values(judge(one)).filter((each) => each === "met").length;
  return improved && countMet(improved) > countMet(best) ? improved : best;
}

/** Returns the most promising small cluster of a strategy that the search eliminated; none if there is none. */
function listEliminated(
  { considered, requirements, chosen }: ComparisonQuery,
  strategy: PlanCandidate["strategy"],
): PlanCandidate[] {
  const small = considered
    .filter(
      (candidate) => candidate.strategy === strategy && !candidate.isWide && candidate.nodes <= MAX_NODES_TO_EVALUATE,
    )
    .sort((a, b) => a.infrastructure - b.infrastructure);
  if (small.length === 0) return [];
  const countMisses = (candidate: PlanCandidate): number => listObjectivesMissedUpFront(candidate, requirements).length;
  // Counting may take a drill, so the first without a miss ends the search.
  const best = small.find((candidate) => countMisses(candidate) === 0) ?? minBy(small, countMisses);
  // Without a standby the repair contract decides the downtime, so each one is tried.
  const alike = small.filter((other) => hasSameShape(other, best) && other.settings === best.settings);
  return best.nodes === 1
    ? alike
    : [alike.find(({ repairContract }) => repairContract === chosen?.candidate.repairContract) ?? best];
}

/** Returns the verdict on each objective; null where it would take a long simulation that the plan did not need. */
export function judgeEachObjective(
  evaluator: CandidateEvaluator,
  assessment: CandidateAssessment,
  requirements: PlanRequirements,
): Pick<ComparedOption, "verdicts" | "missReasons"> {
  const judge = (objective: ObjectiveName, { misses, byObjective }: CandidateAssessment): ObjectiveVerdict | null => {
    const own = misses.filter((miss) => miss.objective === objective);
    if (own.length > 0) return own.every(({ unclear }) => unclear) ? "undecided" : "missed";
    if (getObjectiveDefinition(objective).basis === "purchase") return "met";
    const result = byObjective[objective];
    return result ? (result.verdict ?? result.rows()[0]?.verdict ?? "met") : null;
  };
  const { candidate } = assessment;
  const mayAssessAlone = candidate.nodes <= MAX_NODES_TO_EVALUATE || !assessment.metrics.fallback;
  const judged = listStatedObjectives(requirements).map((objective) => {
    const alone = { ...withOnlyObjective(requirements, objective), dataLossCost: undefined };
    const isOpen = mayAssessAlone && judge(objective, assessment) === null;
    const own = isOpen ? assessCandidate(evaluator, candidate, alone) : assessment;
    const miss = own.misses.find((one) => one.objective === objective && !one.unclear);
    return { objective, verdict: judge(objective, own), miss };
  });
  return {
    verdicts: Object.fromEntries(judged.map(({ objective, verdict }) => [objective, verdict])),
    missReasons: Object.fromEntries(judged.flatMap(({ objective, miss }) => (miss ? [[objective, miss.text]] : []))),
  };
}

/** A job is judged by the work that it loses, and not by how long a recovery takes. */
const hasBothHalves = ({ architecture }: PlanCandidate): boolean => !runsSingleJob(findArchitecture(architecture)!);

function buildRow(
  query: ComparisonQuery,
  assessment: CandidateAssessment,
): Omit<ComparedOption, "isBestOfStrategy" | "isBaselineOnly"> {
  const { candidate, metrics } = assessment;
  const { requirements } = query;
  const causes = Object.entries(metrics.origins).flatMap(([cause, { mean }]) => (mean ? [{ cause, mean }] : []));
  const main = causes.length > 0 && maxBy(causes, ({ mean }) => mean);
  const { infrastructure, outage, credits, dataLoss, siteLoss, total } = computeCandidateCost(
    candidate,
    metrics,
    requirements,
  );
  return {
    ...extractCandidateIdentity(candidate),
    strategy: candidate.strategy,
    infrastructure,
    outageCost: requirements.downtimeCost > 0 ? outage : null,
    credits,
    dataLossCost: dataLoss,
    ...(siteLoss !== null && { siteLossCost: siteLoss }),
    total,
    downtimePerYear: scaleEstimate(metrics.unavailability, YEAR),
    environmentDowntimePerYear: (candidate.outageProfile?.adopted.unavailability ?? 0) * YEAR,
    ...(main && { mainCause: { cause: main.cause, share: main.mean / sumBy(causes, ({ mean }) => mean) } }),
    ...(hasBothHalves(candidate) && describeRecoveries(query.candidateSet.evaluator, candidate, requirements)),
    verdict: assessment.verdict,
    ...judgeEachObjective(query.candidateSet.evaluator, assessment, requirements),
  };
}

/** Returns a column header for a target: "99.95%", "RTO 15m", "Budget". */
function labelTarget(objective: ObjectiveName, { objectives }: PlanRequirements): string {
  const target = objectives[objective];
  if (objective === "availability") return formatPercent(target as number);
  const { label, relaxation } = getObjectiveDefinition(objective);
  const name = label.replace(/^the | (target|limit)$/g, "").replace("-", " ");
  const [time, ...others] = relaxation.to === "search" ? listRtoRpoTargets(target as RtoRpoObjective) : [];
  if (time && others.length === 0) return `${name} ${formatDuration(time.seconds)}${time.of ? ` (${time.of})` : ""}`;
  return /^p\d/.test(name) ? name : name[0]!.toUpperCase() + name.slice(1);
}
