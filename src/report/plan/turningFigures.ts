import type { Message } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import { type Section, titledSection } from "../format/document.js";
import { buildPriceRangesTable } from "./priceRangesTable.js";
import { describeAssumedLossRate, describeRecoveryWithoutDr } from "./recoveryText.js";

/** Gives the price of downtime and the rate of lost sites at which the choice turns, or else the rate that the totals assume, and the recovery without DR. */
export const listTurningFigures = (plan: PlanResult): Message[] =>
  flattenAndDropFalsy<Message>(
    plan.recommendation?.nextStep?.text,
    plan.recommendation?.siteLossTurn ?? describeAssumedLossRate(plan),
    describeRecoveryWithoutDr(plan),
  );

/** Builds the choice for each range of prices. It is empty if the plan has a target or a price. */
export function buildPriceRangesSection(plan: PlanResult): Section {
  const ranges = plan.recommendation?.priceRanges;
  return ranges ? titledSection("The choice at each price", ...buildPriceRangesTable(plan, ranges)) : [];
}
