import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/time.js";
import type { Market } from "../candidates/search.js";
import type { Terms } from "../evaluation/judge.js";
import { listCauses } from "./causes.js";
import { listVariants } from "./variants.js";

/**
 * Returns a clause that explains that the environment alone causes more downtime than the availability target allows,
 * whatever the cluster. Undefined if it does not.
 */
export function explainEnvironmentLimit({ candidates }: Market, { objectives }: Terms): string | undefined {
  const allowed = 1 - (objectives.availability ?? 0);
  const [least] = candidates
    .flatMap(listVariants)
    .flatMap(({ exposure }) => exposure?.adopted ?? [])
    .sort((a, b) => a.unavailability - b.unavailability);
  if (!least || least.unavailability <= allowed) return undefined;
  const causes = listCauses(least.outages)
    .slice(0, 3)
    .map(({ cause, share }) => `${cause} ${Math.round(100 * share)}%`);
  const [limit, floor] = [allowed, least.unavailability].map((share) => formatDuration(share * YEAR));
  const widest = least.outages.find(({ cause }) => cause === "region" || cause === "facility");
  const hint =
    widest && least.unavailability - widest.unavailability < allowed
      ? `; a second ${widest.cause} is considered only if an RTO names one (--rto ${widest.disruption.disruption}=15min)`
      : "";
  return `: it allows ${limit} a year, and at best the environment alone takes ${floor} (${causes.join(", ")})${hint}`;
}
