import { bisect, geometricMean } from "../../kernel/math/bisection.js";
import { meanOrUpperBound } from "../../kernel/statistics/estimateArithmetic.js";
import { describeAlternative } from "../designs/candidateNames.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import { boundDataThreatLoss } from "../designs/settings/backupProtection.js";
import type { CandidateEvaluator } from "../evaluation/candidateEvaluator.js";
import { type AnnualCostBreakdown, computeCandidateCost } from "../judgment/assessCandidate.js";
import { chooseCheapestPractices, listPracticeVariants, totalCostLowerBound } from "../judgment/practiceVariants.js";
import { boundSiteLossCost } from "../judgment/siteLossJudgment.js";
import type { ParsedPlanRequest } from "../request/planRequest.js";
import type { PlanRequirements } from "../request/planRequirements.js";
import { withObjective } from "../request/planRequirements.js";

/** The candidates to choose from, and the evaluator that measures them. */
export interface CandidatesWithEvaluator {
  readonly candidates: readonly PlanCandidate[];
  readonly evaluator: CandidateEvaluator;
  /** True if the candidates are a shortlist of a larger set. */
  readonly isShortlist?: boolean;
  /** The designs of the plan's own search, with all their sizes. */
  readonly whole?: CandidatesWithEvaluator;
  /** The plan context, if settings may be tuned; absent if they are fixed. */
  readonly tuningContext?: ParsedPlanRequest | undefined;
  /** Rules out clusters by a quick estimate, before they are evaluated. */
  isPlausible?(cluster: PlanCandidate): boolean;
  /** Limits the search to some kinds of design, whatever their size. */
  isWanted?(cluster: PlanCandidate): boolean;
  /** The plan context, if the search may add other cluster sizes. */
  readonly sizingContext?: ParsedPlanRequest | undefined;
}

/** Returns each cluster of a set with the practices that are best for it under the requirements. */
export const applyCheapestPracticesToEach = (
  { candidates, evaluator }: CandidatesWithEvaluator,
  requirements: PlanRequirements,
): PlanCandidate[] => candidates.map((candidate) => chooseCheapestPractices(evaluator, candidate, requirements));

/** Returns a candidate set that lists each cluster once for every set of practices that could be the best. */
export const expandPracticeVariants = (candidateSet: CandidatesWithEvaluator): CandidatesWithEvaluator => ({
  ...candidateSet,
  candidates: candidateSet.candidates.flatMap(listPracticeVariants),
});

/** Returns a clause that says what to choose instead of `chosen`, or that nothing meets the requirements. */
export function formatNewRecommendation(
  { isShortlist }: Pick<CandidatesWithEvaluator, "isShortlist">,
  next: PlanCandidate | undefined,
  chosen: PlanCandidate,
): string {
  if (next) return `choose ${describeAlternative(next, chosen)}`;
  return `no ${isShortlist ? "shortlisted " : ""}option reliably meets the requirements`;
}

/** Estimates a candidate's annual cost and its breakdown. */
export function estimateCandidateCost(
  { evaluator }: CandidatesWithEvaluator,
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): AnnualCostBreakdown {
  return computeCandidateCost(candidate, evaluator.measure(candidate), requirements);
}

/** The total cost per year: its mean, or its upper bound if there is no mean. */
export const estimateTotalAnnualCost = (
  candidateSet: CandidatesWithEvaluator,
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): number => meanOrUpperBound(estimateCandidateCost(candidateSet, candidate, requirements).total);

/** Returns a lower bound on a cluster's total cost per year, without evaluating it. */
export const boundTotalCost = (cluster: PlanCandidate, requirements: PlanRequirements): number =>
  totalCostLowerBound(cluster, requirements) +
  boundDataThreatLoss(cluster, requirements) +
  boundSiteLossCost(cluster, requirements);

interface Ranked {
  readonly candidate: PlanCandidate;
  readonly total: number;
  readonly down: number;
  /** Its position among all candidates. */
  readonly index: number;
}

/**
 * Yields the candidates, each with its best practices, by total cost; ties go to less downtime, then to the simpler
 * design. Evaluation is lazy: a candidate is measured only after those whose total is below its lower cost bound have
 * been yielded.
 * @param isWanted is asked just before a cluster is measured. It may come to reject more as the caller learns more.
 */
export function* rankByTotalCost(
  { candidates, evaluator }: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  isWanted: (cluster: PlanCandidate) => boolean = () => true,
): Generator<PlanCandidate> {
  const pending = candidates.map((candidate, index) => ({
    candidate,
    index,
    lowerBound: boundTotalCost(candidate, requirements),
  }));
  pending.sort((a, b) => a.lowerBound - b.lowerBound || a.index - b.index);
  const ranked: Ranked[] = [];
  for (const [i, { candidate: cluster, index, lowerBound }] of pending.entries()) {
    while (ranked[0] && ranked[0].total < lowerBound) yield ranked.shift()!.candidate;
    if (!isWanted(cluster)) continue;
    evaluator.measure(cluster, function* () {
      for (const { candidate } of pending.slice(i + 1)) if (isWanted(candidate)) yield candidate;
    });
    const candidate = chooseCheapestPractices(evaluator, cluster, requirements);
    const metrics = evaluator.measure(candidate);
    const total = meanOrUpperBound(computeCandidateCost(candidate, metrics, requirements).total);
    ranked.push({ candidate, index, total, down: meanOrUpperBound(metrics.unavailability) });
    ranked.sort((a, b) => a.total - b.total || a.down - b.down || a.index - b.index);
  }
  for (const { candidate } of ranked) yield candidate;
}

/** The longest recovery time that searches consider, in seconds. */
export const MAX_SEARCHED_RTO = 100 * 24 * 3600;
/** The shortest recovery time that searches consider, in seconds. */
export const MIN_SEARCHED_RTO = 1;
/** Bisection stops when the ends of the bracket are within 0.05%. */
export const BRACKET_RATIO = 1.0005;

/**
 * Finds the smallest value in [from, to] at which the monotone predicate `holds` is true, by bisection on a log scale
 * to 0.05%. It is true at `at` and false at `below`, which is null if it already holds at `from`. Returns null if it is
 * false at `to`.
 */
export function findThresholdByBisection(
  holds: (seconds: number) => boolean,
  from = MIN_SEARCHED_RTO,
  to = MAX_SEARCHED_RTO,
): { readonly below: number | null; readonly at: number } | null {
  if (!holds(to)) return null;
  if (holds(from)) return { below: null, at: from };
  const { low, high } = bisect([from, to], holds, {
    midpoint: geometricMean,
    isNarrow: (a, b) => b / a <= BRACKET_RATIO,
  });
  return { below: low, at: high };
}

/** Returns the requirements with a different RTO, in seconds. */
export const requirementsWithRto = (requirements: PlanRequirements, rto: number | undefined): PlanRequirements =>
  withObjective(requirements, "rto", rto);
