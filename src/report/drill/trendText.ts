import { counted } from "../../input/format/said.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatShare } from "../../input/units/share.js";
import { columns, paintOf, type Style } from "../format/layout.js";
import type { HistoryLine } from "./evidence.js";

const SHOWN = 12;

/** Formats the drill history of a scenario, latest last, and how the latest drill differs from the previous one. */
export function trendText(lines: readonly HistoryLine[], style: Style): string {
  const paint = paintOf(style);
  const shown = lines.slice(-SHOWN);
  const seconds = (time: number | null) => (time === null ? "never" : formatDuration(time));
  const rows = shown.map(({ playedAt, passed, ttd, ttr, errorRate, latencyP99, sha256 }) => [
    passed ? "✓" : "✗",
    playedAt.slice(0, 16).replace("T", " "),
    seconds(ttd),
    seconds(ttr),
    errorRate === null ? "" : formatShare(errorRate).replace("%", " %"),
    latencyP99 === null ? "" : formatDuration(latencyP99),
    sha256.slice(0, 8),
  ]);
  const title = `Trend: ${counted(lines.length, "drill")} kept${lines.length > SHOWN ? `, the last ${SHOWN}` : ""}`;
  const head = ["", "played", "ttd", "ttr", "failed", "latency 99 %", "scenario"];
  const told = head.map((_, column) => rows.some((row) => row[column] !== ""));
  const kept = [head, ...rows].map((row) => row.filter((_, column) => told[column]));
  return `\n${[paint.bold(title), ...columns(kept), ...changes(lines)].join("\n")}\n`;
}

/** Describes how the latest drill differs from the previous one. Returns nothing if there is only one. */
function changes(lines: readonly HistoryLine[]): string[] {
  const [before, last] = lines.slice(-2);
  if (!before || !last) return [];
  const outcome = before.passed === last.passed ? [] : [last.passed ? "it passes again" : "it no longer passes"];
  const scenario = before.sha256 === last.sha256 ? [] : ["the scenario has changed"];
  const slower = worse("recovery", before.ttr, last.ttr);
  const flags = given(before) === given(last) ? [] : ["other flags were given"];
  const all = [...outcome, ...slower, ...scenario, ...flags];
  return all.length === 0 ? ["  as the time before"] : [`  since the time before: ${all.join("; ")}`];
}

const given = ({ overrides }: HistoryLine): string => JSON.stringify(Object.entries(overrides).sort());

function worse(what: string, before: number | null, last: number | null): string[] {
  if (before === null || last === null || before === last) return [];
  const by = formatDuration(Math.abs(last - before));
  return [`${what} takes ${by} ${last > before ? "longer" : "less"}`];
}
