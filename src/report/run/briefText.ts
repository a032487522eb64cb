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

/** Causes told, defaults told. */
const CAUSES = 3;
const DEFAULTS = 3;
/** Lines that these may take; one less beside a forecast, which they hardly move. */
const DEFAULT_LINES = 3;
/** Targets at risk that get a line each. */
const RISKS = 2;
/** Columns of the names of figures. */
const NAME = 15;
/** Objectives told one by one. */
const OBJECTIVES = 5;

/**
 * The answer of `run` and `solve` in what a person reads in ten seconds: what was modelled, the verdict, the figures, why, what it
 * costs, which defaults matter. Warnings have what room is left; the rest is behind --details.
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

/** Blank lines between the parts of an answer that has a forecast. */
const GAPS = 4;

/**
 * How much the presets leave open, and which matter most. Beside a forecast, whose range says more, these lines get only the `room`
 * that warnings leave.
 */
function formatPresetLines(result: Result, room: number, width: number): string[] {
  const [range, defaults] = [uncertain(result, width), mattering(result, width)];
  if (!result.forecast) return [...range, ...defaults];
  if (!result.forecast.isModeled && range.length + defaults.length + GAPS <= room) return [...range, ...defaults];
  return defaults.length <= room ? defaults : [];
}

/** The verdict of each objective; without one for recovery time, the time one could promise. */
function verdicts(result: Result, paint: Paint, width: number): string[] {
  const { objectives, rto } = result;
  const isKept = ({ verdict }: Result["objectives"][number]) => verdict === "met";
  // Where there is no room for all, those that need a look come first.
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

/** The same figures as in --details, without what repeats another. */
const figureRows = (result: Result): string[][] =>
  rowsOfAll(["availability", "downtimePerYear", "planned", "unplanned", "outagesPerYear"], result).filter(
    ([name], i) => i === 0 || name !== "",
  );

/** Rows of words, as wide as they are, under the figures. */
const wordRows = (result: Result): string[][] => [
  ...lastsRow(result, result.outageDuration?.mean),
  ...requestsRow(result),
  ...lossRow(result),
  ...causeRows(result),
  ...costRow(result),
];

/** Rows as lines, under one another whatever their names. */
export const told = (rows: readonly string[][], width = Number.POSITIVE_INFINITY): string[] =>
  columns(rows.map(([name = "", ...cells]) => [name.padEnd(NAME), ...cells])).map((line) => cut(line, width));

/** How long an outage lasts in the mean, and most of them at most. */
export function lastsRow({ outageDuration }: Pick<Result, "outageDuration">, mean?: Estimate | null): string[][] {
  const within = outageDuration ? `, 95 % within ${duration(outageDuration.p95)}` : "";
  return mean ? [["an outage lasts", duration(mean) + within]] : [];
}

/** From so many times the downtime on what is lost while the service counts as up is told. */
const MUCH = 1.5;

/** Requests that go to nodes or sites that are lost: users miss them, though the service is up. */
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

/** The largest causes, by what is being done meanwhile and by what began it. */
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

/** How far the presets, which nobody gave, leave the answer open. */
function uncertain(result: Result, width: number): string[] {
  const range = presetRange(result);
  if (!range) return [];
  const whose = result.perService.services > 1 ? " of a service" : "";
  return wrapped(`  with other presets the downtime${whose} could be anything from ${range}`, width, 4);
}

/** The defaults that move the answer most, as many as three lines hold: to say them is worth more than to simulate longer. */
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

/** A ranking is no measurement: one digit. */
const roughly = (factor: number): string => `about ×${Number(factor.toPrecision(factor < 1.95 ? 2 : 1))}`;

function madeBy({ method, simulatedYears, seed, replications, notes }: Result): string {
  if (method === "exact") {
    const standIns = standInsText(notes);
    const by = standIns === undefined ? "" : ` for ${standIns}`;
    return `solved exactly${by}${replications > 0 ? `, single outages simulated, seed ${seed}` : ""}`;
  }
  return `${method === "crude" ? "simulated" : "simulated, rare failures drawn more often"}: ${yearsSeen(simulatedYears)} years, seed ${seed}`;
}
