// The output of `fit`.

import { formatInteger, formatNumber } from "../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../input/units/duration.js";
import { formatAvailability } from "../input/units/fraction.js";
import { DAY } from "../input/units/timeConstants.js";
import { sumBy } from "../kernel/collections.js";
import type { OutageHistoryFitResult } from "../results/outageHistoryFitResult.js";
import {
  code,
  headline,
  list,
  muted,
  paragraph,
  preformatted,
  type Section,
  table,
  titledSection,
} from "./format/document.js";
import { renderDocument, type TerminalStyle } from "./format/renderDocument.js";
import {
  describeOutageHistoryPeriod,
  describeOvernightRows,
  formatIncidentCause,
  formatRange,
} from "./outageHistoryText.js";

/** How many months, services, causes and distributions are shown without `--details`. */
const SUMMARY_LIMITS = { months: 12, services: 6, causes: 6, distributions: 1 };

/** Formats the output of `fit`: what the history says, its breakdowns, and the lines to put in a scenario. */
export function formatOutageHistoryFit(fit: OutageHistoryFitResult, style: TerminalStyle, isDetailed: boolean): string {
  const { files, months, services, causes, scenario, notes, forecast } = fit;
  const max = isDetailed
    ? { months: months.length, services: services.length, causes: causes.length, distributions: 3 }
    : SUMMARY_LIMITS;
  const recentMonths = months.slice(-max.months).map((one) => ({ ...one, name: one.month }));
  return renderDocument(
    [
      [headline(describeOutageHistory(fit)), ...describeOvernightRows(fit)],
      buildMetricsSection(fit),
      buildForecastSection(fit),
      buildCausesSection(fit, max.causes),
      buildBreakdown("Month", recentMonths, months.length, isDetailed),
      services.length > 1
        ? buildBreakdown("Service", services.slice(0, max.services), services.length, isDetailed)
        : [],
      buildDistributionsSection(fit, max.distributions),
      scenario === null
        ? []
        : titledSection(
            "To model this history as one node with the observed means, use this scenario:",
            preformatted(() => scenario.trimEnd().split("\n")),
          ),
      titledSection("Notes", list(notes)),
      [
        ...files.map(({ file, understood }) =>
          paragraph(muted(`Source: ${file}, read as ${understood}.`), { hang: 2 }),
        ),
        paragraph(muted(`Period: ${describeOutageHistoryPeriod(fit)}.`), { hang: 2 }),
        paragraph([
          muted("Next: "),
          ...(forecast ? [] : [code("hasim fit FILE --forecast 180d"), muted(", or ")]),
          code("hasim run SCENARIO --history FILE"),
        ]),
      ],
    ],
    style,
  );
}

/** Says in one sentence what a history shows. */
function describeOutageHistory(fit: OutageHistoryFitResult): string {
  const { availability, outages, downtime, period, averagedOver, serviceHours } = fit;
  const during = `${serviceHours ? "in service hours " : ""}over ${formatDays(period.seconds)}`;
  if (outages === 0) return `The history shows no outages ${during}.`;
  const subject = averagedOver > 1 ? `Average availability of ${formatInteger(averagedOver)} services` : "Availability";
  return `${subject} was ${formatAvailability(availability.mean!)} ${during}, with ${formatCountWithNoun(outages, "outage")} and ${formatDuration(downtime)} of downtime${averagedOver > 1 ? " in total" : ""}.`;
}

function formatDays(seconds: number): string {
  if (seconds < DAY) return formatDuration(seconds);
  const days = seconds < 100 * DAY ? formatNumber(seconds / DAY) : formatInteger(seconds / DAY);
  return days === "1" ? "1 day" : `${days} days`;
}

function buildMetricsSection(fit: OutageHistoryFitResult): Section {
  const { availability, downtimePerYear, outagesPerYear, outages, incidents, downtime, longest } = fit;
  const rows = [
    ["Availability", formatAvailability(availability.mean!), formatRange(availability, formatAvailability)],
    ["Downtime/year", formatRoughDuration(downtimePerYear.mean!), formatRange(downtimePerYear, formatRoughDuration)],
    ["Outages/year", formatNumber(outagesPerYear.mean!, 2), formatRange(outagesPerYear, (x) => formatNumber(x, 2))],
    ...(outages > 0
      ? [
          ["Mean outage duration", formatDuration(downtime / outages)],
          ["Longest outage", formatDuration(longest)],
        ]
      : []),
  ];
  const merged = `Overlapping entries were merged: ${formatInteger(incidents)} entries make ${formatCountWithNoun(outages, "outage")}.`;
  return [
    table(rows, { header: ["", "Observed", "Long-run average (95% confidence interval)"] }),
    ...(incidents > outages && outages > 0 ? [paragraph(merged, { indent: 2 })] : []),
  ];
}

function buildForecastSection({ forecast, serviceHours, averagedOver }: OutageHistoryFitResult): Section {
  if (!forecast) return [];
  const { seconds, downtime, availability, fittedDowntime, notes } = forecast;
  const scope = flattenAndDropFalsy(serviceHours && "in service hours", averagedOver > 1 && "average per service");
  return titledSection(
    [`Forecast for the next ${formatDays(seconds)}`, ...scope].join(", "),
    table(
      [
        ["Downtime", formatRoughDuration(downtime.median), formatRange(downtime, formatRoughDuration)],
        ["Availability", formatAvailability(availability.median), formatRange(availability, formatAvailability)],
      ],
      { header: ["", "Median", "95% prediction interval"] },
    ),
    paragraph(
      `At the observed availability, downtime would be ${formatRoughDuration(fittedDowntime)}. The interval allows for random variation, uncertain parameters and drift.`,
      { indent: 2 },
    ),
    list(notes),
  );
}

/** Builds the table of causes. Those beyond `max` share a row, so that it still adds up. */
function buildCausesSection({ causes }: OutageHistoryFitResult, max: number): Section {
  const rest = causes.length > max + 1 ? causes.slice(max) : [];
  const others = {
    cause: `${formatInteger(rest.length)} more (--details)`,
    outages: sumBy(rest, ({ outages }) => outages),
    downtime: sumBy(rest, ({ downtime }) => downtime),
  };
  const rows = (rest.length > 0 ? [...causes.slice(0, max), others] : causes).map(({ cause, outages, downtime }) => [
    formatIncidentCause(cause),
    formatInteger(outages),
    formatDuration(downtime),
  ]);
  return [table(rows, { header: ["Cause", "Outages", "Downtime"] })];
}

function buildBreakdown(
  heading: string,
  shown: OutageHistoryFitResult["services"],
  total: number,
  isDetailed: boolean,
): Section {
  const rows = shown.map(({ name, outages, downtime, availability }) => [
    name,
    formatInteger(outages),
    formatDuration(downtime),
    formatAvailability(availability.mean!),
    ...(isDetailed ? [formatRange(availability, formatAvailability)] : []),
  ]);
  const more = total - shown.length;
  return [
    table(rows, { header: [heading, "Outages", "Downtime", "Availability", ...(isDetailed ? ["95% CI"] : [])] }),
    ...(more > 0 ? [paragraph([`and ${formatInteger(more)} more (`, code("--details"), ")"], { indent: 2 })] : []),
  ];
}

function buildDistributionsSection({ life, repair }: OutageHistoryFitResult, max: number): Section {
  const listRows = (name: string, { laws, ended }: OutageHistoryFitResult["life"]) =>
    laws.slice(0, max).map(({ written, distance, fits }, i) => {
      const samples = formatCountWithNoun(ended, "sample");
      const quality = `${fits ? "good" : "poor"} (${samples}${max > 1 ? `, Kolmogorov-Smirnov distance ${formatNumber(distance, 2)}` : ""})`;
      return [
        i === 0 ? name : "",
        fits === null && max === 1 ? "–" : code(written),
        fits === null ? `unknown (only ${samples})` : quality,
      ];
    });
  return [
    table([...listRows("Time between outages", life), ...listRows("Outage duration", repair)], {
      header: ["", "Fitted distribution", "Goodness of fit"],
    }),
  ];
}
