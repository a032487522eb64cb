import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import { type Section, titledSection } from "../format/document.js";
import { buildPriceRangesTable } from "./priceRangesTable.js";
import { describeAssumedLossRate } from "./recoveryText.js";

/** Gives the price of downtime and the rate of lost sites at which the choice turns, or else the rate that the totals assume. */
export const listTurningFigures = (plan: PlanResult): string[] =>
  flattenAndDropFalsy(
    plan.recommendation?.nextStep?.text,
    plan.recommendation?.siteLossTurn?.text ?? describeAssumedLossRate(plan),
  );

/** Builds the choice for each range of prices. It is empty if the plan has a target or a price. */
export function buildPriceRangesSection(plan: PlanResult): Section {
  const ranges = plan.recommendation?.priceRanges;
  return ranges ? titledSection("The choice at each price", ...buildPriceRangesTable(plan, ranges)) : [];
}
