import type { LocatedConfigEntry } from "../../../input/configFiles/configFileText.js";
import { groupBy } from "../../../kernel/collections.js";
import { findAddressesInEnvironment } from "../../catalog/addresses.js";
import { isFeatureDisabled } from "../../catalog/disabledFeatures.js";
import { canStart, listVariables } from "./containers.js";
import type { ComposeApplication } from "./loadApplication.js";

/** Lists the services that merged files wait for, call or ask for a route, but do not define. */
function listMissingServices(applications: readonly ComposeApplication[]): string[] {
  const definitions = applications.flatMap((application) =>
    application.services.map((service) => ({ service, variables: listVariables(service, application) })),
  );
  const byName = groupBy(definitions, ({ service }) => service.key);
  return [...byName.values()]
    .filter((parts) => !parts.some(({ service }) => service.get("profiles").exists))
    .flatMap((parts) => {
      const environment = new Map<string, LocatedConfigEntry>(parts.flatMap(({ variables }) => [...variables]));
      return [
        ...[...environment.values()]
          .filter(({ key }) => !isFeatureDisabled(key, environment))
          .flatMap((entry) => findAddressesInEnvironment(entry, environment).flatMap(({ host }) => host ?? [])),
        ...parts.flatMap(({ service }) => [
          ...service.get("depends_on").entries.map(({ key }) => key),
          ...(service.get("labels", "traefik.enable").text === "true" ? ["traefik"] : []),
        ]),
      ];
    })
    .filter((name) => !byName.get(name)?.some(({ service }) => canStart(service)));
}

/**
 * Adds to the files of a project the add-ons that define a service that it needs. Of several that define the same
 * service, that is the first.
 */
export function includeNeededAddOns(
  merged: readonly string[],
  addOns: readonly string[],
  applications: ReadonlyMap<string, ComposeApplication | undefined>,
): readonly string[] {
  const remaining = addOns.filter((path) => !merged.includes(path));
  const missing = remaining[0] ? listMissingServices(merged.flatMap((path) => applications.get(path) ?? [])) : [];
  const needed = remaining.find((path) =>
    applications.get(path)?.services.some((service) => canStart(service) && missing.includes(service.key)),
  );
  return needed ? includeNeededAddOns([merged[0]!, needed, ...merged.slice(1)], remaining, applications) : merged;
}
