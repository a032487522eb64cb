import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { MAX_CREDIBLE_AVAILABILITY } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { ConfigReview } from "../../results/configImportAndReviewSchemas.js";

/** Whether a downtime per year is so small that what the model leaves out decides the real one. */
export const isBelowModelLimit = (downtimePerYear: number | null): boolean =>
  downtimePerYear !== null && 1 - downtimePerYear / YEAR > MAX_CREDIBLE_AVAILABILITY;

/** Names the causes of downtime that matter once the modeled failures are negligible. */
export function describeUnmodeledCauses({ findings, endToEnd }: ConfigReview): string {
  const needed = new Set(endToEnd!.services.flatMap(({ name, isNeeded }) => (isNeeded ? name : [])));
  return joinWithAnd(
    flattenAndDropFalsy(
      "bad releases",
      "config changes",
      findings.some(({ code, service }) => code === "not-spread" && needed.has(service)) && "pods that share a node",
      "the network and load balancer in front",
      "the loss of the whole site or region",
    ),
  );
}
