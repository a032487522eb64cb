import type { LoadHistory } from "../../importers/inventory/inventoryTypes.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { getPreset } from "../../input/presets/defaultsTracker.js";
import type { Money } from "../../input/units/money.js";
import { formatForInput } from "../../input/units/parseNumber.js";
import type { PlanRequest } from "../../planner/request/planRequest.js";
import type { PurchaseRequest } from "../../planner/sizing/purchase/purchaseRequest.js";
import { type PurchaseOptions, parsePurchaseOptions } from "./purchaseOptions.js";

/** The options of a purchase that apply to the nodes of a load. */
export const LOAD_PURCHASE_OPTIONS = [
  "host",
  "owned",
  "license",
  "powerPrice",
  "delivery",
  "orderEvery",
  "budget",
] as const;
export type LoadPurchaseOptions = Pick<PurchaseOptions, (typeof LOAD_PURCHASE_OPTIONS)[number]>;

/**
 * Parses the options for buying the nodes of a load.
 * @throws InputError
 */
export function parseLoadPurchaseOptions(options: LoadPurchaseOptions, exchangeRate?: Money): PurchaseRequest {
  const request = parsePurchaseOptions(
    Object.fromEntries(LOAD_PURCHASE_OPTIONS.map((name) => [name, options[name]])),
    exchangeRate,
  );
  const { models, owned, license, powerPrice } = request;
  if (models.length > 1)
    throw createInputError("--host", "can be given only once for a load, whose capacity per node is that of one model");
  if (models[0] && !models[0].price)
    throw createInputError("--host", "needs the price of a node, which replaces the price list", "price=$8k");
  if (!models[0] && (license?.stated[0] ?? powerPrice))
    throw createInputError(
      powerPrice ? "--power-price" : "--license",
      "applies to a load only if you describe its nodes",
      "--host 'cores=16,power=450W,price=$8k'",
    );
  if (license?.stated.some(({ per }) => per === "core") && !models[0]!.cores)
    throw createInputError("--host", "needs the cores of a node, for the license", "cores=16,price=$8k");
  if (owned === "all") throw createInputError("--owned", "must be a number of nodes for a load", "4");
  return request;
}

/** Adds the peak and the growth of a history to the overrides of a load, unless these give their own. */
export function addLoadHistory(scenario: PlanRequest, { peak, growthPerYear }: LoadHistory): PlanRequest {
  const { overrides, catalog } = scenario;
  const growth = overrides?.[GROWTH] ?? (growthPerYear && `${(100 * growthPerYear).toFixed(1)}%`);
  const measured = {
    "service.demand": `${formatForInput(peak)}/s`,
    ...(growth && { [GROWTH]: growth, horizon: String(getPreset(catalog, "hosts.horizon").value) }),
  };
  return { ...scenario, overrides: { ...measured, ...overrides } };
}

const GROWTH = "needs.services.0.growth";
