import { chance, duration } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Estimate, Result } from "../../results/result.js";
import { formatAssumptions, formatCauses, formatSummary } from "../forecast/text.js";
import { groundsText, provenanceText } from "../format/groundsText.js";
import { columns, inSections, type Paint } from "../format/layout.js";
import { causesText } from "./causes.js";
import { costText } from "./costText.js";
import { durationsText } from "./durationsText.js";
import { figuresText } from "./figuresText.js";
import { insightText } from "./insightText.js";
import { understoodText, verdictText, warningsText } from "./verdictText.js";

/**
 * Formats the detailed output of `run` and `solve`: the model, the verdict, the metrics, the causes and the
 * assumptions.
 */
export const resultText = inSections<Result>(
  (result, paint) => understoodText(result, paint),
  warningsText,
  formatSummary,
  formatCauses,
  verdictText,
  figuresText,
  durationsText,
  yearText,
  causesText,
  insightText,
  costText,
  groundsText,
  formatAssumptions,
  provenanceText,
);

/**
 * Formats the distribution of downtime over single years. The mean hides that many years have none and a few have a
 * lot.
 */
function yearText({ yearlyDowntime, perService }: Result, paint: Paint): string[] {
  if (!yearlyDowntime) return [];
  const { without, within, quantiles } = yearlyDowntime;
  const note = perService.services > 1 ? "  downtime averaged over the services" : "";
  return [
    paint.bold("Single years") + paint.dim(note),
    ...columns([
      ["without downtime", chance(without)],
      ...within.map(({ availability, seconds, probability }) => [
        `${Number((availability * 100).toPrecision(7))} % or better`,
        chance(probability),
        `(at most ${formatDuration(seconds)} down)`,
      ]),
      ...(quantiles
        ? [
            ["95 % of years within", downtimeOf(quantiles.p95)],
            ["99 % of years within", downtimeOf(quantiles.p99)],
          ]
        : []),
    ]),
  ];
}

/** Formats a quantile of annual downtime, as "no downtime" if its whole confidence interval is zero. */
function downtimeOf(quantile: Estimate): string {
  return quantile.mean === 0 && quantile.high === 0 ? "no downtime" : duration(quantile);
}
