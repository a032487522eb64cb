import type { DataLossCause } from "../../cluster/disruption/dataLossCauses.js";
import {
  formatDurationEstimate,
  formatProbabilityEstimate,
  formatYearlyRateEstimate,
} from "../../input/format/estimates.js";
import { formatInteger } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { nullableQuantilesSchema } from "../../kernel/statistics/estimateSchemas.js";
import type { MetricDisplaySpec } from "../../metrics/metricDefinition.js";
import { METRIC_DEFINITIONS } from "../../metrics/metricRegistry.js";
import type { DataLossQuantiles, RpoResult } from "../../objectives/objectiveResultSchemas.js";
import type { DurationQuantiles, Estimate, RunResult } from "../../results/runResult.js";
import { withScope } from "../forecast/terminalText.js";
import { type Section, table, titledSection } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { ALL_METRIC_KEYS } from "../format/metricRows.js";
import {
  DATA_LOSS_CAUSE_LABELS,
  DATA_RECOVERY_SOURCE_LABELS,
  formatDataLoss,
  formatMaxDataLossOfCause,
} from "./dataLossPhrases.js";

const QUANTILES = ["mean", "p5", "p50", "p95", "p99"] as const;

/** Builds the section on the durations of detection, recovery and whole outages. */
export function buildOutageDurationsSection(result: RunResult): Section {
  const [header = [], ...rows] = buildOutageTimingQuantileRows(result);
  return titledSection(withScope("Outage durations", result), table(rows, { header }));
}

/** Builds the section on how much data incidents lose, and how often. */
export const buildDataLossSection = (result: RunResult): Section =>
  titledSection("Data loss", table(buildDataLossRows(result)));

/** Builds the quantile table for those durations (detection, recovery, outages) that were observed. */
function buildOutageTimingQuantileRows(result: RunResult): string[][] {
  const observed = ALL_METRIC_KEYS.flatMap((key): [string, DurationQuantiles][] => {
    const { schema, label = key }: MetricDisplaySpec = METRIC_DEFINITIONS[key];
    return schema === nullableQuantilesSchema && result[key] ? [[label, result[key] as DurationQuantiles]] : [];
  });
  return observed.length === 0 ? [] : buildQuantileRows(observed);
}

/** Builds a table with one row per quantile and one column per distribution. */
function buildQuantileRows(series: readonly [string, DurationQuantiles][]): string[][] {
  const rows = [
    ["", ...series.map(([name]) => name)],
    ...QUANTILES.map((key) => [key, ...series.map(([, quantiles]) => formatDurationEstimate(quantiles[key]))]),
  ];
  // Solved durations have no sample, and so no maximum.
  if (series.every(([, { count }]) => count === 0)) return rows;
  return [
    ...rows,
    ["max", ...series.map(([, { max }]) => formatDuration(max))],
    ["samples", ...series.map(([, { count }]) => formatInteger(count))],
  ];
}

/** Builds the rows on data loss: how much incidents lose, how often, and which copy is restored. */
function buildDataLossRows({ rpo }: RunResult): string[][] {
  if (!rpo) return [];
  const { objective, violationsPerYear, yearWithout, lossPerIncident, causes } = rpo;
  const beyond = objective === null ? "" : ` more than ${formatDuration(objective)} of data`;
  return [
    ...(lossPerIncident ? [["Data lost per incident", formatLossQuantiles(lossPerIncident)]] : []),
    ...causeRows(causes),
    ...(objective === null
      ? []
      : [
          [`Incidents that lose${beyond}`, formatViolations(violationsPerYear, causes)],
          ["Years without such an incident", formatProbabilityEstimate(yearWithout)],
        ]),
    ...Object.entries(rpo.byClass ?? {}).flatMap(([name, entry]) =>
      entry.inModel
        ? [
            [
              `${capitalize(name)} incidents that lose more than ${formatDuration(entry.objective)}`,
              formatViolations(entry.violationsPerYear, entry.causes),
            ],
            ...causeRows(entry.causes),
          ]
        : [],
    ),
  ];
}

/** Builds one row per cause of data loss, with the copy that is restored and the frequency. */
const causeRows = (causes: RpoResult["causes"]): string[][] =>
  Object.entries(causes).map(([cause, loss]) => [
    `  ${DATA_LOSS_CAUSE_LABELS[cause as DataLossCause]}`,
    `at most ${formatMaxDataLossOfCause(loss)} (${DATA_RECOVERY_SOURCE_LABELS[loss.from]}); ${formatYearlyRateEstimate(loss.perYear)}`,
  ]);

/**
 * Formats the rate of RPO violations. It is only an upper bound if the duration of split brains is unknown, or if it is
 * unknown whether a repaired server lost its disk.
 */
function formatViolations(perYear: Estimate, causes: RpoResult["causes"]): string {
  const isBound = perYear.mean === null && Number.isFinite(perYear.high);
  if (!isBound) return formatYearlyRateEstimate(perYear);
  const reason = causes.storage?.perYear.mean === null ? "hardware failure" : "split brain";
  return `at most ${formatYearlyRateEstimate(exactEstimate(perYear.high))}, if every ${reason} loses data`;
}

function formatLossQuantiles({ mean, p50, p95, max }: DataLossQuantiles): string {
  const format = (estimate: Estimate) => (estimate.mean === null ? "all data" : formatDurationEstimate(estimate));
  const typical = mean.mean === null ? `p50 ${format(p50)}` : `mean ${formatDurationEstimate(mean)}`;
  return `${typical}, p95 ${format(p95)}, max ${formatDataLoss(max)}`;
}
