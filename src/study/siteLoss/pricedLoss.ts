// The loss that a total counts. It does not depend on the place that the targets cover.

import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findCountedLoss, findWidestLostPlace } from "./planRecovery.js";

/** Returns the place whose loss has a price. That is the whole site, or the region in a cloud, even if the targets cover only a zone. */
export function findPricedPlace(scenario: Scenario): LostPlace {
  const covered = findWidestLostPlace(scenario);
  if (covered !== "zone" || !scenario.countsSiteLoss) return covered;
  return scenario.prices.name === "cloud" ? "region" : "site";
}

/** Whether a total counts the loss of that place. A stated `countSiteLoss` decides, whatever the targets cover. */
export const isLossPriced = (scenario: Scenario): boolean =>
  scenario.needs?.countSiteLoss ?? findCountedLoss(scenario) !== undefined;
