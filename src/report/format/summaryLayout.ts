import type { RunResult } from "../../results/runResult.js";
import { alignColumns, createTerminalColors, type TerminalColors, type TerminalStyle, wrapText } from "./textLayout.js";

/** The maximum number of lines in a summary at 100 columns, about what a person reads in ten seconds. */
export const MAX_SUMMARY_LINES = 25;
/** Below this width the line budget grows, because the same text takes more lines. */
const NARROW_WIDTH = 60;
export const getSummaryLineLimit = (width: number): number =>
  Math.ceil(MAX_SUMMARY_LINES * Math.max(1, NARROW_WIDTH / width));
/** The maximum number of lines for one warning before it is truncated. */
const WARNING_LINES = 2;

export interface TerminalSummaryParts {
  readonly head: readonly string[];
  readonly warnings?: RunResult["warnings"];
  readonly body: readonly string[];
  /** Blank lines are removed if that gives the warnings up to this many lines. Default: 1. */
  readonly minWarningLines?: number;
}

/**
 * Creates a formatter for the one-screen summary of a result. Its last line says that `--details` shows what is
 * `omitted`.
 */
export const createSummaryFormatter =
  <T>(summarize: (result: T, paint: TerminalColors, width: number) => TerminalSummaryParts, omitted: string) =>
  (result: T, style: TerminalStyle): string => {
    const paint = createTerminalColors(style);
    const { body, ...top } = summarize(result, paint, style.width);
    return fitSummaryToLineLimit(
      { ...top, body: [...body, formatDetailsHint(omitted, paint, style.width)] },
      paint,
      style.width,
    );
  };

/**
 * Joins the header, as many warnings as fit, and the body within the line budget. Blank lines are dropped first; one
 * line of warnings and the last line are always kept.
 */
export function fitSummaryToLineLimit(
  { head, warnings = [], body, minWarningLines = 1 }: TerminalSummaryParts,
  paint: TerminalColors,
  width: number,
): string {
  const max = getSummaryLineLimit(width);
  const free = max - head.length - body.length - 1;
  const blanks = 1 + body.filter((line) => line === "").length;
  const room = Math.max(1, free, Math.min(minWarningLines, free + blanks));
  const lines = [...head, ...warningLines(warnings, room, paint, width), "", ...body];
  while (lines.length > max && lines.includes("")) lines.splice(lines.lastIndexOf(""), 1);
  return `${lines.toSpliced(max - 1, lines.length - max).join("\n")}\n`;
}

/** Formats the warnings that fit in `room` lines, in order, and counts the rest. */
function warningLines(warnings: RunResult["warnings"], room: number, paint: TerminalColors, width: number): string[] {
  const lines: string[] = [];
  for (const [i, { code, text }] of warnings.entries()) {
    const wrapped = keepFirstLines(wrapText(`warning: ${text} [${code}]`, width, 2), WARNING_LINES, width);
    const left = warnings.length - i;
    const isLast = left === 1;
    if (lines.length + wrapped.length + (isLast ? 0 : 1) > room) {
      lines.push(`${left} ${lines.length > 0 ? "more " : ""}warning${isLast ? "" : "s"}: --details`);
      break;
    }
    lines.push(...wrapped);
  }
  return lines.map(paint.yellow);
}

/** Keeps the first `max` lines, ending with an ellipsis if any were dropped. */
export function keepFirstLines(lines: readonly string[], max: number, width: number): string[] {
  if (lines.length <= max) return [...lines];
  return [...lines.slice(0, max - 1), truncateLine(`${lines[max - 1]} …`, width)];
}

/** Puts `text` on one line and truncates it to `width` with an ellipsis. */
export function truncateLine(text: string, width: number): string {
  const line = text.replaceAll("\n", " ");
  return line.length <= width ? line : `${line.slice(0, width - 1)}…`;
}

/**
 * Aligns a table within `width`, truncating its last column. If that is not enough, each row becomes wrapped text with
 * labeled values: "n+1/3: costs $6,640, down 3 min". The first row is the header.
 */
export function fitTableToWidth(rows: readonly (readonly string[])[], width: number): string[] {
  const max = Math.max(...alignColumns(rows.map((row) => row.slice(0, -1))).map((line) => line.length));
  if (max < width) return alignColumns(rows).map((line) => truncateLine(line, width));
  const [names = [], ...others] = rows;
  return others.flatMap((row) => {
    const [mark = "", name = "", ...cells] = row;
    const labeled = cells.slice(0, -1).map((cell, i) => `${names[i + 2]} ${cell}`.trim());
    return wrapText(`  ${`${mark} ${name}`.trim()}: ${labeled.join(", ")}`, width, 4);
  });
}

/** Formats the line that points to `--details` and `--json`. */
export const formatDetailsHint = (what: string, paint: TerminalColors, width: number): string =>
  paint.dim(truncateLine(`--details for ${what}; --json for all of it`, width));
