import { type DateOrder, isUnixTime, type Moment, ordersOf, parseMoment, secondsOf } from "../../input/dates/moment.js";
import { type TimeZone, toUtc } from "../../input/dates/timeZone.js";
import { type Problem, quote } from "../../input/diagnostics/problem.js";
import { Unreadable } from "../../input/source/source.js";
import { DAY, YEAR } from "../../input/units/time.js";
import { endsOf, isBareNumber, lengthOf } from "./length.js";
import { isTold, LAST_CHANGE } from "./names.js";
import type { Choices } from "./options.js";
import type { Column, Columns, Row, Table } from "./table.js";

const LONGEST = 30 * YEAR;
const FIRST = { dmy: "day", mdy: "month", ymd: "year" };

export const cellOf = ({ cells }: Row, { index }: Column): string => cells[index] ?? "";

/** Parses the start and end times of a table's rows. Unreadable cells are added to `problems`. */
export class Times {
  /** The names of the columns that were used. */
  readonly used = new Set<string>();
  readonly notes = new Set<string>();
  /** Whether any time parsed so far had a zone or was a Unix time. */
  hasZones = false;
  private readonly order: DateOrder;
  private readonly zone: TimeZone;
  private readonly decimalMarks: ReadonlyMap<Column, "." | "," | undefined>;

  /** @throws UnreadableFileError if the date order is ambiguous and none is given. */
  constructor(
    private readonly table: Table,
    private readonly columns: Columns,
    private readonly problems: Problem[],
    { dates: order, zone }: Choices,
  ) {
    this.zone = zone;
    this.decimalMarks = new Map(
      columns.length.map((column) => [column, findDecimalMark(table.rows.map((row) => cellOf(row, column)))]),
    );
    const dated = [...columns.start, ...columns.end];
    const texts = table.rows.flatMap((row) => dated.map((column) => endsOf(cellOf(row, column))[0]));
    const orders = order ? [order] : ordersOf(texts);
    this.order = orders[0]!;
    if (orders.length === 1) return;
    const example = texts.find((text) => new Set(orders.map((one) => parseMoment(text, one)?.day)).size > 1);
    const ways = orders.map((one) => `--dates ${one} if the ${FIRST[one]} comes first`).join(", ");
    throw new Unreadable(
      table,
      `${quote(example)} can mean more than one day, and no other date settles it: add ${ways}`,
    );
  }

  /**
   * Returns a row's start and end. The result is undefined without a start, and `to` is undefined without an end.
   * @throws UnreadableFileError
   */
  of(row: Row, isClosed: boolean): { from: number; to: number | undefined; hasClock: boolean } | undefined {
    const start = this.moment(row, this.columns.start, 0);
    if (start.day === undefined) return undefined;
    const ends = this.columns.end.filter(({ words }) => isClosed || !LAST_CHANGE.test(words));
    const end = { ...this.moment(row, this.columns.start, 1), ...this.moment(row, ends, 0) };
    const isLocal = start.zone === undefined && end.zone === undefined;
    this.hasZones ||= !isLocal;
    const absolute = (moment: Moment): number => (isLocal ? toUtc(this.zone, secondsOf(moment)) : secondsOf(moment));
    const from = absolute({ zone: end.zone ?? 0, ...start });
    const to = absolute({ ...start, ...end });
    const hasClock = start.clock !== undefined;
    const isExact = hasClock && end.clock !== undefined;
    if (isExact && end.day !== undefined) return { from, to, hasClock };
    if (isExact) {
      const days = this.countMidnights(row, from, to);
      return { from, to: absolute({ ...start, ...end, day: start.day + days * DAY }), hasClock };
    }
    const length = this.length(row);
    if (length !== undefined) return { from, to: from + length, hasClock };
    return { from, to: end.day === undefined || end.day === start.day ? undefined : to, hasClock };
  }

  /**
   * Counts the midnights before an end that has no date. It is the next such time of day, unless a duration shows that
   * whole days lie between.
   */
  private countMidnights(row: Row, from: number, to: number): number {
    const [length = 0] = this.columns.length.flatMap((one) => this.parseLength(row, one) ?? []);
    return Math.max(to < from ? 1 : 0, Math.round((from + Math.min(length, LONGEST) - to) / DAY));
  }

  /**
   * Parses a duration cell with its column's decimal mark, and adds a note if the column leaves the number ambiguous.
   */
  private parseLength(row: Row, column: Column): number | undefined {
    const cell = cellOf(row, column);
    const mark = this.decimalMarks.get(column);
    if (!mark && column.unit && isAmbiguousNumber(cell))
      this.notes.add(
        cell.includes(",")
          ? `in ${quote(column.name)}, 1,200 is read as 1200; if the comma is a decimal mark, write 1.2`
          : `in ${quote(column.name)}, 1.200 is read as 1.2; if the point separates thousands, write 1200`,
      );
    return lengthOf(column.unit ? normalizeNumber(cell, mark ?? ".") : cell, column.unit);
  }

  /**
   * Parses a time whose date and time of day may be in separate columns.
   * @param part 0 for the start of a range, 1 for its end.
   */
  private moment(row: Row, columns: readonly Column[], part: 0 | 1): Moment {
    let found: Moment = {};
    for (const column of columns) {
      const text = this.endsIn(cellOf(row, column))[part] ?? "";
      const isKnown = (column.holds === "clock" ? found.clock : found.day) !== undefined;
      if (isKnown || !isTold(text) || text === "0") continue;
      const read = parseMoment(text, this.order);
      if (!read) this.refuse(row, column, this.faultOf(text));
      found = { ...(isUnixTime(text) && { zone: 0 }), ...read, ...found };
      this.used.add(column.name);
    }
    return found;
  }

  /**
   * Splits a range. `2024-01-05 10:00-05:00` has a UTC offset if the end is given elsewhere, and is a range otherwise.
   */
  private endsIn(cell: string): [string, string?] {
    const { end, length } = this.columns;
    return end.length + length.length > 0 && /^[\d-]{10} [\d:]{5}-(0\d|10):[03]0$/.test(cell) ? [cell] : endsOf(cell);
  }

  private faultOf(text: string): string {
    return parseMoment(text, ordersOf([text])[0]!)
      ? `is no date with the ${FIRST[this.order]} first, as the others are read`
      : "is no date or time; write one such as 2024-01-31 14:05";
  }

  private length(row: Row): number | undefined {
    const told = this.columns.length.filter((column) => isTold(cellOf(row, column)));
    for (const column of told) {
      const length = this.parseLength(row, column);
      if (length === undefined || length > LONGEST) continue;
      if (!column.unit && /^\d+:\d\d$/.test(cellOf(row, column)))
        this.notes.add(`1:30 is read as hours and minutes; if not, add --columns minutes=${column.index + 1}`);
      this.used.add(column.name);
      return length;
    }
    const [column] = told;
    if (column && !column.unit && column.holds === "number" && isBareNumber(cellOf(row, column))) {
      const message = `${quote(column.name)} has numbers without a unit: say whether they are seconds, minutes or hours`;
      throw new Unreadable(this.table, message, `--columns minutes=${column.index + 1}`);
    }
    if (column) this.refuse(row, column, "is no length of an outage; write one such as 45 min or 1h 30m");
    return undefined;
  }

  private refuse(row: Row, column: Column, fault: string): void {
    const message = `${quote(cellOf(row, column))} ${fault}`;
    this.problems.push({ file: this.table.file, line: row.line, path: column.name, message });
  }
}

/** Whether a number depends on the locale: `1,200` is twelve hundred or a little over one. */
const isAmbiguousNumber = (text: string): boolean => /^[1-9]\d{0,2}[.,]\d{3}$/.test(text);

/**
 * Infers a column's decimal mark from its unambiguous numbers. Returns undefined if there are none or they disagree.
 */
function findDecimalMark(cells: readonly string[]): "." | "," | undefined {
  const marks = new Set<string>();
  for (const cell of cells) {
    const signs = /^\d[\d.,' ]*$/.test(cell) && !isAmbiguousNumber(cell) ? (cell.match(/[.,]/g) ?? []) : [];
    const last = signs.at(-1);
    // A mark that occurs twice separates thousands.
    if (last) marks.add(signs[0] === last && signs.length > 1 ? (last === "." ? "," : ".") : last);
  }
  if (marks.size !== 1) return undefined;
  return marks.has(".") ? "." : ",";
}

/** Rewrites a number such as `1.200,5` or `1 200,5` as `1200.5`. Any other text is returned unchanged. */
function normalizeNumber(text: string, mark: "." | ","): string {
  const pattern =
    mark === "." ? /^([1-9]\d{0,2}(?:[,' ]\d{3})+|\d+)(?:\.(\d+))?$/ : /^([1-9]\d{0,2}(?:[.' ]\d{3})+|\d+)(?:,(\d+))?$/;
  const [, whole, fraction] = pattern.exec(text) ?? [];
  return whole === undefined ? text : whole.replace(/\D/g, "") + (fraction ? `.${fraction}` : "");
}
