import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { toText } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { DAY } from "../../input/units/timeConstants.js";
import { keepDistinct, range } from "../../kernel/collections.js";
import { describeUnusedColumns } from "../unread/unusedColumns.js";
import {
  AFFIRMATIVE_CELL_PATTERN,
  CAUSE_HEADER_PATTERNS,
  CLOSED_INCIDENT_STATUS_PATTERN,
  DOWN_STATUS_PATTERN,
  HOST_COLUMN_HEADER_PATTERN,
  NEGATIVE_ANSWER_CELL_PATTERN,
  NOT_STARTED_STATUS_PATTERN,
  normalizeColumnHeader,
  OPEN_INCIDENT_STATUS_PATTERN,
  PLANNED_MAINTENANCE_PATTERN,
  UP_STATUS_PATTERN,
} from "./columnPatterns.js";
import {
  enclosingTimeSpan,
  type OutageHistory,
  type OutageHistoryTruncation,
  type OutageIncident,
  stripSecretsFromServiceUrl,
} from "./historyTypes.js";
import {
  formatTruncatedLabelList,
  isLabelSafeToPrint,
  isShortPhrase,
  toLabelComparisonKey,
} from "./normalizeLabels.js";
import type { ParsedOutageHistoryOptions } from "./options.js";
import type { OutageColumnsByRole, OutageTable, OutageTableColumn, OutageTableRow } from "./parseTable.js";
import { getTableCell, OutageRowTimeParser } from "./rowTimeParser.js";
import { classifyIncidentSeverity } from "./severity.js";

/** A row that has a start time. */
interface Entry extends OutageIncident {
  readonly row: OutageTableRow;
  readonly hasEnd: boolean;
}

const anyCellMatches = (row: OutageTableRow, columns: readonly OutageTableColumn[], pattern: RegExp): boolean =>
  columns.some((column) => pattern.test(getTableCell(row, column)));

const isFailureTraceArchive = (header: readonly string[]): boolean =>
  ["event type", "event start time"].every((name) => header.map(normalizeColumnHeader).includes(name));

/**
 * Converts a table to an outage history. Its rows are either one outage each, or changes between up and down.
 * @throws UnparsableFileError
 */
export function tableToOutageHistory(
  table: OutageTable,
  columns: OutageColumnsByRole,
  choices: ParsedOutageHistoryOptions,
  problems: Problem[],
): OutageHistory {
  const times = new OutageRowTimeParser(table, columns, problems, choices);
  const status = columns.state.filter(({ normalizedName }) => !normalizedName.endsWith("type"));
  const rows = table.rows.filter((row) => !anyCellMatches(row, status, NOT_STARTED_STATUS_PATTERN));
  const parsed = rows.map((row) => parseEntry(row, columns, times, choices));
  const all = parsed.filter((entry) => entry !== undefined).sort((a, b) => a.from - b.from);
  const isUp = createUpPredicate(all, table, columns);
  const isLog = all.some(isUp) && !all.some((entry) => entry.hasEnd && !isUp(entry));
  const entries = isLog
    ? pairDownWithUp(all, isUp, columns)
    : markLastOpen(
        all.filter((entry) => !isUp(entry)),
        columns,
      );
  const needsEnds = columns.end.length === 0 || entries.length > 1 || all.length === 0;
  if (!isLog && needsEnds && problems.length === 0 && rows.length > 0 && !entries.some(({ hasEnd }) => hasEnd))
    throw new UnparsableFileError(table, NO_END_TIMES);
  const isFleet = columns.service.some(({ normalizedName }) => HOST_COLUMN_HEADER_PATTERN.test(normalizedName));
  const known = entries.filter(({ from, to, hasEnd, isOpen }) => (hasEnd ? to >= from : isOpen));
  const rowsWhere = (test: (entry: Entry) => boolean) => entries.filter(test).map(({ row }) => row);
  const undated = rows.filter((row, i) => !parsed[i] && !row.cells.some((cell) => TOTAL_ROW.test(cell)));
  const stateless = isLog
    ? all.filter((entry) => !isUp(entry) && !anyCellMatches(entry.row, columns.state, DOWN_STATUS_PATTERN))
    : [];
  const skipped: Skipped[] = [
    { reason: "without an end time or duration", rows: rowsWhere(({ hasEnd, isOpen }) => !hasEnd && !isOpen) },
    { reason: "with the end before the start", rows: rowsWhere(({ from, to }) => to < from) },
    { reason: "with a state that is neither up nor down", rows: stateless.map(({ row }) => row) },
  ];
  if (problems.length === 0 && !choices.skipIncomplete) {
    // A row with one cell is a heading or a remark. A few incidents may be open at once, but if most are, their ends
    // were not recorded.
    const incomplete = undated.filter(({ cells }) => cells.filter(Boolean).length > 1);
    const open = isLog ? [] : rowsWhere(({ isOpen }) => isOpen);
    assertMostRowsUsable(table, all.length + incomplete.length, [
      { reason: "without a date", rows: incomplete },
      ...skipped,
      { reason: "still open", rows: open.length > MAX_OPEN ? open : [] },
    ]);
  }
  // A log of state changes alternates between up and down; a log of checks repeats "up".
  const isPolled =
    isLog && all.filter(isUp).length > Math.max(MIN_CHECKS, 3 * entries.length) && !all.some(({ hasEnd }) => hasEnd);
  const paused = all.filter(({ row }) => anyCellMatches(row, columns.state, /^paused$/i));
  const unclear = all.flatMap(({ row }) =>
    columns.planned
      .map((column) => getTableCell(row, column))
      .filter((cell) => !AFFIRMATIVE_CELL_PATTERN.test(cell) && !NEGATIVE_ANSWER_CELL_PATTERN.test(cell)),
  );
  const labels = [
    ...columns.service,
    ...columns.impact.filter((column) => rows.some((row) => getTableCell(row, column))),
  ];
  return {
    file: table.file,
    description: `${table.kind} (${[...times.usedColumns, ...labels.map(({ name }) => name)].join(", ")})`,
    incidents: spreadWithinDay(known, isFleet),
    isFleet,
    namesHosts: isFleet,
    overnight: entries
      .filter(({ from, to, hasTimeOfDay }) => hasTimeOfDay && to < from && from - to < DAY)
      .map((entry) => ({ ...entry, to: entry.to + DAY })),
    observed: all.filter(isUp),
    truncations: isPolled ? locateEdges(all) : flattenAndDropFalsy(locateTruncation(table, parsed)),
    isPolled,
    origin: table.origin,
    hasZones: times.hasZones,
    notes: flattenAndDropFalsy(
      table.notes,
      noteUnusedColumns(table, columns, times.usedColumns),
      [...times.notes],
      [{ reason: "without a date", rows: undated }, ...skipped]
        .filter((group) => group.rows.length > 0)
        .map(
          (group) =>
            `Skipped ${formatCountWithNoun(group.rows.length, "row")} ${group.reason} (${listLines(group.rows)}).`,
        ),
      paused.length > 0 &&
        `The monitor was paused ${formatCountWithNoun(paused.length, "time")}. Paused time counts as uptime.`,
      unclear.length > 0 &&
        `Counted ${formatCountWithNoun(unclear.length, "incident")} as unplanned, because the planned column says neither yes nor no (${formatTruncatedLabelList(unclear.map((cell) => (isLabelSafeToPrint(cell) ? cell : "free text")))}).`,
      isFleet &&
        "Each node in the file is assumed to be in service for the whole period. Nodes that the file does not mention are not counted.",
    ),
  };
}

/**
 * Names the columns that were not read, unless the table is a known export. Of a record in JSON, it names the outermost field
 * in which nothing was read.
 * @param usedTimes the names of the columns that gave a time.
 */
function noteUnusedColumns(table: OutageTable, columns: OutageColumnsByRole, usedTimes: ReadonlySet<string>): string[] {
  const { file, header, rows, kind } = table;
  if (kind === "Statuspage" || isFailureTraceArchive(header)) return [];
  const { start, end, length, service, state, impact, planned, cause } = columns;
  const times = [...start, ...end, ...length].filter(({ name }) => usedTimes.has(name));
  const used = [...times, ...service, ...state, ...impact, ...planned, ...cause];
  const shorten = (name: string): string => {
    const paths = name.split(".").map((_, i, parts) => parts.slice(0, i + 1).join("."));
    return paths.find((path) => !used.some((column) => column.name.startsWith(`${path}.`))) ?? name;
  };
  const width = header.length || rows.reduce((max, { cells }) => Math.max(max, cells.length), 0);
  const unused = range(width)
    .filter((index) => !used.some((column) => column.index === index))
    .filter((index) => header[index] || rows.some(({ cells }) => cells[index]))
    .map((index) => ({ index, header: kind === "a list" ? shorten(header[index]!) : (header[index] ?? "") }));
  const distinct = keepDistinct(unused, (column) => column.header || `${column.index}`);
  return describeUnusedColumns({ place: file.replace(/^.*[\\/]/, ""), columns: distinct }).map(toText);
}

/** Rows that yield no outage, and the reason. */
interface Skipped {
  readonly reason: string;
  readonly rows: readonly OutageTableRow[];
}

const MAX_OPEN = 10;
const MIN_CHECKS = 20;
const TOTAL_ROW = /^((grand |sub)?totals?|summe?|gesamt)\b.{0,10}$/i;

/**
 * Rejects a table in which more than half of the rows are unusable, because the rest would pass for the whole history.
 * @throws UnparsableFileError
 */
function assertMostRowsUsable(table: OutageTable, total: number, skipped: readonly Skipped[]): void {
  const groups = skipped.filter(({ rows }) => rows.length > 0);
  const failed = groups.reduce((sum, { rows }) => sum + rows.length, 0);
  if (2 * failed <= total) return;
  const reasons = groups.map(({ reason, rows }) => `${rows.length} ${reason} (${listLines(rows)})`).join(", ");
  throw new UnparsableFileError(
    table,
    `${failed} of its ${total} rows cannot be read as outages: ${reasons}. Complete them, or name the right columns with ` +
      "--columns start=NAME,end=NAME; if those rows are not outages, add --skip-incomplete",
  );
}

/** Returns the edges of a log of checks, which covers only the time from its first check to its last. */
function locateEdges(checks: readonly Entry[]): OutageHistoryTruncation[] {
  const { from, to } = enclosingTimeSpan(checks);
  const reason = "is a health check log";
  return [
    { missing: "earlier", at: from, reason, isEdge: true },
    { missing: "later", at: to, reason, isEdge: true },
  ];
}

/**
 * Finds where one page of a longer list ends. The missing entries are earlier unless the page is sorted oldest first.
 */
function locateTruncation(
  { page, rows }: OutageTable,
  parsed: readonly (Entry | undefined)[],
): OutageHistoryTruncation | undefined {
  const starts = parsed.flatMap((entry) => (entry ? { from: entry.from, to: entry.from } : []));
  if (!page || starts.length === 0) return undefined;
  const { reason, total } = page;
  const isNewestFirst = page.isNewestFirst ?? starts[0]!.from >= starts.at(-1)!.from;
  const { from, to } = enclosingTimeSpan(isNewestFirst ? starts : parsed.filter((entry) => entry !== undefined));
  return {
    missing: isNewestFirst ? "earlier" : "later",
    at: isNewestFirst ? from : to,
    reason,
    total,
    count: rows.length,
  };
}

const NO_END_TIMES =
  "has start times but no end times or durations, so availability cannot be computed. " +
  "If a column has them, add --columns end=NAME or --columns minutes=NAME";

/** Finds the column that states the cause of each row. A title or a note is only searched for keywords. */
const findCauseColumn = ({ cause }: OutageColumnsByRole, isChosen: boolean): OutageTableColumn | undefined =>
  isChosen
    ? cause[0]
    : CAUSE_HEADER_PATTERNS.flatMap((pattern) => cause.filter(({ normalizedName }) => pattern.test(normalizedName)))[0];

function parseEntry(
  row: OutageTableRow,
  columns: OutageColumnsByRole,
  times: OutageRowTimeParser,
  { severities, columns: chosen }: ParsedOutageHistoryOptions,
): Entry | undefined {
  const span = times.parseRow(row, anyCellMatches(row, columns.state, CLOSED_INCIDENT_STATUS_PATTERN));
  if (!span) return undefined;
  const cells = (group: readonly OutageTableColumn[]) => group.map((column) => getTableCell(row, column));
  const ratings = columns.impact.map((column) => ({ text: getTableCell(row, column), column: column.normalizedName }));
  const hasEnd = span.to !== undefined;
  const cause = findCauseColumn(columns, chosen.has("cause"));
  const stated = cause ? getTableCell(row, cause) : "";
  return {
    ...span,
    to: span.to ?? span.from,
    row,
    hasEnd,
    isOpen:
      !hasEnd &&
      anyCellMatches(row, [...columns.state, ...columns.end, ...columns.length], OPEN_INCIDENT_STATUS_PATTERN),
    isPlanned: cells(columns.planned).some(Boolean)
      ? anyCellMatches(row, columns.planned, AFFIRMATIVE_CELL_PATTERN)
      : anyCellMatches(row, [...columns.impact, ...columns.state, ...columns.cause], PLANNED_MAINTENANCE_PATTERN),
    ...classifyIncidentSeverity(ratings, severities),
    services: [...new Set(cells(columns.service).flatMap((cell) => cell.match(/.+/g) ?? []))].map(
      stripSecretsFromServiceUrl,
    ),
    causeText: cells(columns.cause).join("\n"),
    ...(isShortPhrase(stated) && { statedCause: stated }),
  };
}

/**
 * Creates a predicate for entries that record uptime rather than an outage. The Failure Trace Archive gives them type
 * 1.
 */
function createUpPredicate(
  all: readonly Entry[],
  { header }: OutageTable,
  { state }: OutageColumnsByRole,
): (entry: Entry) => boolean {
  if (isFailureTraceArchive(header)) return ({ row }) => anyCellMatches(row, state, /^1$/);
  const down = all.filter(({ row }) => anyCellMatches(row, state, DOWN_STATUS_PATTERN));
  // A status of "restored" beside a type of "outage" is not a state change: up and down must be in the same column.
  const toggles = state.filter((column) => down.some(({ row }) => anyCellMatches(row, [column], DOWN_STATUS_PATTERN)));
  const up = all.filter(({ row }) => anyCellMatches(row, toggles, UP_STATUS_PATTERN));
  // In a list of outages, "up" marks a finished outage, and only ongoing ones say "down".
  const isList = up.length > down.length + 1 && up.every(({ hasEnd }) => hasEnd) && !down.some(({ hasEnd }) => hasEnd);
  return ({ row }) => !isList && anyCellMatches(row, toggles, UP_STATUS_PATTERN);
}

/** Converts a log of checks or state changes to outages, each from a service's first "down" to its next "up". */
function pairDownWithUp(
  all: readonly Entry[],
  isUp: (entry: Entry) => boolean,
  { state }: OutageColumnsByRole,
): Entry[] {
  const closed: Entry[] = [];
  const down = new Map<string, Entry>();
  for (const entry of all) {
    const service = entry.services.map(toLabelComparisonKey).join();
    const first = down.get(service);
    if (anyCellMatches(entry.row, state, DOWN_STATUS_PATTERN))
      down.set(service, { ...(first ?? entry), to: entry.from, isOpen: true });
    else if (first && isUp(entry)) {
      closed.push({ ...first, to: entry.from, hasEnd: true, isOpen: false });
      down.delete(service);
    }
  }
  return [...closed, ...down.values()];
}

/**
 * Marks the newest entry as open if it has no end yet. For an earlier entry not marked open, the end was simply not
 * recorded.
 */
function markLastOpen(entries: readonly Entry[], { state, end, length }: OutageColumnsByRole): Entry[] {
  const last = enclosingTimeSpan(entries).to;
  const isBlank = (row: OutageTableRow) =>
    !anyCellMatches(row, state, CLOSED_INCIDENT_STATUS_PATTERN) &&
    !anyCellMatches(row, [...end, ...length], /\?|unknown/i);
  return entries.map((entry) =>
    !entry.hasEnd && entry.from === last && isBlank(entry.row) ? { ...entry, isOpen: true } : entry,
  );
}

/**
 * Places outages that have only a date one after another within their day, a second apart, so that they do not all
 * start at midnight.
 */
function spreadWithinDay(entries: readonly Entry[], isFleet: boolean): OutageIncident[] {
  const offsets = new Map<string, number>();
  return entries.map((entry) => {
    if (entry.hasTimeOfDay) return entry;
    const day = `${entry.from} ${isFleet ? entry.services.map(toLabelComparisonKey) : ""}`;
    const offset = offsets.get(day) ?? 0;
    offsets.set(day, offset + entry.to - entry.from + 1);
    return { ...entry, from: entry.from + offset, to: entry.to + offset };
  });
}

function listLines(rows: readonly OutageTableRow[]): string {
  const lines = [...new Set(rows.map(({ line }) => line))].sort((a, b) => a - b);
  return `${lines.length > 1 ? "lines" : "line"} ${formatTruncatedLabelList(lines.map(String), 5)}`;
}
