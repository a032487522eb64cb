import { flattenFailureDomains, type RawFailureDomain } from "../../cluster/failureDomains/sitesSection.js";
import type { FieldPathSegment, ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { withSuggestions } from "../../input/diagnostics/suggestNames.js";
import { checkInstanceSize } from "../prices/instanceSizes.js";
import type { RawScenario } from "../schema.js";
import { checkPlacement } from "../stack/placementChecks.js";
import { type RawStackService, SERVICE_ROLE_KEYS } from "../stack/stackSchema.js";
import { DATA_THREAT_ALTERNATIVE, isDataThreat } from "../stack/storedData.js";
import { listInnermostDomains } from "./defaultZones.js";
import {
  getManagedScope,
  isManagedStore,
  listManagedAlternatives,
  MANAGED_PRODUCTS,
  type ManagedProduct,
  suggestManagedServices,
} from "./managedServices.js";

type Path = readonly FieldPathSegment[];

/** The keys that any managed service can have. */
const MANAGED_KEYS: readonly string[] = [
  ...SERVICE_ROLE_KEYS,
  ...["managed", "availability", "outage", "price", "staffHours", "in"],
];

/** Finds the errors in a service with `managed`, after `withCloudDefaults`. */
export function checkManagedService(path: Path, service: RawStackService, raw: RawScenario): ValidationFinding[] {
  const name = service.managed!;
  const product = MANAGED_PRODUCTS.get(name);
  if (!product) {
    const message = `unknown managed service ${quoteValueForMessage(name)} (hasim models managed lists all ${MANAGED_PRODUCTS.size})`;
    const names = suggestManagedServices(name);
    const otherwise = names.length > 0 ? "" : "; describe any other by its availability, such as availability: 99.9%";
    return [{ path: [...path, "managed"], ...withSuggestions(message + otherwise, names) }];
  }
  if (raw.needs?.constraints?.cloud === false)
    return [{ path: [...path, "managed"], message: "requires a cloud, but needs.constraints.cloud is false" }];
  if (service.availability === 0) return [{ path: [...path, "availability"], message: "must be greater than 0%" }];
  const keys = Object.entries(service).flatMap(([key, value]): ValidationFinding[] => {
    const message = value === undefined ? undefined : explainUselessKey(key, name, product, service);
    return message === undefined ? [] : [{ path: [...path, key], message, at: "key" }];
  });
  if (keys.length > 0) return keys;
  const sites = raw.stack?.sites ?? [];
  const misplaced = checkPlacement(path, service, sites);
  return [
    ...checkInstanceSize([...path, "size"], service.size, raw.prices),
    ...(misplaced.length > 0 ? misplaced : checkScope(path, service, product, sites)),
  ];
}

/** Says why a key has no effect on a managed service. Returns undefined if it has one. */
function explainUselessKey(
  key: string,
  name: string,
  product: ManagedProduct,
  { nodes = 1, availability }: RawStackService,
): string | undefined {
  const { instances, scope } = product;
  if (key === "in" && scope === "global") return `does not apply to ${name}, which is global; remove this key`;
  if (MANAGED_KEYS.includes(key)) return undefined;
  if (key === "backup")
    return isManagedStore(product)
      ? undefined
      : `does not apply to ${name}, which is not a data store; remove this key`;
  if (isDataThreat(key) && isManagedStore(product))
    return `does not apply to a managed service; ${DATA_THREAT_ALTERNATIVE}`;
  if (key === "size" || key === "nodes") {
    if (!instances)
      return `does not apply to ${name}, which is charged by use; give its price instead, such as price: $2k/y`;
    if (key === "size" || scope !== "zonal" || nodes <= instances.count) return undefined;
    return `adds no redundancy to ${name}, which runs in one zone; use ${listManagedAlternatives(name).join(" or ")}`;
  }
  if (key === "node")
    return "does not apply to a managed service, and neither does mtbf; to describe its outages, use availability and outage";
  if (key !== "failover")
    return "describes a cluster that you run yourself, and does not apply to a managed service; remove this key, or replace managed with an architecture";
  if (scope === "multi-zone" || (scope === "zonal" && availability === undefined)) return undefined;
  return `has no effect on ${name}${scope === "zonal" ? " with a given availability" : ""}; to describe its outages, use availability and outage`;
}

/** Checks that the sites of a service suit its scope. */
function checkScope(
  path: Path,
  service: RawStackService,
  product: ManagedProduct,
  sites: readonly RawFailureDomain[],
): ValidationFinding[] {
  const scope = getManagedScope(product, service.nodes);
  if (scope === "global" || sites.length === 0) return [];
  const domains = flattenFailureDomains(sites).map(({ domain }) => domain);
  const reject = (message: string, example?: string): ValidationFinding[] => [
    { path: [...path, "in"], message, example, dependsOn: ["stack.sites"] },
  ];
  const name = service.managed!;
  const regions = domains.filter(({ kind }) => kind === "region");
  if (service.in === undefined) {
    const choices = regions.length > 1 ? regions : domains.filter(({ kind }) => kind === "zone");
    if (choices.length === 0)
      return reject(
        `is missing, and stack.sites has no region for ${name} to run in; add {name: cloud, kind: region} to it, or name a site`,
      );
    const names = scope === "zonal" ? listInnermostDomains(choices) : choices.map((domain) => domain.name);
    return reject(`is missing; say where ${name} runs (${names.join(", ")})`, `in: [${names[0]}]`);
  }
  const named = domains.filter((domain) => (service.in as readonly string[]).includes(domain.name));
  const contains = (outer: RawFailureDomain, inner: RawFailureDomain) =>
    flattenFailureDomains([outer]).some(({ domain }) => domain === inner);
  const isInSeveral = regions.filter((region) => named.some((domain) => contains(region, domain))).length > 1;
  if (isInSeveral && !MANAGED_PRODUCTS.get(name)!.canSpanRegions)
    return reject(
      `names several regions, but ${name} runs in one; add a service for each region, and depend on them with anyOf`,
    );
  const innermost = listInnermostDomains(named);
  if (scope === "zonal")
    return innermost.length === 1 ? [] : reject(`must be one zone, because ${name} is zonal`, `in: [${innermost[0]}]`);
  const [first] = named as [RawFailureDomain];
  // Containers can be confined to one zone, by giving them only its subnets.
  if (product.instances?.isRescheduled) return [];
  const hasDefaultZones = first.kind === "region" && !first.inside;
  const siblings = domains.find(({ inside }) => inside?.includes(first))?.inside ?? sites;
  const hasStandbyZone = first.kind === "zone" && siblings.filter(({ kind }) => kind === "zone").length > 1;
  if (named.length > 1 || hasDefaultZones || (first.inside?.length ?? 0) > 1) return [];
  if (scope === "regional")
    return hasStandbyZone
      ? reject(`is one zone, but ${name} runs in all zones of a region; name the region, or remove this key`)
      : [];
  return hasStandbyZone
    ? []
    : reject(`has only one zone, but ${name} needs two; add a zone to stack.sites, or name a region`);
}
