import { formatNumber } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { DefaultAffectingDowntime, RunResult } from "../../results/runResult.js";
import { describeEstimatedDefaults } from "../format/assumptionsAndProvenance.js";
import { describeDefaultName, describeDefaultValue } from "../format/defaultLabels.js";
import { paragraph, type Section, table } from "../format/document.js";
import { formatDowntimeRangeOverPresets } from "./metricsText.js";

/**
 * Builds the section on how much the result depends on defaults, with the `max` that matter most. Measuring those helps
 * more than a longer simulation.
 */
export function buildInfluentialDefaultsSection(result: RunResult, max = 2): Section {
  const { assumptions, defaultsThatMatter, forecast, assessment } = result;
  const shown = defaultsThatMatter.slice(0, max);
  // In a summary, a second range of the downtime in production would compete with the forecast's.
  const range = (max === Number.POSITIVE_INFINITY || !forecast?.isModeled) && formatDowntimeRangeOverPresets(result);
  const downtime = forecast?.isModeled === false ? `${assessment.scope} downtime` : "downtime";
  const sentences = flattenAndDropFalsy(
    describeEstimatedDefaults(assumptions),
    range && `With other plausible values, ${downtime} ranges from ${range}.`,
    shown.length > 0 && (shown.length === 1 ? "This default matters most:" : "These defaults matter most:"),
  );
  return sentences.length === 0 ? [] : [paragraph(sentences.join(" ")), table(shown.map(describeInfluentialDefault))];
}

/** Describes a default and its effect: "application restart time" and "10s; if 1m, downtime triples". */
export function describeInfluentialDefault({ what, value, worst, factor }: DefaultAffectingDowntime): [string, string] {
  return [
    describeDefaultName(what),
    `${describeDefaultValue(what, value)}; if ${describeDefaultValue(what, worst)}, downtime ${describeFactor(factor)}`,
  ];
}

/** Describes a factor coarsely, because it ranks defaults and is not a measurement. */
function describeFactor(factor: number): string {
  if (factor < 1.95) return `rises ${formatNumber(100 * (factor - 1), 1)}%`;
  if (factor < 3.5) return factor < 2.5 ? "doubles" : "triples";
  return `is ${formatNumber(factor, 1)} times as high`;
}
