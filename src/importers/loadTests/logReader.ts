import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { parseDateTimeAnyOrder, toUnixSeconds } from "../../input/dates/parseDateTime.js";
import { DAY } from "../../input/units/timeConstants.js";
import { TIME_UNITS } from "../../input/units/timeUnits.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { ColumnChoices, IGNORED_ROLE } from "../tables/columnChoices.js";
import { toColumn } from "../tables/columns.js";
import { AMBIGUOUS_NUMBER, describeAmbiguity, findDecimalMark } from "../tables/decimalMarks.js";
import { detectLoadTestLogColumns, K6_HEADER, LOG_COLUMN_ROLES, type LoadTestLogColumns } from "./formats.js";
import { K6Connections } from "./k6Connections.js";

/** The requests of a load test, in the order and units of its log. */
export interface LoadTestLog extends Omit<LoadTestLogColumns, "time" | "latency" | "readSuccess"> {
  readonly file: string;
  /** The time on the first line. */
  readonly origin: number;
  /** If times are those of a clock, the seconds by which it is ahead of UTC. */
  readonly zone: number | undefined;
  /** The number of iterations that k6 had no virtual user for. */
  readonly dropped: number;
  /** The seconds for which k6 waited for a connection that it did not get. Undefined if its log does not show them. */
  readonly connectWait: number | undefined;
  /**
   * Visits each request with its time since `origin`. The latency is NaN if the log does not give it, and +Infinity if
   * it is `connectWait`.
   */
  forEach(visit: (time: number, latency: number, succeeded: boolean) => void): void;
}

const CHUNK_LENGTH = 1 << 17;
const MAX_LINE_LENGTH = 1 << 24;
/** Titles and remarks may precede the header. */
const MAX_LINES_BEFORE_HEADER = 10;
/** The rows of a table whose numbers tell its decimal marks. */
const SAMPLE_ROWS = 2000;
/** The metrics of k6 that are read. Most requests are blocked for less than a millisecond, which is not worth parsing. */
const K6_METRICS = /http_req_duration|dropped_iterations|iteration_duration|http_req_blocked/;
const K6_NOT_BLOCKED = /^http_req_blocked,[^,]*,0[.,]|"value":0[.,].*http_req_blocked|http_req_blocked.*"value":0[.,]/;
const NOT_A_LOG =
  "is not a request log. Pass the output of k6 run --out json=FILE or --out csv=FILE, that of vegeta encode, or a CSV file with a row for each request and the header time_s,success,latency_ms. If its columns have other names, assign them as in --columns time=NAME,status=NAME,latency=NAME";

/**
 * Reads a request log from consecutive pieces of its text. It keeps 8 bytes for each request, and no line.
 * Errors never quote a line, which may hold a URL with a token.
 */
export class LoadTestLogReader {
  /** Pairs of a time and a latency. A failure is stored as -1 - latency. */
  private readonly chunks: Float32Array[] = [];
  private length = 0;
  private line = 0;
  private rest = "";
  /** The start of a row whose quoted cell continues on the next line. */
  private openRow = "";
  private columns: LoadTestLogColumns | undefined;
  private header: readonly string[] = [];
  private headerLine = "";
  private delimiter: string | RegExp = ",";
  private origin: number | undefined;
  private zone: number | undefined;
  private latencyUnit: number | undefined;
  private dropped = 0;
  /** Times without their fraction of a second, since parsing a date is slow. */
  private readonly wholeSeconds = new Map<string, number>();

  private readonly k6 = new K6Connections();
  /** The first rows of a table, until they have shown its decimal marks. Those are kept by column. */
  private sample: { readonly line: number; readonly cells: readonly string[] }[] | undefined = [];
  private decimalMarks: Record<number, string> = {};
  private readonly choices: ColumnChoices;

  /**
   * @param columns the roles of columns, as in `time=Sent,status=3`.
   * @throws UnparsableFileError
   */
  constructor(
    private readonly file: string,
    columns = "",
  ) {
    this.choices = new ColumnChoices(columns, LOG_COLUMN_ROLES);
  }

  /** @throws UnparsableFileError */
  push(text: string): void {
    if (this.line === 0 && text.includes("\0")) {
      if (!text.includes("BytesOut")) this.reject("is not a text file; if it is a spreadsheet, save it as CSV");
      this.reject("is in vegeta's binary format; convert it", `vegeta encode --to csv --output log.csv ${this.file}`);
    }
    const lines = (this.rest + text).split(/\r\n?|\n/);
    // A final \r may be half of a line end.
    this.rest = text.endsWith("\r") ? `${lines.splice(-2)[0]}\r` : lines.pop()!;
    for (const line of lines) this.readLine(line);
    if (this.rest.length + this.openRow.length > MAX_LINE_LENGTH) this.reject(NOT_A_LOG);
  }

  /** @throws UnparsableFileError */
  finish(): LoadTestLog {
    this.readSample();
    try {
      this.readLine(this.rest);
    } catch (error) {
      // A load generator that is stopped may leave half a line.
      if (!(error instanceof UnparsableFileError) || this.length === 0) throw error;
    }
    const { file, columns, chunks, length, origin, zone, dropped, latencyUnit } = this;
    if (this.openRow.includes("\n")) this.reject("a quoted cell has no closing quote");
    if (!columns || origin === undefined)
      throw new UnparsableFileError({ file }, columns ? "has no HTTP requests" : NOT_A_LOG);
    this.choices.checkAllUsed();
    const forEach: LoadTestLog["forEach"] = (visit) => {
      for (const [n, chunk] of chunks.entries())
        for (let i = 0; i < Math.min(CHUNK_LENGTH, length - n * CHUNK_LENGTH); i += 2) {
          const latency = chunk[i + 1]!;
          visit(chunk[i]!, latency < 0 ? -1 - latency : latency, !(latency < 0));
        }
    };
    const timeUnit = zone === undefined ? columns.timeUnit : 1;
    return {
      ...columns,
      file,
      origin,
      zone,
      dropped,
      timeUnit,
      latencyUnit,
      connectWait: this.k6.estimateWait(),
      forEach,
    };
  }

  private reject(message: string, suggestion?: string): never {
    throw new UnparsableFileError({ file: this.file, ...(this.line > 0 && { line: this.line }) }, message, suggestion);
  }

  private readLine(raw: string): void {
    this.line++;
    const text = this.openRow ? `${this.openRow}\n${raw}` : raw;
    if (!this.columns) this.readHeader(text.trim());
    if (!this.columns || text.trim() === this.headerLine || /^(#|```|[\s,;]*$)/.test(text)) return;
    const isK6 = this.columns.format === "k6";
    if (isK6 && (!K6_METRICS.test(text) || K6_NOT_BLOCKED.test(text))) return;
    const cells = text[0] === "{" ? this.splitJson(text) : this.splitRow(text);
    this.openRow = cells ? "" : text;
    if (!cells) return;
    if (isK6) this.addK6Metric(this.columns, cells);
    else if (!this.sample) this.addRequest(this.columns, cells);
    else if (this.sample.push({ line: this.line, cells }) === SAMPLE_ROWS) this.readSample();
  }

  /**
   * Finds the decimal mark of each column as in any table: from its own numbers, those of the other, or the delimiter.
   * Then it reads the rows that it held back.
   */
  private readSample(): void {
    const { sample = [], columns, delimiter, line } = this;
    this.sample = undefined;
    if (!columns) return;
    const read = (column: number) => sample.map(({ cells }) => cells[column] ?? "");
    const [time, latency] = [columns.time, columns.latency].map((column) => findDecimalMark(read(column)));
    const usual = delimiter === ";" ? "" : ".";
    // Beside whole numbers of three digits, 1.900 is a larger one.
    const isWhole = delimiter === ";" && read(columns.latency).some((cell) => /^[1-9]\d\d$/.test(cell));
    this.decimalMarks = {
      [columns.time]: time || latency || usual,
      [columns.latency]: latency || (isWhole ? "none" : time || usual),
    };
    for (const row of sample) {
      this.line = row.line;
      this.addRequest(columns, row.cells);
    }
    this.line = line;
  }

  /** The time that a request was blocked, which includes connecting, follows its duration. */
  private addK6Metric(columns: LoadTestLogColumns, cells: readonly string[]): void {
    const value = Number(cells[columns.latency]);
    if (cells[0] === "http_req_duration") {
      const succeeded = this.addRequest(columns, cells);
      if (this.k6.addRequest(value, succeeded, cells[this.header.indexOf("error_code")]))
        this.prolongLastRequest(Number.POSITIVE_INFINITY);
    } else if (cells[0] === "http_req_blocked" && value > 0 && this.length > 0) this.prolongLastRequest(value);
    else if (cells[0] === "iteration_duration") this.k6.addIteration(value);
    else if (cells[0] === "dropped_iterations") this.dropped += value || 0;
  }

  private prolongLastRequest(by: number): void {
    const chunk = this.chunks.at(-1)!;
    const at = (this.length - 1) % CHUNK_LENGTH;
    chunk[at]! += chunk[at]! < 0 ? -by : by;
  }

  private readHeader(text: string): void {
    this.delimiter = ["\t", ";", ",", "|"].find((char) => text.includes(char)) ?? /\s+/;
    const keys = text[0] === "{" ? Object.keys(undefinedIfThrows(() => JSON.parse(text)) ?? {}) : undefined;
    const isK6 = keys?.includes("metric") && keys.includes("data");
    this.header = isK6 ? K6_HEADER : (keys ?? this.splitRow(text.replace(/^# */, "")) ?? []);
    const named = this.header.map((name, index) => toColumn(name, index));
    const roles = Object.fromEntries(LOG_COLUMN_ROLES.map((role) => [role, ""]));
    const chosen = this.choices.find(named, roles);
    this.columns = detectLoadTestLogColumns(this.header, {
      ...Object.fromEntries(chosen.map(({ role, column }) => [role, column.index])),
      ignored: chosen.filter(({ role }) => role === IGNORED_ROLE).map(({ column }) => column.index),
    });
    if (this.columns?.format === "table") this.choices.markUsed(named, roles);
    this.latencyUnit = this.columns?.latencyUnit;
    if (this.columns && !keys && !/^\d/.test(this.header[0]!)) this.headerLine = text;
    if (!this.columns && this.line > MAX_LINES_BEFORE_HEADER)
      throw new UnparsableFileError({ file: this.file }, NOT_A_LOG);
  }

  private splitJson(text: string): string[] {
    const record = undefinedIfThrows(() => JSON.parse(text)) ?? this.reject("is not valid JSON; remove the line");
    const { metric, type, data } = record;
    const values =
      this.header === K6_HEADER
        ? [
            type === "Point" && metric,
            data?.time,
            data?.value,
            data?.tags?.expected_response,
            data?.tags?.status,
            data?.tags?.error_code,
          ]
        : this.header.map((key) => record[key]);
    // An object may describe an error.
    return values.map((value) =>
      typeof value === "object" ? (Object.keys(value ?? {}).length > 0 ? "object" : "") : String(value ?? ""),
    );
  }

  /** Returns undefined if the text ends inside a quoted cell. */
  private splitRow(text: string): string[] | undefined {
    const { delimiter } = this;
    const parts = (typeof delimiter === "string" ? text : text.trim()).split('"');
    if (parts.length % 2 === 0) return undefined;
    const cells = parts[0]!.split(delimiter);
    for (let i = 1; i < parts.length; i += 2) {
      const [rest, ...others] = parts[i + 1]!.split(delimiter);
      cells.push(cells.pop()! + parts[i] + rest, ...others);
    }
    return cells.map((cell) => cell.trim());
  }

  /** Returns whether the request succeeded. */
  private addRequest(columns: LoadTestLogColumns, cells: readonly string[]): boolean {
    const time = this.parseTime(cells[columns.time] ?? "", columns.time);
    if (Number.isNaN(time)) this.reject("has no valid time; write a number, or a time with seconds such as 14:03:20.5");
    const succeeded =
      columns.readSuccess(cells) ??
      this.reject("has no valid outcome; write true, false, 1 or 0 under success, or an HTTP code under status");
    const latency = this.parseLatency(cells[columns.latency] ?? "", columns.latency);
    if (succeeded && columns.latency >= 0 && !(latency >= 0))
      this.reject("has no valid latency; write a number, with or without a unit");
    this.origin ??= time;
    // Times of day start again at midnight.
    const hasNoDate = this.zone !== undefined && Math.abs(time) < 2 * DAY;
    const days = hasNoDate ? Math.round((this.origin - time) / DAY) : 0;
    const at = this.length % CHUNK_LENGTH;
    if (at === 0) this.chunks.push(new Float32Array(CHUNK_LENGTH));
    const chunk = this.chunks.at(-1)!;
    chunk[at] = time - this.origin + days * DAY;
    chunk[at + 1] = succeeded ? latency : -1 - (latency > 0 ? latency : 0);
    this.length += 2;
    return succeeded;
  }

  /** Parses a number, also as a spreadsheet writes it: 1,234.5, 1 234.5 or 1.234,5. Returns NaN for any other text. */
  private parseNumber(text: string, column: number): number {
    const [ambiguous, mark] = text.length <= 7 ? (AMBIGUOUS_NUMBER.exec(text) ?? []) : [];
    const decimal = this.decimalMarks[column] ?? ".";
    if (ambiguous === text && !decimal) this.reject(`${text} ${describeAmbiguity(text)}`);
    if (ambiguous === text) return Number(text.replace(mark!, mark === decimal ? "." : ""));
    if (/^[1-9]\d{0,2}([.,]\d{3}){2,}$/.test(text) && !/\..*,|,.*\./.test(text))
      return Number(text.replace(/[.,]/g, ""));
    const isDecimalComma = /,\d*$/.test(text);
    const plain = isDecimalComma ? text.replaceAll(".", "").replace(",", ".") : text.replaceAll(",", "");
    const number = plain === "" ? Number.NaN : Number(plain.replace(/(?<=\d)\s(?=\d{3})/g, ""));
    return Number.isFinite(number) ? number : Number.NaN;
  }

  private parseTime(text: string, column: number): number {
    if (!text.includes(":")) return this.parseNumber(text, column);
    const [, head, fraction = "0", tail] = /^(.*?\d:\d\d:\d\d)(?:[.,](\d+))?(.*)$/.exec(text) ?? [];
    const whole = `${head}${tail}`;
    if (!this.wholeSeconds.has(whole)) {
      const parts = parseDateTimeAnyOrder(whole);
      if (!parts) return Number.NaN;
      // The key is a copy, because a substring would keep its whole piece of the log in memory.
      this.wholeSeconds.set([...whole].join(""), toUnixSeconds(parts));
      this.zone ??= parts.zone ?? 0;
    }
    return this.wholeSeconds.get(whole)! + Number(`0.${fraction}`);
  }

  private parseLatency(text: string, column: number): number {
    const [, count, word] = /^([\d.,]{1,30}) ?(\p{L}+)$/u.exec(text) ?? [];
    const unit = word && TIME_UNITS.lookUp(word);
    if (!unit) return this.parseNumber(text, column);
    this.latencyUnit ??= unit;
    return (this.parseNumber(count!, column) * unit) / this.latencyUnit;
  }
}
