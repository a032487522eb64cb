import { anyMoment } from "../../input/dates/moment.js";
import { nearest } from "../../input/diagnostics/nearest.js";
import { quote } from "../../input/diagnostics/problem.js";
import { Unreadable } from "../../input/source/source.js";
import { inferColumns, isTime } from "./inferColumns.js";
import { endsOf, isBareNumber, lengthOf, unitIn } from "./length.js";
import { DOWN, isTold, NAMES, UP, wordsOfName } from "./names.js";
import type { Choices } from "./options.js";
import type { Column, Columns, Table } from "./table.js";

const LOOKED_AT = 20;
const MOST_COLUMNS = 200;

/**
 * Assigns roles to a table's columns: by header name, by content if there is no header, and by the user's choices.
 * @throws UnreadableFileError
 */
export function columnsOf(table: Table, chosen: Choices["columns"]): Columns & { readonly isInferred?: boolean } {
  const width = table.names.length || table.rows.reduce((most, { cells }) => Math.max(most, cells.length), 0);
  const all = Array.from({ length: Math.min(width, MOST_COLUMNS) }, (_, index) => columnAt(table, index));
  const found = { ...byName(all), ...(table.names.length === 0 && byContent(all, table)) };
  for (const [role, name] of chosen) {
    const column = called(name, all, table);
    if (role === "service" || role === "cause" || role === "impact" || role === "state" || role === "planned")
      found[role] = [column];
    else if (role === "start" || role === "end")
      found[role] = [column, ...found[role].filter(({ holds }) => holds !== column.holds)];
    else {
      found.length = [{ ...column, unit: unitIn(role) ?? column.unit }];
      if (!chosen.has("end")) found.end = [];
    }
  }
  const inferred = table.names.length > 0 ? inferColumns(all, found, table.rows) : {};
  const isOverruled = chosen.has("start") && inferred.start?.[0]?.index !== found.start[0]?.index;
  return inferred.start && !isOverruled ? { ...found, ...inferred, isInferred: true } : found;
}

function columnAt({ names, rows }: Table, index: number): Column {
  const told = rows.map(({ cells }) => cells[index] ?? "").filter(isTold);
  const kinds = told.slice(0, LOOKED_AT).map(kindOf);
  const often = (kind: Column["holds"]) => kinds.filter((one) => one === kind).length / (kind === "text" ? 3 : 1);
  const [holds] = kinds.toSorted((a, b) => often(b) - often(a));
  const words = wordsOfName(names[index] ?? "");
  return { index, name: names[index] || `column ${index + 1}`, words, holds, unit: unitIn(words) };
}

function kindOf(cell: string): Column["holds"] {
  const moment = anyMoment(endsOf(cell)[0]);
  if (moment) return moment.day === undefined ? "clock" : "day";
  if (isBareNumber(cell)) return "number";
  return cell.length < 40 && lengthOf(cell) !== undefined ? "length" : "text";
}

function byName(all: readonly Column[]): Columns {
  // Prefer the entry's own `created_at` to `service.created_at`.
  const nearFirst = all.toSorted((a, b) => a.name.split(".").length - b.name.split(".").length);
  const named = (names: readonly RegExp[]) => [
    ...new Set(names.flatMap((name) => nearFirst.filter(({ words }) => name.test(words)))),
  ];
  const saysEnd = ({ words }: Column) => NAMES.start[1].test(words) || NAMES.end[0].test(words);
  const hasUpTime = all.some((one) => isTime(one) && /^(up time|time up)$/.test(one.words));
  const length = named(NAMES.length).filter(
    (one) =>
      !saysEnd(one) && (one.holds !== "day" || one.unit) && !(one.holds === "clock" && isMomentName(one, hasUpTime)),
  );
  const mayBeTime = (one: Column) => !length.includes(one) && !/\b(estimated|expected|id|number)\b/.test(one.words);
  const end = named(NAMES.end).filter((one) => mayBeTime(one) && (isTime(one) || !one.holds));
  const start = named(NAMES.start).filter((one) => mayBeTime(one) && isTime(one) && !end.includes(one));
  // Pair `downtime_end` with `downtime_start` rather than `started_at`.
  const isPartner = ({ words }: Column) => Number(words.replace("start", "end") === end[0]?.words);
  start.sort((a, b) => isPartner(b) - isPartner(a));
  const { service, state, impact, planned, cause } = NAMES;
  return {
    start,
    end,
    length,
    service: named(service).slice(0, 1),
    state: named(state),
    impact: named(impact),
    planned: named(planned),
    cause: named(cause),
  };
}

/** Whether a header that usually names a duration means a time of day when its cells hold one. */
const isMomentName = ({ words }: Column, hasUpTime: boolean): boolean =>
  /^re\w+ time$/.test(words) || (hasUpTime && /^(down time|time down)$/.test(words));

function byContent(all: readonly Column[], { rows }: Table): Partial<Columns> {
  const holding = (kind: Column["holds"]) => all.filter(({ holds }) => holds === kind);
  // A five-digit number is more likely an entry id than a spreadsheet serial date.
  const days = holding("day").filter(({ index }) => !rows.some(({ cells }) => /^\d{5}$/.test(cells[index] ?? "")));
  const clocks = holding("clock");
  const hasClock = rows.some(({ cells }) => cells[days[0]?.index ?? 0]?.includes(":"));
  const times = hasClock ? [days] : [days, clocks];
  const isState = (cell = "") => UP.test(cell) || DOWN.test(cell);
  const isEven = 2 * rows.filter(({ cells }) => cells.length === all.length).length >= rows.length;
  return {
    start: times.flatMap((some) => some.slice(0, 1)),
    end: times.flatMap((some) => (some.length === 2 ? some.slice(1) : [])),
    length: isEven ? holding("length") : [],
    state: all.filter(({ index }) => rows.every(({ cells }) => isState(cells[index]))),
    cause: [...holding("text"), ...holding(undefined)],
  };
}

function called(name: string, all: readonly Column[], { names, file }: Table): Column {
  const column = all.find(({ words }) => words === wordsOfName(name)) ?? all[Number(name) - 1];
  if (column) return column;
  const message = `has no column ${quote(name)}: --columns takes a name, or a number from 1 to ${all.length}`;
  throw new Unreadable({ file }, message, nearest(name, names));
}
