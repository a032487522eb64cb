import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";

/** A problem with the data folder, reported without a stack trace. */
export class DataError extends Error {}

/** First and last day, both included: 2024-01-31. */
interface Period {
  readonly since: string;
  readonly until: string;
}

/** Which sketch in designs.ts stands for a service. */
export type DesignName = "status" | "probe" | "gitlab" | "moj" | "github" | "wynton";

/** The downtime of one service in one period. */
export interface ServiceRecord {
  readonly service: string;
  readonly design: DesignName;
  readonly years: number;
  /** Hours a year. */
  readonly record: number;
  /** Whether this is a second period of a service. */
  readonly isLater: boolean;
}

/** A history split into a period to fit and a period to predict. */
export interface Split {
  readonly service: string;
  readonly design: DesignName;
  readonly test: "halves" | "later";
  /** The table with the service's outages, as CSV. */
  readonly history: string;
  readonly fitPeriod: Period;
  readonly testDays: number;
  /** Hours a year in the period to fit and in the period to predict. */
  readonly fitted: number;
  readonly record: number;
}

type Row = Readonly<Record<string, string>>;

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const HOURS_PER_YEAR = 8766;
const OUTAGE_TABLES = { status: "status-incidents.csv", probe: "probed-outages.csv" } as const;
/** The Ministry of Justice's table lists outages only; these are the years that were searched for them. */
const MOJ_YEARS = 6;

const countDays = ({ since, until }: Period): number => (Date.parse(until) - Date.parse(since)) / DAY_MS + 1;
const countYears = (period: Period): number => (countDays(period) * 24) / HOURS_PER_YEAR;
const addDays = (day: string, days: number): string =>
  new Date(Date.parse(day) + days * DAY_MS).toISOString().slice(0, 10);
const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

const isDate = (text: string): boolean => !Number.isNaN(Date.parse(text));
const isNumber = (text: string): boolean => text !== "" && Number(text) >= 0;
const isText = (text: string): boolean => text !== "";
const isKind = (text: string): boolean => Object.hasOwn(OUTAGE_TABLES, text);

/** Reads a table and checks the named columns. An optional table that is absent has no rows. @throws DataError */
function readTable(
  folder: string,
  name: string,
  columns: Readonly<Record<string, (text: string) => boolean>>,
  { isOptional = false } = {},
): Row[] {
  const file = join(folder, name);
  if (!existsSync(file)) {
    if (isOptional) return [];
    throw new DataError(`${file} does not exist; bench/backtest/README.md lists the tables`);
  }
  let rows: Row[];
  try {
    rows = parse(readFileSync(file), { bom: true, columns: true, trim: true, skip_empty_lines: true });
  } catch (error) {
    throw new DataError(`${file}: ${(error as Error).message}`);
  }
  for (const [index, row] of rows.entries()) {
    for (const [column, isValid] of Object.entries(columns)) {
      const value = row[column];
      if (value === undefined) throw new DataError(`${file} has no column "${column}"`);
      if (!isValid(value)) throw new DataError(`${file}, row ${index + 1}: "${value}" is not a valid ${column}`);
    }
  }
  return rows;
}

/** Hours a year in which at least one of the outages was open. Overlaps count once, and only time inside the period counts. */
function measureDowntime(outages: readonly Row[], period: Period): number {
  const end = Date.parse(period.until) + DAY_MS;
  let counted = Date.parse(period.since);
  let total = 0;
  const spans = outages.map((row) => [Date.parse(row.start!), Math.min(end, Date.parse(row.end!))] as const);
  for (const [from, to] of spans.sort((a, b) => a[0] - b[0])) {
    total += Math.max(0, to - Math.max(from, counted));
    counted = Math.max(counted, to);
  }
  return total / HOUR_MS / countYears(period);
}

interface History {
  readonly service: string;
  readonly design: keyof typeof OUTAGE_TABLES;
  /** In chronological order. */
  readonly periods: readonly Period[];
  readonly outages: readonly Row[];
}

function readHistories(folder: string): History[] {
  const rows = readTable(folder, "periods.csv", { service: isText, kind: isKind, since: isDate, until: isDate });
  const reversed = rows.find(({ since, until }) => Date.parse(until!) <= Date.parse(since!));
  if (reversed) throw new DataError(`periods.csv: a period of ${reversed.service} does not end after it begins`);
  return (["status", "probe"] as const).flatMap((design) => {
    const services = new Set(rows.filter(({ kind }) => kind === design).map(({ service }) => service!));
    if (services.size === 0) return [];
    const columns = { service: isText, start: isDate, end: isDate, ...(design === "status" && { impact: isText }) };
    const outages = readTable(folder, OUTAGE_TABLES[design], columns);
    return [...services].map((service) => ({
      service,
      design,
      periods: rows
        .filter((row) => row.service === service)
        .map(({ since, until }) => ({ since: since!, until: until! }))
        .sort((a, b) => Date.parse(a.since) - Date.parse(b.since)),
      outages: outages.filter((row) => row.service === service),
    }));
  });
}

/** Keeps the incidents of these impacts. A probe's outages have none and all count. */
const filterByImpact = (outages: readonly Row[], impacts: readonly string[]): Row[] =>
  outages.filter(({ impact }) => impact === undefined || impacts.includes(impact));

/** Reads the downtime of every service in a folder. Of a status page, only critical incidents count. @throws DataError */
export function readRecords(folder: string): ServiceRecord[] {
  const histories = readHistories(folder);
  const records = histories.flatMap(({ service, design, periods, outages }) =>
    periods.map((period, index) => ({
      service,
      design,
      years: countYears(period),
      record: measureDowntime(filterByImpact(outages, ["critical"]), period),
      isLater: index > 0,
    })),
  );
  return [...records, ...readNamedServices(folder, histories.find(({ service }) => service === "github")?.periods[0])];
}

/** Reads the four services that have a table of their own and whose designs are public. */
function readNamedServices(folder: string, githubPeriod: Period | undefined): ServiceRecord[] {
  const optional = { isOptional: true };
  const readColumn = (name: string, column: string): number[] =>
    readTable(folder, name, { [column]: isNumber }, optional).map((row) => Number(row[column]));
  const records: ServiceRecord[] = [];
  const add = (service: string, design: DesignName, years: number, hours: number): void => {
    records.push({ service, design, years, record: hours / years, isLater: false });
  };
  const months = readColumn("gitlab-months.csv", "availability_percent");
  const monthlyHours = months.map((percent) => ((1 - percent / 100) * HOURS_PER_YEAR) / 12);
  if (months.length > 0) add("gitlab", "gitlab", months.length / 12, sum(monthlyHours));
  const minutes = readColumn("moj-outages.csv", "minutes_to_repair");
  if (minutes.length > 0) add("moj-platform", "moj", MOJ_YEARS, sum(minutes) / 60);
  const incidents = readTable(
    folder,
    "github-causes.csv",
    { start: isDate, end: isDate, git_or_api: isNumber },
    optional,
  );
  if (githubPeriod && incidents.length > 0) {
    const years = countYears(githubPeriod);
    const outages = incidents.filter((row) => Number(row.git_or_api) === 1);
    add("github-git-api", "github", years, measureDowntime(outages, githubPeriod) * years);
  }
  const yearlyHours = readColumn("wynton-years.csv", "unscheduled_hours");
  if (yearlyHours.length > 0) add("wynton", "wynton", yearlyHours.length, sum(yearlyHours));
  return records;
}

/**
 * Splits each history: the first half of its first period predicts the second half, and that whole period predicts each later one.
 * Of a status page, major and critical incidents count. @throws DataError
 */
export function readSplits(folder: string): Split[] {
  return readHistories(folder).flatMap(({ service, design, periods, outages }) => {
    const counted = filterByImpact(outages, ["major", "critical"]);
    const history = `start,end\n${counted.map(({ start, end }) => `${start},${end}\n`).join("")}`;
    const split = (test: Split["test"], fitPeriod: Period, testPeriod: Period): Split => ({
      service,
      design,
      test,
      history,
      fitPeriod,
      testDays: countDays(testPeriod),
      fitted: measureDowntime(counted, fitPeriod),
      record: measureDowntime(counted, testPeriod),
    });
    const first = periods[0]!;
    const middle = addDays(first.since, Math.ceil(countDays(first) / 2));
    return [
      split("halves", { since: first.since, until: addDays(middle, -1) }, { since: middle, until: first.until }),
      ...periods.slice(1).map((later) => split("later", first, later)),
    ];
  });
}
