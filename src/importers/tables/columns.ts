// What the header and the first cells of a column say about it.

import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import { COUNT_SYNTAX, listUnits, SIZE_SYNTAX, statesRate } from "./cellGrammar.js";
import type { Sheet, SheetRow } from "./sheets.js";

export interface Column {
  readonly index: number;
  readonly header: string;
  /** The header's words in lower case. */
  readonly words: readonly string[];
  /** Those words run together, without the unit. */
  readonly key: string;
  /** The unit in the header, in lower case, or "". Without one, it is "%", "ghz" or "mhz" if the cells say so. */
  readonly unit: string;
  /** Whether most of its first cells are numbers, with or without a unit. */
  readonly isNumeric: boolean;
  /** Its first cells that are not empty. */
  readonly sample: readonly (string | number)[];
  readonly isHidden: boolean;
}

const HEADER =
  /^(?:([kmgt]i?b)(?=ram|mem|disk)|(%))?(.*?)(?:(?:in)?\|?([kmgt]i?b(?:ytes?)?|bytes|milli(?:cores)?|[gm]hz|%|percent(?:age)?|pct))?$/;
/** The French units of bytes at the end of a header, as in "Disque (To)". Without brackets or "en", they could be English words. */
const OCTETS = /(?<=[([]|\ben )([KMGT]i?)o(?=[)\]]|$)/;
const NUMBER = /^[^\d\s]{0,3}?(?<![a-z]-?) ?(?:\d+ ?[x×] ?)?[-+]?[\d.,'’ \u00a0\u202f]*\d(?:e[+-]?\d+)?[^\d:]{0,12}$/i;
/** An address or a date with dots could pass for a number with separators. */
const DOTTED = /^\d+(?:\.\d+){3}$|^\d\d?\.\d\d?\.\d\d/;
export const NO_VALUE = /^(?:|-+|\?|#?n\/?a(?: \(\D*\))?|null|none|nan|unknown|undefined|tbd)$/i;

export const isNumericCell = (cell: string | number = ""): boolean =>
  typeof cell === "number" ||
  (NUMBER.test(cell) ? !DOTTED.test(cell) : [SIZE_SYNTAX, COUNT_SYNTAX].some((syntax) => listUnits(cell, syntax)));

/** Splits a name into its words, in lower case: "requestCount_5m" has "request", "count" and "5m". */
export const splitWords = (name: string): string[] =>
  name
    .replace(/(?<=[a-z]{2})(?=[A-Z][a-z])/g, " ")
    .toLowerCase()
    .match(/[\p{L}\d]+|[#%]/gu) ?? [];

/** @param below the first cells below the header. */
export function toColumn(cell: string | number, index: number, below: readonly (string | number)[] = []): Column {
  const header = String(cell).trim();
  // A size's unit may stand between the words, as in "RAM GB (sum)".
  const ordered = header
    .replace(OCTETS, "$1B")
    .toLowerCase()
    .replace(/(?<![a-z\d])([kmgt]i?b)(?![a-z])(.*)/s, "$2 $1");
  // The mark keeps "Disk bytes" from ending in "kbytes".
  const marked = ordered.replace(/[^a-z\d#%]+(?=bytes\W*$)/, "|");
  const [, before, percent, key = "", after] = HEADER.exec(marked.replace(/[^a-z\d#%|]|\|(?!bytes)/g, ""))!;
  const values = below.filter((value) => !NO_VALUE.test(String(value)));
  const numbers = values.filter(isNumericCell);
  const inCells = unique(numbers.map((value) => /(?:%|[gm]hz)$/.exec(String(value).toLowerCase())?.[0] ?? ""));
  const unit = after ?? before ?? percent ?? (inCells.length === 1 ? inCells[0]! : "");
  const isNumeric = 2 * numbers.length > values.length;
  return { index, header, words: splitWords(header), key, unit, isNumeric, sample: below, isHidden: false };
}

/** RVTools' option -DBColumnNames begins every header with the name of its sheet. */
const SHEET_PREFIX = /^v(?:Info|Host|CPU|Memory)(?=[A-Za-z]{2})/;
const SAMPLE_SIZE = 100;

/** Describes each column by its cell in the header, and by its first values, however far down those are. */
export function readHeader(sheet: Sheet, { cells }: SheetRow, below: readonly SheetRow[]): Column[] {
  const hasPrefix = 2 * cells.filter((cell) => SHEET_PREFIX.test(String(cell))).length > cells.length;
  return cells.map((cell, index) => {
    const values: (string | number)[] = [];
    for (let i = 0; i < below.length && values.length < SAMPLE_SIZE; i++) {
      const value = below[i]!.cells[index] ?? "";
      if (value !== "") values.push(value);
    }
    return {
      ...toColumn(hasPrefix ? String(cell).replace(SHEET_PREFIX, "") : cell, index, values),
      header: String(cell).trim(),
      isHidden: sheet.hiddenColumns?.has(index) ?? false,
    };
  });
}

export const hasWord = ({ words }: Column, pattern: RegExp): boolean => words.some((word) => pattern.test(word));

/** Whether a header states a unit of bytes, and not one of bytes per time. */
export const hasByteUnit = ({ unit, header }: Column): boolean => /b(?:ytes?)?$/.test(unit) && !statesRate(header);

/** Whether the header or all cells of a column state a rate, which is no count and no size. */
export function holdsRates({ header, sample }: Column): boolean {
  const values = sample.map(String).filter((text) => /[1-9]/.test(text));
  return statesRate(header) || (values.length > 0 && values.every((text) => statesRate(text)));
}

/** Whether the header or the cells of a column state a unit of bytes. */
export const holdsSizes = (column: Column): boolean =>
  hasByteUnit(column) ||
  column.sample.some((cell) => /^[\d., ]+[kmgt]i?b$/i.test(String(cell)) || statesSize(String(cell)));

const statesSize = (cell: string): boolean =>
  listUnits(cell, SIZE_SYNTAX)?.some((unit) => /^[kmgtp].|^[gt]$/i.test(unit)) === true;

export const isPercentage = ({ unit }: Column): boolean => /^[%p]/.test(unit);

const compilePattern = memoize((pattern: string) => new RegExp(`^(?:${pattern.replace(/^[~@]/, "")})$`));

/** A percentage or a frequency is never the amount itself: "CPU %" is no count of CPUs. */
export function matchesPattern(column: Column, pattern: string): boolean {
  const { key, unit, isNumeric } = column;
  if (pattern === "" || (pattern.startsWith("~") && !isNumeric)) return false;
  if (pattern.startsWith("@") && !/b(?:ytes?)?$/.test(unit)) return false;
  const suffix = isPercentage(column) ? "%" : unit.endsWith("hz") ? "hz" : "";
  const matcher = compilePattern(pattern);
  return matcher.test(key + suffix) || (unit.startsWith("milli") && matcher.test(`${key}milli`));
}

/** Whether a column matches one of some patterns, which are separated by spaces. */
export const matchesAny = (column: Column, patterns: string): boolean =>
  patterns.split(" ").some((pattern) => matchesPattern(column, pattern));

/** Names columns in a sentence, by their headers or else their letters. */
export const nameColumns = (columns: readonly Column[], conjunction?: string): string =>
  joinWithAnd(
    columns.map(({ header, index }) => (header ? quoteValueForMessage(header) : formatColumnIndex(index))),
    conjunction,
  );

/** Names a column as a spreadsheet does: A, …, Z, AA. */
export const formatColumnIndex = (index: number): string =>
  (index < 26 ? "" : formatColumnIndex(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + (index % 26));

/** A column that the user has given a role. */
export interface ChosenColumn {
  readonly role: string;
  readonly column: Column;
}

/** How one column of a table was read. */
export interface ColumnUse {
  readonly file: string;
  readonly sheet: string | null;
  /** Its letter, as in a spreadsheet. */
  readonly column: string;
  readonly header: string;
  /** The name of its role in `--columns`; null if it was not used. */
  readonly role: string | null;
  /** Null if its values have none, or each states its own. */
  readonly unit: string | null;
}
