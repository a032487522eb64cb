import type { ClusterDesign } from "../../architectures/architecture.js";
import { formatMoneyAmount } from "../../input/format/numbers.js";
import { type AssumedDefault, assumePreset } from "../../input/presets/assumedDefault.js";
import { formatDuration } from "../../input/units/duration.js";
import { HOUR, YEAR } from "../../input/units/timeConstants.js";
import type { PriceListItem, Purchase, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { listInfrastructureItems } from "./annualCost.js";

/** Matches the presets that a key of `prices:` replaces, and captures that key. */
const PRICE_KEY = /^(?:(?:prices\.[^.]+|training\.prices)\.([^.]+)|repair\.([^.]+)\.price)$/;

/** Lists each default price that some purchases pay, once. Prices that the scenario states are no defaults. */
export function listDefaultPrices(purchases: readonly Purchase[], currency: string): AssumedDefault[] {
  const used = new Map<string, AssumedDefault>();
  const paid = purchases.filter(({ quantity, price }) => quantity * price.amount > 0);
  for (const item of paid.flatMap(({ price, duration }) => (duration ? [price, duration] : [price]))) {
    const { preset: id } = item;
    if (id === undefined) continue;
    const assumption = assumePreset({ ...item, id, kind: "quantity" }, { value: formatPrice(item, currency) });
    const what = id.replace(PRICE_KEY, "prices.$1$2");
    if (assumption) used.set(`${what} ${assumption.value}`, { what, ...assumption });
  }
  return [...used.values()];
}

/** Lists each default price that a cluster pays. */
export const listDefaultPricesOfDesign = (scenario: Scenario, design: ClusterDesign): AssumedDefault[] =>
  listDefaultPrices(listInfrastructureItems(scenario, design), scenario.prices.currency);

function formatPrice({ amount, unit, per }: PriceListItem, currency: string): string {
  if (unit === "seconds") return amount < YEAR / 12 ? `${amount / HOUR}h` : formatDuration(amount);
  return `${formatMoneyAmount(amount, currency)}${unit === "money/year" ? "/year" : ""} per ${per}`;
}
