import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { getDrillVerdict } from "../../results/drillResult.js";
import { paragraph, table, titledSection } from "../format/document.js";
import { createDocumentFormatter } from "../format/renderDocument.js";
import { markVerdict } from "../format/verdictBlocks.js";
import type { DrillHistoryEntry } from "./auditHistoryAndJunitRecords.js";

const MAX_ENTRIES = 12;
const VERDICT_CHANGES = {
  met: "the thresholds are met again",
  missed: "a threshold is now missed",
  inconclusive: "a threshold is now inconclusive",
} as const;

/** Formats the drill history of a scenario, latest last, and how the latest drill differs from the previous one. */
export const formatDrillTrend = createDocumentFormatter<readonly DrillHistoryEntry[]>((entries) => {
  const seconds = (time: number | null) => (time === null ? "–" : formatDuration(time));
  const rows = entries
    .slice(-MAX_ENTRIES)
    .map(({ playedAt, ttd, ttr, errorRate, latencyP99, sha256, ...outcome }) => [
      [
        markVerdict(getDrillVerdict(outcome)),
        ` ${playedAt.slice(0, 16).replace("T", " ")}${outcome.source ? " (measured)" : ""}`,
      ],
      seconds(ttd),
      seconds(ttr),
      errorRate === null ? "" : formatPercent(errorRate),
      latencyP99 === null ? "" : formatDuration(latencyP99),
      sha256.slice(0, 8),
    ]);
  const header = [
    "Date (UTC)",
    "Max time to detect",
    "Max time to recover",
    "Failed requests",
    "p99 latency",
    "Scenario hash",
  ];
  // Only experiments have request metrics.
  const dropUnused = <T>(cells: readonly T[]): T[] => cells.filter((_, i) => rows.some((row) => row[i] !== ""));
  const count = `${entries.length > MAX_ENTRIES ? `the last ${MAX_ENTRIES} of ` : ""}${formatCountWithNoun(entries.length, "recorded drill")}`;
  return [
    titledSection(`Trend: ${count}`, table(rows.map(dropUnused), { header: dropUnused(header) })),
    describeChanges(entries).map((text) => paragraph(text)),
  ];
});

/** Describes how the latest drill differs from the previous one. Returns nothing if there is only one. */
function describeChanges(entries: readonly DrillHistoryEntry[]): string[] {
  const [before, last] = entries.slice(-2);
  if (!before || !last) return [];
  const changes = flattenAndDropFalsy(
    getDrillVerdict(before) !== getDrillVerdict(last) && VERDICT_CHANGES[getDrillVerdict(last)],
    before.source === last.source
      ? describeRecoveryChange(before.ttr, last.ttr)
      : `the figures are now ${last.source ?? "simulated"}`,
    before.sha256 !== last.sha256 && "the scenario file changed",
    overridesKey(before) !== overridesKey(last) && "the flags changed",
  );
  const same = last.source ? "verdict is" : "verdict and the recovery time are";
  if (changes.length === 0) return [`The ${same} the same as in the previous drill.`];
  const list = changes.length > 1 ? `${changes.slice(0, -1).join(", ")}, and ${changes.at(-1)}` : changes[0];
  return [`Since the previous drill, ${list}.`];
}

const overridesKey = ({ overrides }: DrillHistoryEntry): string => JSON.stringify(Object.entries(overrides).sort());

function describeRecoveryChange(before: number | null, last: number | null): string | undefined {
  if (before === last) return undefined;
  if (before === null || last === null)
    return `${last === null ? "a recovery time is no longer" : "a recovery time is now"} recorded`;
  return `the maximum time to recover ${last > before ? "rose" : "fell"} by ${formatDuration(Math.abs(last - before))}`;
}
