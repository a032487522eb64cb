import { listSitesWithNodes } from "../../cluster/failureDomains/failureDomainSpec.js";
import type { PlanCandidate } from "../designs/generateCandidates.js";
import type { CandidateEvaluator } from "../evaluation/candidateEvaluator.js";
import type { PlanRequirements } from "../request/planRequirements.js";

/** A sketch has one resolution, so this share of the incidents is added to its interval. */
const MARGIN = 0.03;

/**
 * Whether a sketch shows that a cluster misses a single RTO by far. Only clusters with more than two nodes in several
 * failure domains are sketched, since they take the longest to solve.
 */
export function clearlyMissesRto(
  evaluator: CandidateEvaluator,
  cluster: PlanCandidate,
  { objectives: { rto, compliance } }: PlanRequirements,
): boolean {
  if (typeof rto !== "number" || typeof compliance !== "number") return false;
  if (cluster.nodes <= 2 || listSitesWithNodes(cluster.scenario.spec.sites ?? []).length < 2) return false;
  const kept = evaluator.solveRtoCompliance(cluster, { seconds: rto }, compliance, "sketch");
  return kept !== null && kept.high + MARGIN < compliance;
}
