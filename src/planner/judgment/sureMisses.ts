import { computeShareWithinRto } from "../../cluster/repair/cleanCopy.js";
import { expm1 } from "../../kernel/math/deterministicMath.js";
import { computeShareWithinRpo } from "../../objectives/dataLoss/dataThreatLosses.js";
import { getRecoveryTargetForDisruption } from "../../objectives/rtoRpoTargets.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import { listSoleThreatOutcomes } from "../evaluation/addDataThreatOutages.js";
import type { PlanRequirements } from "../request/planRequirements.js";
import { listObjectivesMissedUpFront } from "./assessCandidate.js";

/**
 * Whether ransomware and silent corruption alone make a candidate miss its RTO or its RPO, by their closed form.
 * @param margin the share of incidents by which they must miss it.
 */
export function missesByDataThreats(candidate: PlanCandidate, requirements: PlanRequirements, margin = 0): boolean {
  return (["rpo", "rto"] as const).some((name) => missesTarget(candidate, name, requirements, margin));
}

/** Whether the damage goes unnoticed for longer than the RPO, so that no backup could meet it. */
export const isNoticedTooLate = (candidate: PlanCandidate, requirements: PlanRequirements): boolean =>
  missesTarget(
    candidate,
    "rpo",
    requirements,
    0,
    ({ threat }, seconds) => -expm1(-threat.dwell.cumulativeHazard(seconds)),
  );

function missesTarget(
  candidate: PlanCandidate,
  name: "rto" | "rpo",
  { objectives }: PlanRequirements,
  margin: number,
  findShare = name === "rto" ? computeShareWithinRto : computeShareWithinRpo,
): boolean {
  const outcomes = listSoleThreatOutcomes(candidate);
  const { compliance } = objectives;
  if (outcomes.length === 0 || typeof compliance !== "number") return false;
  const seconds = getRecoveryTargetForDisruption(objectives[name], "corruption");
  return seconds !== undefined && outcomes.every((outcome) => findShare(outcome, seconds) + margin < compliance);
}

/** A solver's range is narrower than this share of the incidents, so a larger miss is never inconclusive. */
const CLEAR_MARGIN = 0.03;

/** Whether the assessment of a cluster would name at least this many objectives as clearly missed. It solves nothing. */
export function surelyMisses(cluster: PlanCandidate, requirements: PlanRequirements, count = 1): boolean {
  // An assessment stops before the RTO if it misses something else, so a late recovery adds to no other miss.
  if (count <= 1 && missesByDataThreats(cluster, requirements, CLEAR_MARGIN)) return true;
  const upFront = listObjectivesMissedUpFront(cluster, requirements).filter(({ unclear }) => !unclear);
  const missed = new Set(upFront.map(({ objective }) => objective));
  if (missesTarget(cluster, "rpo", requirements, CLEAR_MARGIN)) missed.add("rpo");
  return missed.size >= count;
}
