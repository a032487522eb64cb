import {
  DATA_THREAT_LABELS,
  DATA_THREAT_NAMES,
  type DataThreatName,
} from "../../cluster/disruption/dataThreatSections.js";
import { formatNumber, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import type { DataThreatResult, DataThreatsResult } from "../../results/dataThreatSchemas.js";
import { heading, muted, paragraph, type Section, table } from "../format/document.js";
import { capitalize } from "../format/labels.js";

const listThreats = (threats: DataThreatsResult): (readonly [DataThreatName, DataThreatResult])[] =>
  DATA_THREAT_NAMES.flatMap((name) => (threats[name] ? [[name, threats[name]] as const] : []));

/** Names the data threats of a result: "ransomware and silent corruption". */
export const nameDataThreats = (threats: DataThreatsResult, conjunction = "and"): string =>
  joinWithAnd(
    listThreats(threats).map(([name]) => DATA_THREAT_LABELS[name]),
    conjunction,
  );

const formatChance = (probability: number): string => formatPercent(probability, 2);

/** States the chance that the data threats leave no clean backup, if there is any. */
export function describeTotalDataLossRisk(threats: DataThreatsResult | undefined): string | undefined {
  const risks = threats ? listThreats(threats).filter(([, { noCleanCopy }]) => noCleanCopy.inPeriod > 0) : [];
  if (risks.length === 0) return undefined;
  const chance = 1 - risks.reduce((spared, [, { noCleanCopy }]) => spared * (1 - noCleanCopy.inPeriod), 1);
  const names = joinWithAnd(
    risks.map(([name]) => DATA_THREAT_LABELS[name]),
    "or",
  );
  return `The chance that ${names} leaves no clean backup is ${formatChance(chance)} in ${formatDuration(risks[0]![1].noCleanCopy.period)}.`;
}

/** Like `describeTotalDataLossRisk`, after the outage and the data loss from ransomware. */
export function describeDataThreats(threats: DataThreatsResult | undefined): string | undefined {
  const { ransomware } = threats ?? {};
  const loss = ransomware?.recoveryPoint
    ? ` and loses ${formatRoughDuration(ransomware.recoveryPoint.mean)} of data`
    : "";
  const outage =
    ransomware && `Recovery from ransomware takes ${formatRoughDuration(ransomware.meanDowntime)}${loss} on average.`;
  return flattenAndDropFalsy(outage, describeTotalDataLossRisk(threats)).join(" ") || undefined;
}

/**
 * Builds the table of the risk from ransomware and silent corruption.
 * @param service the name of the service, in a stack.
 */
export function buildDataThreatsSection(
  threats: DataThreatsResult | undefined,
  currency: string,
  service?: string,
): Section {
  if (!threats) return [];
  const entries = listThreats(threats);
  const { period } = entries[0]![1].noCleanCopy;
  const { retention, immutableRetention, ransomware } = threats;
  const row = (label: string, format: (threat: DataThreatResult) => string | null): string[][] => {
    const cells = entries.map(([, threat]) => format(threat));
    return cells.every((cell) => cell === null) ? [] : [[label, ...cells.map((cell) => cell ?? "–")]];
  };
  const lossRow = (label: string, part: keyof DataThreatResult["expectedLoss"]): string[][] =>
    row(label, ({ expectedLoss: { [part]: amount } }) => (amount === null ? null : formatRoughMoney(amount, currency)));
  const isAttacked = ransomware && ransomware.noCleanCopy.perIncident > ransomware.noCleanCopy.retentionTooShort;
  const rows = [
    ...row("Incidents per year", ({ incidentsPerYear }) => formatNumber(incidentsPerYear, 2)),
    ...row("No clean copy left, per incident", ({ noCleanCopy }) => formatChance(noCleanCopy.perIncident)),
    ...(isAttacked
      ? [
          ...row("  every copy is tainted", ({ noCleanCopy }) => formatChance(noCleanCopy.retentionTooShort)),
          ...row("  the clean ones are destroyed", ({ noCleanCopy: { perIncident, retentionTooShort } }) =>
            formatChance(Math.max(0, perIncident - retentionTooShort)),
          ),
        ]
      : []),
    ...row(`No clean copy left, in ${formatDuration(period)}`, ({ noCleanCopy }) => formatChance(noCleanCopy.inPeriod)),
    ...row(
      "Recovery point if restored, mean",
      ({ recoveryPoint }) => recoveryPoint && formatRoughDuration(recoveryPoint.mean),
    ),
    ...row(
      "Recovery point if restored, p95",
      ({ recoveryPoint }) => recoveryPoint && formatRoughDuration(recoveryPoint.p95),
    ),
    ...row("Downtime per incident, mean", ({ meanDowntime }) => formatRoughDuration(meanDowntime)),
    ...lossRow("Expected loss per year", "total"),
    ...lossRow("  downtime", "downtime"),
    ...lossRow("  lost writes", "lostWrites"),
    ...lossRow("  loss of all data", "allData"),
  ];
  const { downtime, lostWrites, allData } = entries[0]![1].expectedLoss;
  const unpriced = flattenAndDropFalsy(
    downtime === null && service === undefined && "downtime (downtimeCost)",
    lostWrites === null && "lost writes (dataLossCost)",
    allData === null && "the loss of all data (dataValue)",
  );
  const copy =
    immutableRetention === null ? "no immutable copy" : `immutable copy kept ${formatDuration(immutableRetention)}`;
  const notes = flattenAndDropFalsy(
    unpriced.length > 0 && `No price is set for ${joinWithAnd(unpriced, "or")}.`,
    service !== undefined && "The cost of the downtime is part of the stack's downtime cost.",
  );
  return [
    heading(
      `Data at risk${service === undefined ? "" : ` in ${service}`} (backups kept ${formatDuration(retention)}, ${copy})`,
    ),
    table(rows, { header: ["", ...entries.map(([name]) => capitalize(DATA_THREAT_LABELS[name]))] }),
    ...(notes.length > 0 ? [paragraph(muted(notes.join(" ")), { indent: 2 })] : []),
  ];
}
