import { formatRoughMoney } from "../../../input/format/numbers.js";
import type { BreakEvenPoint } from "../../../results/planResultSchema.js";
import { getMachinePriceListKey, sumCostTiedToMachinePrice } from "../../../study/cost/annualCost.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import {
  type CandidatesWithEvaluator,
  findThresholdByBisection,
  formatNewRecommendation,
} from "../../search/candidateSet.js";
import { findCheapestFeasible } from "../../search/choose.js";

/** Prices are assumed to be wrong by no more than this factor. */
const MAX_PRICE_FACTOR = 10;

/**
 * If machines can be bought or rented, finds the machine prices at which the other option, or fewer machines, becomes
 * cheaper.
 */
export function findMachinePriceBreakEvens(
  candidateSet: CandidatesWithEvaluator,
  chosen: PlanCandidate,
  requirements: PlanRequirements,
): (BreakEvenPoint | null)[] {
  const lists = new Set(candidateSet.candidates.map(({ scenario }) => scenario.prices.name));
  return lists.size === 1 ? [] : [...lists].map((list) => findBreakEven(list, candidateSet, chosen, requirements));
}

/** The chosen candidate loses if its own machines cost more, or if those of another price list cost less. */
function findBreakEven(
  list: string,
  candidateSet: CandidatesWithEvaluator,
  chosen: PlanCandidate,
  requirements: PlanRequirements,
): BreakEvenPoint | null {
  const isOwn = list === chosen.scenario.prices.name;
  const priceAt = (factor: number) => (isOwn ? factor : 1 / factor);
  const recommendAt = (factor: number) =>
    findCheapestFeasible(scaleMachinePrices(candidateSet, list, priceAt(factor)), requirements)?.candidate;
  const bracket = findThresholdByBisection((factor) => recommendAt(factor)?.id !== chosen.id, 1, MAX_PRICE_FACTOR);
  if (!bracket) return null;
  const { prices } = candidateSet.candidates.find(({ scenario }) => scenario.prices.name === list)!.scenario;
  const machine = getMachinePriceListKey(prices);
  const { amount, unit } = prices.items[machine]!;
  const value = amount * priceAt(bracket.below ?? 1);
  const costs = `${formatRoughMoney(value, prices.currency)}${unit === "money/year" ? "/year" : ""}`;
  const to = recommendAt(bracket.at);
  const text = `If ${machine === "server" ? "a server" : "an instance"} costs ${isOwn ? "more" : "less"} than ${costs}, ${formatNewRecommendation(candidateSet, to, chosen)}.`;
  const direction = isOwn ? "above" : "below";
  return {
    input: `${machine}Price`,
    direction,
    value,
    surelyAt: amount * priceAt(bracket.at),
    to: to?.id ?? null,
    text,
  };
}

/** Returns the candidate set with the machine prices of one price list multiplied by `factor`. */
function scaleMachinePrices(
  { candidates, evaluator }: CandidatesWithEvaluator,
  list: string,
  factor: number,
): CandidatesWithEvaluator {
  const changed = candidates.map((candidate) => {
    if (candidate.scenario.prices.name !== list) return candidate;
    const extra = (factor - 1) * candidate.copies * sumCostTiedToMachinePrice(candidate.scenario, candidate.design);
    return { ...candidate, infrastructure: candidate.infrastructure + extra };
  });
  return { candidates: changed, evaluator };
}
