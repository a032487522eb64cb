import type { Problem } from "../../input/diagnostics/problem.js";
import { type Source, Unreadable } from "../../input/source/source.js";
import { treesOf } from "../../input/source/tree.js";
import { columnsOf } from "./columns.js";
import type { History } from "./history.js";
import { historyOf } from "./incidents.js";
import { cleanCell } from "./labels.js";
import { NAMES, wordsOfName } from "./names.js";
import type { Choices } from "./options.js";
import { readPrometheus } from "./prometheus/history.js";
import { isPrometheus } from "./prometheus/response.js";
import { tablesOfRecords } from "./records.js";
import { type Columns, type Table, tablesIn } from "./table.js";
import { isUpptime, upptimeHistory } from "./upptime.js";

/** Matches the start of JSON or of a YAML list. */
const RECORDS = /^\s*(?:(?:#.*|\/\/.*|---)\n\s*)*(?:\{|\[\s*[{\]]|(?:\w+: *\n\s*)?- \w+: )/;

/** Matches where one Prometheus response follows another without a line break, as after `curl … >> file`. */
const JOINED_RESPONSES = /(?<=\})(?=\{"status":)/g;

/**
 * Parses the outage history in a file. Unreadable cells are added to `problems`.
 * @throws UnreadableFileError
 */
export function readHistory(source: Source, choices: Choices, problems: Problem[]): History {
  const { file, text } = source;
  if (text.trim() === "") throw new Unreadable(source, "is empty");
  if (text.slice(0, 16).includes("\0")) throw new Unreadable(source, "is no text; save a spreadsheet as CSV");
  const documents = RECORDS.test(text) ? treesOf({ file, text: text.replaceAll(JOINED_RESPONSES, "\n") }) : undefined;
  if (documents?.length && documents.every(isPrometheus)) return readPrometheus(source, documents);
  const sites = documents?.[0]?.items ?? [];
  if (isUpptime(sites)) return upptimeHistory(file, sites);
  const tables = (documents ? tablesOfRecords(file, documents) : tablesIn(source)).map(cleanTable);
  if (tables.length === 1 && isWithoutEntries(tables[0]!))
    return { file, understood: "an empty list", incidents: [], isFleet: false, watched: [], notes: [] };
  const [table, ...others] = likeliestFirst(tables);
  const columns = table && columnsOf(table, choices.columns);
  if (!table || !(choices.columns.has("start") || columns?.start.some(({ holds }) => holds === "day")))
    throw new Unreadable(source, NO_BEGINNINGS);
  const unread = others
    .filter((one) => !documents && worthOf(one) > 1)
    .map(({ rows }) => `the table at line ${rows[0]!.line} has other columns, and is left out`);
  const inferred = columns!.isInferred ? [describeInference(columns!)] : [];
  return historyOf({ ...table, notes: [...table.notes, ...inferred, ...unread] }, columns!, choices, problems);
}

const cleanTable = (table: Table): Table => ({
  ...table,
  names: table.names.map(cleanCell),
  rows: table.rows.map(({ cells, line }) => ({ cells: cells.map(cleanCell), line })),
});

function describeInference(columns: Columns): string {
  const roles = (["start", "end", "length", "state", "impact"] as const)
    .filter((role) => columns[role].length > 0)
    .map((role) => `${role}=${columns[role].map(({ name }) => name).join(" + ")}`);
  return `columns were identified by their contents: ${roles.join(", ")}; correct or add to that with --columns`;
}

const NO_BEGINNINGS =
  "is no history of outages that hasim can read: no column is called start, date or the like and holds days with their year; " +
  "where one has another name, give that: --columns start=NAME,end=NAME";

const isWithoutEntries = ({ rows, names, kind }: Table): boolean =>
  rows.length === 0 &&
  (kind === "a list" || names.some((name) => NAMES.start.some((one) => one.test(wordsOfName(name)))));

/**
 * Scores a table: 1 if it has start times, 2 if it also has ends, and slightly less if its header does not name them.
 */
function worthOf(table: Table): number {
  const { start, end, length, isInferred } = columnsOf(table, new Map());
  return start.length === 0 ? 0 : 1 + Math.sign(end.length + length.length) - (isInferred ? 0.25 : 0);
}

const likeliestFirst = (tables: readonly Table[]): Table[] =>
  tables.toSorted((a, b) => worthOf(b) - worthOf(a) || b.rows.length - a.rows.length);
