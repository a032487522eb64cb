import { type DisruptionClass, SETTINGS_BY_DISRUPTION_CLASS } from "../cluster/disruption/disruptionClass.js";
import { formatDuration } from "../input/units/duration.js";
import { formatPercent } from "../input/units/fraction.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import { listRtoRpoTargets, type RtoRpoObjective, type RtoRpoTarget } from "./rtoRpoTargets.js";
import type { RtoRpoComplianceTarget } from "./verdict.js";

/** The text for a result that only a simulation can provide. */
export const NEEDS_SIMULATION_TEXT = "not known: simulate to see it (hasim run)";

/**
 * Formats the confidence interval of a fraction. If it reaches 0 or 1, which no sample can establish, only the other
 * bound is shown; if it reaches both, the result is undefined.
 */
export function formatProportionInterval({ mean, low, high }: ConfidenceInterval): string | undefined {
  if (mean !== null && low === high) return formatPercent(mean);
  if (low <= 0 && high >= 1) return undefined;
  if (high >= 1) return `at least ${formatPercent(low)}`;
  return low <= 0 ? `at most ${formatPercent(high)}` : `${formatPercent(low)} to ${formatPercent(high)}`;
}

/** Formats the interval of a fraction as rounded percentages. It never shows 100%, which no sample can establish. */
export function formatRoundedPercentRange({ low, high }: ConfidenceInterval): string {
  if (high > 0.995) return `more than ${Math.min(99, Math.floor(100 * low))} %`;
  const digits = high - low > 0.02 ? 1 : 10;
  const [from, to] = [Math.floor(100 * digits * low) / digits, Math.ceil(100 * digits * high) / digits];
  return from === to ? `${to} %` : `${from} to ${to} %`;
}

/** Formats an RTO or RPO target with its class, if any: "30 s for node". */
export const formatRtoRpoTarget = ({ of, seconds }: RtoRpoTarget): string =>
  of === undefined ? formatDuration(seconds) : `${formatDuration(seconds)} for ${of}`;

/** Appends the required compliance to formatted times: "30 s after 90% of disruptions". */
export const formatComplianceTarget = (times: string, compliance: RtoRpoComplianceTarget): string =>
  typeof compliance === "number"
    ? `${times} after ${formatPercent(compliance)} of disruptions`
    : `${times} in ${formatPercent(compliance.years)} of years`;

/** Formats the achieved compliance: "after 93 to 95 % of disruptions". */
export const formatAchievedCompliance = (kept: ConfidenceInterval, compliance: RtoRpoComplianceTarget): string =>
  typeof compliance === "number"
    ? `after ${formatRoundedPercentRange(kept)} of disruptions`
    : `in ${formatRoundedPercentRange(kept)} of years`;

/** Formats all targets of an RTO or RPO with the required compliance. */
export const formatRtoRpoObjective = (objective: RtoRpoObjective, compliance: RtoRpoComplianceTarget): string =>
  formatComplianceTarget(listRtoRpoTargets(objective).map(formatRtoRpoTarget).join(", "), compliance);

/** Explains why an objective for a disruption class cannot be judged, and what would add that class to the model. */
export const explainUnmodeledDisruption = (of: DisruptionClass): string =>
  `nothing of that class is in this model (${SETTINGS_BY_DISRUPTION_CLASS[of]})`;
