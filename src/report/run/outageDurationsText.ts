import type { DataLossCause } from "../../cluster/disruption/dataLossCauses.js";
import {
  formatDurationEstimate,
  formatProbabilityEstimate,
  formatYearlyRateEstimate,
} from "../../input/format/estimates.js";
import { groupThousands } from "../../input/format/significantDigits.js";
import { formatDuration } from "../../input/units/duration.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { nullableQuantilesSchema } from "../../kernel/statistics/estimateSchemas.js";
import type { MetricDisplaySpec } from "../../metrics/metricDefinition.js";
import { METRIC_DEFINITIONS } from "../../metrics/metricRegistry.js";
import type { DataLossQuantiles, RpoResult } from "../../objectives/objectiveResultSchemas.js";
import type { DurationQuantiles, Estimate, RunResult } from "../../results/runResult.js";
import { ALL_METRIC_KEYS } from "../format/metricRows.js";
import { alignColumns, type TerminalColors } from "../format/textLayout.js";
import {
  DATA_LOSS_CAUSE_LABELS,
  DATA_RECOVERY_SOURCE_LABELS,
  formatDataLoss,
  formatMaxDataLossOfCause,
} from "./dataLossPhrases.js";

const QUANTILES = [
  ["mean", "mean"],
  ["5 % within", "p5"],
  ["half within", "p50"],
  ["95 % within", "p95"],
  ["99 % within", "p99"],
] as const;

/** Formats the durations of detection, recovery and outages, and the data lost per incident. */
export function formatOutageDurationsSection(result: RunResult, paint: TerminalColors): string[] {
  const lines = [...alignColumns(buildOutageTimingQuantileRows(result)), ...alignColumns(buildDataLossRows(result))];
  return lines.length === 0 ? [] : [paint.bold("Durations"), ...lines];
}

/** Builds the quantile table for those durations (detection, recovery, outages) that were observed. */
export function buildOutageTimingQuantileRows(result: RunResult): string[][] {
  const observed = ALL_METRIC_KEYS.flatMap((key): [string, DurationQuantiles][] => {
    const { schema, label = key }: MetricDisplaySpec = METRIC_DEFINITIONS[key];
    return schema === nullableQuantilesSchema && result[key] ? [[label, result[key] as DurationQuantiles]] : [];
  });
  return observed.length === 0 ? [] : buildQuantileRows(observed);
}

/** Builds a table with one row per quantile and one column per distribution. */
export function buildQuantileRows(series: readonly [string, DurationQuantiles][]): string[][] {
  return [
    ["", ...series.map(([name]) => name)],
    ...QUANTILES.map(([label, key]) => [
      label,
      ...series.map(([, quantiles]) => formatDurationEstimate(quantiles[key])),
    ]),
    ["longest", ...series.map(([, { max }]) => formatDuration(max))],
    ["seen", ...series.map(([, { count }]) => groupThousands(String(count)))],
  ];
}

/** Builds the rows on data loss: how much incidents lose, how often, and which copy is restored. */
export function buildDataLossRows({ rpo }: RunResult): string[][] {
  if (!rpo) return [];
  const { objective, violationsPerYear, yearWithout, lossPerIncident, causes } = rpo;
  const beyond = objective === null ? "" : ` more than ${formatDuration(objective)} of data`;
  return [
    ...(lossPerIncident ? [["data lost at an incident", formatLossQuantiles(lossPerIncident)]] : []),
    ...causeRows(causes),
    ...(objective === null
      ? []
      : [
          [`incidents losing${beyond}`, formatViolations(violationsPerYear, causes)],
          ["years without one", formatProbabilityEstimate(yearWithout)],
        ]),
    ...Object.entries(rpo.byClass ?? {}).flatMap(([name, entry]) =>
      entry.inModel
        ? [
            [
              `${name}: incidents losing more than ${formatDuration(entry.objective)}`,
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
    `${DATA_RECOVERY_SOURCE_LABELS[loss.from]}: at most ${formatMaxDataLossOfCause(loss)}, ${formatYearlyRateEstimate(loss.perYear)}`,
  ]);

/**
 * Formats the rate of RPO violations. It is only an upper bound if the duration of split brains is unknown, or if it is
 * unknown whether a repaired server lost its disk.
 */
function formatViolations(perYear: Estimate, causes: RpoResult["causes"]): string {
  const isBound = perYear.mean === null && Number.isFinite(perYear.high);
  if (!isBound) return formatYearlyRateEstimate(perYear);
  const reason = causes.storage?.perYear.mean === null ? "each repair of the server may" : "each split-brain may";
  return `at most ${formatYearlyRateEstimate(exactEstimate(perYear.high))}: ${reason}`;
}

function formatLossQuantiles({ mean, p50, p95, max }: DataLossQuantiles): string {
  const format = (estimate: Estimate) => (estimate.mean === null ? "all data" : formatDurationEstimate(estimate));
  const typical = mean.mean === null ? `half within ${format(p50)}` : `mean ${formatDurationEstimate(mean)}`;
  return `${typical}, 95 % within ${format(p95)}, at most ${formatDataLoss(max)}`;
}
