import { formatOnceIn } from "../../input/format/frequency.js";
import { advice, flag, type Message, say } from "../../input/format/messages/message.js";
import { formatRoughMoney } from "../../input/format/numbers.js";
import type { UncoveredSiteLoss } from "../../results/uncoveredSiteLossSchema.js";

/** Says what a lost site is expected to cost, and how to plan for it. */
export function describeUncoveredSiteLoss(loss: UncoveredSiteLoss | undefined): Message | undefined {
  if (!loss) return undefined;
  const { lostPlace, yearsBetweenLosses, costPerYear, currency } = loss;
  const cost = formatRoughMoney(costPerYear, currency);
  return say`The total leaves out a lost ${lostPlace}: about ${cost} a year in downtime, if it happens ${formatOnceIn(yearsBetweenLosses)}.${advice` To plan for it, add ${flag("--survive", lostPlace)}.`}`;
}
