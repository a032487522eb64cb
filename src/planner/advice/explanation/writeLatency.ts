import { listSeparateSites } from "../../../cluster/failureDomains/separateSites.js";
import { maxDistanceForRoundTrip } from "../../../cluster/replication/replicationSection.js";
import { advice, flag, say, toTypedText } from "../../../input/format/messages/message.js";
import { formatInteger } from "../../../input/format/numbers.js";
import { formatRoughDuration } from "../../../input/units/duration.js";
import type { WriteLatency } from "../../../results/planResultSchema.js";
import { findStatedDistance } from "../../designs/choices/siteDistance.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";

/** Reports how long a candidate's writes wait for another site; undefined if they do not, or its distance is unknown. */
export function describeWriteLatency(
  context: ParsedPlanRequest,
  { scenario, roundTrip }: PlanCandidate,
): WriteLatency | undefined {
  const [site] = listSeparateSites(scenario.spec.sites);
  if (!site || roundTrip === 0) return undefined;
  const distance = Math.round(maxDistanceForRoundTrip(roundTrip));
  const isDistanceAssumed = findStatedDistance(context) === undefined;
  const km = `${formatInteger(distance / 1000)} km`;
  const where = isDistanceAssumed ? say`(assumed: ${km} away${advice`; see ${flag("--distances")}`})` : `${km} away`;
  const text = say`Each write waits ${formatRoughDuration(roundTrip)} for another ${site.kind} ${where}.`;
  return { roundTrip, distance, isDistanceAssumed, ...toTypedText(text) };
}
