import pc from "picocolors";
import { printable } from "../../input/diagnostics/printable.js";
import { grouped, powerOf } from "../../input/format/digits.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Bin } from "../../metrics/quantiles.js";

/** Options for terminal output. */
export interface Style {
  readonly colour: boolean;
  /** The terminal width, in columns. */
  readonly width: number;
}

export type Paint = ReturnType<typeof pc.createColors>;

/** Creates the coloring functions for a style. If color is off, each returns its text unchanged. */
export function paintOf({ colour }: Style): Paint {
  return pc.createColors(colour);
}

/** Formats one section of terminal output as lines. It returns none if there is nothing to show. */
export type Section<Answer> = (answer: Answer, paint: Paint, width: number) => string[];

/** Creates a formatter that prints a result section by section, with blank lines between the sections. */
export const inSections =
  <Answer>(...sections: readonly Section<Answer>[]) =>
  (answer: Answer, style: Style): string => {
    const paint = paintOf(style);
    const told = sections.map((section) => section(answer, paint, style.width).join("\n"));
    return `${told.filter((text) => text !== "").join("\n\n")}\n`;
  };

/** Prepends a heading to `lines`, or returns nothing if there are no lines. */
export const titled = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [title, ...lines];

/**
 * Wraps `text` at spaces into lines of at most `width` characters. The first line keeps its indentation; later ones are
 * indented by `indent`.
 */
export function wrapped(text: string, width: number, indent = 0): string[] {
  const [first = "", ...words] = text.trim().split(/\s+/);
  const lines: string[] = [];
  let line = text.slice(0, text.length - text.trimStart().length) + first;
  for (const word of words) {
    if (line.length + 1 + word.length <= width) line += ` ${word}`;
    else {
      lines.push(line);
      line = " ".repeat(indent) + word;
    }
  }
  return [...lines, line];
}

/** Formats `texts` as a wrapped bullet list. */
export function listed(texts: readonly string[], width: number): string[] {
  return texts.flatMap((text) => wrapped(text, width - 4, 2).map((line, i) => (i === 0 ? `  - ${line}` : `  ${line}`)));
}

/** Aligns rows of cells into columns, indented and separated by two spaces. Nothing is wrapped. */
export function columns(rows: readonly (readonly string[])[]): string[] {
  const widths: number[] = [];
  for (const row of rows) {
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
  }
  return rows.map((row) => `  ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join("  ")}`.trimEnd());
}

const WIDEST = 40;

/** Formats a histogram with one bar per line, scaled to the fullest bin. Every nonempty bin has a visible bar. */
export function histogramText(bins: readonly Bin[]): string[] {
  const most = Math.max(...bins.map(({ count }) => count));
  const bar = (count: number): string => "█".repeat(Math.ceil((WIDEST * count) / most));
  return columns(bins.map((bin) => [range(bin), grouped(String(bin.count)), bar(bin.count)]));
}

/** Formats a bin's bounds in seconds, with enough decimals to tell them apart. */
function range({ from, to }: Bin): string {
  if (from === to) return formatDuration(from);
  const decimals = Math.max(0, -powerOf(Number((to - from).toPrecision(6))));
  return `${grouped(from.toFixed(decimals))} to ${grouped(to.toFixed(decimals))} s`;
}

const ENTITIES: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "\n": "&#10;",
  "\t": "&#9;",
  "\r": "&#13;",
};

/**
 * Escapes text for XML or HTML, including attribute values. All printable characters are legal in XML 1.0 (production
 * 2).
 */
export function escaped(text: string): string {
  return printable(text).replace(/[&<>"\n\t\r]/g, (letter) => ENTITIES[letter]!);
}
