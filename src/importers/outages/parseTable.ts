import { CsvError, parse } from "csv-parse/sync";
import { type ImportedTextFile, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { parseDateTimeAnyOrder } from "../../input/dates/parseDateTime.js";
import type { OUTAGE_COLUMN_HEADER_PATTERNS } from "./columnPatterns.js";
import { toLabelComparisonKey } from "./normalizeLabels.js";

export interface OutageTableRow {
  readonly cells: readonly string[];
  readonly line: number;
}

/** Outage records as rows and columns, whatever the file format was. */
export interface OutageTable {
  readonly file: string;
  readonly kind: string;
  /** The column names; empty if there is no header. */
  readonly header: readonly string[];
  readonly rows: readonly OutageTableRow[];
  readonly notes: readonly string[];
  /** Set if the rows are known to be one page of a longer list. */
  readonly page?: { readonly reason: string; readonly total?: number; readonly isNewestFirst?: boolean } | undefined;
  /** Identifies the status page that it comes from, where the file says. */
  readonly origin?: string | undefined;
}

export interface OutageTableColumn {
  readonly index: number;
  /** The header as written, or "column 3". */
  readonly name: string;
  readonly normalizedName: string;
  /** The type of most of its cells that contain a digit; undefined if there are none. */
  readonly cellType: "day" | "clock" | "length" | "number" | "text" | undefined;
  /** The seconds per unit of a bare number. */
  readonly unit: number | undefined;
}

/** The candidate columns for each role, the likeliest first. */
export type OutageColumnsByRole = Readonly<
  Record<keyof typeof OUTAGE_COLUMN_HEADER_PATTERNS, readonly OutageTableColumn[]>
>;

/** Matches the line under the header of a Markdown table or of a database client's output. */
const HEADER_RULE = /^(?=.*[|+])(?=.*-)[\s|:+-]+$/;
const SAMPLE_LINES = 50;

/**
 * Parses the tables of a Markdown page, or any other text as a single table.
 * @throws UnparsableFileError
 */
export function parseOutageTables(source: ImportedTextFile): OutageTable[] {
  const { file, text } = source;
  const lines = text.split("\n");
  if (lines.some((line) => HEADER_RULE.test(line))) return parseRuledTables(file, lines);
  const all = parseDelimited(source, lines).filter(({ cells }) => cells.some(Boolean));
  const countFilled = (row?: OutageTableRow) => row?.cells.filter(Boolean).length ?? 0;
  const isEntry = ({ cells }: OutageTableRow) => cells.some((cell) => parseDateTimeAnyOrder(cell));
  // Titles and remarks may precede the header, which is the fullest row without a time before the entries begin.
  const top = all.slice(0, 10);
  const first = top.findIndex(
    (row, i) => isEntry(row) && top.slice(i).every((other) => isEntry(other) || countFilled(other) <= countFilled(row)),
  );
  const above = top.slice(0, first < 0 ? 1 : first);
  const [headerRow] = above
    .filter((row) => !isEntry(row) && countFilled(row) > 1)
    .sort((a, b) => countFilled(b) - countFilled(a));
  const header = stripCommentMarker(headerRow?.cells ?? [], all.at(-1)?.cells.length ?? 0);
  const rows = all.filter(
    ({ line, cells }) => line > (headerRow?.line ?? 0) && cells.join() !== header.join() && !/^#(\D|$)/.test(cells[0]!),
  );
  return [{ file, kind: "a table", header, rows, notes: [] }];
}

/** Drops a leading `#` from a header written as a comment, unless it is the name of a column. */
const stripCommentMarker = (names: readonly string[], width: number): readonly string[] =>
  names[0] === "#" && names.length > width ? names.slice(1) : names;

/**
 * Parses tables that have a rule under their header. Tables with the same header are merged, as when each year has its
 * own.
 */
function parseRuledTables(file: string, lines: readonly string[]): OutageTable[] {
  const tables = new Map<string, OutageTable & { rows: OutageTableRow[] }>();
  let rows: OutageTableRow[] | undefined;
  for (const [i, text] of lines.entries()) {
    if (HEADER_RULE.test(text) || text.trim() === "") continue;
    const cells = text
      .trim()
      .replace(/^\||\|$|\*+|`|\[|\](\([^)]*\))?/g, "")
      .split(/(?<!\\)\|/)
      .map((cell) => cell.trim());
    if (cells.length < 2) rows = undefined;
    else if (HEADER_RULE.test(lines[i + 1] ?? "") && !cells.some((cell) => parseDateTimeAnyOrder(cell))) {
      const key = cells.map(toLabelComparisonKey).join();
      rows = tables.get(key)?.rows ?? [];
      tables.set(key, { file, kind: "a table", header: cells, rows, notes: [] });
    } else if (cells.some(Boolean)) rows?.push({ cells, line: i + 1 });
  }
  return [...tables.values()];
}

function parseDelimited(source: ImportedTextFile, lines: readonly string[]): OutageTableRow[] {
  const top = lines.slice(0, SAMPLE_LINES).map((line) => line.trim());
  const bare =
    top
      .join("\n")
      .replace(/"[^"]*"/g, "x")
      .match(/^(?!# ).+/gm) ?? [];
  const countLinesWith = (char: string) => bare.filter((line) => line.includes(char)).length;
  const [delimiter = ","] = ["\t", ";", "|", ","].sort((a, b) => countLinesWith(b) - countLinesWith(a));
  const isAligned = delimiter === "\t" && bare.some((line) => /\t {2}/.test(line));
  if (isAligned || 2 * countLinesWith(delimiter) < bare.length) return parseAligned(lines, bare);
  return parseCsvRows(source, delimiter);
}

/**
 * Splits CSV into rows of trimmed cells.
 * @throws UnparsableFileError
 */
export function parseCsvRows({ file, text }: ImportedTextFile, delimiter: string): OutageTableRow[] {
  const rows: OutageTableRow[] = [];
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
    throw new UnparsableFileError({ file, ...next }, "a quoted cell starts here but has no closing quote at its end");
  }
  return rows;
}

/**
 * Splits columns separated by whitespace. Tries any whitespace, then any except before a time of day, if that gives
 * every line the same number of cells; otherwise splits at wide gaps.
 */
function parseAligned(lines: readonly string[], top: readonly string[]): OutageTableRow[] {
  const wide = /\s{2,}|\t| (?:-|–|->|→|to) /;
  const isEven = (gap: RegExp) => new Set(top.map((line) => line.split(gap).length)).size === 1;
  const gap = [/\s+/, /\s+(?!\s|\d\d?:\d\d)/].find(isEven) ?? (top.every((line) => wide.test(line)) ? wide : /\s+/);
  return lines.map((line, i) => ({ cells: line.trim().split(gap), line: i + 1 }));
}
