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

/** Lines for services at most. */
const SERVICES = 8;
/** Lines of head, headings, gaps and foot. */
const FRAME = 8;
/** Figures of which each has a row of its own end to end. */
const HEADLINES = ["availability", "nines", "downtimePerYear", "downtimePerMonth", "outagesPerYear"];

/** The answer about a stack in what a person reads in ten seconds: end to end first, then the services that cost users most. */
export const briefStack = inBrief<StackResult>((result, paint, width) => {
  const most = Object.entries(result.services).sort(([, a], [, b]) => b.wouldSave - a.wouldSave);
  const judged = [...briefVerdicts(result.objectives, paint, width), ...formatRisks(result, paint, width, 1)];
  const summary = formatSummary(result, paint, width);
  // The first lines of a forecast give the downtime already.
  const figures = endToEndRows(result).filter(([name]) => !result.forecast || name !== nameOf("downtimePerYear"));
  const whole = [
    ...(summary.length > 0 ? [...summary, ""] : []),
    ...judged,
    ...(judged.length > 0 ? [""] : []),
    ...formatFiguresHeading(result),
    ...told([...figures, ...briefCost(result.cost)], width),
    ...shortened(singleLines(result, width), 3, width),
  ];
  // Beside a forecast, blank lines give way to services.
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

/** The same with everything that there is to say. */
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

/** What users see: availability, downtime, outages, and what others leave at best. */
function endToEndRows(result: StackResult): string[][] {
  const { unavailability, meanOutage, ceiling } = result;
  return [
    ["end to end", availability(unavailability)],
    ...figureRows(["downtimePerYear", "outagesPerYear"], [result]).filter(([name]) => name !== ""),
    ...lastsRow(result, meanOutage),
    // What no replica of one's own changes.
    ...(ceiling === null || ceiling === 1
      ? []
      : [["at best", `${formatShare(ceiling)}, if nothing of yours ever failed`]]),
  ];
}

/** Every other figure. */
const otherRows = (result: StackResult): string[][] =>
  figureRows(
    KEYS.filter((key) => !HEADLINES.includes(key)),
    [result],
  );

/** What it costs a year. */
const stackCostRows = ({ infrastructure, outage, credits, currency }: StackResult["cost"]): string[][] => [
  ["costs a year", sum(infrastructure, currency)],
  ...(outage?.mean ? [["outages cost", sum(outage.mean, currency)]] : []),
  ...(credits ? [["paid back to customers", money(credits, currency)]] : []),
];

/** The same in one row, where outages have a price. */
function briefCost(cost: StackResult["cost"]): string[][] {
  const { infrastructure, outage, credits } = cost;
  const lost = outage && credits ? added(outage, credits) : (outage ?? credits);
  return lost ? [["costs a year", costWithOutages(plus(lost, infrastructure), lost, cost)]] : [];
}

function singleLines({ singlePoints }: StackResult, width: number): string[] {
  const named = singlePoints.length > 0 ? singlePoints.map(singlePoint).join("; ") : "none found";
  return wrapped(`  single points of failure: ${named}`, width, 4);
}

/** A service with what takes it down, or a site with the services that it takes at once. */
function singlePoint(one: SinglePoint): string {
  if ("site" in one) return `${one.site} (takes ${one.services.join(", ")})`;
  return one.faults.length === 0 ? one.service : `${one.service} (${one.faults.join(", ")})`;
}

/** Down a year: by itself, with all it depends on, and what of it users feel. */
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

/** The report of `run` and `solve` about services that depend on one another. */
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
