// The four answers to "do we need HA, DR, both or neither?".

import { listOccupiedPlaces } from "../../cluster/failureDomains/separateSites.js";
import { isPlacePrepared, type LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import type { HaDrChoice } from "../../results/planChoiceSchemas.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { assessSiteLoss } from "../../study/siteLoss/assessSiteLoss.js";
import { findWidestLostPlace } from "../../study/siteLoss/planRecovery.js";
import { findPricedPlace } from "../../study/siteLoss/pricedLoss.js";
import type { PlanCandidate } from "./planCandidate.js";

/** Whether another node takes over by itself when one fails. */
export const hasLocalFailover = ({ strategy }: PlanCandidate): boolean => strategy === "ha" || strategy === "ha+dr";

const combine = (hasHa: boolean, hasDr: boolean): HaDrChoice =>
  hasHa ? (hasDr ? "both" : "ha") : hasDr ? "dr" : "neither";

/** Whether a choice includes a second place that outlives the first. */
export const includesDr = (choice: HaDrChoice): boolean => choice === "dr" || choice === "both";

/** Returns the place that a cluster must outlive to be DR by itself: the one whose loss has a price, or else the one that the targets cover. */
const findPlaceToOutlive = (scenario: Scenario): LostPlace =>
  scenario.downtimeCost ? findPricedPlace(scenario) : findWidestLostPlace(scenario);

/** Returns the choice that a candidate is built for, without the drill that shows whether its other sites can carry on. */
export function findIntendedChoice(candidate: PlanCandidate): HaDrChoice {
  const { scenario } = candidate;
  const place = findPlaceToOutlive(scenario);
  const hasOtherPlace =
    isPlacePrepared(scenario.siteLoss.recovery) || listOccupiedPlaces(scenario.spec, place).length > 0;
  return combine(hasLocalFailover(candidate), hasOtherPlace);
}

/** Returns the choice that a candidate delivers. A spare server or a second rack is no DR, since it is lost with the site. */
export function findDeliveredChoice(candidate: PlanCandidate): HaDrChoice {
  const { scenario } = candidate;
  // A place of recovery is DR for the loss that the targets cover, even if it is only in another zone.
  const lost = isPlacePrepared(scenario.siteLoss.recovery)
    ? findWidestLostPlace(scenario)
    : findPlaceToOutlive(scenario);
  const { place } = assessSiteLoss(candidate, lost);
  return combine(hasLocalFailover(candidate), place !== null && place !== "new-hardware");
}
