import { availability, money, rate, sum, yearsSeen } from "../input/format/numbers.js";
import { said } from "../input/format/said.js";
import { assumedCount } from "../input/presets/assumption.js";
import { formatDuration } from "../input/units/duration.js";
import { formatShare } from "../input/units/share.js";
import { added, plus } from "../kernel/statistics/estimates.js";
import type { Estimate } from "../results/result.js";
import type { ServiceResult, SinglePoint, StackResult } from "../results/stack.js";
import { buildForecastSection, listForecastFacts } from "./forecast/report.js";
import {
  formatAssumptions,
  formatCauses,
  formatFiguresHeading,
  formatRisks,
  formatSummary,
  selectWarnings,
} from "./forecast/text.js";
import { listWarnings } from "./forecast/words.js";
import { figureRows, KEYS, nameOf } from "./format/figureRows.js";
import { columns, inSections, listed, type Paint, titled, wrapped } from "./format/layout.js";
import { sideBySide } from "./format/sideBySide.js";
import { cut, inBrief, linesAt, shortened } from "./format/tenSeconds.js";
import { grounds, list, type Report, table, warningTexts } from "./html/report.js";
import { judgement, objectiveTable } from "./html/resultReport.js";
import { lastsRow, told } from "./run/briefText.js";
import { costWithOutages } from "./run/costText.js";
import { briefVerdicts, rtoRows, warningsText } from "./run/verdictText.js";

/** The maximum number of lines for services in the summary. */
const SERVICES = 8;
/** The number of lines taken by the header, headings, blank lines and footer. */
const FRAME = 8;
/** The metrics that already have their own row in the end-to-end section. */
const HEADLINES = ["availability", "nines", "downtimePerYear", "downtimePerMonth", "outagesPerYear"];

/**
 * Formats the one-screen summary of a stack result: end-to-end metrics first, then the services that cause users the
 * most downtime.
 */
export const briefStack = inBrief<StackResult>((result, paint, width) => {
  const most = Object.entries(result.services).sort(([, a], [, b]) => b.wouldSave - a.wouldSave);
  const judged = [...briefVerdicts(result.objectives, paint, width), ...formatRisks(result, paint, width, 1)];
  const summary = formatSummary(result, paint, width);
  // The first lines of a forecast already show the downtime.
  const figures = endToEndRows(result).filter(([name]) => !result.forecast || name !== nameOf("downtimePerYear"));
  const whole = [
    ...(summary.length > 0 ? [...summary, ""] : []),
    ...judged,
    ...(judged.length > 0 ? [""] : []),
    ...formatFiguresHeading(result),
    ...told([...figures, ...briefCost(result.cost)], width),
    ...shortened(singleLines(result, width), 3, width),
  ];
  // With a forecast, blank lines are dropped to make room for services.
  const taken = result.forecast ? whole.filter((line) => line !== "").length - 2 : whole.length;
  const room = Math.min(SERVICES, linesAt(width) - FRAME - taken - Math.min(1, listWarnings(result).length));
  const rest = most.length > room ? most.splice(Math.max(1, room - 1)).length : 0;
  const body = [
    ...whole,
    "",
    ...columns(serviceRows(most)).map((line) => cut(line, width)),
    ...(rest > 0 ? [`  and ${rest} more, of which users feel less`] : []),
    "",
    cut(said(madeBy(result), assumedCount(result.assumptions)).join("; "), width),
  ];
  return { head: headOf(result, paint, width), ...selectWarnings(result), body };
}, "every service, assumption and note");

/** Formats the detailed output for a stack result, with every service, assumption and note. */
export const stackText = inSections<StackResult>(
  (result, paint, width) => [...headOf(result, paint, width), ...warningsText(result, paint, width)],
  formatSummary,
  formatCauses,
  (result, paint, width) => [
    paint.bold("End to end"),
    ...briefVerdicts(result.objectives, paint, width),
    ...formatRisks(result, paint, width),
    ...told([...endToEndRows(result), ...otherRows(result), ...stackCostRows(result.cost)]),
    ...singleLines(result, width),
  ],
  ({ services }, paint) => [paint.bold("Services"), ...columns(serviceRows(Object.entries(services)))],
  ({ services }, _, width) =>
    Object.entries(services).flatMap(([name, service]) => wrapped(`  ${name}: ${describedBy(service)}`, width, 4)),
  (result, paint, width) => [
    paint.bold("Assumed"),
    ...result.assumptions.flatMap(({ what, value, grade, services: by }) =>
      wrapped(`  ${what} ${value} (${grade}), in ${by.join(", ")}`, width, 4).map(paint.dim),
    ),
    ...titled(paint.bold("Not modelled"), listed(result.notModelled, width)),
    ...titled(paint.bold("Notes"), listed([...result.notes, madeBy(result)], width)),
  ],
  formatAssumptions,
);

function headOf({ scenario, understood }: StackResult, paint: Paint, width: number): string[] {
  return [cut(scenario, width), paint.bold(cut(understood, width))];
}

/**
 * Builds the rows for what users experience: availability, downtime, outages, and the ceiling set by external services.
 */
function endToEndRows(result: StackResult): string[][] {
  const { unavailability, meanOutage, ceiling } = result;
  return [
    ["end to end", availability(unavailability)],
    ...figureRows(["downtimePerYear", "outagesPerYear"], [result]).filter(([name]) => name !== ""),
    ...lastsRow(result, meanOutage),
    // The ceiling that no redundancy in one's own services can raise.
    ...(ceiling === null || ceiling === 1
      ? []
      : [["at best", `${formatShare(ceiling)}, if nothing of yours ever failed`]]),
  ];
}

/** Builds the rows for all metrics other than the headline ones. */
const otherRows = (result: StackResult): string[][] =>
  figureRows(
    KEYS.filter((key) => !HEADLINES.includes(key)),
    [result],
  );

/** Builds the rows for a stack's annual costs. */
const stackCostRows = ({ infrastructure, outage, credits, currency }: StackResult["cost"]): string[][] => [
  ["costs a year", sum(infrastructure, currency)],
  ...(outage?.mean ? [["outages cost", sum(outage.mean, currency)]] : []),
  ...(credits ? [["paid back to customers", money(credits, currency)]] : []),
];

/** Builds one row with the total annual cost, or none if outages have no price. */
function briefCost(cost: StackResult["cost"]): string[][] {
  const { infrastructure, outage, credits } = cost;
  const lost = outage && credits ? added(outage, credits) : (outage ?? credits);
  return lost ? [["costs a year", costWithOutages(plus(lost, infrastructure), lost, cost)]] : [];
}

function singleLines({ singlePoints }: StackResult, width: number): string[] {
  const named = singlePoints.length > 0 ? singlePoints.map(singlePoint).join("; ") : "none found";
  return wrapped(`  single points of failure: ${named}`, width, 4);
}

/**
 * Describes a single point of failure: a service with the faults that bring it down, or a site with the services that
 * fail with it.
 */
function singlePoint(one: SinglePoint): string {
  if ("site" in one) return `${one.site} (takes ${one.services.join(", ")})`;
  return one.faults.length === 0 ? one.service : `${one.service} (${one.faults.join(", ")})`;
}

/**
 * Builds a table of each service's annual downtime: on its own, with its dependencies, and how much of it reaches
 * users.
 */
function serviceRows(services: readonly (readonly [string, ServiceResult])[]): string[][] {
  return sideBySide(
    services,
    ["down a year", ([name]) => name],
    ["by itself", ([, { own }]) => (own ? brief(own.downtimePerYear) : "")],
    ["with what it needs", ([, { downtimePerYear }]) => brief(downtimePerYear)],
    ["spared if perfect", ([, { wouldSave }]) => (wouldSave > 0 ? formatDuration(wouldSave) : "nothing")],
    ["", ([, { understood }]) => understood],
  );
}

const brief = ({ mean, high }: Estimate): string => {
  if (mean === null) return `below ${formatDuration(high)}`;
  return mean === 0 ? "nothing" : formatDuration(mean);
};

function describedBy({ own, unavailability, outagesPerYear, ceiling }: ServiceResult): string {
  const both = (down: Estimate, outages: Estimate) =>
    [availability(down), ...(outages.high === Number.POSITIVE_INFINITY ? [] : [rate(outages)])].join(", ");
  const withOthers = ceiling !== null && [
    `${both(unavailability, outagesPerYear)} with what it needs`,
    `at most ${formatShare(ceiling)}, however good it is`,
  ];
  return [...(own ? [`by itself ${both(own.unavailability, own.outagesPerYear)}`] : []), ...(withOthers || [])].join(
    "; ",
  );
}

const HOW: Readonly<Record<StackResult["method"], string>> = {
  exact: "each service solved exactly, put together exactly",
  combined: "services solved or simulated, put together exactly",
  crude: "simulated in one",
  accelerated: "simulated in one, rare failures drawn more often",
};

function madeBy({ method, simulatedYears, seed }: StackResult): string {
  return `${HOW[method]}${simulatedYears > 0 ? `; ${yearsSeen(simulatedYears)} years seen, seed ${seed}` : ""}`;
}

/** Builds the report document of `run` and `solve` for a stack of dependent services. */
export function stackReport(result: StackResult): Report {
  const { scenario, understood, objectives, rto, singlePoints, services, cost } = result;
  return {
    title: scenario,
    verdict: judgement(result),
    facts: [...listForecastFacts(result), ...endToEndRows(result)],
    warnings: warningTexts(listWarnings(result)),
    sections: {
      forecast: buildForecastSection(result),
      objectives: [...objectiveTable(objectives), ...(rto ? table(rtoRows(rto)) : [])],
      architecture: [
        `${understood}.`,
        { chart: "services" },
        ...table(serviceRows(Object.entries(services)), true),
        { chart: "years" },
        ...table(otherRows(result)),
        ...table(stackCostRows(cost)),
      ],
      automation: [{ chart: "outages" }],
      testing: list("Each of these takes all of it down alone; strike them first:", singlePoints.map(singlePoint)),
      ...grounds([result]),
    },
  };
}
