import type { Inventory, InventoryCluster } from "../../importers/inventory/inventoryTypes.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";

/**
 * Finds the cluster that `--cluster` names.
 * @throws InputError
 */
export function selectCluster({ clusters }: Inventory, name: string): InventoryCluster {
  const found =
    clusters.find((one) => one.name === name) ?? clusters.find((one) => one.name.toLowerCase() === name.toLowerCase());
  if (found) return found;
  const names = clusters.map((one) => one.name);
  throw createInputError(
    "--cluster",
    `no cluster is named ${quoteValueForMessage(name)}; the file has ${names.slice(0, 20).join(", ")}${names[20] ? " and more" : ""}`,
    findClosestMatch(name, names) ?? names[0],
  );
}
