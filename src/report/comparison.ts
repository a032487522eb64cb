import Table from "cli-table3";
import { availability, duration, rate, signed } from "../input/format/numbers.js";
import { counted, said } from "../input/format/said.js";
import { assumedCount } from "../input/presets/assumption.js";
import type { Comparison, Difference, Purchase } from "../results/comparison.js";
import type { Result } from "../results/result.js";
import { downOf, judged, leastDown, ofAny, type Row, rowsOf, verdictOf, warningsOf } from "../results/rows.js";
import {
  describeDifference,
  describeEnvironments,
  FORECAST_COLUMNS,
  LARGEST_CAUSES,
  listContext,
  listMissingColumns,
  listRiskNames,
} from "./forecast/designs.js";
import { buildDesignsSection } from "./forecast/report.js";
import { formatRisk } from "./forecast/text.js";
import { describeRisk, listRisks, listWarnings } from "./forecast/words.js";
import { nameOf } from "./format/figureRows.js";
import { assumptionLines } from "./format/groundsText.js";
import { columns, inSections, listed, type Paint, titled, wrapped } from "./format/layout.js";
import {
  alikeText,
  BACK_WITHIN,
  bare,
  COMPARED_COLUMNS,
  type Column,
  named,
  ofService,
  sideBySide,
  withoutInterval,
} from "./format/sideBySide.js";
import { cut, inBrief } from "./format/tenSeconds.js";
import { grounds, list, type Report, table, warningTexts } from "./html/report.js";
import { objectiveTable } from "./html/resultReport.js";
import { wholeCost, yearlyCost } from "./run/costText.js";
import { describeDataLoss } from "./run/lossWords.js";
import { objectiveLines, painted, warningsText } from "./run/verdictText.js";

/**
 * The row budget for verdicts and tables, chosen to leave room for a warning. Designs that do not fit appear only with
 * `--details`.
 */
const ROWS = 15;
/** The number of blank lines that may be dropped to make room for another design. */
const SPARE_LINES = 1;

/**
 * Formats the one-screen summary of `compare`: the workload, which designs meet the objectives, per-service metrics,
 * combined metrics with node count and cost, and what else the requested nodes could buy. Each table's heading states
 * its scope.
 */
export const briefCompare = inBrief<Comparison>((comparison, paint, width) => {
  const assumed = assumedCount(comparison.results.flatMap(({ assumptions }) => assumptions));
  const standing = [...verdicts(comparison, paint, width), ...formatDesignsAtRisk(comparison, paint, width)];
  const forecast = formatBriefForecast(comparison, ROWS - standing.length, paint, width);
  const body = [
    ...standing,
    ...forecast,
    ...blocks(comparison, ROWS - standing.length - Math.max(0, forecast.length - SPARE_LINES), paint, width).map(
      (line) => cut(line, width),
    ),
    ...(assumed === null ? [] : [paint.dim(cut(assumed, width))]),
  ];
  const head = [paint.bold(cut(unitText(comparison), width))];
  return {
    head,
    warnings: warningsInAll(comparison, listWarnings),
    minWarningLines: forecast.length > 0 ? 4 : 1,
    body,
  };
}, "differences with intervals, recovery times, assumptions");

/**
 * Formats how much the choice of design matters in production, followed by the range, causes and environment if the
 * designs leave room for them.
 */
function formatBriefForecast(comparison: Comparison, rows: number, paint: Paint, width: number): string[] {
  const designs = rowsOf(comparison);
  const sentence = said(describeDifference(designs)).flatMap((text) => wrapped(text, width, 2).map(paint.bold));
  const context = listContext(designs).flatMap((text) => wrapped(`  ${text}`, width, 4));
  const all = [...sentence, ...context, ""];
  return context.length > 0 && all.length - SPARE_LINES + 2 * designs.length + 1 <= rows ? all : sentence;
}

/** Formats the designs that meet a target but miss it in the production forecast, grouped by target. */
function formatDesignsAtRisk(comparison: Comparison, paint: Paint, width: number): string[] {
  const rows = rowsOf(comparison);
  const getTargets = (row: Row): string => listRiskNames(row).join(", ");
  const groups = ofAny(rows, (row) => getTargets(row) || []).map((targets) => {
    const names = rows.filter((row) => getTargets(row) === targets).map(({ name }) => name);
    return `${names.length === rows.length ? "every design" : names.join(", ")} (${targets})`;
  });
  return groups.length === 0 ? [] : formatRisk(`in production: ${groups.join("; ")}`, paint, width);
}

/** Formats one line each for the designs that meet every objective, miss at least one, or are inconclusive. */
function verdicts(comparison: Comparison, paint: Paint, width: number): string[] {
  return (["met", "missed", "undecided"] as const).flatMap((verdict) => {
    const designs = rowsOf(comparison).flatMap((row) => {
      if (verdict === "met") return verdictOf(row) === "met" ? [row.name] : [];
      const which = judged(row, verdict);
      return which.length > 0 ? [`${row.name} (${which.join(", ")})`] : [];
    });
    const line = cut(`${verdict.toUpperCase()}  ${designs.join(", ")}`, width);
    return designs.length === 0 ? [] : [painted(paint, verdict)(line)];
  });
}

/** Only the downtime column shows a confidence interval; one per row is enough. */
const DOWNTIME = [bare(ofService("availability")), ofService("downtimePerYear")];
const OUTAGES = [bare(ofService("outagesPerYear")), bare(BACK_WITHIN)];

/**
 * Formats the per-service metrics of each design. If the table is too wide, the outage columns are dropped in favor of
 * the forecast columns.
 */
function formatEachService(designs: readonly (Result & { readonly name: string })[], width: number): string[] {
  const added = listMissingColumns(designs);
  const format = (count: number): string[] =>
    columns(sideBySide(designs, named(), ...DOWNTIME, ...added, ...OUTAGES.slice(0, count)));
  let count = OUTAGES.length;
  while (added.length > 0 && count > 0 && format(count).some((line) => line.length > width)) count--;
  return format(count);
}

const OF_ALL: readonly Column<Purchase>[] = [
  bare(["all up at once", ({ allUp }) => availability(allUp.unavailability)]),
  ["not all up, a year", ({ allUp }) => duration(allUp.downtimePerYear)],
];
const COST: Column<Purchase> = ["costs a year", ({ cost }) => yearlyCost(cost)];

/** Describes whether a table's metrics (other than its forecast columns) include the environment. */
function describeScope(results: readonly Result[]): string {
  const modeled = results.filter(({ forecast }) => forecast?.isModeled).length;
  if (modeled === 0) return " (cluster alone, except in production)";
  return modeled === results.length ? " (with the environment)" : " (with the environment where it is set)";
}

function blocks(comparison: Comparison, rows: number, paint: Paint, width: number): string[] {
  const { results, unit } = comparison;
  const purchases = purchasesOf(comparison);
  // Each design takes two rows, and one row is reserved for an alternative.
  const main = purchases.filter(({ alternative }) => !alternative).slice(0, Math.floor((rows - 1) / 2));
  const designs = main.map(({ design, name }) => ({ ...results[design]!, name }));
  const each = formatEachService(designs, width);
  const scope = results.some(({ forecast }) => forecast) ? describeScope(results) : "";
  if (unit.services === 1) {
    const costs = columns(sideBySide(main, named(), NODES, COST));
    return [paint.bold("The service") + scope, ...each, "", paint.bold("What it takes"), ...costs];
  }
  return [
    paint.bold("Each service by itself") + scope,
    ...each,
    paint.bold(`All ${unit.services} services together`),
    ...columns(sideBySide(main, named(), NODES, ...OF_ALL, COST)),
    ...titled(paint.bold("What the same number of nodes buys"), alternatives(comparison, rows - 2 * main.length)),
  ];
}

/** Lists as many alternatives as fit in `rows`, and counts the rest. */
function alternatives(comparison: Comparison, rows: number): string[] {
  const all = purchasesOf(comparison).filter(({ alternative }) => alternative);
  const carried = ({ services }: Purchase) => `${services} of ${comparison.unit.services} services`;
  const told = all.slice(0, rows).map((one) => [one.name, `${one.nodes} nodes`, carried(one), yearlyCost(one.cost)]);
  return [...columns(told), ...(all.length > rows ? [`  and ${all.length - rows} more`] : [])];
}

const HEAD = ["architecture", nameOf("availability"), nameOf("outagesPerYear"), "recovery"];
/** The width of a design's description in the table, in characters. */
const DESIGN = 18;

/**
 * Formats the detailed output of `compare`: per-service metrics for each architecture, then the differences with
 * confidence intervals.
 */
export const compareText = inSections<Comparison>(
  (comparison, paint) => [paint.bold(unitText(comparison))],
  (comparison, paint, width) => warningsText({ warnings: warningsInAll(comparison) }, paint, width),
  formatForecasts,
  eachText,
  (comparison) => columns(sideBySide(rowsOf(comparison), named(), ...COMPARED_COLUMNS)),
  (comparison, paint) => [paint.bold("All of them together"), ...columns(togetherRows(comparison))],
  objectivesText,
  differencesText,
  assumedText,
  ({ results }, paint, width) => titled(paint.bold("Notes"), listed(notesOfPlatforms(results), width)),
);

/** Formats each design's downtime as modeled and in production, and how much the choice matters in production. */
function formatForecasts(comparison: Comparison, paint: Paint, width: number): string[] {
  const rows = rowsOf(comparison);
  const environments = describeEnvironments(rows);
  if (environments === undefined) return [];
  return [
    paint.bold("Downtime per year and service"),
    ...columns(sideBySide(rows, named(), ...FORECAST_COLUMNS)),
    ...columns(sideBySide(rows, named(), LARGEST_CAUSES)),
    ...said(describeDifference(rows), environments).flatMap((text) => wrapped(`  ${text}`, width, 4)),
  ];
}

/** Lists the objectives of all designs, each labeled with its design. */
const objectivesIn = (comparison: Comparison) =>
  rowsOf(comparison).flatMap(({ name, objectives }) => objectives.map((one) => ({ ...one, design: name })));

function objectivesText(comparison: Comparison, paint: Paint, width: number): string[] {
  const all = objectivesIn(comparison).map((one) => ({ ...one, name: `${one.design}: ${one.name}` }));
  const risks = formatDesignsAtRisk(comparison, paint, width - 2).map((line) => `  ${line}`);
  return titled(paint.bold("Objectives"), [...objectiveLines(all, paint), ...risks]);
}

/**
 * Formats the per-service table. If the terminal is too narrow for it, each architecture gets its own block of lines.
 */
function eachText({ results }: Comparison, paint: Paint, width: number): string[] {
  const rows = results.map((result) => rowOf(result, paint));
  const drawn = framed(rows, paint.isColorSupported);
  return [paint.bold("Each service by itself"), widthOf(drawn) > width ? stacked(rows) : drawn];
}

/** Merges the warnings of all designs, so that each appears once, prefixed with the designs it applies to. */
const warningsInAll = (comparison: Comparison, select = ({ warnings }: Row) => warnings): Result["warnings"] =>
  warningsOf(rowsOf(comparison).map((row) => ({ ...row, warnings: select(row) }))).map(({ code, text, of }) => ({
    code,
    text: `${ofAny(of, ({ name }) => name).join(", ")}: ${text}`,
  }));

/** Describes the workload that all designs are compared on. */
function unitText({ unit: { services, because }, purchases }: Comparison): string {
  if (services === 1) return "For the same work: one service, which each serves";
  const uneven = purchases.some((one) => !one.alternative && one.services !== services);
  return `For the same work: ${services} services, ${because}${uneven ? "; some carry more" : ""}`;
}

/** Lists the purchases, each named after its design, such as "5 × single". */
function purchasesOf(comparison: Comparison): (Purchase & { readonly name: string })[] {
  const designs = rowsOf(comparison);
  const name = ({ copies, design }: Purchase) => `${copies > 1 ? `${copies} × ` : ""}${designs[design]!.name}`;
  return comparison.purchases.map((one) => ({ ...one, name: name(one) }));
}

const NODES: Column<Purchase> = ["nodes", ({ nodes }) => `${nodes}`];

/** Builds table rows with the combined metrics of all services in each purchase, and its node count and cost. */
function togetherRows(comparison: Comparison): string[][] {
  const { purchases, unit } = comparison;
  return sideBySide(
    purchasesOf(comparison),
    ["", ({ alternative, name }) => `${alternative ? "instead: " : ""}${name}`],
    NODES,
    ["services", ({ services }) => `${services} of ${unit.services}`],
    ["not all up", ({ allUp }) => duration(allUp.downtimePerYear, "/year")],
    [nameOf("outagesPerYear"), ({ allUp }) => rate(allUp.outagesPerYear)],
    [purchases[0]?.cost.total ? "costs a year" : "costs a year, without outages", ({ cost }) => wholeCost(cost)],
  );
}

function rowOf(result: Result, paint: Paint): string[] {
  const { perService, understood, architecture, nodes } = result;
  const design = wrapped(`${understood}, ${counted(nodes, "node")}`, DESIGN);
  return [
    [paint.bold(architecture), ...design].join("\n"),
    // The availability omits its confidence interval, because the downtime below it shows one.
    `${withoutInterval(availability(perService.unavailability))}\n${onTwoLines(duration(perService.downtimePerYear, "/year"))}`,
    onTwoLines(rate(perService.outagesPerYear)),
    recovery(result, paint),
  ];
}

function recovery({ rto, outageDuration }: Result, paint: Paint): string {
  const objective = rto
    ? [`RTO ${painted(paint, rto.verdict)(rto.verdict)}`, onTwoLines(`beyond it ${rate(rto.violationsPerYear)}`)]
    : ["no RTO asked"];
  return [...objective, ...(outageDuration ? [onTwoLines(`95 % within ${duration(outageDuration.p95)}`)] : [])].join(
    "\n",
  );
}

/** Moves a metric's confidence interval onto a second line. */
function onTwoLines(text: string): string {
  return text.replace(/ \(|; /, (gap) => (gap === "; " ? ";\n" : "\n("));
}

function framed(rows: readonly string[][], colour: boolean): string {
  const style = colour ? { head: ["cyan"], border: ["grey"] } : { head: [], border: [] };
  const drawn = new Table({ head: HEAD, style });
  drawn.push(...rows);
  return drawn.toString();
}

/** Returns the width of a rendered table by counting the characters of its top border, which ignores color codes. */
function widthOf(drawn: string): number {
  return (drawn.split("\n")[0] ?? "").replace(/[^┌─┬┐]/g, "").length;
}

function stacked(rows: readonly string[][]): string {
  const oneLine = (cell: string) => cell.replace(/;?\n/g, ", ").replaceAll(", (", " (");
  return rows
    .map(([name = "", ...cells]) => {
      const [architecture = "", ...design] = name.split("\n");
      const lines = columns(cells.map((cell, i) => [HEAD[i + 1] ?? "", oneLine(cell)]));
      return [`${architecture}: ${design.join(" ")}`, ...lines].join("\n");
    })
    .join("\n\n");
}

function differencesText({ differences }: Comparison, paint: Paint): string[] {
  const against = ofAny(differences, (one) => one.against);
  const title = against.length === 1 ? `Difference to ${against[0]}, per service` : "Differences, per service";
  return differences.length === 0 ? [] : [paint.bold(title), ...columns(differenceRows(differences))];
}

/** Builds table rows with each design's difference from its baseline. */
const differenceRows = (differences: readonly Difference[]): string[][] =>
  sideBySide(
    differences,
    ["", ({ architecture }) => architecture],
    [nameOf("downtimePerYear"), ({ downtimePerYear }) => signed(downtimePerYear, (e) => duration(e, "/year"))],
    [nameOf("outagesPerYear"), ({ outagesPerYear }) => signed(outagesPerYear, rate)],
  );

/** Formats the platform settings that were left at their defaults, without duplicates. */
function assumedText({ results }: Comparison, paint: Paint, width: number): string[] {
  const all = results.flatMap(({ assumptions }) => assumptions.filter(({ what }) => what.startsWith("platform.")));
  const texts = ofAny(all, (one) => assumptionLines(one, width).join("\n"));
  return titled(paint.bold("Assumed of the platform"), texts.map(paint.dim));
}

/** Lists the notes on what the platform models replaced. */
const notesOfPlatforms = (results: readonly Result[]): string[] =>
  ofAny(results, ({ notes }) => notes).filter((note) => note.startsWith("platform "));

/** Builds the report document for `compare`. */
export function comparisonReport(comparison: Comparison): Report {
  const { differences } = comparison;
  const rows = rowsOf(comparison);
  const ofEach = (...columns: Column<Row>[]) => table(sideBySide(rows, ...columns), true);
  const { best, alike } = leastDown(rows);
  const doubt = alikeText(alike.map(({ name }) => name));
  const risks = rows.flatMap(({ name, forecast }) =>
    listRisks(forecast).map((risk) => `${name}, ${describeRisk(risk)}`),
  );
  const asked = objectiveTable(objectivesIn(comparison), ["", ({ design }) => design]);
  return {
    title: `${rows.map(({ name }) => name).join(", ")}: which is down least?`,
    verdict: {
      standing: "open",
      text: said(
        `Down least is ${best.name}, ${duration(downOf(best), " a year")}${doubt}.`,
        describeDifference(rows),
      ).join(" "),
    },
    facts: rows.map((row) => [
      row.name,
      withoutInterval(availability(row.perService.unavailability)),
      duration(downOf(row), "/year"),
      ...listMissingColumns(rows).map(([heading, cell]) => `${cell(row)} ${heading}`),
    ]),
    warnings: warningTexts(warningsInAll(comparison, listWarnings)),
    sections: {
      forecast: buildDesignsSection(rows),
      objectives:
        asked.length > 0
          ? [...asked, ...list("Met by the cluster, but at risk in production:", risks)]
          : ["No objective was stated: the designs are compared, not judged."],
      architecture: [
        `${unitText(comparison)}.`,
        { chart: "downtime" },
        ...ofEach(named(), ["outages of each service", ({ perService }) => rate(perService.outagesPerYear)]),
        ...ofEach(named(), ...COMPARED_COLUMNS),
        { chart: "cost" },
        ...table(togetherRows(comparison), true),
        `Difference to ${ofAny(differences, ({ against }) => against).join(", ")}, per service:`,
        ...table(differenceRows(differences), true),
      ],
      state: ofEach(named(), ["data lost", describeDataLoss]),
      automation: ofEach(
        named("outages end"),
        ["half within", ({ outageDuration }) => (outageDuration ? duration(outageDuration.p50) : "none seen")],
        ["95 % within", ({ outageDuration }) => (outageDuration ? duration(outageDuration.p95) : "")],
      ),
      testing: ["Drill the design that is chosen before it is relied on: hasim drill plays faults on it."],
      ...grounds(
        rows,
        "All designs met the same failures, so that their differences are known better than each by itself; an interval is the error of the simulation, not of the inputs.",
      ),
    },
  };
}
