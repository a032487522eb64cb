import type { Result } from "../../results/result.js";
import { columns, type Paint, paintOf, type Style, wrapped } from "./layout.js";

/** What a person reads in ten seconds: lines at 100 columns. */
export const MOST_LINES = 25;
/** From here on the same words take more lines. */
const NARROW = 60;
export const linesAt = (width: number): number => Math.ceil(MOST_LINES * Math.max(1, NARROW / width));
/** Lines of a single warning before it is cut. */
const WARNING_LINES = 2;

export interface Brief {
  readonly head: readonly string[];
  readonly warnings?: Result["warnings"];
  readonly body: readonly string[];
  /** Blank lines are removed if that gives the warnings up to this many lines. Default: 1. */
  readonly minWarningLines?: number;
}

/** How an answer is told in ten seconds; the last line says that --details has the `rest`. */
export const inBrief =
  <Answer>(tell: (answer: Answer, paint: Paint, width: number) => Brief, rest: string) =>
  (answer: Answer, style: Style): string => {
    const paint = paintOf(style);
    const { body, ...top } = tell(answer, paint, style.width);
    return budgeted({ ...top, body: [...body, moreLine(rest, paint, style.width)] }, paint, style.width);
  };

/** Head, as many warnings as there is room for, body. Blank lines give way first; a line of warnings and the last line always fit. */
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

/** Warnings in their order; those without room are counted. */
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

/** The first lines, with dots where more would follow. */
export function shortened(lines: readonly string[], most: number, width: number): string[] {
  if (lines.length <= most) return [...lines];
  return [...lines.slice(0, most - 1), cut(`${lines[most - 1]} …`, width)];
}

/** A text on one line, cut where the terminal ends. */
export function cut(text: string, width: number): string {
  const line = text.replaceAll("\n", " ");
  return line.length <= width ? line : `${line.slice(0, width - 1)}…`;
}

/**
 * Rows as aligned lines in a width, the last cell cut. Where that would take more than the last cell each row becomes a text
 * instead, in which every figure follows its column's name: "n+1/3: costs $6,640, down 3 min". The first row has the names.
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

/** Where the rest is. */
export const moreLine = (what: string, paint: Paint, width: number): string =>
  paint.dim(cut(`--details for ${what}; --json for all of it`, width));
