import { listPresetNames, type PresetCatalog } from "../../input/presets/catalog.js";
import { listEntries } from "../../kernel/collections.js";
import { getValueAtPath, type ScenarioOverrides, withField } from "../commandLineOverrides.js";
import { BASE_PRICE_LIST_KEY, PRICES_EXCHANGE_RATE_KEY } from "./priceLists.js";

/**
 * Copies the prices that overrides set, and their exchange rate, into each list of `needs.prices` that has such a price.
 * @param document a scenario with the overrides applied, not yet validated.
 */
export function sharePricesWithAlternatives(
  document: unknown,
  overrides: ScenarioOverrides,
  catalog: PresetCatalog,
): unknown {
  const lists = getValueAtPath(document, ["needs", "prices"]);
  const stated = listEntries(getValueAtPath(document, ["prices"])).filter(([item]) => `prices.${item}` in overrides);
  if (!Array.isArray(lists) || stated.length === 0) return document;
  const changed = lists.map((list: unknown) => {
    const block = typeof list === "string" ? { [BASE_PRICE_LIST_KEY]: list } : Object(list);
    const items = [PRICES_EXCHANGE_RATE_KEY, ...listPresetNames(catalog, `prices.${block[BASE_PRICE_LIST_KEY]}`)];
    return { ...block, ...Object.fromEntries(stated.filter(([item]) => items.includes(item))) };
  });
  return withField(document, ["needs", "prices"], changed);
}
