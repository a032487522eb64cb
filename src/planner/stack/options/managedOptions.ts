import { listManagedAlternatives, MANAGED_PRODUCTS } from "../../../scenario/managed/managedServices.js";
import type { ServiceFields } from "../../../scenario/scenarioFields.js";
import type { ServiceOption } from "./serviceOption.js";

/**
 * Lists the provider's other products of the same kind and size, for a managed service. There are none if the scenario
 * states its availability or price, because those would not be known for another product.
 */
export function listManagedOptions(entry: ServiceFields): ServiceOption[] {
  if ((entry.availability ?? entry.price) !== undefined) return [];
  // What the scenario says about this product's instances and outages does not carry over either.
  const dropped = (["nodes", "failover", "outage"] satisfies (keyof ServiceFields)[])
    .filter((key) => key in entry)
    .map((key) => [key, undefined]);
  return listManagedAlternatives(String(entry.managed)).map((managed) => ({
    label: `move to ${MANAGED_PRODUCTS.get(managed)!.title}`,
    fields: { managed, ...Object.fromEntries(dropped) },
  }));
}
