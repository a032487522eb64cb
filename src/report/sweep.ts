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

/** What a row has of each place, beside its values. Units as in `--json`: seconds, per year, shares of one, money. */
const FIGURES: Readonly<Record<string, (result: Result) => Estimate | null>> = {
  unavailability: ({ perService }) => perService.unavailability,
  downtimePerYear: ({ perService }) => perService.downtimePerYear,
  outagesPerYear: ({ perService }) => perService.outagesPerYear,
  outageDurationP95: ({ outageDuration }) => outageDuration?.p95 ?? null,
  outageCost: ({ cost }) => cost.outage,
};

/** One row a place: what is varied, the design, and each figure of one service with its interval; empty where nothing can be. */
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

/** A sweep for people: the cheapest that will do, or the ends of the downtime; then a row a place, per service. */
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

/** Places where no such cluster can be, and why. */
const impossibleIn = ({ points }: Sweep): string[] =>
  points.flatMap(({ at, why }) => (why === null ? [] : [`${placeText(at)}: ${why}`]));

/** The cheapest that will do, or the ends of the downtime. */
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

/** Where one quantity is varied and the downtime falls and rises again: its bottom, and what cannot be told from that. */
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

/** A time or a number as it was written; NaN for anything else. */
function sizeOf(value: string): number {
  const time = parseDuration(value);
  return "value" in time ? time.value : Number(value);
}

/** Warnings that hold wherever one looks. */
const everywhere = (rows: readonly Row[]): Result["warnings"] =>
  warningsOf(rows.map((row) => ({ ...row, warnings: listWarnings(row) }))).filter(
    ({ of }) => of.length === rows.length,
  );

/** A row a place, under what its columns are. */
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

/** Without its interval, of which one a row is enough. */
const brief = ({ mean, low, high }: Estimate): string =>
  mean === null ? (low > 0 ? `over ${short(low)}` : `under ${short(high)}`) : short(mean);

const short = (value: number): string => (Number.isFinite(value) ? String(Number(value.toPrecision(3))) : "any");

/** The report of `sweep`. */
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
        // Notes differ from place to place: --json has them.
        rows.map(({ assumptions, notModelled, forecast }) => ({ assumptions, notModelled, forecast, notes: [] })),
        "All combinations met the same failures, so that neighbours differ by what is varied more surely than each is known by itself.",
      ),
    },
  };
}
