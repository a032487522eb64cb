import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import {
  type DateOrder,
  type DateTimeParts,
  inferDateOrders,
  isUnixTime,
  parseDateTime,
  toUnixSeconds,
} from "../../input/dates/parseDateTime.js";
import { type TimeZone, toUtc } from "../../input/dates/timeZone.js";
import { type Problem, quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { parseDuration, secondsPerTimeUnit } from "../../input/units/duration.js";
import { DAY, YEAR } from "../../input/units/timeConstants.js";
import { LAST_STATUS_CHANGE_HEADER_PATTERN, looksLikeTimeCell } from "./columnPatterns.js";
import type { ParsedOutageHistoryOptions } from "./options.js";
import { isBareNumber, parseDurationCell, splitTimeRange } from "./parseDurationCell.js";
import type { OutageColumnsByRole, OutageTable, OutageTableColumn, OutageTableRow } from "./parseTable.js";

const MAX_OUTAGE = 30 * YEAR;
const FIRST_FIELD = { dmy: "day", mdy: "month", ymd: "year" };

export const getTableCell = ({ cells }: OutageTableRow, { index }: OutageTableColumn): string => cells[index] ?? "";

/** Parses the start and end times of a table's rows. Unreadable cells are added to `problems`. */
export class OutageRowTimeParser {
  /** The names of the columns that were used. */
  readonly usedColumns = new Set<string>();
  readonly notes = new Set<string>();
  /** Whether any time parsed so far had a zone or was a Unix time. */
  hasZones = false;
  private readonly order: DateOrder;
  private readonly zone: TimeZone;
  private readonly decimalMarks: ReadonlyMap<OutageTableColumn, "." | "," | undefined>;

  /** @throws UnparsableFileError if the date order is ambiguous and none is given. */
  constructor(
    private readonly table: OutageTable,
    private readonly columns: OutageColumnsByRole,
    private readonly problems: Problem[],
    { dates: order, zone }: ParsedOutageHistoryOptions,
  ) {
    this.zone = zone;
    this.decimalMarks = new Map(
      columns.length.map((column) => [column, findDecimalMark(table.rows.map((row) => getTableCell(row, column)))]),
    );
    const dated = [...columns.start, ...columns.end];
    const texts = table.rows.flatMap((row) => dated.map((column) => splitTimeRange(getTableCell(row, column))[0]));
    const orders = order ? [order] : inferDateOrders(texts);
    this.order = orders[0]!;
    if (orders.length === 1) return;
    const example = texts.find((text) => new Set(orders.map((option) => parseDateTime(text, option)?.day)).size > 1);
    const hints = orders.map((option) => `--dates ${option} if the ${FIRST_FIELD[option]} comes first`).join(", ");
    throw new UnparsableFileError(
      table,
      `${quoteValueForMessage(example)} is an ambiguous date, and no other date in the file shows the order: add ${hints}`,
    );
  }

  /**
   * Returns a row's start and end. The result is undefined without a start, and `to` is undefined without an end.
   * @throws UnparsableFileError
   */
  parseRow(
    row: OutageTableRow,
    isClosed: boolean,
  ): { from: number; to: number | undefined; hasTimeOfDay: boolean } | undefined {
    const start = this.parseTimeColumns(row, this.columns.start, 0);
    if (start.day === undefined) return undefined;
    const ends = this.columns.end.filter(
      ({ normalizedName }) => isClosed || !LAST_STATUS_CHANGE_HEADER_PATTERN.test(normalizedName),
    );
    const end = { ...this.parseTimeColumns(row, this.columns.start, 1), ...this.parseTimeColumns(row, ends, 0) };
    const isLocal = start.zone === undefined && end.zone === undefined;
    this.hasZones ||= !isLocal;
    const absolute = (parts: DateTimeParts): number =>
      isLocal ? toUtc(this.zone, toUnixSeconds(parts)) : toUnixSeconds(parts);
    const from = absolute({ zone: end.zone ?? 0, ...start });
    const to = absolute({ ...start, ...end });
    const hasTimeOfDay = start.clock !== undefined;
    const isExact = hasTimeOfDay && end.clock !== undefined;
    if (isExact && end.day !== undefined) return { from, to, hasTimeOfDay };
    if (isExact) {
      const days = this.countMidnights(row, from, to);
      return { from, to: absolute({ ...start, ...end, day: start.day + days * DAY }), hasTimeOfDay };
    }
    const length = this.findDuration(row);
    if (length !== undefined) return { from, to: from + length, hasTimeOfDay };
    return { from, to: end.day === undefined || end.day === start.day ? undefined : to, hasTimeOfDay };
  }

  /**
   * Counts the midnights before an end that has no date. It is the next such time of day, unless a duration shows that
   * whole days lie between.
   */
  private countMidnights(row: OutageTableRow, from: number, to: number): number {
    const [length = 0] = this.columns.length.flatMap((option) => this.parseDurationColumn(row, option) ?? []);
    return Math.max(to < from ? 1 : 0, Math.round((from + Math.min(length, MAX_OUTAGE) - to) / DAY));
  }

  /** Parses a duration cell with its column's decimal mark. If the column shows none, a comma separates thousands. */
  private parseDurationColumn(row: OutageTableRow, column: OutageTableColumn): number | undefined {
    const cell = getTableCell(row, column);
    const mark = this.decimalMarks.get(column);
    const { digits, unit } = splitNumber(cell);
    if (!mark && hasAmbiguousSeparator(digits)) {
      const parsed = parseDuration(
        digits + (unit || UNIT_NAMES.find((name) => secondsPerTimeUnit(name) === column.unit)),
      );
      if (digits.includes(","))
        this.notes.add(
          `In column ${quoteValueForMessage(column.name)}, 1,200 is read as 1200. If the comma is a decimal mark, write 1.2.`,
        );
      else if ("isAmbiguous" in parsed)
        this.problems.push({ file: this.table.file, line: row.line, path: column.name, message: parsed.message });
    }
    return parseDurationCell(digits ? normalizeDecimalText(digits, mark ?? ".") + unit : cell, column.unit);
  }

  /**
   * Parses a time whose date and time of day may be in separate columns.
   * @param part 0 for the start of a range, 1 for its end.
   */
  private parseTimeColumns(row: OutageTableRow, columns: readonly OutageTableColumn[], part: 0 | 1): DateTimeParts {
    let parts: DateTimeParts = {};
    for (const column of columns) {
      const text = this.splitRange(getTableCell(row, column))[part] ?? "";
      const isKnown = (column.cellType === "clock" ? parts.clock : parts.day) !== undefined;
      if (isKnown || !looksLikeTimeCell(text) || text === "0") continue;
      const parsed = parseDateTime(text, this.order);
      if (!parsed) this.reject(row, column, this.describeError(text));
      parts = { ...(isUnixTime(text) && { zone: 0 }), ...parsed, ...parts };
      this.usedColumns.add(column.name);
    }
    return parts;
  }

  /**
   * Splits a range. `2024-01-05 10:00-05:00` has a UTC offset if the end is given elsewhere, and is a range otherwise.
   */
  private splitRange(cell: string): [string, string?] {
    const { end, length } = this.columns;
    return end.length + length.length > 0 && /^[\d-]{10} [\d:]{5}-(0\d|10):[03]0$/.test(cell)
      ? [cell]
      : splitTimeRange(cell);
  }

  private describeError(text: string): string {
    return parseDateTime(text, inferDateOrders([text])[0]!)
      ? `is not a valid date with the ${FIRST_FIELD[this.order]} first, which is the order of the other dates`
      : "is not a date or time; write one such as 2024-01-31 14:05";
  }

  private findDuration(row: OutageTableRow): number | undefined {
    const filled = this.columns.length.filter((column) => looksLikeTimeCell(getTableCell(row, column)));
    for (const column of filled) {
      const length = this.parseDurationColumn(row, column);
      if (length === undefined || length > MAX_OUTAGE) continue;
      if (!column.unit && /^\d+:\d\d$/.test(getTableCell(row, column)))
        this.notes.add(
          `A duration such as 1:30 is read as hours and minutes. For minutes and seconds, add --columns minutes=${column.index + 1}.`,
        );
      this.usedColumns.add(column.name);
      return length;
    }
    const [column] = filled;
    if (column && !column.unit && column.cellType === "number" && isBareNumber(getTableCell(row, column))) {
      const message = `${quoteValueForMessage(column.name)} has numbers without a unit: say whether they are seconds, minutes or hours`;
      throw new UnparsableFileError(this.table, message, `--columns minutes=${column.index + 1}`);
    }
    if (column) this.reject(row, column, "is not an outage duration; write one such as 45 min or 1h 30m");
    return undefined;
  }

  private reject(row: OutageTableRow, column: OutageTableColumn, error: string): void {
    const message = `${quoteValueForMessage(getTableCell(row, column))} ${error}`;
    this.problems.push({ file: this.table.file, line: row.line, path: column.name, message });
  }
}

/** The units that a header can name. */
const UNIT_NAMES = ["ms", "s", "min", "h", "d"];

/** Splits a cell that holds one number, with or without a unit. Both parts are empty for any other cell. */
function splitNumber(cell: string): { readonly digits: string; readonly unit: string } {
  const [, digits = "", unit = ""] = /^(\d(?:[\d.,' ]*\d)?)( ?\p{L}\D*)?$/u.exec(cell) ?? [];
  return { digits, unit };
}

/** Whether a number depends on the locale: `1,200` is twelve hundred or a little over one. */
const hasAmbiguousSeparator = (text: string): boolean => /^[1-9]\d{0,2}[.,]\d{3}$/.test(text);

/**
 * Infers a column's decimal mark from its unambiguous numbers. Returns undefined if there are none or they disagree.
 */
function findDecimalMark(cells: readonly string[]): "." | "," | undefined {
  const marks = new Set<string>();
  const numbers = cells.map((cell) => splitNumber(cell).digits).filter(Boolean);
  // A program that prints three decimals does so in every row, and a count of thousands is mostly round.
  if (numbers.every((digits) => /^\d+\.\d{3}$/.test(digits)) && numbers.some((digits) => !digits.endsWith("0")))
    return ".";
  for (const digits of numbers) {
    const separators = hasAmbiguousSeparator(digits) ? [] : (digits.match(/[.,]/g) ?? []);
    const last = separators.at(-1);
    // A mark that occurs twice separates thousands.
    if (last) marks.add(separators[0] === last && separators.length > 1 ? (last === "." ? "," : ".") : last);
  }
  if (marks.size !== 1) return undefined;
  return marks.has(".") ? "." : ",";
}

/** Rewrites a number such as `1.200,5` or `1 200,5` as `1200.5`. Any other text is returned unchanged. */
function normalizeDecimalText(text: string, mark: "." | ","): string {
  const pattern =
    mark === "." ? /^([1-9]\d{0,2}(?:[,' ]\d{3})+|\d+)(?:\.(\d+))?$/ : /^([1-9]\d{0,2}(?:[.' ]\d{3})+|\d+)(?:,(\d+))?$/;
  const [, whole, fraction] = pattern.exec(text) ?? [];
  return whole === undefined ? text : whole.replace(/\D/g, "") + (fraction ? `.${fraction}` : "");
}
