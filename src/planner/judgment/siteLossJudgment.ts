import { listOccupiedPlaces } from "../../cluster/failureDomains/separateSites.js";
import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { isPlacePrepared } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { ObjectiveAssessment } from "../../objectives/objectiveDefinition.js";
import type { ObjectiveName } from "../../objectives/registry.js";
import {
  buildSiteLossRow,
  describeNoRecovery,
  explainSiteLossVerdict,
  judgeSiteLoss,
  listUnsurvivedPlaces,
  type SiteLossVerdict,
} from "../../objectives/siteLoss/judgeSiteLoss.js";
import { combineVerdicts } from "../../objectives/verdict.js";
import { assessSiteLoss } from "../../study/siteLoss/assessSiteLoss.js";
import { estimateYearlySiteLossCost, weighOutages } from "../../study/siteLoss/expectedLoss.js";
import { findPricedPlace } from "../../study/siteLoss/pricedLoss.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import type { PlanRequirements } from "../request/planRequirements.js";

/**
 * Returns the targets with the places whose loss they cover in a candidate. As in `run`, that includes a place whose stated
 * outages the candidate ends by moving away, although the request does not ask to survive its loss.
 */
function coverMoves({ scenario }: PlanCandidate, { objectives }: PlanRequirements): PlanRequirements["objectives"] {
  const isAsked = Boolean(objectives.lostPlaces?.length) || (scenario.needs?.survive ?? "none") !== "none";
  const { lostPlaces } = scenario.objectives;
  return isAsked || !lostPlaces?.length ? objectives : { ...objectives, lostPlaces };
}

/** Judges one objective for each loss of a place that it covers. Only an RTO and an RPO cover any. */
export function listSiteLossVerdicts(
  candidate: PlanCandidate,
  name: ObjectiveName,
  requirements: PlanRequirements,
): SiteLossVerdict[] {
  if (name !== "rto" && name !== "rpo") return [];
  const objectives = coverMoves(candidate, requirements);
  return judgeSiteLoss(name, objectives[name], objectives, (place) => assessSiteLoss(candidate, place));
}

/** Lists the targets that a candidate misses after the loss of a place. Losing all the data misses any RPO. */
export function listSiteLossMisses(
  candidate: PlanCandidate,
  requirements: PlanRequirements,
): { readonly objective: ObjectiveName; readonly text: string }[] {
  if (!coverMoves(candidate, requirements).lostPlaces?.length) return [];
  const misses = (["rto", "rpo"] as const)
    .flatMap((name) => listSiteLossVerdicts(candidate, name, requirements))
    .filter(({ isMet }) => !isMet)
    .map((verdict) => ({ objective: verdict.objective, text: explainSiteLossVerdict(verdict) }));
  if (misses.length > 0) return misses;
  const findOutcome = (place: LostPlace) => assessSiteLoss(candidate, place);
  return listUnsurvivedPlaces(requirements.objectives, findOutcome).map((place) => ({
    objective: "rpo",
    text: describeNoRecovery(findOutcome(place)),
  }));
}

/**
 * Adds the verdicts for the loss of a place to an objective's assessment. Their misses are known up front, and are not
 * repeated.
 * @param local undefined if the objective covers nothing else.
 */
export function addSiteLossVerdicts(
  local: ObjectiveAssessment | undefined,
  verdicts: readonly SiteLossVerdict[],
): ObjectiveAssessment {
  const own = combineVerdicts(verdicts.map(({ isMet }) => (isMet ? "met" : "missed")));
  return {
    ...local,
    verdict: local?.verdict === null && own === "met" ? null : combineVerdicts([local?.verdict ?? "met", own]),
    misses: local?.misses ?? [],
    rows: () => [...(local?.rows() ?? []), ...verdicts.map(buildSiteLossRow)],
    reasons: () => [...(local?.reasons() ?? []), ...verdicts.map(explainSiteLossVerdict)],
  };
}

/** Returns the place whose loss a candidate's total counts; undefined if it counts none. */
export function findPricedLoss({ scenario }: PlanCandidate, { objectives }: PlanRequirements): LostPlace | undefined {
  if (scenario.countsSiteLoss) return findPricedPlace(scenario);
  return scenario.needs?.countSiteLoss === false ? undefined : objectives.lostPlaces?.[0];
}

/** Returns the expected yearly cost of that loss; null if the total counts none, or it has no price. */
export function estimateSiteLossCost(candidate: PlanCandidate, requirements: PlanRequirements): number | null {
  const { siteLossFactor = 1 } = requirements;
  const place = findPricedLoss(candidate, requirements);
  if (!place || siteLossFactor === 0) return null;
  const cost = estimateYearlySiteLossCost(candidate.scenario, () => assessSiteLoss(candidate, place), requirements);
  return cost && siteLossFactor * cost;
}

/** Returns a lower bound on that cost which takes no drill. */
export function boundSiteLossCost(candidate: PlanCandidate, requirements: PlanRequirements): number {
  const place = findPricedLoss(candidate, requirements);
  const isInOnePlace = place && listOccupiedPlaces(candidate.scenario.spec, place).length === 0;
  return isInOnePlace ? (estimateSiteLossCost(candidate, requirements) ?? 0) : 0;
}

/** Returns the part of that cost which is due to downtime. */
export function estimateSiteDowntimeCost(candidate: PlanCandidate, requirements: PlanRequirements): number {
  const { siteLossFactor = 1, downtimeCost } = requirements;
  const place = findPricedLoss(candidate, requirements);
  if (!place || !estimateSiteLossCost(candidate, requirements)) return 0;
  const { scenario } = candidate;
  const outage = weighOutages(assessSiteLoss(candidate, place).outages, scenario.downtimeCost);
  return (siteLossFactor * downtimeCost * outage * YEAR) / scenario.siteLoss.mtbf;
}

/** Returns a lower bound that holds with any settings. They can save data, but hasten only a prepared recovery or one from logs. */
export function boundSiteLossCostIfTuned(candidate: PlanCandidate, requirements: PlanRequirements): number {
  const { siteLoss, spec } = candidate.scenario;
  const mayBeFaster = isPlacePrepared(siteLoss.recovery) || spec.backup.logs !== undefined;
  if (mayBeFaster || boundSiteLossCost(candidate, requirements) === 0) return 0;
  return estimateSiteDowntimeCost(candidate, requirements);
}
