import { groupBy } from "../../kernel/collections.js";
import { MANAGED_PRODUCTS } from "../../scenario/managed/managedServices.js";
import type { ImportedService } from "../model/importedService.js";

/** Returns a key that is equal for services that one incident of a multi-tenant product takes down together. */
function findPlatformKey({ fields, domains = [] }: ImportedService): string | undefined {
  const name = String(fields.managed?.value);
  const scope = MANAGED_PRODUCTS.get(name)?.scope;
  const region = domains[0]?.kind === "region" ? domains[0].name : domains[0]?.region;
  return scope === "global" ? name : scope === "regional" && region ? `${name} ${region}` : undefined;
}

/**
 * Adds a service for each product that several managed services use in one region, and makes them depend on it. An
 * incident of Lambda then counts once, and not once for each function.
 */
export function addSharedPlatforms(services: readonly ImportedService[]): readonly ImportedService[] {
  const names = new Set(services.map(({ name }) => name));
  const platforms = new Map<ImportedService, ImportedService>();
  for (const [key, tenants] of groupBy(services, findPlatformKey)) {
    if (key === undefined || tenants.length < 2) continue;
    const managed = String(tenants[0].fields.managed!.value);
    const { title, kind, instances } = MANAGED_PRODUCTS.get(managed)!;
    const region = key.slice(managed.length + 1);
    const name = region ? `${title} in ${region}` : `${title} platform`;
    const origin = `its incidents affect ${tenants.length} services at once`;
    // The price for light use covers all functions, tables or queues together.
    const isPricedOnce = !instances && !/balancer|gateway|CDN/.test(kind);
    const platform: ImportedService = {
      name,
      at: tenants[0].at,
      summary: title,
      fields: { managed: { value: managed, origin }, price: isPricedOnce ? undefined : FREE },
      domains: region ? [{ name: region, kind: "region", nodes: 1 }] : [],
    };
    for (const tenant of names.has(name) ? [] : tenants) platforms.set(tenant, platform);
  }
  const linked = services.map((service) => {
    const platform = platforms.get(service);
    if (!platform) return service;
    const edge = { name: platform.name, at: service.at, basis: { kind: "runsOn" }, origin: platform.summary } as const;
    const fields = platform.fields.price ? service.fields : { ...service.fields, price: FREE };
    return { ...service, fields, dependsOn: [...(service.dependsOn ?? []), edge] };
  });
  return [...linked, ...new Set(platforms.values())];
}

const FREE = { value: "$0/y", origin: "charged elsewhere in this stack" };
