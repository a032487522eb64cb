import { CsvError, parse } from "csv-parse/sync";
import { anyMoment } from "../../input/dates/moment.js";
import { type Source, Unreadable } from "../../input/source/source.js";
import { normalizeLabel } from "./labels.js";
import type { NAMES } from "./names.js";

export interface Row {
  readonly cells: readonly string[];
  readonly line: number;
}

/** Outage records as rows and columns, whatever the file format was. */
export interface Table {
  readonly file: string;
  readonly kind: string;
  /** The column names; empty if there is no header. */
  readonly names: readonly string[];
  readonly rows: readonly Row[];
  readonly notes: readonly string[];
  /** Set if the rows are known to be one page of a longer list. */
  readonly page?: { readonly reason: string; readonly total?: number; readonly isNewestFirst?: boolean } | undefined;
  /** Identifies the status page that it comes from, where the file says. */
  readonly origin?: string | undefined;
}

export interface Column {
  readonly index: number;
  /** The header as written, or "column 3". */
  readonly name: string;
  readonly words: string;
  /** The type of most of its cells that contain a digit; undefined if there are none. */
  readonly holds: "day" | "clock" | "length" | "number" | "text" | undefined;
  /** The seconds per unit of a bare number. */
  readonly unit: number | undefined;
}

/** The candidate columns for each role, the likeliest first. */
export type Columns = Readonly<Record<keyof typeof NAMES, readonly Column[]>>;

/** Matches the line under the header of a Markdown table or of a database client's output. */
const RULE = /^(?=.*[|+])(?=.*-)[\s|:+-]+$/;
const LOOKED_AT = 50;

/**
 * Parses the tables of a Markdown page, or any other text as a single table.
 * @throws UnreadableFileError
 */
export function tablesIn(source: Source): Table[] {
  const { file, text } = source;
  const lines = text.split("\n");
  if (lines.some((line) => RULE.test(line))) return ruled(file, lines);
  const all = delimited(source, lines).filter(({ cells }) => cells.some(Boolean));
  const filled = (row?: Row) => row?.cells.filter(Boolean).length ?? 0;
  const isEntry = ({ cells }: Row) => cells.some((cell) => anyMoment(cell));
  // Titles and remarks may precede the header, which is the fullest row without a time before the entries begin.
  const top = all.slice(0, 10);
  const first = top.findIndex(
    (row, i) => isEntry(row) && top.slice(i).every((one) => isEntry(one) || filled(one) <= filled(row)),
  );
  const above = top.slice(0, first < 0 ? 1 : first);
  const [header] = above.filter((row) => !isEntry(row) && filled(row) > 1).sort((a, b) => filled(b) - filled(a));
  const names = withoutHash(header?.cells ?? [], all.at(-1)?.cells.length ?? 0);
  const rows = all.filter(
    ({ line, cells }) => line > (header?.line ?? 0) && cells.join() !== names.join() && !/^#(\D|$)/.test(cells[0]!),
  );
  return [{ file, kind: "a table", names, rows, notes: [] }];
}

/** Drops a leading `#` from a header written as a comment, unless it is the name of a column. */
const withoutHash = (names: readonly string[], width: number): readonly string[] =>
  names[0] === "#" && names.length > width ? names.slice(1) : names;

/**
 * Parses tables that have a rule under their header. Tables with the same header are merged, as when each year has its
 * own.
 */
function ruled(file: string, lines: readonly string[]): Table[] {
  const tables = new Map<string, Table & { rows: Row[] }>();
  let rows: Row[] | undefined;
  for (const [i, text] of lines.entries()) {
    if (RULE.test(text) || text.trim() === "") continue;
    const cells = text
      .trim()
      .replace(/^\||\|$|\*+|`|\[|\](\([^)]*\))?/g, "")
      .split(/(?<!\\)\|/)
      .map((cell) => cell.trim());
    if (cells.length < 2) rows = undefined;
    else if (RULE.test(lines[i + 1] ?? "") && !cells.some((cell) => anyMoment(cell))) {
      const key = cells.map(normalizeLabel).join();
      rows = tables.get(key)?.rows ?? [];
      tables.set(key, { file, kind: "a table", names: cells, rows, notes: [] });
    } else if (cells.some(Boolean)) rows?.push({ cells, line: i + 1 });
  }
  return [...tables.values()];
}

function delimited({ file, text }: Source, lines: readonly string[]): Row[] {
  const top = lines.slice(0, LOOKED_AT).map((line) => line.trim());
  const bare =
    top
      .join("\n")
      .replace(/"[^"]*"/g, "x")
      .match(/^(?!# ).+/gm) ?? [];
  const inLines = (sign: string) => bare.filter((line) => line.includes(sign)).length;
  const [delimiter = ","] = ["\t", ";", "|", ","].sort((a, b) => inLines(b) - inLines(a));
  const isLinedUp = delimiter === "\t" && bare.some((line) => /\t {2}/.test(line));
  if (isLinedUp || 2 * inLines(delimiter) < bare.length) return linedUp(lines, bare);
  const rows: Row[] = [];
  const next = { line: 1 };
  const keep = (cells: string[], { lines: last }: { lines: number }): null => {
    rows.push({ cells: cells.map((cell) => cell.trim().replace(/^"(.*)"$/, "$1")), ...next });
    next.line = last + 1;
    return null;
  };
  try {
    parse(text, {
      delimiter,
      ltrim: delimiter !== "\t",
      relax_quotes: true,
      relax_column_count: true,
      on_record: keep,
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    throw new Unreadable({ file, ...next }, "a quote that begins here is not closed where its cell ends");
  }
  return rows;
}

/**
 * Splits columns separated by whitespace. Tries any whitespace, then any except before a time of day, if that gives
 * every line the same number of cells; otherwise splits at wide gaps.
 */
function linedUp(lines: readonly string[], top: readonly string[]): Row[] {
  const wide = /\s{2,}|\t| (?:-|–|->|→|to) /;
  const isEven = (gap: RegExp) => new Set(top.map((line) => line.split(gap).length)).size === 1;
  const gap = [/\s+/, /\s+(?!\s|\d\d?:\d\d)/].find(isEven) ?? (top.every((line) => wide.test(line)) ? wide : /\s+/);
  return lines.map((line, i) => ({ cells: line.trim().split(gap), line: i + 1 }));
}
