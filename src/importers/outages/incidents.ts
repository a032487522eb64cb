import type { Problem } from "../../input/diagnostics/problem.js";
import { counted, said } from "../../input/format/said.js";
import { Unreadable } from "../../input/source/source.js";
import { around, type History, type Incident, serviceName, type Truncation } from "./history.js";
import { isShortLabel, listLabels, normalizeLabel } from "./labels.js";
import { CLOSED, DOWN, NO, NOT_BEGUN, OF_A_FLEET, OPEN, PLANNED, UP, wordsOfName, YES } from "./names.js";
import type { Choices } from "./options.js";
import { rateSeverity } from "./severity.js";
import type { Column, Columns, Row, Table } from "./table.js";
import { cellOf, Times } from "./times.js";

/** A row that has a start time. */
interface Entry extends Incident {
  readonly row: Row;
  readonly hasEnd: boolean;
}

const says = (row: Row, columns: readonly Column[], what: RegExp): boolean =>
  columns.some((column) => what.test(cellOf(row, column)));

/**
 * Converts a table to an outage history. Its rows are either one outage each, or changes between up and down.
 * @throws UnreadableFileError
 */
export function historyOf(table: Table, columns: Columns, choices: Choices, problems: Problem[]): History {
  const times = new Times(table, columns, problems, choices);
  const status = columns.state.filter(({ words }) => !words.endsWith("type"));
  const rows = table.rows.filter((row) => !says(row, status, NOT_BEGUN));
  const read = rows.map((row) => entryOf(row, columns, times, choices));
  const all = read.filter((entry) => entry !== undefined).sort((a, b) => a.from - b.from);
  const isUp = upAmong(all, table, columns);
  const isLog = all.some(isUp) && !all.some((entry) => entry.hasEnd && !isUp(entry));
  const entries = isLog
    ? untilUp(all, isUp, columns)
    : withLastOpen(
        all.filter((entry) => !isUp(entry)),
        columns,
      );
  const isEndless = columns.end.length === 0 || entries.length > 1 || all.length === 0;
  if (!isLog && isEndless && problems.length === 0 && rows.length > 0 && !entries.some(({ hasEnd }) => hasEnd))
    throw new Unreadable(table, NO_ENDS);
  const isFleet = columns.service.some(({ words }) => OF_A_FLEET.test(words));
  const known = entries.filter(({ from, to, hasEnd, isOpen }) => (hasEnd ? to >= from : isOpen));
  const rowsThat = (test: (entry: Entry) => boolean) => entries.filter(test).map(({ row }) => row);
  const undated = rows.filter((row, i) => !read[i] && !row.cells.some((cell) => TOTAL_ROW.test(cell)));
  const stateless = isLog ? all.filter((one) => !isUp(one) && !says(one.row, columns.state, DOWN)) : [];
  const skipped: Skipped[] = [
    { why: "without an end or a length", rows: rowsThat(({ hasEnd, isOpen }) => !hasEnd && !isOpen) },
    { why: "with the end before the beginning", rows: rowsThat(({ from, to }) => to < from) },
    { why: "with a state that is neither up nor down", rows: stateless.map(({ row }) => row) },
  ];
  if (problems.length === 0 && !choices.skipIncomplete) {
    // A row with one cell is a heading or a remark. A few incidents may be open at once, but if most are, their ends
    // were not recorded.
    const incomplete = undated.filter(({ cells }) => cells.filter(Boolean).length > 1);
    const open = isLog ? [] : rowsThat(({ isOpen }) => isOpen);
    requireMostRows(table, all.length + incomplete.length, [
      { why: "without a date", rows: incomplete },
      ...skipped,
      { why: "that never end", rows: open.length > MAX_OPEN ? open : [] },
    ]);
  }
  // A log of state changes alternates between up and down; a log of checks repeats "up".
  const isPolled =
    isLog && all.filter(isUp).length > Math.max(MIN_CHECKS, 3 * entries.length) && !all.some(({ hasEnd }) => hasEnd);
  const paused = all.filter(({ row }) => says(row, columns.state, /^paused$/i));
  const unclear = all.flatMap(({ row }) =>
    columns.planned.map((column) => cellOf(row, column)).filter((cell) => !YES.test(cell) && !NO.test(cell)),
  );
  const labels = [...columns.service, ...columns.impact.filter((one) => rows.some((row) => cellOf(row, one)))];
  return {
    file: table.file,
    understood: `${table.kind} (${[...times.used, ...labels.map(({ name }) => name)].join(", ")})`,
    incidents: oneAfterAnother(known, isFleet),
    isFleet,
    watched: all.filter(isUp),
    truncations: isPolled ? locateEdges(all) : said(locateTruncation(table, read)),
    isPolled,
    origin: table.origin,
    hasZones: times.hasZones,
    notes: said(
      table.notes,
      [...times.notes],
      [{ why: "without a date", rows: undated }, ...skipped]
        .filter((group) => group.rows.length > 0)
        .map((group) => `${group.rows.length} left out ${group.why} (${listLines(group.rows)})`),
      paused.length > 0 && `the monitor was paused ${counted(paused.length, "time")}; that time counts as up`,
      unclear.length > 0 &&
        `${counted(unclear.length, "incident")} counted as unplanned, as the planned column says neither yes nor no (${listLabels(unclear.map((cell) => (isShortLabel(cell) ? cell : "free text")))})`,
      isFleet && "each node counts as there for the whole period, and those that it does not name do not count",
    ),
  };
}

/** Rows that yield no outage, and the reason. */
interface Skipped {
  readonly why: string;
  readonly rows: readonly Row[];
}

const MAX_OPEN = 10;
const MIN_CHECKS = 20;
const TOTAL_ROW = /^((grand |sub)?totals?|summe?|gesamt)\b.{0,10}$/i;

/**
 * Rejects a table in which more than half of the rows are unusable, because the rest would pass for the whole history.
 * @throws UnreadableFileError
 */
function requireMostRows(table: Table, total: number, skipped: readonly Skipped[]): void {
  const groups = skipped.filter(({ rows }) => rows.length > 0);
  const failed = groups.reduce((sum, { rows }) => sum + rows.length, 0);
  if (2 * failed <= total) return;
  const reasons = groups.map(({ why, rows }) => `${rows.length} ${why} (${listLines(rows)})`).join(", ");
  throw new Unreadable(
    table,
    `${failed} of its ${total} rows cannot be read as outages: ${reasons}. Complete them, or name the right columns with ` +
      "--columns start=NAME,end=NAME; if those rows are not outages, add --skip-incomplete",
  );
}

/** Returns the edges of a log of checks, which covers only the time from its first check to its last. */
function locateEdges(checks: readonly Entry[]): Truncation[] {
  const { from, to } = around(checks);
  const reason = "is a log of checks";
  return [
    { missing: "earlier", at: from, reason, isEdge: true },
    { missing: "later", at: to, reason, isEdge: true },
  ];
}

/** Finds where one page of a longer list ends. The missing entries are earlier unless the page is sorted oldest first. */
function locateTruncation({ page, rows }: Table, read: readonly (Entry | undefined)[]): Truncation | undefined {
  const starts = read.flatMap((entry) => (entry ? { from: entry.from, to: entry.from } : []));
  if (!page || starts.length === 0) return undefined;
  const { reason, total } = page;
  const isNewestFirst = page.isNewestFirst ?? starts[0]!.from >= starts.at(-1)!.from;
  const { from, to } = around(isNewestFirst ? starts : read.filter((entry) => entry !== undefined));
  return {
    missing: isNewestFirst ? "earlier" : "later",
    at: isNewestFirst ? from : to,
    reason,
    total,
    count: rows.length,
  };
}

const NO_ENDS =
  "tells when things happened, but not when outages ended or how long they lasted, and availability needs that; " +
  "where a column does tell, name it: --columns end=NAME, or minutes=NAME";

function entryOf(row: Row, columns: Columns, times: Times, { severities }: Choices): Entry | undefined {
  const when = times.of(row, says(row, columns.state, CLOSED));
  if (!when) return undefined;
  const cells = (some: readonly Column[]) => some.map((column) => cellOf(row, column));
  const ratings = columns.impact.map((column) => ({ text: cellOf(row, column), column: column.words }));
  const hasEnd = when.to !== undefined;
  return {
    ...when,
    to: when.to ?? when.from,
    row,
    hasEnd,
    isOpen: !hasEnd && says(row, [...columns.state, ...columns.end, ...columns.length], OPEN),
    isPlanned: cells(columns.planned).some(Boolean)
      ? says(row, columns.planned, YES)
      : says(row, [...columns.impact, ...columns.state, ...columns.cause], PLANNED),
    ...rateSeverity(ratings, severities),
    services: [...new Set(cells(columns.service).flatMap((cell) => cell.match(/.+/g) ?? []))].map(serviceName),
    words: cells(columns.cause).join("\n"),
  };
}

/**
 * Creates a predicate for entries that record uptime rather than an outage. The Failure Trace Archive gives them type
 * 1.
 */
function upAmong(all: readonly Entry[], { names }: Table, { state }: Columns): (entry: Entry) => boolean {
  if (["event type", "event start time"].every((name) => names.map(wordsOfName).includes(name)))
    return ({ row }) => says(row, state, /^1$/);
  const down = all.filter(({ row }) => says(row, state, DOWN));
  // A status of "restored" beside a type of "outage" is not a state change: up and down must be in the same column.
  const toggles = state.filter((column) => down.some(({ row }) => says(row, [column], DOWN)));
  const up = all.filter(({ row }) => says(row, toggles, UP));
  // In a list of outages, "up" marks a finished outage, and only ongoing ones say "down".
  const isList = up.length > down.length + 1 && up.every(({ hasEnd }) => hasEnd) && !down.some(({ hasEnd }) => hasEnd);
  return ({ row }) => !isList && says(row, toggles, UP);
}

/** Converts a log of checks or state changes to outages, each from a service's first "down" to its next "up". */
function untilUp(all: readonly Entry[], isUp: (entry: Entry) => boolean, { state }: Columns): Entry[] {
  const over: Entry[] = [];
  const down = new Map<string, Entry>();
  for (const entry of all) {
    const service = entry.services.map(normalizeLabel).join();
    const first = down.get(service);
    if (says(entry.row, state, DOWN)) down.set(service, { ...(first ?? entry), to: entry.from, isOpen: true });
    else if (first && isUp(entry)) {
      over.push({ ...first, to: entry.from, hasEnd: true, isOpen: false });
      down.delete(service);
    }
  }
  return [...over, ...down.values()];
}

/**
 * Marks the newest entry as open if it has no end yet. For an earlier entry not marked open, the end was simply not
 * recorded.
 */
function withLastOpen(entries: readonly Entry[], { state, end, length }: Columns): Entry[] {
  const last = around(entries).to;
  const isBlank = (row: Row) => !says(row, state, CLOSED) && !says(row, [...end, ...length], /\?|unknown/i);
  return entries.map((one) => (!one.hasEnd && one.from === last && isBlank(one.row) ? { ...one, isOpen: true } : one));
}

/**
 * Places outages that have only a date one after another within their day, a second apart, so that they do not all
 * start at midnight.
 */
function oneAfterAnother(entries: readonly Entry[], isFleet: boolean): Incident[] {
  const taken = new Map<string, number>();
  return entries.map((entry) => {
    if (entry.hasClock) return entry;
    const day = `${entry.from} ${isFleet ? entry.services.map(normalizeLabel) : ""}`;
    const later = taken.get(day) ?? 0;
    taken.set(day, later + entry.to - entry.from + 1);
    return { ...entry, from: entry.from + later, to: entry.to + later };
  });
}

function listLines(rows: readonly Row[]): string {
  const lines = [...new Set(rows.map(({ line }) => line))].sort((a, b) => a - b);
  return `line ${lines.slice(0, 5).join(", ")}${lines.length > 5 ? "…" : ""}`;
}
