import { type ImportedTextFile, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { parseYamlConfigDocuments } from "../../input/configFiles/yamlConfigTree.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { rejectOtherFormat } from "../unread/otherFormats.js";
import { normalizeColumnHeader, OUTAGE_COLUMN_HEADER_PATTERNS } from "./columnPatterns.js";
import { detectColumnRoles } from "./detectColumns.js";
import type { OutageHistory } from "./historyTypes.js";
import { cleanPastedCell } from "./normalizeLabels.js";
import type { ParsedOutageHistoryOptions } from "./options.js";
import { type OutageColumnsByRole, type OutageTable, parseOutageTables } from "./parseTable.js";
import { isPrometheusResponse } from "./prometheus/parseResponse.js";
import { parsePrometheusHistory } from "./prometheus/seriesToHistory.js";
import { jsonRecordsToOutageTables } from "./recordsToTables.js";
import { tableToOutageHistory } from "./tableToHistory.js";
import { isUpptimeSummary, parseUpptimeSummary } from "./upptime.js";

/** Matches the start of JSON or of a YAML list. */
const RECORDS = /^\s*(?:(?:#.*|\/\/.*|---)\n\s*)*(?:\{|\[\s*[{\]]|(?:\w+: *\n\s*)?- \w+: )/;

/** Matches where one Prometheus response follows another without a line break, as after `curl … >> file`. */
const JOINED_RESPONSES = /(?<=\})(?=\{"status":)/g;

/**
 * Parses the outage history in a file. Unreadable cells are added to `problems`.
 * @throws UnparsableFileError
 */
export function parseOutageHistory(
  source: ImportedTextFile,
  choices: ParsedOutageHistoryOptions,
  problems: Problem[],
): OutageHistory {
  const { file, text } = source;
  if (text.trim() === "") throw new UnparsableFileError(source, "is empty");
  if (text.slice(0, 16).includes("\0"))
    throw new UnparsableFileError(source, "is not a text file; if it is a spreadsheet, save it as CSV");
  const documents = RECORDS.test(text)
    ? parseYamlConfigDocuments({ file, text: text.replaceAll(JOINED_RESPONSES, "\n") })
    : undefined;
  if (documents?.length && documents.every(isPrometheusResponse)) return parsePrometheusHistory(source, documents);
  const sites = documents?.[0]?.items ?? [];
  if (isUpptimeSummary(sites)) return parseUpptimeSummary(file, sites);
  const tables = (documents ? jsonRecordsToOutageTables(file, documents) : parseOutageTables(source)).map(cleanTable);
  if (tables.length === 1 && isEmptyList(tables[0]!))
    return { file, description: "an empty list", incidents: [], isFleet: false, observed: [], notes: [] };
  const [table, ...others] = sortByScore(tables);
  const columns = table && detectColumnRoles(table, choices.columns);
  if (!table || !(choices.columns.has("start") || columns?.start.some(({ cellType }) => cellType === "day"))) {
    rejectOtherFormat(source);
    throw new UnparsableFileError(source, NO_START_TIMES);
  }
  const unread = others
    .filter((pattern) => !documents && scoreTable(pattern) > 1)
    .map(({ rows }) => `Skipped the table at line ${rows[0]!.line}, because it has different columns.`);
  const inferred = columns!.isInferred ? [describeInference(columns!)] : [];
  return tableToOutageHistory(
    { ...table, notes: [...table.notes, ...inferred, ...unread] },
    columns!,
    choices,
    problems,
  );
}

const cleanTable = (table: OutageTable): OutageTable => ({
  ...table,
  header: table.header.map(cleanPastedCell),
  rows: table.rows.map(({ cells, line }) => ({ cells: cells.map(cleanPastedCell), line })),
});

function describeInference(columns: OutageColumnsByRole): string {
  const roles = (["start", "end", "length", "state", "impact"] as const)
    .filter((role) => columns[role].length > 0)
    .map((role) => `${role}=${columns[role].map(({ name }) => name).join(" + ")}`);
  return `Columns were identified by their contents: ${roles.join(", ")}. Use --columns to correct that.`;
}

const NO_START_TIMES =
  "cannot be read as an outage history: it needs a column of full dates with a name such as start or date. " +
  "If yours has another name, add --columns start=NAME,end=NAME";

const isEmptyList = ({ rows, header, kind }: OutageTable): boolean =>
  rows.length === 0 &&
  (kind === "a list" ||
    header.some((name) =>
      OUTAGE_COLUMN_HEADER_PATTERNS.start.some((pattern) => pattern.test(normalizeColumnHeader(name))),
    ));

/**
 * Scores a table: 1 if it has start times, 2 if it also has ends, and slightly less if its header does not name them.
 */
function scoreTable(table: OutageTable): number {
  const { start, end, length, isInferred } = detectColumnRoles(table, new Map());
  return start.length === 0 ? 0 : 1 + Math.sign(end.length + length.length) - (isInferred ? 0.25 : 0);
}

const sortByScore = (tables: readonly OutageTable[]): OutageTable[] =>
  tables.toSorted((a, b) => scoreTable(b) - scoreTable(a) || b.rows.length - a.rows.length);
