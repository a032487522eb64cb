import { duration, sum, yearsSeen } from "../../input/format/numbers.js";
import { said } from "../../input/format/said.js";
import { assumedCount } from "../../input/presets/assumption.js";
import { YEAR } from "../../input/units/time.js";
import { complement, plus, times } from "../../kernel/statistics/estimates.js";
import { standInsText } from "../../metrics/replaced.js";
import type { Estimate, Result } from "../../results/result.js";
import { formatFiguresHeading, formatRisks, formatSummary, selectWarnings } from "../forecast/text.js";
import { columns, type Paint, wrapped } from "../format/layout.js";
import { cut, inBrief, linesAt } from "../format/tenSeconds.js";
import { causeShares, wholePercent } from "./causes.js";
import { costWithOutages } from "./costText.js";
import { presetRange, rowsOfAll } from "./figuresText.js";
import { worstLoss } from "./lossWords.js";
import { briefVerdicts, outOfScope, promiseLines, understoodText } from "./verdictText.js";
import { workRows } from "./workRows.js";

/** The maximum number of causes listed in the summary. */
const CAUSES = 3;
const DEFAULTS = 3;
/** The maximum number of lines for influential defaults. It is one less with a forecast, which they barely affect. */
const DEFAULT_LINES = 3;
/** The maximum number of at-risk targets that each get their own line. */
const RISKS = 2;
/** The minimum width of the label column, in characters. */
const NAME = 15;
/** The maximum number of objectives listed individually. */
const OBJECTIVES = 5;

/**
 * Formats the one-screen summary of `run` and `solve`: the model, the verdict, the metrics, the causes, the cost and
 * the most influential defaults. Warnings get the remaining lines; everything else needs `--details`.
 */
export const briefText = inBrief<Result>((result, paint, width) => {
  const { forecast } = result;
  const head = understoodText(result, paint, width);
  const { warnings = [], minWarningLines = 1 } = selectWarnings(result);
  const work = told(workRows(result), width);
  const lead = forecast ? formatSummary(result, paint, width) : work;
  const main = [
    ...(lead.length > 0 ? [...lead, ""] : []),
    ...verdicts(result, paint, width),
    "",
    ...(forecast ? [...formatFiguresHeading(result), ...work] : []),
    ...told(figureRows(result), width),
    ...told(wordRows(result), width),
  ];
  const foot = ["", cut(said(madeBy(result), assumedCount(result.assumptions)).join("; "), width)];
  const taken = [...head, ...main, ...foot].filter((line) => line !== "").length + 1;
  const room = linesAt(width) - taken - Math.min(minWarningLines, 2 * warnings.length);
  return { head, warnings, minWarningLines, body: [...main, ...formatPresetLines(result, room, width), ...foot] };
}, "durations, single years, every cause, cost, assumption and note");

/** The number of blank lines in a summary that has a forecast. */
const GAPS = 4;

/**
 * Formats the uncertainty due to presets, and which ones matter most. A forecast's range is more informative, so with
 * one these lines get only the `freeLines` that warnings leave.
 */
function formatPresetLines(result: Result, room: number, width: number): string[] {
  const [range, defaults] = [uncertain(result, width), mattering(result, width)];
  if (!result.forecast) return [...range, ...defaults];
  if (!result.forecast.isModeled && range.length + defaults.length + GAPS <= room) return [...range, ...defaults];
  return defaults.length <= room ? defaults : [];
}

/** Formats the verdict of each objective and, if there is no RTO, the recovery time one could promise. */
function verdicts(result: Result, paint: Paint, width: number): string[] {
  const { objectives, rto } = result;
  const isKept = ({ verdict }: Result["objectives"][number]) => verdict === "met";
  // If not all objectives fit, those that are not met come first.
  const byNeed =
    objectives.length > OBJECTIVES ? [...objectives].sort((a, b) => Number(isKept(a)) - Number(isKept(b))) : objectives;
  const rest = byNeed.slice(OBJECTIVES).map(({ verdict }) => verdict);
  return [
    ...briefVerdicts(byNeed.slice(0, OBJECTIVES), paint, width),
    ...(rest.length > 0 ? [`and ${rest.length} more: ${rest.join(", ")}`] : []),
    ...formatRisks(result, paint, width, RISKS),
    ...outOfScope(result).map((line) => cut(line, width)),
    ...(rto
      ? []
      : promiseLines(result, width)
          .slice(0, 2)
          .map((line) => line.replace(/^ {2}r/, "R"))),
  ];
}

/** Builds the rows of the main metrics, omitting those that repeat a value in another unit. */
const figureRows = (result: Result): string[][] =>
  rowsOfAll(["availability", "downtimePerYear", "planned", "unplanned", "outagesPerYear"], result).filter(
    ([name], i) => i === 0 || name !== "",
  );

/** Builds the free-text rows below the metrics. */
const wordRows = (result: Result): string[][] => [
  ...lastsRow(result, result.outageDuration?.mean),
  ...requestsRow(result),
  ...lossRow(result),
  ...causeRows(result),
  ...costRow(result),
];

/** Aligns rows with a minimum label width, so that separately formatted groups line up. */
export const told = (rows: readonly string[][], width = Number.POSITIVE_INFINITY): string[] =>
  columns(rows.map(([name = "", ...cells]) => [name.padEnd(NAME), ...cells])).map((line) => cut(line, width));

/** Builds the row with the mean and p95 outage duration. */
export function lastsRow({ outageDuration }: Pick<Result, "outageDuration">, mean?: Estimate | null): string[][] {
  const within = outageDuration ? `, 95 % within ${duration(outageDuration.p95)}` : "";
  return mean ? [["an outage lasts", duration(mean) + within]] : [];
}

/** Lost requests are reported when their share exceeds this multiple of the unavailability. */
const MUCH = 1.5;

/** Builds the row for requests sent to failed nodes or sites, which users lose although the service counts as up. */
function requestsRow({ served, unavailability, perService, figures }: Result): string[][] {
  const lost = complement(served);
  const wait = figures.caughtUpAfter !== undefined;
  if (
    wait ||
    perService.services > 1 ||
    lost.mean === null ||
    lost.mean <= MUCH * (unavailability.mean ?? unavailability.high)
  )
    return [];
  return [["requests lost", `a year as many as come in ${duration(times(lost, YEAR))}`]];
}

function lossRow(result: Result): string[][] {
  const worst = worstLoss(result);
  return worst === undefined ? [] : [["data lost", worst]];
}

/** Builds the rows for the largest causes of downtime, by phase and by initiating fault. */
function causeRows({ downtimeByPhase, downtimeByOrigin }: Result): string[][] {
  const told = (causes: Result["downtimeByPhase"]) =>
    causeShares(causes)
      .slice(0, CAUSES)
      .map(({ name, share }) => `${wholePercent(share)} ${name}`)
      .join(", ");
  const rows = [
    ["down while in", told(downtimeByPhase)],
    ["begun by", told(downtimeByOrigin)],
  ];
  return rows.filter(([, text]) => text !== "");
}

function costRow({ cost }: Result): string[][] {
  const { infrastructure, total, currency } = cost;
  const built = sum(infrastructure, currency);
  if (!total) return [["costs a year", `${built}, outages not priced (--downtime-cost '$5000/min')`]];
  return [["costs a year", costWithOutages(total, plus(total, -infrastructure), cost)]];
}

/** Formats the range of downtime that the uncertainty in the presets allows. */
function uncertain(result: Result, width: number): string[] {
  const range = presetRange(result);
  if (!range) return [];
  const whose = result.perService.services > 1 ? " of a service" : "";
  return wrapped(`  with other presets the downtime${whose} could be anything from ${range}`, width, 4);
}

/**
 * Formats the defaults with the most influence on the result, as many as fit in three lines. Specifying them helps more
 * than a longer simulation.
 */
function mattering({ defaultsThatMatter, forecast }: Result, width: number): string[] {
  const texts = defaultsThatMatter
    .slice(0, DEFAULTS)
    .map(({ what, value, worst, factor }) => `${what} ${value} (if ${worst}: ${roughly(factor)})`);
  const linesOf = (count: number) =>
    wrapped(`  defaults that matter most: ${texts.slice(0, count).join("; ")}`, width, 4);
  let count = texts.length;
  while (count > 1 && linesOf(count).length > DEFAULT_LINES - (forecast ? 1 : 0)) count--;
  return count === 0 ? [] : linesOf(count);
}

/** Formats a factor coarsely, because it ranks defaults and is not a measurement. */
const roughly = (factor: number): string => `about ×${Number(factor.toPrecision(factor < 1.95 ? 2 : 1))}`;

function madeBy({ method, simulatedYears, seed, replications, notes }: Result): string {
  if (method === "exact") {
    const standIns = standInsText(notes);
    const by = standIns === undefined ? "" : ` for ${standIns}`;
    return `solved exactly${by}${replications > 0 ? `, single outages simulated, seed ${seed}` : ""}`;
  }
  return `${method === "crude" ? "simulated" : "simulated, rare failures drawn more often"}: ${yearsSeen(simulatedYears)} years, seed ${seed}`;
}
