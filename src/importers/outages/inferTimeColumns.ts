import { DATE_ORDERS, parseDateTime, toUnixSeconds } from "../../input/dates/parseDateTime.js";
import { DOWN_STATUS_PATTERN, OUTAGE_COLUMN_HEADER_PATTERNS, UP_STATUS_PATTERN } from "./columnPatterns.js";
import { splitTimeRange } from "./parseDurationCell.js";
import type { OutageColumnsByRole, OutageTableColumn, OutageTableRow } from "./parseTable.js";
import { parseSeverity } from "./severity.js";

/** Matches the names of times that are neither the start nor the end of an outage. */
const OTHER_TIME =
  /\b(updat|modif|chang|edit|ack|notif|respon|assign|escalat|post|publish|review|rca\b|follow|deadline|export|due|next|last|expir|estimat|expect|eta\b|id\b|number)/;
/** The number of rows sampled to check that one column's times precede another's. */
const SAMPLE_SIZE = 200;

const listCells = (rows: readonly OutageTableRow[], { index }: OutageTableColumn): string[] =>
  rows.map(({ cells }) => cells[index] ?? "").filter(Boolean);

/**
 * Infers the start, end and duration columns from their contents when the header does not name them, as in an unknown
 * language. Returns nothing unless exactly one interpretation fits: two timestamps in a consistent order, a date with
 * two times, or one time and one duration.
 * @param named the columns already found by name or given by the user.
 */
export function inferTimeColumnsFromCells(
  all: readonly OutageTableColumn[],
  named: OutageColumnsByRole,
  rows: readonly OutageTableRow[],
): Partial<OutageColumnsByRole> {
  const hasStart = named.start.some(({ cellType }) => cellType === "day");
  const states = all.filter((column) => isStateColumn(listCells(rows, column)));
  const hasRange = all.some(
    (column) => isDateOrTimeColumn(column) && listCells(rows, column).some((cell) => splitTimeRange(cell)[1]),
  );
  const hasEnd = named.end.length + named.length.length + states.length > 0 || hasRange;
  const isNamedLog = named.state.some((column) => states.includes(column));
  if (hasStart && hasEnd && (states.length === 0 || isNamedLog || named.end.length + named.length.length > 0))
    return {};

  const isFree = (column: OutageTableColumn): boolean =>
    !OTHER_TIME.test(column.normalizedName) &&
    ![...named.end, ...named.length].some(({ index }) => index === column.index) &&
    // A five-digit number is more likely a ticket number than a spreadsheet serial date.
    !listCells(rows, column).some((cell) => /^\d{5}$/.test(cell));
  const free = all.filter(isFree);
  const lengths = free.filter(
    ({ cellType, unit }) => cellType === "length" || (cellType === "number" && unit !== undefined),
  );
  const times = pairTimes(free, rows);
  if (!times || (hasStart && times.end.some(isNamedStart))) return {};
  const isOpenEnded = times.end.length === 0;
  if (hasEnd ? !isOpenEnded : isOpenEnded && lengths.length !== 1) return {};

  const texts = all.filter(({ cellType }) => cellType === undefined || cellType === "text");
  const isSeverity = (column: OutageTableColumn): boolean => {
    const cells = listCells(rows, column);
    return cells.length > 0 && !states.includes(column) && cells.every((cell) => parseSeverity(cell));
  };
  return {
    start: times.start,
    ...(!hasEnd && (isOpenEnded ? { length: lengths } : { end: times.end })),
    ...(states.length > 0 && !isNamedLog && { state: states }),
    ...(named.impact.length === 0 && { impact: texts.filter(isSeverity) }),
  };
}

export const isDateOrTimeColumn = ({ cellType }: OutageTableColumn): boolean =>
  cellType === "day" || cellType === "clock";

/** Whether a header clearly names a start, like `created` or `started`, and does not just say "date" or "time". */
const isNamedStart = ({ normalizedName }: OutageTableColumn): boolean =>
  OUTAGE_COLUMN_HEADER_PATTERNS.start.slice(0, -1).some((name) => name.test(normalizedName));

const isStateColumn = (cells: readonly string[]): boolean =>
  cells.some((cell) => UP_STATUS_PATTERN.test(cell)) && cells.some((cell) => DOWN_STATUS_PATTERN.test(cell));

/**
 * Splits the time columns into a start and possibly an end. Returns undefined if there are too many, or their order
 * varies.
 */
function pairTimes(
  columns: readonly OutageTableColumn[],
  rows: readonly OutageTableRow[],
): Pick<OutageColumnsByRole, "start" | "end"> | undefined {
  const days = columns.filter(({ cellType }) => cellType === "day");
  const hasClock = days.some((column) => listCells(rows, column).some((cell) => cell.includes(":")));
  const clocks = hasClock ? [] : columns.filter(({ cellType }) => cellType === "clock");
  if (days.length === 0 || days.length > 2 || clocks.length > 2) return undefined;
  const start = [...days.slice(0, 1), ...clocks.slice(0, 1)];
  const end = [...days.slice(1), ...clocks.slice(1)];
  if (end.length === 0) return { start, end };
  // An end without a date precedes its start whenever an outage spans midnight.
  if (days.length === 1) return fractionInOrder(start, end, rows) >= 0.5 ? { start, end } : undefined;
  if (fractionInOrder(start, end, rows) >= 0.9) return { start, end };
  return fractionInOrder(end, start, rows) >= 0.9 ? { start: end, end: start } : undefined;
}

/**
 * Returns the fraction of rows with differing times in which `first` is earlier, under the date order that fits best.
 */
function fractionInOrder(
  first: readonly OutageTableColumn[],
  second: readonly OutageTableColumn[],
  rows: readonly OutageTableRow[],
): number {
  const fractions = DATE_ORDERS.map((order) => {
    const gaps = rows.slice(0, SAMPLE_SIZE).flatMap(({ cells }) => {
      const [from, to] = [first, second].map((columns) => {
        const parts = columns.map(({ index }) => parseDateTime(cells[index] ?? "", order));
        return parts.every(Boolean) ? Object.assign({}, ...parts) : undefined;
      });
      return from && to ? toUnixSeconds({ ...from, ...to }) - toUnixSeconds(from) || [] : [];
    });
    return gaps.filter((gap) => gap > 0).length / Math.max(1, gaps.length);
  });
  return Math.max(...fractions);
}
