import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { isMultiSiteArchitecture } from "../../cluster/architectureTraits.js";
import { flattenFailureDomains, type RawFailureDomain } from "../../cluster/failureDomains/sitesSection.js";
import { getPriceListName } from "../prices/priceLists.js";
import type { RawScenario } from "../schema.js";
import { countTotalNodes } from "../semanticChecks.js";
import type { RawServiceStack, RawStackService } from "../stack/stackSchema.js";
import { serviceDefinesCluster } from "../stack/stackSpec.js";
import { DEFAULT_REGION, listInnermostDomains } from "./defaultZones.js";
import { getManagedScope, MANAGED_PRODUCTS } from "./managedServices.js";

/**
 * Where a stack with managed services runs. It follows from the scenario as written, upgrades included, and holds for
 * every variation of its stack. A plan therefore exposes managed and self-run designs to the same zones and regions.
 */
export interface CloudHosting {
  /** True if the stack's own clusters run in that cloud too, and false if they run on premises. */
  readonly hasClusters: boolean;
  /** The only region, or else the zones, of the scenario. Empty if there are several regions, or neither. */
  readonly home: readonly RawFailureDomain[];
}

const needsRegion = ({ managed = "" }: RawStackService): boolean =>
  (MANAGED_PRODUCTS.get(managed)?.scope ?? "global") !== "global";

/** Returns undefined unless the stack or one of its upgrades has a managed service that runs in a region. */
export function findCloudHosting(raw: RawScenario): CloudHosting | undefined {
  const { stack, needs } = raw;
  if (!stack) return undefined;
  const upgrades = (needs?.upgrades ?? []).flatMap(({ change, replace, add }) => [change, replace, add]);
  if (![stack.services, ...upgrades].some((services = {}) => Object.values(services).some(needsRegion)))
    return undefined;
  const domains = flattenFailureDomains(stack.sites ?? [DEFAULT_REGION]).map(({ domain }) => domain);
  const [regions, zones] = ["region", "zone"].map((wanted) => domains.filter(({ kind }) => kind === wanted));
  return {
    hasClusters: runsClustersInCloud(raw, stack),
    home: regions!.length === 0 ? zones! : regions!.length === 1 ? regions! : [],
  };
}

/** A stack with managed services runs in the cloud altogether, unless something says that it has its own hardware. */
function runsClustersInCloud(raw: RawScenario, stack: RawServiceStack): boolean {
  if (raw.environment !== undefined && raw.environment !== "none") return raw.environment === "cloud";
  if (raw.prices !== undefined) return getPriceListName(raw.prices) === "cloud";
  const isRented = ({ repairContract = "cloud-replace" }) => repairContract === "cloud-replace";
  return (
    !stack.pools &&
    [raw, ...Object.values(stack.services)].every(isRented) &&
    (stack.sites ?? []).every(({ kind }) => kind === "region" || kind === "zone")
  );
}

/** Places the services that name no sites in the stack's home, and makes cloud prices the default for its clusters. */
export function withCloudDefaults(raw: RawScenario, hosting: CloudHosting | undefined): RawScenario {
  const { stack } = raw;
  if (!stack || !hosting) return raw;
  const isPriced = !hosting.hasClusters || raw.prices !== undefined || raw.environment === "cloud";
  return { ...raw, ...(!isPriced && { prices: "cloud" }), stack: placeAtHome(stack, hosting) };
}

function placeAtHome(stack: RawServiceStack, { home, hasClusters }: CloudHosting): RawServiceStack {
  const entries = Object.entries(stack.services);
  // Without sites, any `in` is an error, whose message must not mention a region that the user never wrote.
  const isMisplaced = !stack.sites && entries.some(([, service]) => service.in !== undefined);
  if (home.length === 0 || isMisplaced) return stack;
  const place = (service: RawStackService): RawStackService => {
    if (service.in !== undefined) return service;
    if (needsRegion(service)) return placeManaged(service, home);
    if (!hasClusters || !canSpreadOverZones(service)) return service;
    const nodes = countTotalNodes(service);
    return nodes === undefined ? service : { ...service, nodes, in: listInnermostDomains(home).slice(0, nodes) };
  };
  const services = Object.fromEntries(entries.map(([name, service]) => [name, place(service)]));
  const isHome = (name: string) => name === DEFAULT_REGION.name;
  if (!isHome(home[0]!.name) || home[0]!.inside) return { ...stack, services };
  const others = (stack.sites ?? []).filter(({ name }) => !isHome(name));
  const isUsed = Object.values(services).some((service) => Array.isArray(service.in) && service.in.some(isHome));
  const sites = isUsed ? [home[0]!, ...others] : others;
  return { ...stack, services, sites: sites.length > 0 ? sites : undefined };
}

/** Leaves a zonal service unplaced if the scenario describes several zones, because any of them could be meant. */
function placeManaged(service: RawStackService, home: readonly RawFailureDomain[]): RawStackService {
  const isZonal = getManagedScope(MANAGED_PRODUCTS.get(service.managed!)!, service.nodes) === "zonal";
  return isZonal && listInnermostDomains(home).length > 1 ? service : { ...service, in: home.map(({ name }) => name) };
}

const canSpreadOverZones = (service: RawStackService): boolean =>
  serviceDefinesCluster(service) &&
  service.pool === undefined &&
  !service.sites &&
  !service.network?.racks &&
  !isMultiSiteArchitecture(createArchitectureTraitsLookup(service.architecture).design);
