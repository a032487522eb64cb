import { powerOf } from "../input/format/digits.js";
import { counted, said } from "../input/format/said.js";
import { formatDuration, roughDuration } from "../input/units/duration.js";
import { DAY } from "../input/units/time.js";
import type { AgainstHistory, Fit } from "../results/fit.js";
import type { Estimate } from "../results/result.js";
import { columns, inSections, listed, paintOf, type Section, type Style, titled, wrapped } from "./format/layout.js";

/** How many months, services and distributions are shown without `--details`. */
const BRIEF = { months: 12, services: 6, laws: 1 };

/** Formats the output of `fit`. */
export function fitText(fit: Fit, style: Style, isDetailed: boolean): string {
  const most = isDetailed ? { months: fit.months.length, services: fit.services.length, laws: 3 } : BRIEF;
  return inSections<Fit>(
    understood,
    figures,
    forecastSection,
    ({ months }) =>
      tallies(
        "month",
        months.slice(-most.months).map((one) => ({ ...one, name: one.month })),
        months.length,
      ),
    ({ services }) =>
      services.length > 1 ? tallies("--service", services.slice(0, most.services), services.length) : [],
    ({ life, repair }) => columns([...lawRows("life", life, most.laws), ...lawRows("repair", repair, most.laws)]),
    ({ scenario }) =>
      titled("For a scenario, as one node with the means that you had:", scenario?.trimEnd().split("\n") ?? []),
    ({ notes }, _, width) => listed(notes, width),
    ({ forecast }, paint) =>
      [
        "In brackets: 95% confidence intervals for the long-run average.",
        `Next: ${forecast ? "" : "hasim fit FILE --forecast 180d, or "}hasim run SCENARIO --history FILE`,
      ].map(paint.dim),
  )(fit, style);
}

const understood: Section<Fit> = (fit, _, width) =>
  [
    ...fit.files.map((one) => `${one.file}: ${one.understood}`),
    `${counted(fit.outages, "outage")}${fit.incidents > fit.outages ? ` in ${fit.incidents} entries` : ""}, ${periodText(fit)}`,
  ].flatMap((line) => wrapped(line, width, 2));

const availabilityCells = ({ mean, low, high }: Estimate): string[] => [
  `${percent(mean!)} %`,
  `(${percent(low, 2)}–${percent(high, 2)})`,
];

const figures: Section<Fit> = ({ availability, downtimePerYear: down, outagesPerYear: rate, ...fit }) => {
  const lasted = () =>
    `${formatDuration(fit.downtime / fit.outages)} on average, ${formatDuration(fit.longest)} at most`;
  return columns([
    ["availability", availabilityCells(availability).join(" ")],
    ["down a year", `${formatDuration(down.mean!)} (${roughDuration(down.low)}–${roughDuration(down.high)})`],
    ["outages", `${roughly(rate.mean!)}/year (${roughly(rate.low)}–${roughly(rate.high)})`],
    ...(fit.outages > 0 ? [["they lasted", `${lasted()}, ${formatDuration(fit.downtime)} in all`]] : []),
    ...fit.causes.map(({ cause, outages, downtime }, i) => [
      i === 0 ? "they mention" : "",
      `${cause}: ${counted(outages, "outage")}, ${formatDuration(downtime)}`,
    ]),
  ]);
};

const forecastSection: Section<Fit> = ({ forecast, serviceHours, averagedOver }, paint, width) => {
  if (!forecast) return [];
  const { seconds, downtime, availability, fittedDowntime, notes } = forecast;
  const scope = said(serviceHours && "in service hours", averagedOver > 1 && "average per service");
  const period = seconds >= DAY ? counted(Number((seconds / DAY).toFixed(1)), "day") : formatDuration(seconds);
  return [
    paint.bold([`Forecast for the next ${period}`, ...scope].join(", ")),
    ...columns([
      ["", "Median", "95% prediction interval"],
      ["Downtime", roughDuration(downtime.median), `${roughDuration(downtime.low)} to ${roughDuration(downtime.high)}`],
      [
        "Availability",
        `${percent(availability.median, 2)}%`,
        `${percent(availability.low, 2)}% to ${percent(availability.high, 2)}%`,
      ],
    ]),
    `  At the recorded availability, downtime would be ${roughDuration(fittedDowntime)}.`,
    "  The interval allows for chance, uncertain parameters and drift.",
    ...listed(notes, width),
  ];
};

function tallies(of: string, shown: Fit["services"], all: number): string[] {
  const rows = shown.map(({ name, outages, downtime, availability }) => [
    name,
    String(outages),
    formatDuration(downtime),
    ...availabilityCells(availability),
  ]);
  const more = all - shown.length;
  return said(columns([[of, "outages", "down", "available"], ...rows]), more > 0 && `  ${more} more with --details`);
}

function lawRows(name: string, { laws, ended }: Fit["life"], most: number): string[][] {
  return laws.slice(0, most).map(({ written, distance, fits }, i) => {
    const judged = `${fits ? "fits" : "does not fit"}: up to ${roughly(100 * distance)} % off in ${ended} times`;
    return [i === 0 ? name : "", written, fits === null ? `${counted(ended, "time")}: too few to judge` : judged];
  });
}

/** Formats the section that `--history` adds to the output of `run`: the model compared with the recorded outages. */
export function againstText(history: AgainstHistory, style: Style): string {
  const { files, model, had, leftOut, rest, notes } = history;
  const told = (text: string) => wrapped(`  ${text}`, style.width, 4);
  const yearly = ({ downtimePerYear, outagesPerYear }: typeof model | typeof had) =>
    `${formatDuration(downtimePerYear)} a year in ${counted(Number(roughly(outagesPerYear)), "outage")}`;
  const causes = leftOut.map(({ cause, outages, downtimePerYear, section }) => [
    `  ${cause}`,
    `${formatDuration(downtimePerYear)} a year`,
    `${outages} of ${had.outages} outages`,
    `add ${section}`,
  ]);
  const title = `Against ${files.map(({ file }) => file).join(", ")}, ${periodText(history)}`;
  const lines = said<string>(
    wrapped(title, style.width, 2).map((line) => paintOf(style).bold(line)),
    told(`The model says ${model.isBound ? "at most " : ""}${yearly(model)}; you had ${yearly(had)}.`),
    told(
      `Its 95% prediction interval for such a period, with uncertain parameters and drift, is ${roughDuration(model.low)} to ${roughDuration(model.high)} a year: ${verdictText(had)}.`,
    ),
    rest && [
      ...told("By their words, some of yours have causes that it leaves out:"),
      ...columns(causes),
      ...told(`Without them you had ${formatDuration(rest.downtimePerYear)} a year: ${verdictText(rest)}.`),
    ],
    listed(notes, style.width),
    formatOutlook(history, style),
  );
  return `\n${lines.join("\n")}\n`;
}

/** An outage record with less weight than this (about ten days of data) barely changes the presets. */
const MIN_RECORD_WEIGHT = 0.05;

/**
 * Formats the recorded downtime next to the forecasts from the record and from the environment, and suggests scenario
 * lines that update the environment.
 */
function formatOutlook(
  { had, forecast, production, updatedEnvironment: update }: AgainstHistory,
  style: Style,
): string[] {
  const formatRange = ({ low, high }: { low: number; high: number }, what: string): string =>
    `${roughDuration(low)} to ${roughDuration(high)} (${what})`;
  const rows = [
    ["", "Downtime/year", "Range"],
    ["Your record", roughDuration(had.downtimePerYear)],
  ];
  if (forecast)
    rows.push([
      "Next year, by your record",
      roughDuration(forecast.downtime.median),
      formatRange(forecast.downtime, "95% of years"),
    ]);
  if (production)
    rows.push([
      "Production forecast",
      roughDuration(production.downtimePerYear.mean),
      formatRange(production.downtimePerYear, "90% of services"),
    ]);
  if (!update) return ["", ...columns(rows)];
  if (update.recordWeight < MIN_RECORD_WEIGHT)
    return ["", ...columns(rows), "", "The record is too short to update the environment."];
  rows.push(["Updated with your record", roughDuration(update.downtimePerYear)]);
  const offer =
    `Your record (weight ${Math.round(100 * update.recordWeight)}%) puts outages of the ${update.environment} environment at ` +
    `${roughly(update.outageRate)} times the typical rate and ${roughly(update.outageDuration)} times the typical duration. ` +
    "To use that, set in the scenario:";
  return ["", ...columns(rows), "", ...wrapped(offer, style.width), ...update.scenario.trimEnd().split("\n")];
}

function verdictText({ verdict, chance }: NonNullable<AgainstHistory["rest"]>): string {
  if (verdict === "within chance") return "chance can explain the gap";
  const often =
    chance < 0.002 ? "less than 1 period in 500" : `about 1 period in ${Number((1 / chance).toPrecision(1))}`;
  return `you did ${verdict} than chance explains (${often})`;
}

/**
 * Formats an availability as a percentage, without the sign, keeping `digits` significant digits of the unavailability:
 * "99.9543".
 */
export function percent(share: number, digits = 3): string {
  if (share >= 1) return "100";
  return (100 * share).toFixed(Math.min(10, Math.max(0, digits - 3 - powerOf(1 - share))));
}

const roughly = (count: number): string => String(count < 100 ? Number(count.toPrecision(2)) : Math.round(count));

const toTheMinute = (moment: string): string => moment.slice(0, 16).replace("T", " ");

/** Describes the period that an outage history covers, what it is a history of, and its service hours. */
export function periodText(history: Pick<Fit, "period" | "of" | "serviceHours" | "timeZone">): string {
  const { period, of, serviceHours, timeZone } = history;
  const span = `${toTheMinute(period.since)} to ${toTheMinute(period.until)}${timeZone ? " UTC" : ""}`;
  const days = serviceHours && (serviceHours.days === 1 ? "Mon" : `Mon-${WEEKDAYS[serviceHours.days - 1]}`);
  const hours = serviceHours && `service hours ${days} ${serviceHours.hours}${timeZone ? ` ${timeZone}` : ""}`;
  return said(`${span} (${formatDuration(period.seconds)})`, of, hours).join(", ");
}

const WEEKDAYS = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
