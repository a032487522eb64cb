import { listClusterFailures, type RecoveryEstimator } from "../../objectives/failures/clusterFailures.js";
import { missesAnyTarget } from "../../objectives/failures/judgeFailures.js";
import { listSiteLossTargets, withoutSiteLoss } from "../../objectives/siteLoss/siteLossTargets.js";
import { boundDrilledRecoveryTime } from "../../study/siteLoss/assessSiteLoss.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import type { CandidateEvaluator } from "../evaluation/candidateEvaluator.js";
import type { PlanRequirements } from "../request/planRequirements.js";

/** A sketch has one resolution, so this share of the incidents is added to its interval. */
const MARGIN = 0.03;

/** Clusters with more than two nodes in failure domains take the longest to evaluate. */
export const isSlowToEvaluate = ({ nodes, scenario }: PlanCandidate): boolean =>
  nodes > 2 && Boolean(scenario.spec.sites?.length);

/** Whether a sketch shows that a cluster misses an RTO by far. Only those that are slow to evaluate are sketched. */
export function clearlyMissesRto(
  evaluator: CandidateEvaluator,
  cluster: PlanCandidate,
  { objectives }: PlanRequirements,
): boolean {
  const { rto, compliance } = withoutSiteLoss(objectives);
  if (typeof compliance !== "number" || !isSlowToEvaluate(cluster)) return false;
  // A fleet that is too large to sketch at least needs no simulation of its downtime.
  const estimate: RecoveryEstimator = (time) =>
    evaluator.sketchRtoCompliance(cluster, time, compliance) ??
    evaluator.rtoCompliance(cluster, time, compliance, "first");
  const failures = listClusterFailures(cluster, { compliance, rtoFrom: cluster.scenario.objectives.rtoFrom, estimate });
  return missesAnyTarget(failures, "rto", { rto, compliance: compliance - MARGIN });
}

/** Whether a few trials show that a cluster in several places misses the RTO for the loss of one, which saves the whole drill. */
export const clearlyMissesSiteRto = (cluster: PlanCandidate, { objectives }: PlanRequirements): boolean =>
  listSiteLossTargets(objectives.rto, objectives).some(
    ({ place, seconds }) => boundDrilledRecoveryTime(cluster, place) > seconds,
  );
