import { decimalExponent } from "../input/format/significantDigits.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../input/units/duration.js";
import { DAY } from "../input/units/timeConstants.js";
import type { ModelVsHistoryComparison, OutageHistoryFitResult } from "../results/outageHistoryFitResult.js";
import type { Estimate } from "../results/runResult.js";
import {
  alignColumns,
  createSectionedFormatter,
  createTerminalColors,
  formatBullets,
  prependHeading,
  type TerminalStyle,
  type TextSectionFormatter,
  wrapText,
} from "./format/textLayout.js";

/** How many months, services and distributions are shown without `--details`. */
const SUMMARY_LIMITS = { months: 12, services: 6, distributions: 1 };

/** Formats the output of `fit`. */
export function formatOutageHistoryFit(fit: OutageHistoryFitResult, style: TerminalStyle, isDetailed: boolean): string {
  const max = isDetailed
    ? { months: fit.months.length, services: fit.services.length, distributions: 3 }
    : SUMMARY_LIMITS;
  return createSectionedFormatter<OutageHistoryFitResult>(
    sourcesSection,
    metricsSection,
    forecastSection,
    ({ months }) =>
      formatBreakdown(
        "month",
        months.slice(-max.months).map((one) => ({ ...one, name: one.month })),
        months.length,
      ),
    ({ services }) =>
      services.length > 1 ? formatBreakdown("--service", services.slice(0, max.services), services.length) : [],
    ({ life, repair }) =>
      alignColumns([
        ...distributionRows("life", life, max.distributions),
        ...distributionRows("repair", repair, max.distributions),
      ]),
    ({ scenario }) =>
      prependHeading("For a scenario, as one node with the means that you had:", scenario?.trimEnd().split("\n") ?? []),
    ({ notes }, _, width) => formatBullets(notes, width),
    ({ forecast }, paint) =>
      [
        "In brackets: 95% confidence intervals for the long-run average.",
        `Next: ${forecast ? "" : "hasim fit FILE --forecast 180d, or "}hasim run SCENARIO --history FILE`,
      ].map(paint.dim),
  )(fit, style);
}

const sourcesSection: TextSectionFormatter<OutageHistoryFitResult> = (fit, _, width) =>
  [
    ...fit.files.map((one) => `${one.file}: ${one.understood}`),
    `${formatCountWithNoun(fit.outages, "outage")}${fit.incidents > fit.outages ? ` in ${fit.incidents} entries` : ""}, ${describeOutageHistoryPeriod(fit)}`,
  ].flatMap((line) => wrapText(line, width, 2));

const availabilityCells = ({ mean, low, high }: Estimate): string[] => [
  `${formatAvailabilityPercent(mean!)} %`,
  `(${formatAvailabilityPercent(low, 2)}–${formatAvailabilityPercent(high, 2)})`,
];

const metricsSection: TextSectionFormatter<OutageHistoryFitResult> = ({
  availability,
  downtimePerYear: down,
  outagesPerYear: rate,
  ...fit
}) => {
  const formatLengths = () =>
    `${formatDuration(fit.downtime / fit.outages)} on average, ${formatDuration(fit.longest)} at most`;
  return alignColumns([
    ["availability", availabilityCells(availability).join(" ")],
    [
      "down a year",
      `${formatDuration(down.mean!)} (${formatRoughDuration(down.low)}–${formatRoughDuration(down.high)})`,
    ],
    ["outages", `${formatRounded(rate.mean!)}/year (${formatRounded(rate.low)}–${formatRounded(rate.high)})`],
    ...(fit.outages > 0 ? [["they lasted", `${formatLengths()}, ${formatDuration(fit.downtime)} in all`]] : []),
    ...fit.causes.map(({ cause, outages, downtime }, i) => [
      i === 0 ? "they mention" : "",
      `${cause}: ${formatCountWithNoun(outages, "outage")}, ${formatDuration(downtime)}`,
    ]),
  ]);
};

const forecastSection: TextSectionFormatter<OutageHistoryFitResult> = (
  { forecast, serviceHours, averagedOver },
  paint,
  width,
) => {
  if (!forecast) return [];
  const { seconds, downtime, availability, fittedDowntime, notes } = forecast;
  const scope = flattenAndDropFalsy(serviceHours && "in service hours", averagedOver > 1 && "average per service");
  const period =
    seconds >= DAY ? formatCountWithNoun(Number((seconds / DAY).toFixed(1)), "day") : formatDuration(seconds);
  return [
    paint.bold([`Forecast for the next ${period}`, ...scope].join(", ")),
    ...alignColumns([
      ["", "Median", "95% prediction interval"],
      [
        "Downtime",
        formatRoughDuration(downtime.median),
        `${formatRoughDuration(downtime.low)} to ${formatRoughDuration(downtime.high)}`,
      ],
      [
        "Availability",
        `${formatAvailabilityPercent(availability.median, 2)}%`,
        `${formatAvailabilityPercent(availability.low, 2)}% to ${formatAvailabilityPercent(availability.high, 2)}%`,
      ],
    ]),
    `  At the recorded availability, downtime would be ${formatRoughDuration(fittedDowntime)}.`,
    "  The interval allows for chance, uncertain parameters and drift.",
    ...formatBullets(notes, width),
  ];
};

function formatBreakdown(heading: string, shown: OutageHistoryFitResult["services"], total: number): string[] {
  const rows = shown.map(({ name, outages, downtime, availability }) => [
    name,
    String(outages),
    formatDuration(downtime),
    ...availabilityCells(availability),
  ]);
  const more = total - shown.length;
  return flattenAndDropFalsy(
    alignColumns([[heading, "outages", "down", "available"], ...rows]),
    more > 0 && `  ${more} more with --details`,
  );
}

function distributionRows(
  name: string,
  { laws: distributions, ended }: OutageHistoryFitResult["life"],
  max: number,
): string[][] {
  return distributions.slice(0, max).map(({ written, distance, fits }, i) => {
    const verdict = `${fits ? "fits" : "does not fit"}: up to ${formatRounded(100 * distance)} % off in ${ended} times`;
    return [
      i === 0 ? name : "",
      written,
      fits === null ? `${formatCountWithNoun(ended, "time")}: too few to judge` : verdict,
    ];
  });
}

/** Formats the section that `--history` adds to the output of `run`: the model compared with the recorded outages. */
export function formatModelVsOutageHistory(history: ModelVsHistoryComparison, style: TerminalStyle): string {
  const { files, model, had, leftOut, rest, notes } = history;
  const wrap = (text: string) => wrapText(`  ${text}`, style.width, 4);
  const yearly = ({ downtimePerYear, outagesPerYear }: typeof model | typeof had) =>
    `${formatDuration(downtimePerYear)} a year in ${formatCountWithNoun(Number(formatRounded(outagesPerYear)), "outage")}`;
  const causes = leftOut.map(({ cause, outages, downtimePerYear, section }) => [
    `  ${cause}`,
    `${formatDuration(downtimePerYear)} a year`,
    `${outages} of ${had.outages} outages`,
    `add ${section}`,
  ]);
  const title = `Against ${files.map(({ file }) => file).join(", ")}, ${describeOutageHistoryPeriod(history)}`;
  const lines = flattenAndDropFalsy<string>(
    wrapText(title, style.width, 2).map((line) => createTerminalColors(style).bold(line)),
    wrap(`The model says ${model.isBound ? "at most " : ""}${yearly(model)}; you had ${yearly(had)}.`),
    wrap(
      `Its 95% prediction interval for such a period, with uncertain parameters and drift, is ${formatRoughDuration(model.low)} to ${formatRoughDuration(model.high)} a year: ${describeVerdict(had)}.`,
    ),
    rest && [
      ...wrap("By their words, some of yours have causes that it leaves out:"),
      ...alignColumns(causes),
      ...wrap(`Without them you had ${formatDuration(rest.downtimePerYear)} a year: ${describeVerdict(rest)}.`),
    ],
    formatBullets(notes, style.width),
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
  { had, forecast, production, updatedEnvironment: update }: ModelVsHistoryComparison,
  style: TerminalStyle,
): string[] {
  const formatRange = ({ low, high }: { low: number; high: number }, what: string): string =>
    `${formatRoughDuration(low)} to ${formatRoughDuration(high)} (${what})`;
  const rows = [
    ["", "Downtime/year", "Range"],
    ["Your record", formatRoughDuration(had.downtimePerYear)],
  ];
  if (forecast)
    rows.push([
      "Next year, by your record",
      formatRoughDuration(forecast.downtime.median),
      formatRange(forecast.downtime, "95% of years"),
    ]);
  if (production)
    rows.push([
      "Production forecast",
      formatRoughDuration(production.downtimePerYear.mean),
      formatRange(production.downtimePerYear, "90% of services"),
    ]);
  if (!update) return ["", ...alignColumns(rows)];
  if (update.recordWeight < MIN_RECORD_WEIGHT)
    return ["", ...alignColumns(rows), "", "The record is too short to update the environment."];
  rows.push(["Updated with your record", formatRoughDuration(update.downtimePerYear)]);
  const offer =
    `Your record (weight ${Math.round(100 * update.recordWeight)}%) puts outages of the ${update.environment} environment at ` +
    `${formatRounded(update.outageRate)} times the typical rate and ${formatRounded(update.outageDuration)} times the typical duration. ` +
    "To use that, set in the scenario:";
  return ["", ...alignColumns(rows), "", ...wrapText(offer, style.width), ...update.scenario.trimEnd().split("\n")];
}

function describeVerdict({ verdict, chance }: NonNullable<ModelVsHistoryComparison["rest"]>): string {
  if (verdict === "within chance") return "chance can explain the gap";
  const frequency =
    chance < 0.002 ? "less than 1 period in 500" : `about 1 period in ${Number((1 / chance).toPrecision(1))}`;
  return `you did ${verdict} than chance explains (${frequency})`;
}

/**
 * Formats an availability as a percentage, without the sign, keeping `digits` significant digits of the unavailability:
 * "99.9543".
 */
export function formatAvailabilityPercent(share: number, digits = 3): string {
  if (share >= 1) return "100";
  return (100 * share).toFixed(Math.min(10, Math.max(0, digits - 3 - decimalExponent(1 - share))));
}

const formatRounded = (count: number): string => String(count < 100 ? Number(count.toPrecision(2)) : Math.round(count));

const formatMinute = (timestamp: string): string => timestamp.slice(0, 16).replace("T", " ");

/** Describes the period that an outage history covers, what it is a history of, and its service hours. */
export function describeOutageHistoryPeriod(
  history: Pick<OutageHistoryFitResult, "period" | "of" | "serviceHours" | "timeZone">,
): string {
  const { period, of, serviceHours, timeZone } = history;
  const span = `${formatMinute(period.since)} to ${formatMinute(period.until)}${timeZone ? " UTC" : ""}`;
  const days = serviceHours && (serviceHours.days === 1 ? "Mon" : `Mon-${WEEKDAYS[serviceHours.days - 1]}`);
  const hours = serviceHours && `service hours ${days} ${serviceHours.hours}${timeZone ? ` ${timeZone}` : ""}`;
  return flattenAndDropFalsy(`${span} (${formatDuration(period.seconds)})`, of, hours).join(", ");
}

const WEEKDAYS = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
