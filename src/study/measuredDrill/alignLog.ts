import type { LoadTestLog } from "../../importers/loadTests/logReader.js";
import { describeUnusedColumns } from "../../importers/unread/unusedColumns.js";
import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { parseDateTimeAnyOrder, toUnixSeconds } from "../../input/dates/parseDateTime.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { toText } from "../../input/format/messages/message.js";
import { formatDuration, parseDuration } from "../../input/units/duration.js";
import { DAY } from "../../input/units/timeConstants.js";
import { TIME_UNITS } from "../../input/units/timeUnits.js";
import type { ChaosExperimentSpec } from "../../scenario/drill/experimentSpec.js";

/** What a request log may not say itself. */
export interface LoadTestLogOptions {
  /** When the first fault happened: "45s" into the log, or a time such as "14:03:20". Default: as in the experiment. */
  readonly faultAt?: string | undefined;
  /** The unit of times and of latencies that are bare numbers: "s", "ms", "us" or "ns". */
  readonly timeUnit?: string | undefined;
  readonly latencyUnit?: string | undefined;
}

/** A request log in seconds, on the clock of an experiment. */
export interface AlignedLog {
  /** When the first and the last request were sent. */
  readonly from: number;
  readonly to: number;
  /** The time of the experiment's first fault, and the seconds from the start of the log until then. */
  readonly faultAt: number;
  readonly faultOffset: number;
  /** The units that had to be inferred. */
  readonly notes: readonly string[];
  /** Visits each request with the time at which it was sent. */
  readonly forEach: LoadTestLog["forEach"];
}

const UNIT_NAMES = new Map([
  [1, "seconds"],
  [1e-3, "milliseconds"],
  [1e-6, "microseconds"],
  [1e-9, "nanoseconds"],
  [DAY, "days, as in a spreadsheet"],
]);
/** The seconds after which k6 gives up connecting (js/runner.go). */
const K6_CONNECT_TIMEOUT = 30;
/** Units differ by a factor of 1,000, so at most one puts a value within this factor of what is expected. */
const MAX_RATIO = 30;
const isNear = (value: number, expected: number): boolean =>
  value > expected / MAX_RATIO && value < expected * MAX_RATIO;
/** From 2014 to 2039. */
const isUnixTime = (seconds: number): boolean => seconds > 1.4e9 && seconds < 2.2e9;

function reject(file: string, message: string, suggestion?: string): never {
  throw new UnparsableFileError({ file }, message, suggestion);
}

const parseUnit = (flag: string, text: string | undefined): number | undefined =>
  text === undefined
    ? undefined
    : (TIME_UNITS.lookUp(text) ?? reject(flag, `${quoteValueForMessage(text)} is not a unit; use s, ms, us or ns`));

/**
 * Converts a log to the clock of an experiment. The alignment never depends on where the errors are.
 * @param serviceTime the seconds that a request should take, if the scenario says.
 * @param clientTimeout the seconds after which the scenario's clients give up.
 * @throws UnparsableFileError if a unit is unclear, or the log does not cover the faults.
 */
export function alignLoadTestLog(
  log: LoadTestLog,
  { faults, lasts }: ChaosExperimentSpec,
  serviceTime: number | undefined,
  options: LoadTestLogOptions,
  clientTimeout = Number.POSITIVE_INFINITY,
): AlignedLog {
  const notes = describeUnusedColumns({ place: "the log", columns: log.unusedColumns ?? [] }).map(toText);
  const noteUnit = (what: "time" | "latency", unit: number | undefined, example: string): number => {
    const flag = `--${what}-unit`;
    if (!unit)
      reject(
        log.file,
        `its ${what} column has no clear unit; name it ${what}_s or ${what}_ms, or pass ${flag}`,
        `${flag} ${example}`,
      );
    notes.push(`The log's ${what} column has no unit, and was read as ${UNIT_NAMES.get(unit)} (see ${flag}).`);
    return unit;
  };
  const givenTimeUnit = parseUnit("--time-unit", options.timeUnit);
  const timeUnit =
    (log.zone === undefined ? givenTimeUnit : 1) ??
    log.timeUnit ??
    [...UNIT_NAMES.keys()].find((unit) => unit !== DAY && isUnixTime(log.origin * unit)) ??
    noteUnit("time", inferTimeUnit(log, lasts), "s");
  const latencyUnit =
    log.latencyUnit ??
    parseUnit("--latency-unit", options.latencyUnit) ??
    inferLatencyUnit(log, serviceTime, (unit) => noteUnit("latency", unit, "ms"));
  const connectWait = log.connectWait ?? Math.min(clientTimeout, K6_CONNECT_TIMEOUT);
  if (log.connectWait !== 0)
    notes.push(
      `k6 does not time a request that gets no connection. Those are taken to have waited ${formatDuration(connectWait)}, ${log.connectWait ? "as the longest iterations show" : connectWait < K6_CONNECT_TIMEOUT ? "the scenario's timeout" : "k6's limit"}.`,
    );
  const visitSince =
    (start: number): LoadTestLog["forEach"] =>
    (visit) =>
      log.forEach((time, given, succeeded) => {
        const latency = given === Number.POSITIVE_INFINITY ? connectWait : given * latencyUnit;
        visit(time * timeUnit - (log.isTimeOfEnd ? latency || 0 : 0) - start, latency, succeeded);
      });
  const [first, last] = findTimeRange(visitSince(0));
  const origin = log.origin * timeUnit;
  // Small numbers already count from the start of the test.
  const start = log.zone === undefined && origin + first >= 0 && origin + first < lasts ? -origin : first;
  const faultAt = Math.min(...faults.map(({ at }) => at));
  const faultOffset = options.faultAt === undefined ? faultAt : parseFaultOffset(options.faultAt, log, origin + start);
  const shift = start + faultOffset - faultAt;
  const from = first - shift;
  const to = last - shift;
  const faultsEnd = Math.min(lasts, Math.max(...faults.map(({ at, lasts: duration = 0 }) => at + duration)));
  // The first and the last request may come a moment after the test starts and before it ends.
  if (from > faultAt + 1 || to <= faultAt || to < faultsEnd - 1) {
    const describe = (time: number) =>
      `${formatDuration(Math.abs(time - faultAt))} ${time < faultAt ? "before" : "after"}`;
    const ends = faultsEnd > faultAt ? `, and the last fault ends ${describe(faultsEnd)} it` : "";
    reject(
      log.file,
      `does not cover the fault: its requests run from ${describe(from)} to ${describe(to)} the first fault${ends}. Give the time of the fault in the log with --fault-at, or record a longer log`,
    );
  }
  return { from, to, faultAt, faultOffset, notes, forEach: visitSince(shift) };
}

function findTimeRange(forEach: LoadTestLog["forEach"]): [number, number] {
  let first = Number.POSITIVE_INFINITY;
  let last = Number.NEGATIVE_INFINITY;
  forEach((time) => {
    first = Math.min(first, time);
    last = Math.max(last, time);
  });
  return [first, last];
}

function inferTimeUnit(log: LoadTestLog, lasts: number): number | undefined {
  const [first, last] = findTimeRange(log.forEach);
  const isSerialDate = log.origin > 4e4 && log.origin < 6e4;
  return [...UNIT_NAMES.keys()].find((unit) => (unit !== DAY || isSerialDate) && isNear((last - first) * unit, lasts));
}

/** Reads small numbers as seconds and others as milliseconds, but only if the scenario's service time agrees. */
function inferLatencyUnit(
  log: LoadTestLog,
  serviceTime: number | undefined,
  confirm: (unit: number | undefined) => number,
): number {
  const sample: number[] = [];
  log.forEach((_, latency, succeeded) => {
    if (succeeded && latency >= 0 && sample.length < 1000) sample.push(latency);
  });
  const median = sample.sort((a, b) => a - b)[sample.length >> 1];
  if (median === undefined) return 1;
  const unit = median < 5 ? 1 : 1e-3;
  return confirm(serviceTime !== undefined && isNear(median * unit, serviceTime) ? unit : undefined);
}

/** Returns the seconds from `start` to the fault. A time without a zone is in that of the log. */
function parseFaultOffset(text: string, log: LoadTestLog, start: number): number {
  const time = text.includes(":") || /^\d{10}/.test(text) ? parseDateTimeAnyOrder(text) : undefined;
  if (!time) {
    const offset = parseDuration(/^[\d.]+$/.test(text) ? `${text}s` : text);
    if ("value" in offset) return offset.value;
    reject("--fault-at", `${quoteValueForMessage(text)} is neither a duration such as 45s nor a time such as 14:03:20`);
  }
  if (log.zone === undefined && !isUnixTime(start))
    reject("--fault-at", "is a time of day, but the log has none; give the time since its start", "--fault-at 45s");
  const zone = time.zone ?? (text.includes(":") ? log.zone : 0) ?? 0;
  const offset = toUnixSeconds({ ...time, zone }) - start;
  return time.day !== undefined && isUnixTime(start) ? offset : offset - DAY * Math.round(offset / DAY);
}
