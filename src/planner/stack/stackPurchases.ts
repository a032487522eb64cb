import { YEAR } from "../../input/units/timeConstants.js";
import { getOrCompute } from "../../kernel/memoize.js";
import type { StackPurchase } from "../../results/stackPlanResultSchema.js";
import { listStackCosts, sumInfrastructure } from "../../study/stack/stackCost.js";
import type { RawScenarioFields } from "../request/rawScenarioFields.js";
import { asMappingOrEmpty } from "../request/rawScenarioFields.js";
import type { StackChange } from "./stackChange.js";
import type { ParsedStackPlanRequest } from "./stackPlanRequest.js";
import type { StackVariations } from "./stackVariations.js";

/** Lists what a set of changes adds to today's purchases. The annual amounts add up to the cost of the set. */
export function listStackPurchases(
  request: ParsedStackPlanRequest,
  variations: StackVariations,
  changes: readonly StackChange[],
): StackPurchase[] {
  const priced = changes.filter(({ price }) => price !== undefined);
  const stated = priced.map(({ subject, label, price }) => ({
    for: subject,
    what: label,
    quantity: 1,
    each: price!,
    every: YEAR,
  }));
  const differences = new Map<string, { for: string; what: string; quantity: number; each: number; every: number }>();
  const stacks = [variations.build(changes)!, variations.build(priced) ?? request.today];
  for (const [i, stack] of stacks.entries()) {
    for (const { name: service, items } of listStackCosts(stack)) {
      for (const { name: what, quantity, price, lifetime: every = YEAR } of items) {
        const item = { for: service, what, quantity: 0, each: price.amount, every };
        getOrCompute(differences, JSON.stringify(item), () => item).quantity += i === 0 ? quantity : -quantity;
      }
    }
  }
  const services = [...differences.values()].map((item) => item.for);
  const changed = [...differences.values()]
    .filter(({ quantity }) => Math.abs(quantity) > 1e-9)
    .sort((a, b) => services.indexOf(a.for) - services.indexOf(b.for));
  return [...stated, ...changed].map((item) => ({ ...item, perYear: (item.quantity * item.each * YEAR) / item.every }));
}

/**
 * Adds to the document of a changed stack what its stated prices differ from the cost of its services, so that `run`
 * gives the cost that the plan does.
 */
export function withStatedPrices(
  document: RawScenarioFields,
  { today }: ParsedStackPlanRequest,
  variations: StackVariations,
  changes: readonly StackChange[],
): RawScenarioFields {
  const priced = changes.filter(({ price }) => price !== undefined);
  const stack = asMappingOrEmpty(document.stack);
  const otherCosts = { ...asMappingOrEmpty(stack.otherCosts) };
  let before = sumInfrastructure(today);
  for (const [i, { label, price }] of priced.entries()) {
    const changed = variations.build(priced.slice(0, i + 1));
    const after = changed ? sumInfrastructure(changed) : before;
    const amount = Math.round(price! - (after - before)) + (today.stack.otherCosts?.[label] ?? 0);
    if (amount !== 0) otherCosts[label] = `${amount} ${today.scenario.prices.currency}/y`;
    before = after;
  }
  return Object.keys(otherCosts).length > 0 ? { ...document, stack: { ...stack, otherCosts } } : document;
}
