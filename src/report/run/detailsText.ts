import { formatDurationEstimate, formatProbabilityEstimate } from "../../input/format/estimates.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Estimate, RunResult } from "../../results/runResult.js";
import { formatForecastAssumptions, formatForecastCauses, formatForecastSummary } from "../forecast/terminalText.js";
import { formatCaveats, formatRunProvenance } from "../format/assumptionsAndProvenance.js";
import { alignColumns, createSectionedFormatter, type TerminalColors } from "../format/textLayout.js";
import { formatCostSection } from "./costText.js";
import { formatDowntimeCauses } from "./downtimeCauses.js";
import { formatSensitivityAndCutSets } from "./markovAnalysisText.js";
import { formatMetricsSection } from "./metricsText.js";
import { formatObjectivesSection, formatTitleAndDesignHeader, formatWarningLines } from "./objectiveVerdictText.js";
import { formatOutageDurationsSection } from "./outageDurationsText.js";

/**
 * Formats the detailed output of `run` and `solve`: the model, the verdict, the metrics, the causes and the
 * assumptions.
 */
export const formatRunResultDetails = createSectionedFormatter<RunResult>(
  (result, paint) => formatTitleAndDesignHeader(result, paint),
  formatWarningLines,
  formatForecastSummary,
  formatForecastCauses,
  formatObjectivesSection,
  formatMetricsSection,
  formatOutageDurationsSection,
  formatSingleYears,
  formatDowntimeCauses,
  formatSensitivityAndCutSets,
  formatCostSection,
  formatCaveats,
  formatForecastAssumptions,
  formatRunProvenance,
);

/**
 * Formats the distribution of downtime over single years. The mean hides that many years have none and a few have a
 * lot.
 */
function formatSingleYears({ yearlyDowntime, perService }: RunResult, paint: TerminalColors): string[] {
  if (!yearlyDowntime) return [];
  const { without, within, quantiles } = yearlyDowntime;
  const note = perService.services > 1 ? "  downtime averaged over the services" : "";
  return [
    paint.bold("Single years") + paint.dim(note),
    ...alignColumns([
      ["without downtime", formatProbabilityEstimate(without)],
      ...within.map(({ availability, seconds, probability }) => [
        `${Number((availability * 100).toPrecision(7))} % or better`,
        formatProbabilityEstimate(probability),
        `(at most ${formatDuration(seconds)} down)`,
      ]),
      ...(quantiles
        ? [
            ["95 % of years within", formatYearQuantile(quantiles.p95)],
            ["99 % of years within", formatYearQuantile(quantiles.p99)],
          ]
        : []),
    ]),
  ];
}

/** Formats a quantile of annual downtime, as "no downtime" if its whole confidence interval is zero. */
function formatYearQuantile(quantile: Estimate): string {
  return quantile.mean === 0 && quantile.high === 0 ? "no downtime" : formatDurationEstimate(quantile);
}
