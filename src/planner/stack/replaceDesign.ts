import { type FailureDomainFields, flattenFailureDomains } from "../../cluster/failureDomains/sitesSection.js";
import { omitUndefined, unique } from "../../kernel/collections.js";
import { listInnermostDomains } from "../../scenario/managed/defaultZones.js";
import { MANAGED_PRODUCTS } from "../../scenario/managed/managedServices.js";
import { expandNodeShorthand } from "../../scenario/nodeShorthand.js";
import type { ServiceFields } from "../../scenario/scenarioFields.js";
import { isMapping } from "../../scenario/scenarioFields.js";
import { expandSparesShorthand } from "../../scenario/sparesShorthand.js";
import { SERVICE_ROLE_KEYS } from "../../scenario/stack/stackSchema.js";

/** Expands the shorthand keys of a service, as the scenario parser does for those under `stack.services`. */
export const expandServiceShorthand = (fields: ServiceFields): ServiceFields =>
  expandSparesShorthand(expandNodeShorthand(fields).data).data as ServiceFields;

/** Lists the sites in a service's `in`, whether or not it gives their node counts; undefined if it has none. */
export const listSiteNames = (placement: ServiceFields["in"]): readonly string[] | undefined =>
  isMapping(placement) ? Object.keys(placement) : placement;

/**
 * Returns a service with a new design. It keeps its role, and its instance size and location unless the design gives its
 * own. Otherwise a new design would seem better only because it is smaller, or escapes the outages of its site.
 */
export function replaceDesign(
  old: ServiceFields,
  design: ServiceFields,
  sites: readonly FailureDomainFields[],
): ServiceFields {
  const isPlaced = "sites" in design || "pool" in design;
  const kept = omitUndefined<ServiceFields>({
    ...Object.fromEntries(SERVICE_ROLE_KEYS.map((key) => [key, old[key]])),
    size: runsOnInstances(design) ? old.size : undefined,
    in: isPlaced ? undefined : inheritSites(old, design, sites),
  });
  const fields = expandServiceShorthand(design);
  return { ...fields, ...kept, ...fields };
}

function runsOnInstances(design: ServiceFields): boolean {
  if ("managed" in design) return MANAGED_PRODUCTS.get(String(design.managed))?.instances !== undefined;
  return !("availability" in design || "pool" in design);
}

function inheritSites(
  old: ServiceFields,
  design: ServiceFields,
  sites: readonly FailureDomainFields[],
): readonly string[] | undefined {
  const names = listSiteNames(old.in);
  // A third-party service that replaces a cluster is run elsewhere.
  if (!names || ("availability" in design && !("managed" in design))) return "availability" in old ? names : undefined;
  const domains = flattenFailureDomains(sites).map(({ domain }) => domain);
  const hosts = domains.filter(({ name }) => names.includes(name));
  if (!("managed" in design))
    return listInnermostDomains(hosts).slice(0, Number(design.nodes ?? Number.POSITIVE_INFINITY));
  const { scope } = MANAGED_PRODUCTS.get(String(design.managed)) ?? {};
  const innermost = listInnermostDomains(hosts);
  if (scope === "zonal") return innermost.slice(0, 1);
  const regions = domains.filter(
    (domain) => domain.kind === "region" && listInnermostDomains([domain]).some((name) => innermost.includes(name)),
  );
  return scope === "global" || regions.length === 0 ? undefined : unique(regions.map(({ name }) => name));
}
