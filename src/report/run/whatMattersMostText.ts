import { qualifyDefault } from "../../cluster/restoreTime.js";
import { formatNumber } from "../../input/format/numbers.js";
import { formatJudgedDuration, formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent, formatPercentile } from "../../input/units/fraction.js";
import type { RunResult } from "../../results/runResult.js";
import type { WhatMattersMost } from "../../results/whatMattersMostSchema.js";
import { describeDefaultName, describeDefaultValue } from "../format/defaultLabels.js";
import { paragraph, type Section } from "../format/document.js";
import { buildHowToSet } from "../format/howToSet.js";
import { describeInfluentialDefault } from "./influentialDefaults.js";

const METRIC_WORDS = {
  downtime: { target: "availability", figure: "downtime is", per: " a year" },
  degraded: { target: "degraded time", figure: "it is", per: " a year" },
  rto: { target: "the RTO", figure: "recovery takes", per: "" },
  rpo: { target: "the RPO", figure: "the data loss is", per: "" },
} as const;

const formatChance = (chance: number): string =>
  chance <= 0.25 ? `1 in ${formatNumber(1 / chance, 2)}` : formatPercent(chance);

/** Names the input that decides a result, and says what another value would change. */
export function describeWhatMattersMost(found: WhatMattersMost): string {
  const { metric, lostPlace, what, seconds, share, alternative, failure } = found;
  const assumed = found.value + (found.isStated ? "" : qualifyDefault(what));
  const name = describeDefaultName(what);
  const value = describeDefaultValue(what, assumed);
  if (metric === "downtime" && alternative && alternative.seconds > seconds) {
    const factor = alternative.seconds / seconds;
    const [, effect] = describeInfluentialDefault({ what, value: assumed, worst: alternative.value, factor });
    return `What matters most: ${name} (assumed: ${effect}).`;
  }
  if (!alternative && !found.isStated) return `What matters most: ${name} (assumed: ${value}).`;
  const { target, figure, per } = METRIC_WORDS[metric];
  const opening = `What matters most for ${target}${lostPlace ? ` (${lostPlace})` : ""}:`;
  const format = metric === "rto" || metric === "rpo" ? formatJudgedDuration : formatRoughDuration;
  const describe = (time: number): string =>
    `${figure} ${format(time)}${per}${share === undefined ? "" : ` (${formatPercentile(share)})`}`;
  if (!alternative) return `${opening} your ${name} (${value}), with which ${describe(seconds)}.`;
  const without = failure && format(failure.secondsWithout);
  if (failure && !found.isMet)
    return `${opening} ${name} (assumed: ${formatChance(failure.chance)} fails). Without that failure, ${describe(failure.secondsWithout)}.`;
  const otherwise = without ? `; at 100%, ${without}` : `, not ${format(seconds)}`;
  return `${opening} ${name} (assumed: ${value}). At ${describeDefaultValue(what, alternative.value)}, ${describe(alternative.seconds)}${otherwise}.`;
}

/** Builds the paragraph on that input, with how to set it. */
export const buildWhatMattersMostSection = ({ whatMattersMost: found }: RunResult): Section =>
  found ? [paragraph(describeWhatMattersMost(found)), ...buildHowToSet(found.alternative?.setWith)] : [];
