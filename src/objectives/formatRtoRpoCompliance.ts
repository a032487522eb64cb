import { FAILURE_CAUSES, type FailureCause } from "../cluster/disruption/failureCause.js";
import { camelCaseToWords } from "../input/format/wordingHelpers.js";
import { formatDuration } from "../input/units/duration.js";
import { formatPercent } from "../input/units/fraction.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import type { FailureRow } from "./failures/failureRow.js";
import { formatShareResult } from "./formatShareResult.js";
import { listRtoRpoTargets, type RtoRpoObjective, type RtoRpoTarget, type TargetKey } from "./rtoRpoTargets.js";
import { getRequiredComplianceShare, type RtoRpoComplianceTarget } from "./verdict.js";

/** The text for a result that only a simulation can provide. */
export const NEEDS_SIMULATION_TEXT = "needs a simulation (hasim run)";

/** The incidents of each cause, as a plural noun. */
export const INCIDENT_LABELS: Readonly<Record<FailureCause, string>> = {
  application: "application failures",
  node: "node failures",
  zone: "zone outages",
  region: "region outages",
  corruption: "data corruption incidents",
  storage: "storage failures",
  network: "network failures",
  rack: "rack outages",
};

/** Names the incidents of a row, as a plural noun: "storage failures", "node failures of db". */
export function nameIncidents({
  cause,
  subject,
  partition,
}: Pick<FailureRow, "cause" | "subject" | "partition">): string {
  const label = partition ? `${formatDuration(partition.meanDuration)} partitions` : nameCause(cause);
  return subject === undefined ? label : `${label} of ${subject}`;
}

function nameCause(cause: string): string {
  const known = FAILURE_CAUSES.find((one) => one === cause);
  if (known) return INCIDENT_LABELS[known];
  return cause === "outage" ? "outages" : `${camelCaseToWords(cause)} incidents`;
}

/** The scenario settings that give a model the failures that a target can name. */
const SETTINGS_BY_TARGET: Readonly<Record<TargetKey, string>> = {
  application: "disruptions:, or a failure mode with class: application",
  node: "a failure mode with class: node",
  zone: "sites: with kind: zone",
  region: "sites: with kind: region",
  corruption: "corruption:, ransomware: or silentCorruption:",
  storage: "storage:",
  network: "network:",
};

/** Formats an RTO or RPO target with its class, if any: "30s for node failures". */
export const formatRtoRpoTarget = ({ of, seconds }: RtoRpoTarget): string =>
  of === undefined ? formatDuration(seconds) : `${formatDuration(seconds)} for ${INCIDENT_LABELS[of]}`;

export const getComplianceUnit = (
  compliance: RtoRpoComplianceTarget,
  of?: Pick<FailureRow, "cause" | "subject">,
): string => (typeof compliance !== "number" ? "years" : of ? nameIncidents(of) : "incidents");

/** Appends the required compliance to formatted times: "30s in 90% of incidents". */
export const formatComplianceTarget = (times: string, compliance: RtoRpoComplianceTarget): string =>
  `${times} in ${formatPercent(getRequiredComplianceShare(compliance))} of ${getComplianceUnit(compliance)}`;

/**
 * Formats the achieved compliance: "in 93% of incidents".
 * @param of the row of the incidents, if it is to be named.
 */
export function formatAchievedCompliance(
  kept: ConfidenceInterval,
  compliance: RtoRpoComplianceTarget,
  of?: Pick<FailureRow, "cause" | "subject">,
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
export const explainUnmodeledDisruption = (of: TargetKey): string =>
  `the scenario has no ${INCIDENT_LABELS[of]} (add ${SETTINGS_BY_TARGET[of]})`;

/** Whether a share is known so precisely that, if it is still inconclusive, it is too close to its target to tell. */
export const isSharePrecise = ({ low, high }: ConfidenceInterval, required: number): boolean =>
  high - low < Math.min(0.03, (1 - required) / 2);
