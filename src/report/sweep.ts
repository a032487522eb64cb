import { duration, sum } from "../input/format/numbers.js";
import { said } from "../input/format/said.js";
import { parseDuration } from "../input/units/duration.js";
import { nines } from "../kernel/statistics/estimates.js";
import type { Estimate, Result } from "../results/result.js";
import { downOf, leastDown, ofAny, placeText, type Row, rowsOf, verdictOf, warningsOf } from "../results/rows.js";
import type { Sweep } from "../results/sweep.js";
import { type Cell, csvText } from "./csv.js";
import { describeEnvironments, listMissingColumns, listRiskNames } from "./forecast/designs.js";
import { listWarnings } from "./forecast/words.js";
import { COMPARED, nameOf } from "./format/figureRows.js";
import { columns, inSections, listed, type Style, titled, wrapped } from "./format/layout.js";
import {
  abridged,
  alikeText,
  bare,
  COMPARED_COLUMNS,
  type Column,
  ofService,
  sideBySide,
} from "./format/sideBySide.js";
import { grounds, list, type Report, table, warningTexts } from "./html/report.js";
import { meanCost, wholeCost } from "./run/costText.js";
import { warningsText } from "./run/verdictText.js";
import { listSloColumns } from "./slo.js";

/**
 * The metrics that the CSV has for each sweep point. Units are those of `--json`: seconds, rates per year, fractions
 * and money.
 */
const FIGURES: Readonly<Record<string, (result: Result) => Estimate | null>> = {
  unavailability: ({ perService }) => perService.unavailability,
  downtimePerYear: ({ perService }) => perService.downtimePerYear,
  outagesPerYear: ({ perService }) => perService.outagesPerYear,
  outageDurationP95: ({ outageDuration }) => outageDuration?.p95 ?? null,
  outageCost: ({ cost }) => cost.outage,
};

/**
 * Formats a sweep as CSV, with one row per point: the varied values, the design, and each per-service metric with its
 * confidence interval. Infeasible points have empty cells.
 */
export function sweepCsv({ vary, points }: Sweep): string {
  const sloColumns = listSloColumns({ vary, points });
  const names = Object.keys(FIGURES);
  const head = [
    ...vary.map(({ name }) => name),
    "architecture",
    ...names.flatMap(columnsOf),
    "infrastructure",
    "objectives",
    ...COMPARED.flatMap(columnsOf),
    ...columnsOf("forecast.downtimePerYear"),
    ...sloColumns.map(([name]) => name),
  ];
  const rows = points.map(({ at, result }): Cell[] => [
    ...vary.map(({ name }) => at[name]!),
    result?.architecture ?? null,
    ...names.flatMap((name) => cellsOf(result && FIGURES[name]!(result))),
    result?.cost.infrastructure ?? null,
    result && verdictOf(result),
    ...COMPARED.flatMap((key) => cellsOf(result && (result[key] as Estimate | null))),
    ...cellsOf(result?.forecast?.perService.downtimePerYear ?? null),
    ...sloColumns.map(([, cell]) => cell(result)),
  ]);
  return csvText([head, ...rows]);
}

const columnsOf = (name: string): string[] => [name, `${name}.low`, `${name}.high`];

const cellsOf = (estimate: Omit<Estimate, "level"> | null): Cell[] =>
  estimate ? [estimate.mean, estimate.low, estimate.high] : [null, null, null];

/**
 * Formats a sweep for the terminal: the cheapest point that meets the objectives, or else the range of downtime,
 * followed by one row of per-service metrics for each point.
 */
export function sweepText(sweep: Sweep, style: Style): string {
  return inSections<Row[]>(
    (rows, paint, width) => [
      ...wrapped(headline(rows), width, 2).map(paint.bold),
      ...valleyTexts(sweep, rows).flatMap((text) => wrapped(text, width, 2)),
      ...warningsText({ warnings: everywhere(rows) }, paint, width),
    ],
    (rows, _, width) => [
      ...columns(placeRows(sweep, rows)),
      ...said(describeEnvironments(rows)).flatMap((text) => wrapped(text, width, 2)),
    ],
    (_, paint, width) => titled(paint.bold("Not possible"), listed(impossibleIn(sweep), width)),
  )(rowsOf(sweep), style);
}

/** Lists the sweep points that do not describe a valid cluster, each with the reason. */
const impossibleIn = ({ points }: Sweep): string[] =>
  points.flatMap(({ at, why }) => (why === null ? [] : [`${placeText(at)}: ${why}`]));

/** Names the cheapest point that meets the objectives, or else the points with the lowest and highest downtime. */
function headline(rows: readonly Row[]): string {
  const met = rows.filter((row) => verdictOf(row) === "met");
  const [cheapest] = met.sort((a, b) => meanCost(a.cost) - meanCost(b.cost));
  if (cheapest) {
    const price = sum(meanCost(cheapest.cost), cheapest.cost.currency);
    const risks = listRiskNames(cheapest);
    const caveat = risks.length > 0 ? ` At risk in production: ${risks.join(", ")}.` : "";
    return `The cheapest of the ${met.length} that meet what is asked: ${cheapest.name}, ${price} a year.${caveat}`;
  }
  const sorted = rows.toSorted((a, b) => (downOf(a).mean ?? 0) - (downOf(b).mean ?? 0));
  const told = (row: Row) => `${duration(downOf(row))} (${row.name})`;
  const ends = `Down a year: from ${told(sorted[0]!)} to ${told(sorted.at(-1)!)}.`;
  return rows.some(isJudged) ? `None surely meets what is asked. ${ends}` : ends;
}

const isJudged = ({ objectives }: Row): boolean => objectives.length > 0;

/**
 * If one parameter is varied and the downtime falls and then rises again, describes the minimum and the points that do
 * not differ significantly from it.
 */
function valleyTexts({ vary }: Sweep, rows: readonly Row[]): string[] {
  if (vary.length !== 1 || rows.length < 3) return [];
  const valueAt = ({ at }: Row) => at[vary[0]!.name]!;
  if (rows.some((row) => Number.isNaN(sizeOf(valueAt(row))) || downOf(row).mean === null)) return [];
  const sorted = rows.toSorted((a, b) => sizeOf(valueAt(a)) - sizeOf(valueAt(b)));
  const { best, alike } = leastDown(sorted);
  if ([best, ...alike].some((row) => row === sorted[0] || row === sorted.at(-1))) return [];
  const doubt = alikeText(alike.map(valueAt));
  return [`Too little costs downtime, and so does too much: the bottom of the valley is at ${best.name}${doubt}.`];
}

/** Parses a varied value as a duration or a number. Returns NaN for anything else. */
function sizeOf(value: string): number {
  const time = parseDuration(value);
  return "value" in time ? time.value : Number(value);
}

/** Lists the warnings that apply to every point of the sweep. */
const everywhere = (rows: readonly Row[]): Result["warnings"] =>
  warningsOf(rows.map((row) => ({ ...row, warnings: listWarnings(row) }))).filter(
    ({ of }) => of.length === rows.length,
  );

/** Builds a table with a header and one row per sweep point. */
const placeRows = ({ vary }: Sweep, rows: readonly Row[]): string[][] =>
  sideBySide(
    rows,
    ...vary.map(({ name }): Column<Row> => [name, ({ at }) => at[name]!]),
    [nameOf("nines"), ({ perService }) => brief(nines(perService.unavailability))],
    ofService("downtimePerYear"),
    ...listMissingColumns(rows),
    [`${nameOf("outagesPerYear")} a year`, ({ perService }) => brief(perService.outagesPerYear)],
    ...COMPARED_COLUMNS.map(bare),
    ["costs a year", ({ cost }) => wholeCost(cost)],
    ...(rows.some(isJudged) ? [["objectives", formatVerdict] as const] : []),
  );

const formatVerdict = (row: Row): string =>
  verdictOf(row) === "met" && listRiskNames(row).length > 0 ? "met, at risk" : verdictOf(row);

/** Formats an estimate without its confidence interval; one interval per row is enough. */
const brief = ({ mean, low, high }: Estimate): string =>
  mean === null ? (low > 0 ? `over ${short(low)}` : `under ${short(high)}`) : short(mean);

const short = (value: number): string => (Number.isFinite(value) ? String(Number(value.toPrecision(3))) : "any");

/** Builds the report document for `sweep`. */
export function sweepReport(sweep: Sweep): Report {
  const rows = rowsOf(sweep);
  const asked = ofAny(rows, ({ objectives }) => objectives.map((one) => `${one.name} ${one.asked}`));
  return {
    title: `${rows[0]?.scenario ?? "hasim"}: what ${sweep.vary.map(({ name }) => name).join(" and ")} change`,
    verdict: {
      standing: asked.length === 0 ? "open" : rows.some((row) => verdictOf(row) === "met") ? "good" : "bad",
      text: [headline(rows), ...valleyTexts(sweep, rows)].join(" "),
    },
    facts: sweep.vary.map(({ name, values }) => [name, abridged(values)]),
    warnings: warningTexts(everywhere(rows)),
    sections: {
      objectives: list("Asked of every combination:", asked),
      architecture: [
        { chart: "sweep" },
        "Every combination, figures per service:",
        ...table(placeRows(sweep, rows), true),
        ...said(describeEnvironments(rows)),
        ...list("Not possible:", impossibleIn(sweep)),
      ],
      ...grounds(
        // Notes differ between points, so they appear only in `--json`.
        rows.map(({ assumptions, notModelled, forecast }) => ({ assumptions, notModelled, forecast, notes: [] })),
        "All combinations met the same failures, so that neighbours differ by what is varied more surely than each is known by itself.",
      ),
    },
  };
}
