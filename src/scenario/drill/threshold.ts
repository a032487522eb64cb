import { quote } from "../../input/diagnostics/problem.js";
import { alike } from "../../input/document/keys.js";
import { formatDuration, parseDuration } from "../../input/units/duration.js";
import { type Parsed, resolveAmbiguity } from "../../input/units/quantity.js";
import { formatShare, parseShare } from "../../input/units/share.js";

/** A condition that a drill must meet: "ttr p95 < 30s", "errorRate == 0", "p99 latency < 500ms". */
export interface Threshold {
  readonly expression: string;
  readonly metric: Metric;
  /**
   * The statistic over all faults or trials; for latency, over the requests of one trial. If undefined, every value
   * must meet the limit.
   */
  readonly statistic?: Statistic | undefined;
  readonly operator: Operator;
  /** The limit, in seconds or as a fraction. */
  readonly limit: number;
}

/**
 * The metrics that a threshold can test, with their units.
 * - ttd, ttr: seconds from a fault to its detection, and to the service's recovery.
 * - ttrClients: seconds until clients are served again; distinct only for a fault on a platform.
 * - latency: seconds per request. errorRate: the share of requests that fail.
 * - availability: the share of time in which the service is not down.
 * - splitBrain: seconds with two writers. dataLoss: seconds of lost writes.
 */
const METRICS = {
  ttd: "duration",
  ttr: "duration",
  ttrClients: "duration",
  latency: "duration",
  errorRate: "share",
  availability: "share",
  splitBrain: "duration",
  dataLoss: "duration",
} as const;
export type Metric = keyof typeof METRICS;

export type Statistic = "mean" | "p5" | "p50" | "p95" | "p99" | "max";
const STATISTICS: readonly Statistic[] = ["mean", "p5", "p50", "p95", "p99", "max"];
type Operator = "<" | "<=" | ">" | ">=" | "==";
const OPERATORS: Readonly<Record<string, Operator>> = { "≤": "<=", "≥": ">=" };

const FORM = /^([\w\s./()-]+?) *(<=?|>=?|==|≤|≥)(?![<>=]) *([^<>=\s].*)$/;
const ACCEPTED = `${Object.keys(METRICS).join(", ")}; mean, p5, p50, p95, p99 or max; <, <=, >, >= or ==; a duration or a share`;

/** Parses a threshold: a metric, an optional statistic, an operator and a limit. */
export function parseThreshold(text: string): Parsed<Threshold> {
  const [, what = "", operator = "", limit = ""] = FORM.exec(text.trim().slice(0, 100)) ?? [];
  const known = MEASURED.get(alike(what.replace(/[()]/g, "")));
  if (known === undefined) return { message: `${quote(text)} is not a threshold, such as ttr p95 < 30s (${ACCEPTED})` };
  const { metric, statistic } = known;
  if (metric === "latency" && statistic === undefined) {
    return { message: `${quote(text)} does not say which latency: write p99, p95, p50, mean or max before it` };
  }
  const read = resolveAmbiguity(METRICS[metric] === "share" ? parseShare : parseDuration, limit);
  const compares = OPERATORS[operator] ?? (operator as Operator);
  if (!("value" in read)) return read;
  return { ...read, value: threshold(metric, statistic, compares, read.value) };
}

/** Maps every spelling to its metric and statistic: "ttr", "p95 ttr", "TTR p95". */
const MEASURED: ReadonlyMap<string, Pick<Threshold, "metric" | "statistic">> = new Map(
  (Object.keys(METRICS) as Metric[]).flatMap((metric) => [
    [alike(metric), { metric }] as const,
    ...STATISTICS.flatMap((statistic) =>
      [statistic + metric, metric + statistic].map((word) => [alike(word), { metric, statistic }] as const),
    ),
  ]),
);

/** Creates the drill threshold for a recovery time objective given in seconds. */
export function rtoThreshold(rto: number, metric: "ttr" | "ttrClients" = "ttr"): Threshold {
  return threshold(metric, "p95", "<", rto);
}

function threshold(metric: Metric, statistic: Statistic | undefined, operator: Operator, limit: number): Threshold {
  const told = METRICS[metric] === "share" ? `${Number((100 * limit).toPrecision(15))}%` : limitText(limit);
  const expression = [metric, ...(statistic ? [statistic] : []), operator, told].join(" ");
  return { expression, metric, ...(statistic && { statistic }), operator, limit };
}

/** Checks whether a value meets a threshold. */
export function keeps(value: number, { operator, limit }: Threshold): boolean {
  switch (operator) {
    case "<":
      return value < limit;
    case "<=":
      return value <= limit;
    case ">":
      return value > limit;
    case ">=":
      return value >= limit;
    case "==":
      return value === limit;
  }
}

/** Checks whether greater values are worse under a threshold. */
export const isUpperLimit = ({ operator, metric }: Threshold): boolean =>
  operator.startsWith("<") || (operator === "==" && metric !== "availability");

/** Formats a value in the unit of a threshold's metric. */
export function metricText(metric: Metric, value: number): string {
  if (METRICS[metric] === "duration") return formatDuration(value);
  return formatShare(value).replace("%", " %");
}

/** Formats a duration in short form if that is exact, otherwise in seconds with all digits. */
function limitText(limit: number): string {
  const short = formatDuration(limit).replace(" ", "");
  const read = parseDuration(short);
  return "value" in read && read.value === limit ? short : `${limit}s`;
}
