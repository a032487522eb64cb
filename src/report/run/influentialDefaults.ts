import { formatNumber } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { MINUTE } from "../../input/units/timeConstants.js";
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
    describeDowntimeRange(result),
    range && `With all at their best or worst plausible values, ${downtime} ranges from ${range}.`,
    shown.length > 0 && (shown.length === 1 ? "This default matters most:" : "These defaults matter most:"),
  );
  return sentences.length === 0 ? [] : [paragraph(sentences.join(" ")), table(shown.map(describeInfluentialDefault))];
}

/** Formats an end of the range, which is too rough for the seconds beside several minutes. */
const formatRangeEnd = (seconds: number): string =>
  formatRoughDuration(seconds < 5 * MINUTE ? seconds : MINUTE * Math.round(seconds / MINUTE));

/** Says where the downtime of the headline lies if the defaults move within their ranges. */
export function describeDowntimeRange({ downtimeRange }: Pick<RunResult, "downtimeRange">): string | undefined {
  if (!downtimeRange) return undefined;
  const [low, high] = [downtimeRange.low, downtimeRange.high].map(formatRangeEnd);
  return `Downtime/yr with plausible defaults: ${low === high ? low : `${low} to ${high}`} (${formatPercent(downtimeRange.level)} range).`;
}

/** Describes a default and its effect: "application restart time" and "10s; if 1m, downtime triples". */
export function describeInfluentialDefault({ what, value, worst, factor }: DefaultAffectingDowntime): [string, string] {
  return [
    describeDefaultName(what),
    `${describeDefaultValue(what, value)}; if ${describeDefaultValue(what, worst)}, downtime ${describeFactor(factor)}`,
  ];
}

/** Describes a factor with two digits, so that rounding changes its rise by 5% at most. */
function describeFactor(factor: number): string {
  if (factor < 1.95) return `rises ${formatNumber(100 * (factor - 1), 2)}%`;
  const times = formatNumber(factor, 2);
  return { 2: "doubles", 3: "triples" }[times] ?? `is ${times} times as high`;
}
