import { DATE_ORDERS, parseMoment, secondsOf } from "../../input/dates/moment.js";
import { endsOf } from "./length.js";
import { DOWN, NAMES, UP } from "./names.js";
import { parseSeverity } from "./severity.js";
import type { Column, Columns, Row } from "./table.js";

/** Matches the names of times that are neither the start nor the end of an outage. */
const OTHER_TIME =
  /\b(updat|modif|chang|edit|ack|notif|respon|assign|escalat|post|publish|review|rca\b|follow|deadline|export|due|next|last|expir|estimat|expect|eta\b|id\b|number)/;
/** The number of rows sampled to check that one column's times precede another's. */
const SAMPLE_SIZE = 200;

const cellsIn = (rows: readonly Row[], { index }: Column): string[] =>
  rows.map(({ cells }) => cells[index] ?? "").filter(Boolean);

/**
 * Infers the start, end and duration columns from their contents when the header does not name them, as in an unknown
 * language. Returns nothing unless exactly one interpretation fits: two timestamps in a consistent order, a date with
 * two times, or one time and one duration.
 * @param named the columns already found by name or given by the user.
 */
export function inferColumns(all: readonly Column[], named: Columns, rows: readonly Row[]): Partial<Columns> {
  const hasStart = named.start.some(({ holds }) => holds === "day");
  const states = all.filter((column) => isStateColumn(cellsIn(rows, column)));
  const hasRange = all.some((column) => isTime(column) && cellsIn(rows, column).some((cell) => endsOf(cell)[1]));
  const hasEnd = named.end.length + named.length.length + states.length > 0 || hasRange;
  const isNamedLog = named.state.some((column) => states.includes(column));
  if (hasStart && hasEnd && (states.length === 0 || isNamedLog || named.end.length + named.length.length > 0))
    return {};

  const isFree = (column: Column): boolean =>
    !OTHER_TIME.test(column.words) &&
    ![...named.end, ...named.length].some(({ index }) => index === column.index) &&
    // A five-digit number is more likely a ticket number than a spreadsheet serial date.
    !cellsIn(rows, column).some((cell) => /^\d{5}$/.test(cell));
  const free = all.filter(isFree);
  const lengths = free.filter(({ holds, unit }) => holds === "length" || (holds === "number" && unit !== undefined));
  const times = pairTimes(free, rows);
  if (!times || (hasStart && times.end.some(isNamedStart))) return {};
  const isOpenEnded = times.end.length === 0;
  if (hasEnd ? !isOpenEnded : isOpenEnded && lengths.length !== 1) return {};

  const texts = all.filter(({ holds }) => holds === undefined || holds === "text");
  const isSeverity = (column: Column): boolean => {
    const cells = cellsIn(rows, column);
    return cells.length > 0 && !states.includes(column) && cells.every((cell) => parseSeverity(cell));
  };
  return {
    start: times.start,
    ...(!hasEnd && (isOpenEnded ? { length: lengths } : { end: times.end })),
    ...(states.length > 0 && !isNamedLog && { state: states }),
    ...(named.impact.length === 0 && { impact: texts.filter(isSeverity) }),
  };
}

export const isTime = ({ holds }: Column): boolean => holds === "day" || holds === "clock";

/** Whether a header clearly names a start, like `created` or `started`, and does not just say "date" or "time". */
const isNamedStart = ({ words }: Column): boolean => NAMES.start.slice(0, -1).some((name) => name.test(words));

const isStateColumn = (cells: readonly string[]): boolean =>
  cells.some((cell) => UP.test(cell)) && cells.some((cell) => DOWN.test(cell));

/**
 * Splits the time columns into a start and possibly an end. Returns undefined if there are too many, or their order
 * varies.
 */
function pairTimes(columns: readonly Column[], rows: readonly Row[]): Pick<Columns, "start" | "end"> | undefined {
  const days = columns.filter(({ holds }) => holds === "day");
  const hasClock = days.some((column) => cellsIn(rows, column).some((cell) => cell.includes(":")));
  const clocks = hasClock ? [] : columns.filter(({ holds }) => holds === "clock");
  if (days.length === 0 || days.length > 2 || clocks.length > 2) return undefined;
  const start = [...days.slice(0, 1), ...clocks.slice(0, 1)];
  const end = [...days.slice(1), ...clocks.slice(1)];
  if (end.length === 0) return { start, end };
  // An end without a date precedes its start whenever an outage spans midnight.
  if (days.length === 1) return shareInOrder(start, end, rows) >= 0.5 ? { start, end } : undefined;
  if (shareInOrder(start, end, rows) >= 0.9) return { start, end };
  return shareInOrder(end, start, rows) >= 0.9 ? { start: end, end: start } : undefined;
}

/**
 * Returns the fraction of rows with differing times in which `first` is earlier, under the date order that fits best.
 */
function shareInOrder(first: readonly Column[], second: readonly Column[], rows: readonly Row[]): number {
  const shares = DATE_ORDERS.map((order) => {
    const gaps = rows.slice(0, SAMPLE_SIZE).flatMap(({ cells }) => {
      const [from, to] = [first, second].map((columns) => {
        const parts = columns.map(({ index }) => parseMoment(cells[index] ?? "", order));
        return parts.every(Boolean) ? Object.assign({}, ...parts) : undefined;
      });
      return from && to ? secondsOf({ ...from, ...to }) - secondsOf(from) || [] : [];
    });
    return gaps.filter((gap) => gap > 0).length / Math.max(1, gaps.length);
  });
  return Math.max(...shares);
}
