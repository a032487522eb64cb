import { resolve } from "node:path";
import { DEFAULT_DESIGN, SKETCHES } from "./designs.js";
import { DataError, readRecords, readSplits, type ServiceRecord, type Split } from "./records.js";
import {
  calibrateOnOthers,
  computeErrorFactor,
  median,
  type Outcome,
  type Prediction,
  scoreOutcomes,
} from "./scores.js";

/*
 * Scores hasim's forecasts against the outage records of real services: `npm run bench -- backtest FOLDER [HELD_OUT_FOLDER]`.
 * README.md has the tables, the method and the results.
 */
const hasim = (await import(
  resolve(import.meta.dirname, "../../../../dist/index.js")
)) as typeof import("../../src/index.js");

const USAGE = `usage: npm run bench -- backtest FOLDER [HELD_OUT_FOLDER]
Name the folder with the outage records, or set HASIM_FIELD_DATA to it.
The records are not part of this repository; bench/backtest/README.md lists them.`;

const HOUR = 3600;
const DAYS_PER_YEAR = 365.25;
const FORECAST_LEVEL = 0.9;
const INTERVAL_LEVEL = 0.95;
/** A standard deviation from the other services needs two of them. */
const MIN_SERVICES = 3;

type DesignForecast = Prediction & { readonly cluster: number };

const forecasts = new Map<string, DesignForecast>();

/** The production forecast of a scenario and the downtime of its cluster alone, in hours a year. */
function forecastDesign(scenario: string): DesignForecast {
  let known = forecasts.get(scenario);
  if (known === undefined) {
    const { forecast } = /^stack:/m.test(scenario) ? hasim.stack(scenario) : hasim.simulate(scenario);
    const { mean, low, high } = forecast!.downtimePerYear;
    const cluster = forecast!.clusterDowntimePerYear / HOUR;
    known = { center: mean / HOUR, low: low / HOUR, high: high / HOUR, cluster };
    forecasts.set(scenario, known);
  }
  return known;
}

/** The prediction interval of `fit --forecast` for the second period of a split, in hours a year. */
function predictSplit({ history, fitPeriod, testDays, record }: Split): Outcome {
  const {
    median: center,
    low,
    high,
  } = hasim.fit(history, { ...fitPeriod, forecast: `${testDays}d` }).forecast!.downtime;
  const perYear = DAYS_PER_YEAR / testDays / HOUR;
  return { center: center * perYear, low: low * perYear, high: high * perYear, record };
}

function formatNumber(value: number): string {
  if (!Number.isFinite(value)) return "∞";
  if (value > 0 && value < 0.01) return "<0.01";
  return value >= 10 ? Math.round(value).toLocaleString("en-US") : String(Number(value.toPrecision(2)));
}

const formatOutcome = (outcome: Outcome): string[] => [
  formatNumber(outcome.center),
  `${formatNumber(outcome.low)}–${formatNumber(outcome.high)}`,
  formatNumber(outcome.record),
  outcome.record < outcome.low ? "below" : outcome.record > outcome.high ? "above" : "yes",
];

function printTable(rows: readonly (readonly string[])[]): void {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  const pad = (cell: string, column: number): string =>
    column === 0 ? cell.padEnd(widths[0]!) : cell.padStart(widths[column]!);
  console.log(`${rows.map((row) => `  ${row.map(pad).join("  ")}`).join("\n")}\n`);
}

/** Prints the scores of forecasts with a range, and the error of the cluster-only figure, which has none. */
function printScores(
  level: number,
  forecasters: Readonly<Record<string, readonly Outcome[]>>,
  cases: readonly (ServiceRecord | Split)[],
): void {
  const rows = Object.entries(forecasters).map(([name, outcomes]) => {
    const { inside, below, above, medianError, intervalScore } = scoreOutcomes(outcomes, level);
    const coverage = `${inside}/${outcomes.length} (${Math.round((100 * inside) / outcomes.length)}%)`;
    return [name, coverage, `${below}`, `${above}`, `×${formatNumber(medianError)}`, intervalScore.toFixed(2)];
  });
  const clusterErrors = cases.map(({ design, record }) =>
    computeErrorFactor({ center: forecastDesign(SKETCHES[design]).cluster, record }),
  );
  printTable([
    ["Forecast", `In ${100 * level}% range`, "Below", "Above", "Error", "Score"],
    ...rows,
    ["cluster only", "–", "–", "–", `×${formatNumber(median(clusterErrors))}`, "–"],
  ]);
}

const toConstant = ({ service, record }: ServiceRecord | Split) => ({ service, record, center: 1 });

function reportForecasts(title: string, records: readonly ServiceRecord[], training: readonly ServiceRecord[]): void {
  if (records.length === 0) return;
  const toOutcome = ({ service, design, record }: ServiceRecord) => ({
    service,
    record,
    ...forecastDesign(SKETCHES[design]),
  });
  const outcomes = records.map(toOutcome);
  console.log(`Production forecast: ${title} (hours a year)\n`);
  printTable([
    ["Service", "Years", "Cluster only", "Forecast", "90% range", "Record", "In range"],
    ...outcomes.map((outcome, index) => [
      outcome.service,
      records[index]!.years.toFixed(1),
      formatNumber(outcome.cluster),
      ...formatOutcome(outcome),
    ]),
  ]);
  const forecasters = {
    "hasim, sketched designs": outcomes,
    "hasim, default design": records.map(({ record }) => ({ ...forecastDesign(DEFAULT_DESIGN), record })),
    "hasim, refitted": calibrateOnOthers(outcomes, training.map(toOutcome), FORECAST_LEVEL),
    "naive constant": calibrateOnOthers(records.map(toConstant), training.map(toConstant), FORECAST_LEVEL),
  };
  printScores(FORECAST_LEVEL, forecasters, records);
}

function reportIntervals(title: string, splits: readonly Split[], training: readonly Split[]): void {
  if (splits.length === 0) return;
  const outcomes = splits.map(predictSplit);
  console.log(`Prediction interval of fit --forecast: ${title} (hours a year)\n`);
  printTable([
    ["Service", "Split", "Fitted", "Median", "95% range", "Record", "In range"],
    ...splits.map(({ service, test, fitted }, index) => [
      service,
      test,
      formatNumber(fitted),
      ...formatOutcome(outcomes[index]!),
    ]),
  ]);
  const toRepeat = ({ service, record, fitted }: Split) => ({ service, record, center: fitted });
  const forecasters = {
    "hasim fit --forecast": outcomes,
    "naive: as in the fitted period": calibrateOnOthers(splits.map(toRepeat), training.map(toRepeat), INTERVAL_LEVEL),
    "naive constant": calibrateOnOthers(splits.map(toConstant), training.map(toConstant), INTERVAL_LEVEL),
  };
  printScores(INTERVAL_LEVEL, forecasters, splits);
  const upperEnd = median(splits.map(({ fitted }, index) => outcomes[index]!.high / fitted));
  console.log(`  Median upper end of the interval: ${formatNumber(upperEnd)} times the fitted downtime.\n`);
}

function runBacktest(folder: string, heldOutFolder: string | undefined): void {
  const records = readRecords(folder);
  const splits = readSplits(folder);
  const heldOut = heldOutFolder && { records: readRecords(heldOutFolder), splits: readSplits(heldOutFolder) };
  if (new Set(splits.map(({ service }) => service)).size < MIN_SERVICES)
    throw new DataError(`${folder}: periods.csv must list at least ${MIN_SERVICES} services`);
  const isFirst = ({ isLater }: ServiceRecord): boolean => !isLater;
  const training = records.filter(isFirst);
  reportForecasts("first period of each service", training, training);
  if (heldOut) reportForecasts("held-out services", heldOut.records.filter(isFirst), training);
  const later = [...records, ...(heldOut ? heldOut.records : [])].filter(({ isLater }) => isLater);
  reportForecasts("later periods", later, training);
  reportIntervals("all splits", splits, splits);
  if (heldOut) reportIntervals("held-out services", heldOut.splits, splits);
  console.log(`Error: median factor between forecast and record. Score: mean interval score on
the log scale; lower is better. Naive and refitted forecasts never see the
service they predict. hasim's presets and the drift of fit --forecast were set
on the records that bench/backtest/README.md lists, which flatters its score on them.`);
}

// npm runs scripts in the package's root; a relative path is meant from where it was called.
const given = process.argv.length > 2 ? process.argv.slice(2) : [process.env.HASIM_FIELD_DATA ?? ""];
const [folder, heldOutFolder] = given.map((path) => resolve(process.env.INIT_CWD ?? ".", path));
try {
  if (given.length > 2 || given.some((path) => path === "" || path.startsWith("-"))) throw new DataError(USAGE);
  runBacktest(folder!, heldOutFolder);
} catch (error) {
  if (!(error instanceof DataError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
