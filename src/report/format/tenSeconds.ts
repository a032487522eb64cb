import type { Result } from "../../results/result.js";
import { columns, type Paint, paintOf, type Style, wrapped } from "./layout.js";

/** The maximum number of lines in a summary at 100 columns, about what a person reads in ten seconds. */
export const MOST_LINES = 25;
/** Below this width the line budget grows, because the same text takes more lines. */
const NARROW = 60;
export const linesAt = (width: number): number => Math.ceil(MOST_LINES * Math.max(1, NARROW / width));
/** The maximum number of lines for one warning before it is truncated. */
const WARNING_LINES = 2;

export interface Brief {
  readonly head: readonly string[];
  readonly warnings?: Result["warnings"];
  readonly body: readonly string[];
  /** Blank lines are removed if that gives the warnings up to this many lines. Default: 1. */
  readonly minWarningLines?: number;
}

/**
 * Creates a formatter for the one-screen summary of a result. Its last line says that `--details` shows what is
 * `omitted`.
 */
export const inBrief =
  <Answer>(tell: (answer: Answer, paint: Paint, width: number) => Brief, rest: string) =>
  (answer: Answer, style: Style): string => {
    const paint = paintOf(style);
    const { body, ...top } = tell(answer, paint, style.width);
    return budgeted({ ...top, body: [...body, moreLine(rest, paint, style.width)] }, paint, style.width);
  };

/**
 * Joins the header, as many warnings as fit, and the body within the line budget. Blank lines are dropped first; one
 * line of warnings and the last line are always kept.
 */
export function budgeted(
  { head, warnings = [], body, minWarningLines = 1 }: Brief,
  paint: Paint,
  width: number,
): string {
  const most = linesAt(width);
  const free = most - head.length - body.length - 1;
  const blanks = 1 + body.filter((line) => line === "").length;
  const room = Math.max(1, free, Math.min(minWarningLines, free + blanks));
  const lines = [...head, ...warningLines(warnings, room, paint, width), "", ...body];
  while (lines.length > most && lines.includes("")) lines.splice(lines.lastIndexOf(""), 1);
  return `${lines.toSpliced(most - 1, lines.length - most).join("\n")}\n`;
}

/** Formats the warnings that fit in `room` lines, in order, and counts the rest. */
function warningLines(warnings: Result["warnings"], room: number, paint: Paint, width: number): string[] {
  const lines: string[] = [];
  for (const [i, { code, text }] of warnings.entries()) {
    const own = shortened(wrapped(`warning: ${text} [${code}]`, width, 2), WARNING_LINES, width);
    const left = warnings.length - i;
    const isLast = left === 1;
    if (lines.length + own.length + (isLast ? 0 : 1) > room) {
      lines.push(`${left} ${lines.length > 0 ? "more " : ""}warning${isLast ? "" : "s"}: --details`);
      break;
    }
    lines.push(...own);
  }
  return lines.map(paint.yellow);
}

/** Keeps the first `max` lines, ending with an ellipsis if any were dropped. */
export function shortened(lines: readonly string[], most: number, width: number): string[] {
  if (lines.length <= most) return [...lines];
  return [...lines.slice(0, most - 1), cut(`${lines[most - 1]} …`, width)];
}

/** Puts `text` on one line and truncates it to `width` with an ellipsis. */
export function cut(text: string, width: number): string {
  const line = text.replaceAll("\n", " ");
  return line.length <= width ? line : `${line.slice(0, width - 1)}…`;
}

/**
 * Aligns a table within `width`, truncating its last column. If that is not enough, each row becomes wrapped text with
 * labeled values: "n+1/3: costs $6,640, down 3 min". The first row is the header.
 */
export function fitted(rows: readonly (readonly string[])[], width: number): string[] {
  const most = Math.max(...columns(rows.map((row) => row.slice(0, -1))).map((line) => line.length));
  if (most < width) return columns(rows).map((line) => cut(line, width));
  const [names = [], ...others] = rows;
  return others.flatMap((row) => {
    const [mark = "", name = "", ...cells] = row;
    const told = cells.slice(0, -1).map((cell, i) => `${names[i + 2]} ${cell}`.trim());
    return wrapped(`  ${`${mark} ${name}`.trim()}: ${told.join(", ")}`, width, 4);
  });
}

/** Formats the line that points to `--details` and `--json`. */
export const moreLine = (what: string, paint: Paint, width: number): string =>
  paint.dim(cut(`--details for ${what}; --json for all of it`, width));
