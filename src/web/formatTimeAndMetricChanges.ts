import { formatPointEstimate } from "../input/format/estimates.js";
import { formatMoneyAmount, formatNumber } from "../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../input/units/duration.js";
import type { DisplayedAvailabilityMetrics } from "./engine/availabilityMetrics.js";
import { formatPreliminaryDuration } from "./formatPreliminaryDuration.js";

/** Formats a playback time as "7.7s" or, from one minute on, as "1:07.7" or "2:01:07.7". */
export function formatPlaybackTime(moment: number): string {
  const tenths = Math.round(10 * moment);
  const seconds = ((tenths % 600) / 10).toFixed(1);
  const minutes = Math.floor(tenths / 600);
  if (minutes === 0) return `${seconds}s`;
  const front = minutes < 60 ? minutes : `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`;
  return `${front}:${seconds.padStart(4, "0")}`;
}

/** Formats a design's downtime per year: "1m 28s", or "about 1m" while the estimate is being refined. */
export const formatDowntime = ({ downtimePerYear, printed }: DisplayedAvailabilityMetrics): string =>
  printed ? formatPointEstimate(downtimePerYear, formatRoughDuration) : formatPreliminaryDuration(downtimePerYear);

/** Describes how false failovers, downtime and cost differ between two designs. */
export function describeMetricsChange(before: DisplayedAvailabilityMetrics, now: DisplayedAvailabilityMetrics): string {
  if (before.assessment.scope !== now.assessment.scope)
    return `the results are now in the ${now.assessment.scope} scope`;
  const was = before.downtimePerYear;
  const is = now.downtimePerYear;
  const down = was.mean === null || is.mean === null ? 0 : is.mean - was.mean;
  const overlap = was.low <= is.high && is.low <= was.high;
  // Between rough estimates, not even the sign of a small difference is known.
  const isInconclusive = overlap && !(before.printed && now.printed);
  const caveat = overlap ? " (within the margin of error)" : "";
  const failovers = now.falseFailovers - before.falseFailovers;
  // Designs with different numbers of services are compared per service, as their downtime is.
  const isPerService = now.services !== before.services;
  const price = ({ assessment, services }: DisplayedAvailabilityMetrics): number =>
    assessment.infrastructureCost / (isPerService ? services : 1);
  const money = price(now) - price(before);
  const parts = flattenAndDropFalsy(
    Math.abs(failovers) >= 0.01 &&
      `${formatNumber(Math.abs(failovers), 2)} ${failovers > 0 ? "more" : "fewer"} false failovers per year`,
    isInconclusive
      ? "no significant difference in downtime so far"
      : down !== 0 && `${formatRoughDuration(Math.abs(down))} ${down > 0 ? "more" : "less"} downtime per year${caveat}`,
    Math.abs(money) >= 1 &&
      `${formatMoneyAmount(Math.abs(money), now.assessment.currency)} ${money > 0 ? "higher" : "lower"} annual cost${isPerService ? " per service" : ""}`,
    now.services !== before.services && `${formatCountWithNoun(now.services, "service")} instead of ${before.services}`,
  );
  return parts.join(", ") || "no difference in downtime or cost";
}

/**
 * Relates the figures of a whole scenario to a finding's effect, which is a quick estimate for its service alone. A fix
 * can also add a cause of downtime to the whole, as a standby adds partitions.
 */
export function describeFixedFigures(before: DisplayedAvailabilityMetrics, now: DisplayedAvailabilityMetrics): string {
  const added = (now.causes ?? []).filter(
    ({ name, seconds }) =>
      seconds >= MIN_CAUSE_SHARE * now.downtimePerYear.mean! && !before.causes?.some((cause) => cause.name === name),
  );
  const causes = added.map(({ name, seconds }) => ` New cause: ${name}, ${formatRoughDuration(seconds)} per year.`);
  const figure = `${formatDowntime(now)} per year${now.causes ? " end to end" : ""} (${now.assessment.scope} scope)`;
  return `A full run gives ${figure}: ${describeMetricsChange(before, now)}.${causes.join("")}`;
}

const MIN_CAUSE_SHARE = 0.01;
