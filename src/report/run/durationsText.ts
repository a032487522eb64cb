import type { LossCause } from "../../cluster/disruption/dataLoss.js";
import { grouped } from "../../input/format/digits.js";
import { chance, duration, rate } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import { exactly } from "../../kernel/statistics/estimates.js";
import { spread } from "../../kernel/statistics/schemas.js";
import type { Shown } from "../../metrics/figure.js";
import { FIGURES } from "../../metrics/list.js";
import type { LossQuantiles, RpoResult } from "../../objectives/results.js";
import type { Estimate, Quantiles, Result } from "../../results/result.js";
import { KEYS } from "../format/figureRows.js";
import { columns, type Paint } from "../format/layout.js";
import { CAUSES, COPIES, lost, lostBy } from "./lossWords.js";

const QUANTILES = [
  ["mean", "mean"],
  ["5 % within", "p5"],
  ["half within", "p50"],
  ["95 % within", "p95"],
  ["99 % within", "p99"],
] as const;

/** Formats the durations of detection, recovery and outages, and the data lost per incident. */
export function durationsText(result: Result, paint: Paint): string[] {
  const lines = [...columns(durationRows(result)), ...columns(dataLossRows(result))];
  return lines.length === 0 ? [] : [paint.bold("Durations"), ...lines];
}

/** Builds the quantile table for those durations (detection, recovery, outages) that were observed. */
export function durationRows(result: Result): string[][] {
  const seen = KEYS.flatMap((key): [string, Quantiles][] => {
    const { form, words = key }: Shown = FIGURES[key];
    return form === spread && result[key] ? [[words, result[key] as Quantiles]] : [];
  });
  return seen.length === 0 ? [] : quantileRows(seen);
}

/** Builds a table with one row per quantile and one column per distribution. */
export function quantileRows(parts: readonly [string, Quantiles][]): string[][] {
  return [
    ["", ...parts.map(([name]) => name)],
    ...QUANTILES.map(([words, key]) => [words, ...parts.map(([, quantiles]) => duration(quantiles[key]))]),
    ["longest", ...parts.map(([, { max }]) => formatDuration(max))],
    ["seen", ...parts.map(([, { count }]) => grouped(String(count)))],
  ];
}

/** Builds the rows on data loss: how much incidents lose, how often, and which copy is restored. */
export function dataLossRows({ rpo }: Result): string[][] {
  if (!rpo) return [];
  const { objective, violationsPerYear, yearWithout, lossPerIncident, causes } = rpo;
  const beyond = objective === null ? "" : ` more than ${formatDuration(objective)} of data`;
  return [
    ...(lossPerIncident ? [["data lost at an incident", lossText(lossPerIncident)]] : []),
    ...causeRows(causes),
    ...(objective === null
      ? []
      : [
          [`incidents losing${beyond}`, violationsText(violationsPerYear, causes)],
          ["years without one", chance(yearWithout)],
        ]),
    ...Object.entries(rpo.byClass ?? {}).flatMap(([of, one]) =>
      one.inModel
        ? [
            [
              `${of}: incidents losing more than ${formatDuration(one.objective)}`,
              violationsText(one.violationsPerYear, one.causes),
            ],
            ...causeRows(one.causes),
          ]
        : [],
    ),
  ];
}

/** Builds one row per cause of data loss, with the copy that is restored and the frequency. */
const causeRows = (causes: RpoResult["causes"]): string[][] =>
  Object.entries(causes).map(([cause, loss]) => [
    `  ${CAUSES[cause as LossCause]}`,
    `${COPIES[loss.from]}: at most ${lostBy(loss)}, ${rate(loss.perYear)}`,
  ]);

/**
 * Formats the rate of RPO violations. It is only an upper bound if the duration of split brains is unknown, or if it is
 * unknown whether a repaired server lost its disk.
 */
function violationsText(perYear: Estimate, causes: RpoResult["causes"]): string {
  const isBound = perYear.mean === null && Number.isFinite(perYear.high);
  if (!isBound) return rate(perYear);
  const may = causes.storage?.perYear.mean === null ? "each repair of the server may" : "each split-brain may";
  return `at most ${rate(exactly(perYear.high))}: ${may}`;
}

function lossText({ mean, p50, p95, max }: LossQuantiles): string {
  const known = (estimate: Estimate) => (estimate.mean === null ? "all data" : duration(estimate));
  const typical = mean.mean === null ? `half within ${known(p50)}` : `mean ${duration(mean)}`;
  return `${typical}, 95 % within ${known(p95)}, at most ${lost(max)}`;
}
