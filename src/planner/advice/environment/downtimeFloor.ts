import { flagAside, type Message, say } from "../../../input/format/messages/message.js";
import { joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../../input/units/duration.js";
import { formatPercent } from "../../../input/units/fraction.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { listDowntimeCauses } from "../../designs/environment/rankDowntimeCauses.js";
import { listPracticeVariants } from "../../judgment/practiceVariants.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import type { CandidatesWithEvaluator } from "../../search/candidateSet.js";

/**
 * Explains that the environment alone causes more downtime than the availability target allows,
 * whatever the cluster. Undefined if it does not.
 */
export function explainExternalDowntimeFloor(
  { candidates }: CandidatesWithEvaluator,
  { objectives }: PlanRequirements,
): Message | undefined {
  const allowed = 1 - (objectives.availability ?? 0);
  const [min] = candidates
    .flatMap(listPracticeVariants)
    .flatMap(({ outageProfile }) => outageProfile?.adopted ?? [])
    .sort((a, b) => a.unavailability - b.unavailability);
  if (!min || min.unavailability <= allowed) return undefined;
  const causes = listDowntimeCauses(min.outages)
    .slice(0, 3)
    .map(({ cause, share }) => `${cause === "facility" ? "site" : cause} outages (${formatPercent(share, 2)})`);
  const [limit, floor] = [allowed, min.unavailability].map((share) => formatRoughDuration(share * YEAR));
  const widest = min.outages.find(({ cause }) => cause === "region" || cause === "facility");
  const hint =
    widest && min.unavailability - widest.unavailability < allowed
      ? say` A second ${widest.cause === "region" ? "region" : "site"} could help, but is considered only if you set an RTO for its loss${flagAside("--rto", `${widest.disruption.disruption}=15min`)}.`
      : "";
  return say`The target allows ${limit} of downtime/year, but the environment alone causes at least ${floor}, whatever the cluster. The largest causes are ${joinWithAnd(causes)}.${hint}`;
}
