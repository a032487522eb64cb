import pc from "picocolors";
import { printable } from "../../input/diagnostics/printable.js";
import { grouped, powerOf } from "../../input/format/digits.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Bin } from "../../metrics/quantiles.js";

/** How a text is to look. */
export interface Style {
  readonly colour: boolean;
  /** Columns of the terminal. */
  readonly width: number;
}

export type Paint = ReturnType<typeof pc.createColors>;

/** The colours of a style; without colour each returns its text as it is. */
export function paintOf({ colour }: Style): Paint {
  return pc.createColors(colour);
}

/** Lines about one subject; none when there is nothing to say. */
export type Section<Answer> = (answer: Answer, paint: Paint, width: number) => string[];

/** How an answer is told whole: section by section, with a blank line between. */
export const inSections =
  <Answer>(...sections: readonly Section<Answer>[]) =>
  (answer: Answer, style: Style): string => {
    const paint = paintOf(style);
    const told = sections.map((section) => section(answer, paint, style.width).join("\n"));
    return `${told.filter((text) => text !== "").join("\n\n")}\n`;
  };

/** Lines under their title; nothing where there are none. */
export const titled = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [title, ...lines];

/** Words broken into lines of at most `width` characters; the first keeps its indent, later ones get `indent`. */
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

/** `- text` items, wrapped. */
export function listed(texts: readonly string[], width: number): string[] {
  return texts.flatMap((text) => wrapped(text, width - 4, 2).map((line, i) => (i === 0 ? `  - ${line}` : `  ${line}`)));
}

/** Rows of cells as aligned lines, two spaces in and two between columns; nothing is broken. */
export function columns(rows: readonly (readonly string[])[]): string[] {
  const widths: number[] = [];
  for (const row of rows) {
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
  }
  return rows.map((row) => `  ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join("  ")}`.trimEnd());
}

const WIDEST = 40;

/** Counts as bars, one bin a line, the fullest as wide as a bar gets; a bin with anything in it has a mark. */
export function histogramText(bins: readonly Bin[]): string[] {
  const most = Math.max(...bins.map(({ count }) => count));
  const bar = (count: number): string => "█".repeat(Math.ceil((WIDEST * count) / most));
  return columns(bins.map((bin) => [range(bin), grouped(String(bin.count)), bar(bin.count)]));
}

/** Both ends in seconds, down to the digit in which they differ. */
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

/** Text for XML or HTML, attributes too; XML 1.0 (production 2) holds all that is printable. */
export function escaped(text: string): string {
  return printable(text).replace(/[&<>"\n\t\r]/g, (letter) => ENTITIES[letter]!);
}
