import { formatOnceIn } from "../../input/format/frequency.js";
import { formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import { getPricedPlace } from "../../results/disasterRecoverySchema.js";
import type { PriceRange } from "../../results/planChoiceSchemas.js";
import type { PlanSummary } from "../../results/planSummary.js";
import { muted, paragraph, type Section, table } from "../format/document.js";
import { describePercentile, formatRecovery, SERVER_FAILURE_TITLE, titleSiteLoss } from "../format/recoveryPhrases.js";
import { CHOICE_NAMES, nameChoiceDesign } from "./choiceRows.js";
import { findTodayId } from "./evaluatedOptions.js";

/** Builds the table of the choice for each range of prices of downtime, with today's setup if the plan knows it. */
export function buildPriceRangesTable(plan: PlanSummary, ranges: readonly PriceRange[]): Section {
  const { currency, comparison, recommendation } = plan;
  const recovery = recommendation!.disasterRecovery!;
  const { lostPlace, share, isLossRateStated } = recovery;
  const limits = ranges.map(({ fromCostPerHour }) =>
    formatMoneyAmount(Number(fromCostPerHour.toPrecision(2)), currency),
  );
  const describeRange = (i: number): string => {
    if (i === ranges.length - 1) return i === 0 ? "any amount" : `over ${limits[i]}`;
    return i === 0 ? `under ${limits[1]}` : `${limits[i]} to ${limits[i + 1]}`;
  };
  const listFigures = (cost: number, ...times: (number | null)[]): string[] => [
    formatRoughMoney(cost, currency),
    ...times.map((recoveryTime) => formatRecovery({ recoveryTime, dataLoss: 0 })),
  ];
  const todays = comparison!.rows
    .filter(({ id }) => id === findTodayId(plan))
    .map(({ infrastructure, serverFailure, disasterRecovery }) => [
      "",
      "Today",
      ...listFigures(infrastructure, serverFailure!.recoveryTime, disasterRecovery!.recoveryTime),
    ]);
  const rows = ranges.map(({ choice, infrastructure, serverRecoveryTime, siteRecoveryTime }, i) => [
    describeRange(i),
    CHOICE_NAMES[choice],
    ...listFigures(infrastructure, serverRecoveryTime, siteRecoveryTime),
  ]);
  const years = ranges[0]?.yearsBetweenLosses;
  const legend = flattenAndDropFalsy(
    unique(ranges.map(({ choice, design }) => `${CHOICE_NAMES[choice]}: ${nameChoiceDesign(plan, design)}.`)),
    ranges.length > 1 && "These are the cheapest in their ranges; a higher price buys a faster one.",
    describePercentile(share),
    years === undefined
      ? `The ranges leave out the loss of the ${lostPlace}.`
      : `The ranges ${isLossRateStated ? "count" : "assume"} a lost ${getPricedPlace(recovery)} ${formatOnceIn(years)}.`,
  );
  return [
    table([...rows, ...todays], {
      header: ["An hour costs", "Choose", "Cost/yr", SERVER_FAILURE_TITLE, titleSiteLoss(lostPlace)],
    }),
    paragraph(muted(legend.join(" ")), { indent: 2 }),
  ];
}
