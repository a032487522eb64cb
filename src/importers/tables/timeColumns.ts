import {
  inferDateOrders,
  parseDateTime,
  parseDateTimeAnyOrder,
  toUnixSeconds,
} from "../../input/dates/parseDateTime.js";
import { MINUTE } from "../../input/units/timeConstants.js";
import { getOrCompute } from "../../kernel/memoize.js";
import type { Column } from "./columns.js";
import type { SheetRow } from "./sheets.js";
import type { Table } from "./table.js";

const UNIX_EPOCH = "epoch";

const completeMonth = (text: string): string => (text.length === 7 ? text.replace(/^\d{4}-\d\d$/, "$&-01") : text);

export const hasDate = (cell: string | number | undefined): boolean =>
  cell !== undefined && parseDateTimeAnyOrder(completeMonth(String(cell)))?.day !== undefined;

/**
 * Reads the time of each row, in seconds since 1970, from a column of times or from one of dates and one of clock times.
 * Texts that differ only in their minutes and seconds are parsed once.
 */
export function readTimes(
  table: Table<string>,
  rows: readonly SheetRow[],
  [time, clock]: readonly Column[],
): Float64Array {
  const ids = new Map<string, number>();
  const hourIds = new Int32Array(rows.length);
  const offsets = new Float64Array(rows.length);
  for (const [i, { cells }] of rows.entries()) {
    const text = clock ? `${cells[time!.index] ?? ""} ${cells[clock.index] ?? ""}` : String(cells[time!.index] ?? "");
    const [, before, minutes = 0, seconds, after] =
      /^(.*?(?<![\d+:-])\d\d?):([0-5]\d)(?::([0-5]\d))?(.*)/.exec(text) ?? [];
    const unix = /^1\d{9}(?:\d{3})?$/.test(text) ? Number(text) / (text.length > 10 ? 1000 : 1) : undefined;
    const hour = unix
      ? UNIX_EPOCH
      : before
        ? `${before}:00${seconds ? ":00" : ""}${after}`
        : completeMonth(text.trim());
    offsets[i] = unix ?? MINUTE * Number(minutes) + Number(seconds ?? 0);
    hourIds[i] = getOrCompute(ids, hour, () => ids.size);
  }
  const hours = [...ids.keys()];
  const [order, otherOrder] = inferDateOrders(hours);
  if (otherOrder)
    throw table.reject(rows[0]!, time!, "has its day and month in an unknown order; write dates as 2026-01-31");
  const starts = hours.map((text, id) => {
    const parts = text === UNIX_EPOCH ? { day: 0 } : parseDateTime(text, order!);
    if (parts?.day !== undefined) return toUnixSeconds(parts);
    throw table.reject(rows[hourIds.indexOf(id)]!, time!, "is not a time such as 2026-01-31 14:00; correct it");
  });
  return offsets.map((offset, i) => starts[hourIds[i]!]! + offset);
}
