import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { parseDateTimeAnyOrder } from "../../input/dates/parseDateTime.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import {
  DOWN_STATUS_PATTERN,
  looksLikeTimeCell,
  normalizeColumnHeader,
  OUTAGE_COLUMN_HEADER_PATTERNS,
  UP_STATUS_PATTERN,
} from "./columnPatterns.js";
import { inferTimeColumnsFromCells, isDateOrTimeColumn } from "./inferTimeColumns.js";
import type { ParsedOutageHistoryOptions } from "./options.js";
import { findTimeUnitInColumnHeader, isBareNumber, parseDurationCell, splitTimeRange } from "./parseDurationCell.js";
import type { OutageColumnsByRole, OutageTable, OutageTableColumn } from "./parseTable.js";

const SAMPLE_SIZE = 20;
const MAX_COLUMNS = 200;

/**
 * Assigns roles to a table's columns: by header name, by content if there is no header, and by the user's choices.
 * @throws UnparsableFileError
 */
export function detectColumnRoles(
  table: OutageTable,
  chosen: ParsedOutageHistoryOptions["columns"],
): OutageColumnsByRole & { readonly isInferred?: boolean } {
  const width = table.header.length || table.rows.reduce((max, { cells }) => Math.max(max, cells.length), 0);
  const all = Array.from({ length: Math.min(width, MAX_COLUMNS) }, (_, index) => describeColumn(table, index));
  const roles = { ...detectByName(all), ...(table.header.length === 0 && detectByContent(all, table)) };
  for (const [role, name] of chosen) {
    const column = findColumn(name, all, table);
    if (role === "service" || role === "cause" || role === "impact" || role === "state" || role === "planned")
      roles[role] = [column];
    else if (role === "start" || role === "end")
      roles[role] = [column, ...roles[role].filter(({ cellType }) => cellType !== column.cellType)];
    else {
      roles.length = [{ ...column, unit: findTimeUnitInColumnHeader(role) ?? column.unit }];
      if (!chosen.has("end")) roles.end = [];
    }
  }
  const inferred = table.header.length > 0 ? inferTimeColumnsFromCells(all, roles, table.rows) : {};
  const isOverridden = chosen.has("start") && inferred.start?.[0]?.index !== roles.start[0]?.index;
  return inferred.start && !isOverridden ? { ...roles, ...inferred, isInferred: true } : roles;
}

function describeColumn({ header, rows }: OutageTable, index: number): OutageTableColumn {
  const values = rows.map(({ cells }) => cells[index] ?? "").filter(looksLikeTimeCell);
  const kinds = values.slice(0, SAMPLE_SIZE).map(classifyCell);
  const score = (kind: OutageTableColumn["cellType"]) =>
    kinds.filter((one) => one === kind).length / (kind === "text" ? 3 : 1);
  const [cellType] = kinds.toSorted((a, b) => score(b) - score(a));
  const normalizedName = normalizeColumnHeader(header[index] ?? "");
  return {
    index,
    name: header[index] || `column ${index + 1}`,
    normalizedName,
    cellType,
    unit: findTimeUnitInColumnHeader(normalizedName),
  };
}

function classifyCell(cell: string): OutageTableColumn["cellType"] {
  const parts = parseDateTimeAnyOrder(splitTimeRange(cell)[0]);
  if (parts) return parts.day === undefined ? "clock" : "day";
  if (isBareNumber(cell)) return "number";
  return cell.length < 40 && parseDurationCell(cell) !== undefined ? "length" : "text";
}

function detectByName(all: readonly OutageTableColumn[]): OutageColumnsByRole {
  // Prefer the entry's own `created_at` to `service.created_at`.
  const shallowFirst = all.toSorted((a, b) => a.name.split(".").length - b.name.split(".").length);
  const named = (names: readonly RegExp[]) => [
    ...new Set(names.flatMap((name) => shallowFirst.filter(({ normalizedName }) => name.test(normalizedName)))),
  ];
  const namesEndpoint = ({ normalizedName }: OutageTableColumn) =>
    OUTAGE_COLUMN_HEADER_PATTERNS.start[1].test(normalizedName) ||
    OUTAGE_COLUMN_HEADER_PATTERNS.end[0].test(normalizedName);
  const hasUpTime = all.some(
    (column) => isDateOrTimeColumn(column) && /^(up time|time up)$/.test(column.normalizedName),
  );
  const length = named(OUTAGE_COLUMN_HEADER_PATTERNS.length).filter(
    (column) =>
      !namesEndpoint(column) &&
      (column.cellType !== "day" || column.unit) &&
      !(column.cellType === "clock" && isTimeOfDayName(column, hasUpTime)),
  );
  const mayBeTime = (column: OutageTableColumn) =>
    !length.includes(column) && !/\b(estimated|expected|id|number)\b/.test(column.normalizedName);
  const end = named(OUTAGE_COLUMN_HEADER_PATTERNS.end).filter(
    (column) => mayBeTime(column) && (isDateOrTimeColumn(column) || !column.cellType),
  );
  const start = named(OUTAGE_COLUMN_HEADER_PATTERNS.start).filter(
    (column) => mayBeTime(column) && isDateOrTimeColumn(column) && !end.includes(column),
  );
  // Pair `downtime_end` with `downtime_start` rather than `started_at`.
  const isPartner = ({ normalizedName }: OutageTableColumn) =>
    Number(normalizedName.replace("start", "end") === end[0]?.normalizedName);
  start.sort((a, b) => isPartner(b) - isPartner(a));
  const { service, state, impact, planned, cause } = OUTAGE_COLUMN_HEADER_PATTERNS;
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
const isTimeOfDayName = ({ normalizedName }: OutageTableColumn, hasUpTime: boolean): boolean =>
  /^re\w+ time$/.test(normalizedName) || (hasUpTime && /^(down time|time down)$/.test(normalizedName));

function detectByContent(all: readonly OutageTableColumn[], { rows }: OutageTable): Partial<OutageColumnsByRole> {
  const ofKind = (kind: OutageTableColumn["cellType"]) => all.filter(({ cellType }) => cellType === kind);
  // A five-digit number is more likely an entry id than a spreadsheet serial date.
  const days = ofKind("day").filter(({ index }) => !rows.some(({ cells }) => /^\d{5}$/.test(cells[index] ?? "")));
  const clocks = ofKind("clock");
  const hasClock = rows.some(({ cells }) => cells[days[0]?.index ?? 0]?.includes(":"));
  const times = hasClock ? [days] : [days, clocks];
  const isState = (cell = "") => UP_STATUS_PATTERN.test(cell) || DOWN_STATUS_PATTERN.test(cell);
  const isEven = 2 * rows.filter(({ cells }) => cells.length === all.length).length >= rows.length;
  return {
    start: times.flatMap((group) => group.slice(0, 1)),
    end: times.flatMap((group) => (group.length === 2 ? group.slice(1) : [])),
    length: isEven ? ofKind("length") : [],
    state: all.filter(({ index }) => rows.every(({ cells }) => isState(cells[index]))),
    cause: [...ofKind("text"), ...ofKind(undefined)],
  };
}

function findColumn(name: string, all: readonly OutageTableColumn[], { header, file }: OutageTable): OutageTableColumn {
  const column =
    all.find(({ normalizedName }) => normalizedName === normalizeColumnHeader(name)) ?? all[Number(name) - 1];
  if (column) return column;
  const message = `has no column ${quoteValueForMessage(name)}: --columns takes a name, or a number from 1 to ${all.length}`;
  throw new UnparsableFileError({ file }, message, findClosestMatch(name, header));
}
