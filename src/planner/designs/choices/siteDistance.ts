import type { FailureDomainList } from "../../../cluster/failureDomains/failureDomainSpec.js";
import { listSeparateSites } from "../../../cluster/failureDomains/separateSites.js";
import { FIBER_SECONDS_PER_METER } from "../../../cluster/replication/replicationLink.js";
import { distanceSchema } from "../../../input/document/quantityFieldSchemas.js";
import type { PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { readBlock } from "../../../scenario/scenarioFields.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { listCountedLosses } from "../../request/survivedPlace.js";
import { createPlanPresetReader } from "../settings/planPresetReader.js";

/** Returns the round trip over a distance in meters, in seconds, if there is a distance. */
export const computeRoundTrip = (meters: number | undefined): number | undefined =>
  meters && 2 * meters * FIBER_SECONDS_PER_METER;

/** Returns the meters to the nearest other site, if the request gives any distance. */
export function findStatedDistance({ needs, document }: ParsedPlanRequest): number | undefined {
  const { distance } = readBlock(document.replication);
  if (distance !== undefined) return distanceSchema.parse(distance);
  return needs.sites?.distances && Math.min(...needs.sites.distances);
}

/**
 * Returns the meters between the separate sites of a design: as stated, or else as assumed between regions. Sites that
 * must survive the loss of a region are in different ones. Undefined for one site, and for others at an unknown distance.
 */
export function estimateSiteDistance(
  context: ParsedPlanRequest,
  domains: FailureDomainList | undefined,
  presets?: PresetDefaultsTracker,
): number | undefined {
  if (listSeparateSites(domains).length === 0) return undefined;
  const spansRegions =
    listSeparateSites(domains, (kind) => kind === "region").length > 0 ||
    (!context.document.sites && listCountedLosses(context).includes("region"));
  const assume = () =>
    (presets ?? createPlanPresetReader(context)).meters("needs.sites.distances", "settings.regions.distance");
  return findStatedDistance(context) ?? (spansRegions ? assume() : undefined);
}
