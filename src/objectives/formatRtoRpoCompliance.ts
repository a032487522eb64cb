import { type DisruptionClass, SETTINGS_BY_DISRUPTION_CLASS } from "../cluster/disruption/disruptionClass.js";
import { formatDuration } from "../input/units/duration.js";
import { formatPercent } from "../input/units/fraction.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import { formatShareResult } from "./formatShareResult.js";
import { listRtoRpoTargets, type RtoRpoObjective, type RtoRpoTarget } from "./rtoRpoTargets.js";
import { getRequiredComplianceShare, type RtoRpoComplianceTarget } from "./verdict.js";

/** The text for a result that only a simulation can provide. */
export const NEEDS_SIMULATION_TEXT = "needs a simulation (hasim run)";

/** The incidents of each disruption class, as a plural noun. */
export const INCIDENT_LABELS: Readonly<Record<DisruptionClass, string>> = {
  application: "application failures",
  node: "node failures",
  zone: "zone outages",
  region: "region outages",
  corruption: "data corruption incidents",
};

/** Formats an RTO or RPO target with its class, if any: "30s for node failures". */
export const formatRtoRpoTarget = ({ of, seconds }: RtoRpoTarget): string =>
  of === undefined ? formatDuration(seconds) : `${formatDuration(seconds)} for ${INCIDENT_LABELS[of]}`;

export const getComplianceUnit = (compliance: RtoRpoComplianceTarget, of?: DisruptionClass): string =>
  typeof compliance !== "number" ? "years" : of ? INCIDENT_LABELS[of] : "incidents";

/** Appends the required compliance to formatted times: "30s in 90% of incidents". */
export const formatComplianceTarget = (times: string, compliance: RtoRpoComplianceTarget): string =>
  `${times} in ${formatPercent(getRequiredComplianceShare(compliance))} of ${getComplianceUnit(compliance)}`;

/**
 * Formats the achieved compliance: "in 93% of incidents".
 * @param of the class of the incidents, if they are of one class.
 */
export function formatAchievedCompliance(
  kept: ConfidenceInterval,
  compliance: RtoRpoComplianceTarget,
  of?: DisruptionClass,
): string {
  const unit = ` of ${getComplianceUnit(compliance, of)}`;
  return `in ${formatShareResult(kept, getRequiredComplianceShare(compliance), { unit }) ?? `an unknown share${unit}`}`;
}

/** Says that a result is not precise enough to confirm a target, with the range that it leaves open. */
export function explainUnconfirmedTarget(
  target: string,
  kept: ConfidenceInterval,
  compliance: RtoRpoComplianceTarget,
): string {
  const required = getRequiredComplianceShare(compliance);

  const range = formatShareResult({ ...kept, mean: null }, required, { format: (share) => formatPercent(share, 1) });
  if (range && (isSharePrecise(kept, required) || (kept.level === 1 && kept.mean !== null)))
    return `it lies at the limit of ${target}, which ${range} of ${getComplianceUnit(compliance)} meet (${formatPercent(required)} required)`;
  return `too few ${getComplianceUnit(compliance)} were simulated to confirm ${target} (${range ? `${range} meet it; ` : ""}${formatPercent(required)} required)`;
}

/** Formats all targets of an RTO or RPO with the required compliance. */
export const formatRtoRpoObjective = (objective: RtoRpoObjective, compliance: RtoRpoComplianceTarget): string =>
  formatComplianceTarget(listRtoRpoTargets(objective).map(formatRtoRpoTarget).join(", "), compliance);

/** Explains why an objective for a disruption class cannot be judged, and what would add that class to the model. */
export const explainUnmodeledDisruption = (of: DisruptionClass): string =>
  `the scenario has no ${INCIDENT_LABELS[of]} (add ${SETTINGS_BY_DISRUPTION_CLASS[of]})`;

/** Whether a share is known so precisely that, if it is still undecided, it is too close to its target to tell. */
export const isSharePrecise = ({ low, high }: ConfidenceInterval, required: number): boolean =>
  high - low < Math.min(0.03, (1 - required) / 2);
