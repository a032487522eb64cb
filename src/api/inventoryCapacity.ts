import type { Inventory } from "../importers/inventory/inventoryTypes.js";
import { createInputError, unwrapOrThrowInputError } from "../input/diagnostics/inputError.js";
import type { PresetCatalog } from "../input/presets/catalog.js";
import { type PurchaseOptions, parsePurchaseOptions } from "../jobs/requests/purchaseOptions.js";
import { selectCluster } from "../jobs/requests/selectCluster.js";
import type { RawScenarioFields } from "../planner/request/rawScenarioFields.js";
import { planInventory } from "../planner/sizing/purchase/planInventory.js";
import { warnOfDoubts } from "../planner/sizing/purchase/unusedPurchaseInputs.js";
import { describeInventory, listInventoryWarnings } from "../report/plan/inventoryText.js";
import type { InventoryCapacityResult } from "../results/inventoryCapacityResultSchema.js";
import { getCliFlagForField } from "../scenario/cliFlagForField.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";

/** The options of `capacity` for an inventory. */
export interface InventoryCapacityOptions extends PurchaseOptions {
  /** The one cluster to size. Default: all. */
  readonly cluster?: string | undefined;
}

/**
 * Plans the capacity of an inventory. `document` is the scenario of the hosts that it recommends, if it does.
 * @throws InputError
 */
export function planInventoryPurchase(
  inventory: Inventory,
  options: InventoryCapacityOptions,
  overrides: ScenarioOverrides,
  catalog: PresetCatalog,
): { readonly result: InventoryCapacityResult; readonly document?: RawScenarioFields | undefined } {
  const unjudged = Object.keys(overrides).find((path) =>
    /^(objectives\.(?!availability$)|service\.|needs\.)/.test(path),
  );
  if (unjudged) {
    const message = "does not apply to an inventory, which is sized by --availability and --downtime-cost; remove it";
    throw createInputError(getCliFlagForField(unjudged) ?? unjudged, message);
  }
  const request = parsePurchaseOptions(options);
  const clusters = options.cluster === undefined ? inventory.clusters : [selectCluster(inventory, options.cluster)];
  const plan = unwrapOrThrowInputError(planInventory({ ...inventory, clusters }, request, { catalog, overrides }));
  const doubts = [...listInventoryWarnings(inventory), ...request.models.flatMap(({ warnings = [] }) => warnings)];
  const result = {
    ...plan.result,
    read: describeInventory(inventory, clusters),
    warnings: [...warnOfDoubts(doubts), ...(plan.result.warnings ?? [])],
  };
  return { ...plan, result };
}
