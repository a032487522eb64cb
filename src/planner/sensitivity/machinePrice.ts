import { sum } from "../../input/format/numbers.js";
import type { Flip } from "../../results/plan.js";
import { machineOf, paidForMachines } from "../../study/cost.js";
import type { Candidate } from "../candidates/candidates.js";
import { cheapest, insteadText, type Market, shortest } from "../candidates/search.js";
import type { Terms } from "../evaluation/judge.js";

/** Prices are assumed to be wrong by no more than this factor. */
const FURTHEST = 10;

/**
 * If machines can be bought or rented, finds the machine prices at which the other option, or fewer machines, becomes
 * cheaper.
 */
export function machinePriceFlips(market: Market, chosen: Candidate, terms: Terms): (Flip | null)[] {
  const lists = new Set(market.candidates.map(({ scenario }) => scenario.prices.name));
  return lists.size === 1 ? [] : [...lists].map((list) => flipOf(list, market, chosen, terms));
}

/** The chosen candidate loses if its own machines cost more, or if those of another price list cost less. */
function flipOf(list: string, market: Market, chosen: Candidate, terms: Terms): Flip | null {
  const isOwn = list === chosen.scenario.prices.name;
  const priceAt = (factor: number) => (isOwn ? factor : 1 / factor);
  const advisedAt = (factor: number) => cheapest(repriced(market, list, priceAt(factor)), terms, "thorough")?.candidate;
  const found = shortest((factor) => advisedAt(factor)?.id !== chosen.id, 1, FURTHEST);
  if (!found) return null;
  const { prices } = market.candidates.find(({ scenario }) => scenario.prices.name === list)!.scenario;
  const machine = machineOf(prices);
  const { amount, unit } = prices.items[machine]!;
  const value = amount * priceAt(found.below ?? 1);
  const costs = `${sum(value, prices.currency)}${unit === "money/year" ? " a year" : ""}`;
  const to = advisedAt(found.at);
  const text = `${machine === "server" ? "a server" : "an instance"} costs ${isOwn ? "more" : "less"} than ${costs}: then ${insteadText(market, to, chosen)}`;
  const direction = isOwn ? "above" : "below";
  return { input: `${machine}Price`, direction, value, surelyAt: amount * priceAt(found.at), to: to?.id ?? null, text };
}

/** Returns the candidate set with the machine prices of one price list multiplied by `factor`. */
function repriced({ candidates, gauge }: Market, list: string, factor: number): Market {
  const changed = candidates.map((one) => {
    if (one.scenario.prices.name !== list) return one;
    const more = (factor - 1) * one.copies * paidForMachines(one.scenario, one.design);
    return { ...one, infrastructure: one.infrastructure + more };
  });
  return { candidates: changed, gauge };
}
