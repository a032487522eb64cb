import { TIME_UNITS } from "../../input/units/timeUnits.js";
import { NO_VALUE } from "../tables/columns.js";
import type { UnusedColumn } from "../unread/unusedColumns.js";

/** Where the rows of a request log have each value, and what it means. Units are in seconds, if the log states them. */
export interface LoadTestLogColumns {
  readonly format: "k6" | "vegeta" | "table";
  readonly time: number;
  readonly timeUnit?: number | undefined;
  /** Whether the time is that of the response. Otherwise it is that of the request. */
  readonly isTimeOfEnd?: boolean;
  /** -1 if the log has no latencies. */
  readonly latency: number;
  readonly latencyUnit?: number | undefined;
  /** The columns that nothing reads. Absent for the log of a known tool. */
  readonly unusedColumns?: readonly UnusedColumn[];
  /** Whether a row's request succeeded. Undefined if the row does not say. */
  readSuccess(cells: readonly string[]): boolean | undefined;
}

const OUTCOMES: ReadonlyMap<string, boolean> = new Map([
  ..."true t yes y ok up pass passed success succeeded wahr vrai".split(" ").map((word) => [word, true] as const),
  ..."false f no n ko nok down fail failed failure err error timeout falsch faux"
    .split(" ")
    .map((word) => [word, false] as const),
]);

const parseBoolean = (text = ""): boolean | undefined =>
  /^[01](\.0)?$/.test(text) ? text[0] === "1" : OUTCOMES.get(text.toLowerCase());

/** Like k6 and vegeta, counts 200 to 399 as a success. They and curl write 0 if there was no response. */
const parseStatus = (text = ""): boolean | undefined =>
  /^(0*|[1-5]\d\d)(\.0)?$/.test(text) ? /^[23]/.test(text) : OUTCOMES.get(text.toLowerCase());

const NO_ERROR = /^(0(\.0)?|false|f|no|n|nil|<nil>|ok|success|no ?error|falsch|faux)$/i;

/** The roles that a user can give to the columns of a log. */
export const LOG_COLUMN_ROLES = ["time", "latency", "success", "status", "error"] as const;
type Role = (typeof LOG_COLUMN_ROLES)[number];
/** The index of each column that the user has given a role, and those of the columns to ignore. */
export type ChosenLogColumns = Partial<Record<Role, number>> & { readonly ignored?: readonly number[] };

/** The columns that can tell a request's outcome, the most direct first. An error beside them makes it a failure. */
const OUTCOME_COLUMNS: readonly (readonly [Role, RegExp, (text: string | undefined) => boolean | undefined])[] = [
  ["success", /^(is )?(success(ful)?|succeeded|ok|up|pass(ed)?|available)$/, parseBoolean],
  ["success", /^(result|outcome)$/, (text) => parseBoolean(text) ?? parseStatus(text)],
  ["status", /^(http |response )?(status|code|status code)$/, parseStatus],
];
const ERROR_NAME =
  /^(is )?(fail(ed|ure)?|err(or)?( message| msg| code)?|errors|exception|timed ?out|exit( code| status)?|rc)$/;
const TIME_NAMES = [
  /^(start(ed)?|sent|begin)( time| at)?$/,
  /^(time ?stamp|ts|date ?time|time|t|epoch|unix( time)?|when)( utc| iso)?$/,
  /^(end(ed)?|finished|completed)( time| at)?$/,
  /^(date|offset|elapsed( time)?|)$/,
];
/** Beside the whole time of a request, a latency usually ends at the first byte. */
const LATENCY_NAMES = [
  /^((response|request|resp) time|time total|total time|(request )?duration)$/,
  /latency|^(lat|rtt?|took)$/,
  /^(elapsed( time)?|time|)$/,
];

/** Splits a column name such as `latencyMs` or `Time (s)` into lowercase words and a unit. */
function parseColumnName(name: string): { words: string; unit: number | undefined } {
  const words =
    name
      .replace(/(?<=[a-z])(?=[A-Z])/g, " ")
      .toLowerCase()
      .match(/\p{L}+/gu) ?? [];
  const unit = TIME_UNITS.lookUp(words.at(-1) ?? "");
  return { words: (unit ? words.slice(0, -1) : words).join(" ").replace(/ in$/, ""), unit };
}

/** Finds the columns of a table by their names. Returns undefined unless it has a time and an outcome. */
function findNamedColumns(header: readonly string[], chosen: ChosenLogColumns = {}): LoadTestLogColumns | undefined {
  const names = header.map(parseColumnName);
  const taken = Object.values(chosen).flat();
  const find = (patterns: readonly RegExp[], except = -1): number =>
    patterns
      .map((pattern) =>
        names.findIndex(
          ({ words, unit }, i) => i !== except && !taken.includes(i) && (words || unit) && pattern.test(words),
        ),
      )
      .find((index) => index >= 0) ?? -1;
  const time = chosen.time ?? find(TIME_NAMES);
  // JMeter's elapsed ends at the last byte, in milliseconds, and its Latency at the first.
  const elapsed = header[time] === "timeStamp" ? header.indexOf("elapsed") : -1;
  const latency = chosen.latency ?? (elapsed >= 0 ? elapsed : find(LATENCY_NAMES, time));
  const [outcome, parse] = [
    ...OUTCOME_COLUMNS.slice(1).map(([role, , parse]) => [chosen[role] ?? -1, parse] as const),
    ...OUTCOME_COLUMNS.map(([, pattern, parse]) => [find([pattern]), parse] as const),
  ].find(([index]) => index >= 0) ?? [-1];
  const named = names.flatMap(({ words }, i) => (!taken.includes(i) && ERROR_NAME.test(words) ? i : []));
  const errors = chosen.error === undefined ? named : [chosen.error, ...named];
  const [error = -1] = errors;
  if (time < 0 || (outcome < 0 && error < 0)) return undefined;
  const hasNoError = (text = "") => NO_VALUE.test(text) || NO_ERROR.test(text);
  const used = [time, latency, outcome, ...errors, ...taken];
  const unusedColumns = header.flatMap((name, index) => (name && !used.includes(index) ? { header: name, index } : []));
  return {
    format: "table",
    ...(elapsed < 0 && { unusedColumns }),
    time,
    timeUnit: names[time]!.unit,
    isTimeOfEnd: TIME_NAMES[2]!.test(names[time]!.words),
    latency,
    latencyUnit: names[latency]?.unit ?? (latency >= 0 && latency === elapsed ? 1e-3 : undefined),
    readSuccess: (cells) => {
      if ((parse ? outcome : error) >= cells.length) return undefined;
      return errors.every((column) => hasNoError(cells[column])) && (!parse || parse(cells[outcome]));
    },
  };
}

/** The columns of k6's CSV output that matter. Its JSON lines are converted to them. */
export const K6_HEADER = ["metric_name", "timestamp", "metric_value", "expected_response", "status", "error_code"];

/**
 * Recognizes a log by its first row: the header, the keys of a JSON line, or a request if there is no header.
 * k6 stamps a request when it ends (lib/netext/httpext/transport.go), and vegeta when it starts (lib/attack.go).
 */
export function detectLoadTestLogColumns(
  row: readonly string[],
  chosen?: ChosenLogColumns,
): LoadTestLogColumns | undefined {
  if (row[0] === K6_HEADER[0]) {
    const [, time = -1, latency = -1, expected = -1, status = -1] = K6_HEADER.map((name) => row.indexOf(name));
    const readSuccess = (cells: readonly string[]) =>
      parseBoolean(cells[expected]) ?? (cells[status] ? parseStatus(cells[status]) : undefined);
    return { format: "k6", time, isTimeOfEnd: true, latency, latencyUnit: 1e-3, readSuccess };
  }
  const vegeta = { format: "vegeta", latencyUnit: 1e-9 } as const;
  if (row.includes("seq") && row.includes("bytes_in")) {
    const named = findNamedColumns(row);
    return named && { ...named, ...vegeta, unusedColumns: [] };
  }
  if (row.length >= 9 && /^\d{19}( \d+){4}$/.test(row.slice(0, 5).join(" ")))
    return { ...vegeta, time: 0, timeUnit: 1e-9, latency: 2, readSuccess: (cells) => parseStatus(cells[1]) };
  const isRequest = row.length <= 3 && /^\d/.test(row[0]!);
  return findNamedColumns(isRequest ? ["time", "result", "latency"].slice(0, row.length) : row, chosen);
}
