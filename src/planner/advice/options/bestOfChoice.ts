// The design that stands for each of the four choices in a plan's table.

import { minBy } from "../../../kernel/collections.js";
import { withoutSiteLoss } from "../../../objectives/siteLoss/siteLossTargets.js";
import { HA_DR_CHOICES, type HaDrChoice } from "../../../results/planChoiceSchemas.js";
import { getCandidateBeforePractices } from "../../designs/environment/candidateBeforePractices.js";
import { findDeliveredChoice, findIntendedChoice, includesDr } from "../../designs/haDrChoice.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { type CandidateAssessment, listObjectivesMissedUpFront } from "../../judgment/assessCandidate.js";
import { listUnacceptedRisks } from "../../judgment/designRisks.js";
import { withOperatingPractices } from "../../judgment/practiceVariants.js";
import { surelyMisses } from "../../judgment/sureMisses.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import {
  boundTotalCost,
  type CandidatesWithEvaluator,
  estimateTotalAnnualCost,
  rankByTotalCost,
} from "../../search/candidateSet.js";
import { chooseWithRisks } from "../../search/choose.js";
import { applyAllTunableSettings } from "../../search/tuneSettings.js";
import { judgeEachObjective, MAX_NODES_TO_EVALUATE } from "./judgeEachObjective.js";
import type { OptionRanking } from "./rankOptions.js";

/** The outcome of a search, with the candidates that its plan ranks and mentions. */
export interface ComparisonQuery {
  readonly candidateSet: CandidatesWithEvaluator;
  readonly requirements: PlanRequirements;
  /** All clusters of the search, including those that it eliminated. */
  readonly considered: readonly PlanCandidate[];
  readonly ranking: OptionRanking;
  /** The candidates that may meet the requirements, lowest total cost first. */
  readonly assessments: readonly CandidateAssessment[];
  readonly chosen: CandidateAssessment | null;
  readonly searched: SearchedChoices;
  /** Other candidates that the plan's text refers to. */
  readonly mentioned: readonly PlanCandidate[];
  /** The candidates that would win without one of the requirements. */
  readonly cheapest: readonly PlanCandidate[];
}

/** Whether two candidates have the same architecture and size. */
export const hasSameShape = (candidate: PlanCandidate, other: PlanCandidate): boolean =>
  candidate.architecture === other.architecture && candidate.nodes === other.nodes;

const countMissedObjectives = ({ misses, verdict }: CandidateAssessment): number =>
  verdict === "inconclusive" ? 0.5 : new Set(misses.map(({ objective }) => objective)).size;

/** An architecture with a standby site stands for no choice without DR, even if both its sites would be lost together. */
const isOptionFor =
  (choice: HaDrChoice) =>
  (candidate: PlanCandidate): boolean =>
    findIntendedChoice(candidate) === choice && (includesDr(choice) || !candidate.scenario.spec.recovery);

/** The design that a search has found for each choice. */
export type SearchedChoices = ReadonlyMap<HaDrChoice, PlanCandidate>;

/**
 * Repeats a plan's search for each choice that it does not recommend, and takes no risk that the recommendation does without.
 * A choice without DR may miss the targets for the site, since none of its designs meets those.
 */
export function searchOtherChoices(
  space: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  chosen: PlanCandidate,
): SearchedChoices {
  const risks = listUnacceptedRisks(chosen, requirements);
  const local = { ...requirements, objectives: withoutSiteLoss(requirements.objectives) };
  const search = (choice: HaDrChoice): PlanCandidate | undefined =>
    chooseWithRisks({ ...space, isWanted: isOptionFor(choice) }, includesDr(choice) ? requirements : local, risks)
      .chosen?.candidate;
  return new Map(
    HA_DR_CHOICES.filter((choice) => choice !== findDeliveredChoice(chosen)).flatMap((choice) => {
      const found = search(choice);
      return found ? [[choice, found]] : [];
    }),
  );
}

/** Finds the best design of a choice that the plan does not recommend; undefined if the constraints leave none. */
export function findBestOfChoice(query: ComparisonQuery, choice: HaDrChoice): CandidateAssessment | undefined {
  const found = query.searched.get(choice);
  const best = found ? query.ranking.assess(found) : findNearestMiss(query, choice, isOptionFor(choice));
  return best && findDeliveredChoice(best.candidate) === choice ? best : undefined;
}

/**
 * Finds the candidate that misses the fewest objectives, and among those the cheapest in total. It gets the practices of
 * the recommendation, so that the two differ only in their design.
 */
function findNearestMiss(
  query: ComparisonQuery,
  choice: HaDrChoice,
  isOption: (candidate: PlanCandidate) => boolean,
): CandidateAssessment | undefined {
  const { candidateSet, requirements, chosen } = query;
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
  const ofChoice = { ...candidateSet, candidates: candidateSet.candidates.filter(isOption) };
  for (const candidate of rankByTotalCost(ofChoice, requirements, mayBeBetter))
    if (isOption(candidate)) consider(candidate);
  if (!best) for (const candidate of listEliminated(query, isOption)) consider(candidate);
  if (!best || choice !== "dr" || !candidateSet.tuningContext || best.candidate.untuned) return best;
  // Fresher backups are cheap, and DR without them would be an unfair rival.
  const cluster = getCandidateBeforePractices(best.candidate);
  const tuned = applyAllTunableSettings(candidateSet.tuningContext, cluster, requirements);
  const improved = tuned && withPractices(tuned, best.candidate.practices);
  const judge = (one: CandidateAssessment) => judgeEachObjective(candidateSet.evaluator, one, requirements).verdicts;
  const countMet = (one: CandidateAssessment) => Object.values(judge(one)).filter((each) => each === "met").length;
  return improved && countMet(improved) > countMet(best) ? improved : best;
}

/** Returns the most promising small cluster of a choice that the search eliminated; none if there is none. */
function listEliminated(
  { considered, requirements, chosen }: ComparisonQuery,
  isOption: (candidate: PlanCandidate) => boolean,
): PlanCandidate[] {
  const small = considered
    .filter((candidate) => isOption(candidate) && !candidate.isWide && candidate.nodes <= MAX_NODES_TO_EVALUATE)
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
