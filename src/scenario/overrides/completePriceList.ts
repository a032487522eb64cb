import type { PresetCatalog } from "../../input/presets/catalog.js";
import { getPreset } from "../../input/presets/defaultsTracker.js";
import { isObject } from "../../kernel/collections.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { findCloudHosting } from "../managed/cloudHosting.js";
import { BASE_PRICE_LIST_KEY, findPriceListOfRepairContract, isRentedByDefault } from "../prices/priceLists.js";
import type { RawScenario } from "../schema.js";

/** If a scenario states single prices but not their list, names the one that it would have without them. */
export function completePriceList(document: unknown, catalog: PresetCatalog): unknown {
  const { prices, ...others }: RawScenario = Object(document);
  if (!isObject(prices) || Array.isArray(prices) || BASE_PRICE_LIST_KEY in prices) return document;
  // The document is not validated yet.
  const isRented =
    "instance" in prices || isRentedByDefault(others) || undefinedIfThrows(() => findCloudHosting(others));
  const list =
    findPriceListOfRepairContract(catalog, others.repairContract ?? "") ??
    (isRented ? "cloud" : getPreset(catalog, "operations.prices").value);
  return { ...others, prices: { [BASE_PRICE_LIST_KEY]: list, ...prices } };
}
