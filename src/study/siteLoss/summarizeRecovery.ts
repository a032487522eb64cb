import { listOccupiedPlaces } from "../../cluster/failureDomains/separateSites.js";
import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import type { ReplicaKind } from "../../cluster/siteRecovery/replicaKind.js";
import type { DisasterRecovery } from "../../results/disasterRecoverySchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { restateAsRecoveryStrategy } from "./asRecoveryStrategy.js";
import { assessSiteLoss } from "./assessSiteLoss.js";
import { findWidestLostPlace, type SiteLossSubject } from "./planRecovery.js";
import { findPricedPlace } from "./pricedLoss.js";
import { sizeRecoveryLink, sumDataSize } from "./recoveryLink.js";
import { staysInRegion } from "./standby.js";

/** Reports what happens to a design when a place is lost, and the link that this takes. */
export function summarizeDisasterRecovery(
  subject: SiteLossSubject,
  lostPlace: LostPlace = findWidestLostPlace(subject.scenario),
): DisasterRecovery {
  const { scenario, design } = subject;
  const { outages: _, meanDataLoss: ___, ...assessed } = assessSiteLoss(subject, lostPlace);
  const outcome = {
    ...assessed,
    ...(scenario.siteLoss.isMtbfStated && { isLossRateStated: true }),
    ...describeWiderLoss(subject),
  };
  if (scenario.state === "stateless" || outcome.strategy === "none") return outcome;
  const restated = restateAsRecoveryStrategy(scenario);
  // A design in several zones has its link and its replica for the loss of the region.
  const linkedPlace = outcome.pricedLoss && !staysInRegion(scenario) ? outcome.pricedLoss.place : lostPlace;
  const spansSites = restated?.secondSite.isSynchronous ?? listOccupiedPlaces(scenario.spec, linkedPlace).length > 0;
  const { priceFactor: __, ...link } = sizeRecoveryLink(restated?.scenario ?? scenario, design, spansSites);
  const { isSizeAssumed, restoreRate, isRateAssumed } = scenario.spec.backup.data;
  const data = { size: sumDataSize(scenario, design), isSizeAssumed, restoreRate, isRateAssumed };
  const replica = findReplicaKind(scenario, assessSiteLoss(subject, linkedPlace).strategy);
  // Zones carry on without the link to another site, however slow that is.
  return { ...outcome, ...(replica && { replica }), data, ...(Number.isFinite(link.firstCopyTime) && { link }) };
}

function describeWiderLoss(subject: SiteLossSubject): Pick<DisasterRecovery, "pricedLoss"> {
  const place = findPricedPlace(subject.scenario);
  if (place === findWidestLostPlace(subject.scenario)) return {};
  const { newServers } = assessSiteLoss(subject, place);
  return { pricedLoss: { place, ...(newServers && { newServers }) } };
}

function findReplicaKind({ siteLoss }: Scenario, strategy: DisasterRecovery["strategy"]): ReplicaKind | undefined {
  if (strategy === "pilot-light") return siteLoss.recovery.replica;
  return strategy === "warm-standby" || strategy === "hot-standby" ? "database" : undefined;
}
