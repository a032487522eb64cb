import { formatForInput } from "../../input/units/parseNumber.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { completeBillLine } from "../../results/billLine.js";
import type { StackPurchase } from "../../results/stackPlanResultSchema.js";
import type { ScenarioFields } from "../../scenario/scenarioFields.js";
import { readBlock } from "../../scenario/scenarioFields.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { listStackCosts, sumInfrastructure } from "../../study/stack/stackCost.js";
import { nameChange } from "./changeNames.js";
import type { StackChange } from "./stackChange.js";
import { isPaidByRecovery, type ParsedStackPlanRequest, sumLocalCost } from "./stackPlanRequest.js";
import type { StackVariations } from "./stackVariations.js";

/** Lists what a set of changes adds to today's purchases. The annual amounts add up to the cost of the set. */
export function listStackPurchases(
  request: ParsedStackPlanRequest,
  variations: StackVariations,
  changes: readonly StackChange[],
): StackPurchase[] {
  const priced = changes.filter(({ price }) => price !== undefined);
  const stated = priced
    .filter(({ source, price }) => source === "user" || price !== 0)
    .map(({ subject, label, price }) => ({
      for: subject,
      item: label,
      quantity: 1,
      unitPrice: price!,
      every: YEAR,
    }));
  const differences = new Map<
    string,
    { for: string; item: string; quantity: number; unitPrice: number; every: number }
  >();
  const stacks = [variations.build(changes)!, variations.build(priced) ?? request.today];
  for (const [i, stack] of stacks.entries()) {
    for (const { name: service, items } of listStackCosts(stack)) {
      for (const { name, quantity, price, lifetime: every = YEAR } of items.filter(
        (item) => !isPaidByRecovery(request, item),
      )) {
        const item = { for: service, item: name, quantity: 0, unitPrice: price.amount, every };
        getOrCompute(differences, JSON.stringify(item), () => item).quantity += i === 0 ? quantity : -quantity;
      }
    }
  }
  const services = [...differences.values()].map((item) => item.for);
  const changed = [...differences.values()]
    .filter(({ quantity }) => Math.abs(quantity) > 1e-9)
    .sort((a, b) => services.indexOf(a.for) - services.indexOf(b.for));
  return [...stated, ...changed].map(completeBillLine);
}

/**
 * Adds to the document of a changed stack what its stated prices differ from the cost of its services, so that `run`
 * gives the cost that the plan does.
 */
export function withStatedPrices(
  document: ScenarioFields,
  request: ParsedStackPlanRequest,
  variations: StackVariations,
  changes: readonly StackChange[],
): ScenarioFields {
  const priced = changes.filter(({ price }) => price !== undefined);
  const { today } = request;
  const stack = readBlock(document.stack);
  const otherCosts = { ...stack.otherCosts };
  let before = sumLocalCost(request, today);
  for (const [i, change] of priced.entries()) {
    const label = nameChange(change);
    const price = change.price;
    const changed = variations.build(priced.slice(0, i + 1));
    const after = changed ? sumLocalCost(request, changed) : before;
    const amount = Math.round(price! - (after - before)) + (today.stack.otherCosts?.[label] ?? 0);
    if (amount !== 0) otherCosts[label] = `${formatForInput(amount)} ${today.scenario.prices.currency}/y`;
    before = after;
  }
  const sumBackups = (query: ServiceStackWithDesigns): number =>
    sumInfrastructure(query) - sumLocalCost(request, query);
  const backups = Math.round(sumBackups(today) - sumBackups(variations.build(changes)!));
  if (backups !== 0) otherCosts["backup storage"] = `${formatForInput(backups)} ${today.scenario.prices.currency}/y`;
  return Object.keys(otherCosts).length > 0 ? { ...document, stack: { ...stack, otherCosts } } : document;
}
