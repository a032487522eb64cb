import { YEAR } from "../../../input/units/timeConstants.js";
import type { HostingEnvironmentSummary } from "../../../results/planEnvironmentSchemas.js";
import type { ExternalOutageProcess } from "../../../study/environment/externalOutageCosts.js";

/** Lists the downtime of each cause and its share of the total, largest first. */
export function listDowntimeCauses(outages: readonly ExternalOutageProcess[]): HostingEnvironmentSummary["causes"] {
  const total = outages.reduce((sum, { unavailability }) => sum + unavailability, 0);
  return outages
    .map(({ cause, unavailability }) => ({
      cause,
      downtimePerYear: unavailability * YEAR,
      share: unavailability / total,
    }))
    .sort((a, b) => b.share - a.share);
}
