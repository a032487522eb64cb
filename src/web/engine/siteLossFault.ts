import { listOccupiedPlaces } from "../../cluster/failureDomains/separateSites.js";
import { isPlacePrepared } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { formatNodeName } from "../../cluster/trace/traceEvent.js";
import { DAY } from "../../input/units/timeConstants.js";
import { range } from "../../kernel/collections.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { ScheduledFault } from "../shareLink.js";
import type { UnvalidatedScenarioObject } from "./parseScenarioText.js";

export const FAULT_AT = 2;
/** A loss lasts so long that any design which can recover without a repair does. */
export const FAULT_SECONDS = 2 * DAY;

/**
 * Describes the loss of the first site. Zones count as sites, unless the targets or a recovery are about a wider loss. A
 * cluster that is all in one site loses it for good, so that its recovery may replace it.
 */
export function describeSiteLoss(
  { spec, objectives, siteLoss }: Scenario,
  cluster: UnvalidatedScenarioObject,
): ScheduledFault {
  const at = `${FAULT_AT}s`;
  const lasts = `${FAULT_SECONDS}s`;
  const stated = objectives.lostPlaces?.[0] ?? (siteLoss.recovery.isStated ? "site" : undefined);
  const [site] = (stated ? [stated] : (["site", "zone"] as const)).flatMap((place) => listOccupiedPlaces(spec, place));
  if (!site) return { at, kind: "zoneDown", target: "all", destroys: true };
  if (cluster.sites) return { at, kind: "zoneDown", target: `zone:${site.name}`, for: lasts };
  // A fault cannot name the sites that an architecture has by default.
  const target = range(site.end - site.first).map((i) => formatNodeName(site.first + i));
  return { at, kind: "shutdown", target, for: lasts };
}

/** Whether a design has anywhere to go when its site is lost. */
export const hasSecondPlace = ({ spec, siteLoss }: Scenario): boolean =>
  isPlacePrepared(siteLoss.recovery) || listOccupiedPlaces(spec, "zone").length > 0;
