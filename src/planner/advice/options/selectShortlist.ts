import { groupBy, unique } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import { listRtoRpoTargets, withRtoRpoTarget } from "../../../objectives/rtoRpoTargets.js";
import { getCandidateBeforePractices } from "../../designs/environment/candidateBeforePractices.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { conservativeTotalCost, listObjectivesMissedUpFront } from "../../judgment/assessCandidate.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { listStatedObjectives, withObjective, withoutObjective } from "../../request/planRequirements.js";
import type { CandidatesWithEvaluator } from "../../search/candidateSet.js";
import { boundTotalCost, findThresholdByBisection, MIN_SEARCHED_RTO } from "../../search/candidateSet.js";
import type { Choice } from "../../search/choose.js";
import { choose, findCheapestFeasible } from "../../search/choose.js";
import type { PlanProblem } from "../../search/planProblem.js";
import { clearlyMissesRto, clearlyMissesSiteRto, isSlowToEvaluate } from "../../search/screenByRto.js";
import { addBackupProtectionVariants } from "../../search/tuneSettings.js";
import { sortByMigrationStepCount } from "./selectOfferedOptions.js";

/**
 * Clusters that cannot win are evaluated only to show what more money buys: at least this many, and more while their
 * episodes have had fewer states than this in all. A simulation counts as a third of those.
 */
const EXTRA = { min: 2, states: 900 } as const;

/** This many of the candidates that are nearest to the current setup are always listed. */
const NEAREST_TO_CURRENT = 10;

/**
 * Selects the clusters that a plan lists, and among which it looks for break-even points: all that the search has
 * evaluated, those that its alternatives need, and a few more. The recommendation does not depend on it.
 * @param rivals the designs that other searches have found.
 */
export function selectShortlist(
  { context, requirements, current, space, chosen, considered, listEvaluated }: PlanProblem & Choice,
  rivals: readonly PlanCandidate[],
): CandidatesWithEvaluator {
  const { evaluator, tuningContext } = space;
  const bound = memoize((cluster: PlanCandidate) => boundTotalCost(cluster, requirements));
  const all = addBackupProtectionVariants({ ...space, candidates: considered }, requirements).candidates;
  const byPrice = all.toSorted((a, b) => bound(a) - bound(b));
  const { budget = 0 } = requirements.objectives;
  const total = chosen ? conservativeTotalCost(chosen, requirements) : 0;
  const clearlyMisses = (one: PlanCandidate): boolean =>
    clearlyMissesSiteRto(one, requirements) ||
    listObjectivesMissedUpFront(one, requirements).length > 0 ||
    clearlyMissesRto(evaluator, one, requirements);
  // Of the cheaper clusters that clearly miss a target and are slow to evaluate, one of each kind and size shows that.
  const missing = byPrice.filter((one) => bound(one) <= total && isSlowToEvaluate(one) && clearlyMisses(one));
  const repeats = [
    ...groupBy(missing, ({ architecture, nodes, strategy }) => `${architecture} ${nodes} ${strategy}`).values(),
  ].flatMap((alike) => alike.slice(1));
  const notable = context.needs.thorough ? byPrice : byPrice.filter((one) => !repeats.includes(one));
  const forRelaxations = chosen ? [] : listClustersForRelaxations(space, requirements);
  const listed = new Set([
    ...(forRelaxations ? [...listEvaluated(), ...forRelaxations] : all),
    ...[...(chosen ? [chosen.candidate] : []), ...rivals].map(getCandidateBeforePractices),
    ...notable.filter(
      (cluster) => context.needs.thorough || bound(cluster) <= total || cluster.infrastructure <= budget,
    ),
    ...(current ? sortByMigrationStepCount(current, byPrice).slice(0, NEAREST_TO_CURRENT) : []),
  ]);
  let states = 0;
  for (const [i, cluster] of notable.filter((one) => !listed.has(one)).entries()) {
    if (i >= EXTRA.min && states >= EXTRA.states) break;
    listed.add(cluster);
    states += evaluator.evaluate(cluster).episodes?.states ?? EXTRA.states / 3;
  }
  const inOrder = all.filter((cluster) => listed.has(cluster));
  return {
    candidates: unique([...inOrder, ...listed]),
    evaluator,
    tuningContext,
    isShortlist: inOrder.length < all.length,
    whole: space,
  };
}

/**
 * Lists what the search evaluates without each objective, and at the shortest RTO that can be met. Returns null if none
 * of that helps, so that several objectives must be relaxed together.
 */
function listClustersForRelaxations(
  space: CandidatesWithEvaluator,
  requirements: PlanRequirements,
): PlanCandidate[] | null {
  const { rto } = requirements.objectives;
  const atShortestRtos = listRtoRpoTargets(rto).flatMap((time) => {
    const at = (seconds: number) => withObjective(requirements, "rto", withRtoRpoTarget(rto, { ...time, seconds }));
    const isMet = (seconds: number) => findCheapestFeasible(space, at(seconds)) !== null;
    const shortest = findThresholdByBisection(isMet, Math.max(MIN_SEARCHED_RTO, time.seconds));
    return shortest ? [at(shortest.at)] : [];
  });
  // The RTOs of several classes may have to be relaxed together.
  if (listRtoRpoTargets(rto).some(({ of }) => of) && atShortestRtos.length === 0) return null;
  const choices = [
    ...listStatedObjectives(requirements).map((name) => withoutObjective(requirements, name)),
    ...atShortestRtos,
  ].map((relaxed) => choose(space, relaxed));
  if (choices.every(({ chosen }) => !chosen)) return null;
  return choices.flatMap(({ chosen, listEvaluated }) =>
    chosen ? [...listEvaluated(), getCandidateBeforePractices(chosen.candidate)] : listEvaluated(),
  );
}
