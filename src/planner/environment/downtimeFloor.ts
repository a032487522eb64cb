import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { CandidatesWithEvaluator } from "../candidates/recommendationSearch.js";
import type { PlanRequirements } from "../evaluation/assessCandidate.js";
import { listPracticeVariants } from "./practiceVariants.js";
import { listDowntimeCauses } from "./rankDowntimeCauses.js";

/**
 * Returns a clause that explains that the environment alone causes more downtime than the availability target allows,
 * whatever the cluster. Undefined if it does not.
 */
export function explainExternalDowntimeFloor(
  { candidates }: CandidatesWithEvaluator,
  { objectives }: PlanRequirements,
): string | undefined {
  const allowed = 1 - (objectives.availability ?? 0);
  const [min] = candidates
    .flatMap(listPracticeVariants)
    .flatMap(({ outageProfile }) => outageProfile?.adopted ?? [])
    .sort((a, b) => a.unavailability - b.unavailability);
  if (!min || min.unavailability <= allowed) return undefined;
  const causes = listDowntimeCauses(min.outages)
    .slice(0, 3)
    .map(({ cause, share }) => `${cause} ${Math.round(100 * share)}%`);
  const [limit, floor] = [allowed, min.unavailability].map((share) => formatDuration(share * YEAR));
  const widest = min.outages.find(({ cause }) => cause === "region" || cause === "facility");
  const hint =
    widest && min.unavailability - widest.unavailability < allowed
      ? `; a second ${widest.cause} is considered only if an RTO names one (--rto ${widest.disruption.disruption}=15min)`
      : "";
  return `: it allows ${limit} a year, and at best the environment alone takes ${floor} (${causes.join(", ")})${hint}`;
}
