import {
  DATE_ORDERS,
  type DateOrder,
  inferDateOrders,
  isUnixTime,
  parseDateTime,
  parseDateTimeAnyOrder,
  toUnixSeconds,
} from "../../input/dates/parseDateTime.js";
import { type TimeZone, toUtc } from "../../input/dates/timeZone.js";
import { type Problem, quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { DAY } from "../../input/units/timeConstants.js";
import { type IncidentSeverityLevel, STATUSPAGE_IMPACT_LEVELS } from "./historyTypes.js";
import { toLabelComparisonKey } from "./normalizeLabels.js";
import { parseSeverityThreshold } from "./severity.js";

/**
 * Options for reading an outage history: what the file cannot state, and which entries count. Each is a flag of
 * `hasim fit`.
 */
export interface OutageHistoryOptions {
  /** The first day that the history covers, such as "2024-01-01". `until` is the last. */
  readonly since?: string;
  readonly until?: string;
  /** Counts only this service. */
  readonly service?: string;
  /** The order of day and month in a date such as 01/02/2024. */
  readonly dates?: DateOrder;
  /** Assigns roles to columns, by name or number: "start=Seen,minutes=3". */
  readonly columns?: string;
  /** The lowest impact that counts. Default: "minor". */
  readonly impact?: IncidentSeverityLevel;
  /** Counts planned maintenance as an outage. */
  readonly planned?: boolean;
  /** Maps the file's own severity labels to impact levels: "red=critical,amber=minor". */
  readonly severities?: string;
  /** Reads a file although most of its rows lack a date or an end; those rows are skipped. */
  readonly skipIncomplete?: boolean;
  /** Counts only these hours of the day: "08:00-20:00". */
  readonly hours?: string;
  /** Counts only these days of the week: "Mon-Fri", or a number of days from Monday. */
  readonly days?: string | number;
  /**
   * Time zone of service hours, months, `since`, `until` and times without a zone: "+01:00", or on the command line
   * "Europe/Berlin". Default: UTC.
   */
  readonly timezone?: string;
  /** Forecasts the downtime of a period this long after the history, with a 95% prediction interval: "180d". */
  readonly forecast?: string;
}

export const OUTAGE_COLUMN_ROLES = [
  "start",
  "end",
  "length",
  "seconds",
  "minutes",
  "hours",
  "service",
  "cause",
  "impact",
  "state",
  "planned",
];

/** `OutageHistoryOptions` after parsing and validation. */
export interface ParsedOutageHistoryOptions
  extends Omit<OutageHistoryOptions, "since" | "until" | "columns" | "severities"> {
  readonly since: number | undefined;
  readonly until: number | undefined;
  /** The column name or number for each role. */
  readonly columns: ReadonlyMap<string, string>;
  /** The impact level for each normalized label. */
  readonly severities: ReadonlyMap<string, IncidentSeverityLevel>;
  readonly zone: TimeZone;
}

/** Parses history options, adding any errors to `problems`. */
export function parseOutageHistoryOptions(
  options: OutageHistoryOptions,
  zone: TimeZone,
  problems: Problem[],
): ParsedOutageHistoryOptions {
  const reject = (key: keyof OutageHistoryOptions, message: string, suggestion?: string): undefined =>
    void problems.push({
      file: `--${key}`,
      path: "",
      message: `${quoteValueForMessage(options[key])} ${message}`,
      suggestion,
    });
  const parseBound = (key: "since" | "until", clock: number): number | undefined => {
    if (options[key] === undefined) return undefined;
    const text = String(options[key]);
    const [order, other] = options.dates ? [options.dates] : inferDateOrders([text]);
    if (other) return reject(key, "is an ambiguous date: write the year first, as in 2024-01-31");
    const parts = parseDateTime(text, order!) ?? parseDateTimeAnyOrder(text);
    if (parts?.day === undefined) return reject(key, "is not a date; write one such as 2024-01-31");
    const seconds = toUnixSeconds({ clock, ...parts });
    return parts.zone === undefined && !isUnixTime(text) ? toUtc(zone, seconds) : seconds;
  };
  const since = parseBound("since", 0);
  const until = parseBound("until", DAY);
  if (since !== undefined && until !== undefined && until <= since) reject("until", "is not after --since");
  if (options.dates && !DATE_ORDERS.includes(options.dates))
    reject("dates", `must be one of ${DATE_ORDERS.join(", ")}`);
  const impact = STATUSPAGE_IMPACT_LEVELS.find(
    (item) => item === parseSeverityThreshold(String(options.impact).toLowerCase()),
  );
  if (options.impact && !impact) reject("impact", `must be one of ${STATUSPAGE_IMPACT_LEVELS.join(", ")}`);
  const columns = new Map(parsePairs(options.columns).map(([role, name]) => [ROLE_ALIASES.get(role) ?? role, name]));
  if ([...columns].some(([role, name]) => !OUTAGE_COLUMN_ROLES.includes(role) || name === ""))
    reject(
      "columns",
      `must be ROLE=COLUMN pairs, such as start=Seen,end=Fixed. The roles are ${OUTAGE_COLUMN_ROLES.join(", ")}`,
    );
  const severities = new Map<string, IncidentSeverityLevel>();
  const labels = parsePairs(options.severities);
  for (const [label, level] of labels) {
    const mapped = STATUSPAGE_IMPACT_LEVELS.find((item) => item === level.toLowerCase());
    if (mapped) severities.set(toLabelComparisonKey(label), mapped);
  }
  if (labels.some(([label]) => !severities.has(toLabelComparisonKey(label))))
    reject("severities", `must map labels to ${STATUSPAGE_IMPACT_LEVELS.join(", ")}`, "red=critical,amber=minor");
  return { ...options, ...(impact && { impact }), since, until, columns, severities, zone };
}

const ROLE_ALIASES: ReadonlyMap<string, string> = new Map([
  ["severity", "impact"],
  ["status", "state"],
  ["duration", "length"],
]);

/** Splits `a=1,b=2` into pairs with lowercase keys. */
function parsePairs(text: string | undefined): [string, string][] {
  return (String(text ?? "").match(/[^,]+/g) ?? []).map((pair) => {
    const [key = "", value = ""] = pair.split("=");
    return [key.trim().toLowerCase(), value.trim()];
  });
}
