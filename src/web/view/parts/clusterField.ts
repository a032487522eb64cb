import type { Inventory } from "../../../importers/inventory/inventoryTypes.js";
import type { Field } from "../../forms/field.js";
import { shownForm } from "../../state/formEdits.js";

/** Returns the list of an inventory's clusters, if there is a choice. */
export function listClusterField(inventory: Inventory | undefined): Field[] {
  const options = inventory?.clusters.map(({ name }) => [name, name] as const) ?? [];
  const isNeeded = options.length > 1 || Boolean(shownForm.value.cluster);
  return isNeeded ? [{ name: "cluster", label: "Cluster", options: [["", "All"], ...options] }] : [];
}
