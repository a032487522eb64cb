import type { CapacityPlanResult } from "../../../results/capacityResultSchema.js";
import { assessSiteLoss } from "../../../study/siteLoss/assessSiteLoss.js";
import { findPricedPlace } from "../../../study/siteLoss/pricedLoss.js";
import { summarizeDisasterRecovery } from "../../../study/siteLoss/summarizeRecovery.js";
import type { EvaluatedSize } from "./assessSize.js";

/** Describes what the expected loss of a size rests on, besides its downtime. */
export function describeLossBasis(size: EvaluatedSize): Pick<CapacityPlanResult, "losses" | "disasterRecovery"> {
  const { siteLoss, yearsBetweenSiteLosses, isDataPriceAssumed } = size.result.cost;
  const assumed = isDataPriceAssumed ? { isDataPriceAssumed } : undefined;
  if (siteLoss === undefined) return assumed ? { losses: assumed } : {};
  const { strategy, survivorsStop, slowLink } = assessSiteLoss(size, findPricedPlace(size.scenario));
  const lacksBackup = size.scenario.state === "stateful" && strategy === "none" && !survivorsStop && !slowLink;
  return {
    losses: { ...assumed, siteLoss, yearsBetweenSiteLosses: yearsBetweenSiteLosses!, lacksBackup },
    disasterRecovery: summarizeDisasterRecovery(size),
  };
}
