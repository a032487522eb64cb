import type { FailureDomainList } from "../../cluster/failureDomains/failureDomainSpec.js";
import { buildDistribution, buildLifetimeDistribution } from "../../input/distributions/buildFromNotation.js";
import { fractionSchema } from "../../input/document/quantityFieldSchemas.js";
import type { AssumedDefault } from "../../input/presets/assumedDefault.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { createPresetDefaultsTracker, type PresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { sumBy } from "../../kernel/collections.js";
import { mixture } from "../../kernel/distributions/composite/mixture.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { type PricedInstance, priceInstance } from "../prices/instanceSizes.js";
import { convertCurrency, type PriceListNameOrOverrides, resolvePriceList } from "../prices/priceLists.js";
import type { ExternalService, ManagedServiceFacts, Purchase } from "../resolvedScenarioTypes.js";
import type { RawServiceStack, RawStackService } from "../stack/stackSchema.js";
import {
  getManagedProvider,
  getManagedScope,
  MANAGED_PRODUCTS,
  type ManagedProduct,
  type ManagedScope,
} from "./managedServices.js";

/** A managed service, with the defaults that it relies on. */
interface ResolvedManagedService {
  readonly service: ExternalService & { readonly managed: ManagedServiceFacts };
  readonly assumptions: readonly AssumedDefault[];
}

/** One cause of outages, with its rate per second of uptime. */
interface OutageCause {
  readonly rate: number;
  readonly duration: Distribution;
}

/** The failure modes of a server that take an instance with them. Self-run clusters use the same presets. */
const HOST_FAILURE_MODES = ["hardware", "os"];

/** The name of the purchase that stands for a service's `staffHours`. */
export const STATED_STAFF_HOURS = "additional staffHour";

/**
 * Creates the resolver for the validated managed services of a scenario. Services that are described and placed alike
 * are resolved once, and share the result.
 */
export function createManagedServiceResolver(
  prices: PriceListNameOrOverrides,
  catalog: PresetCatalog,
): (raw: RawStackService, sites: FailureDomainList, stack: RawServiceStack["services"]) => ResolvedManagedService {
  const resolved = new Map<string, ResolvedManagedService>();
  return (raw, allSites, stack) => {
    const { managed, size, nodes, failover, availability, outage, staffHours } = raw;
    const product = MANAGED_PRODUCTS.get(managed!)!;
    const sites = Array.isArray(raw.in) ? findManagedSites(product, nodes, raw.in, allSites) : undefined;
    const sharesIncidents = dependsOnSameProduct(raw, stack, allSites);
    const key = JSON.stringify([
      managed,
      size,
      nodes,
      failover,
      availability,
      outage,
      staffHours,
      sites,
      sharesIncidents,
    ]);
    return getOrCompute(resolved, key, () => {
      const isInOneZone = sites?.length === 1 && allSites[sites[0]!]!.kind === "zone";
      const { service, assumptions } = resolveManagedService(raw, { isInOneZone, sharesIncidents }, prices, catalog);
      return { service: { ...service, ...(sites && { sites }) }, assumptions };
    });
  };
}

/**
 * Whether a multi-tenant service cannot work without another one of the same product and region. Their incidents are
 * then the same events, which count once, with that one.
 */
function dependsOnSameProduct(
  raw: RawStackService,
  stack: RawServiceStack["services"],
  sites: FailureDomainList,
): boolean {
  const { scope } = MANAGED_PRODUCTS.get(raw.managed!)!;
  const findRegion = ({ in: placement }: RawStackService): number => {
    const index = sites.findIndex(({ name }) => Array.isArray(placement) && name === placement[0]);
    return sites[index]?.kind === "zone" ? sites[index].within : index;
  };
  const isSameProduct = (other: RawStackService | undefined): boolean =>
    other !== undefined &&
    other.managed === raw.managed &&
    other.availability === undefined &&
    findRegion(other) === findRegion(raw);
  return (
    (scope === "regional" || scope === "global") &&
    (raw.dependsOn ?? []).some((entry) => typeof entry === "string" && isSameProduct(stack[entry]))
  );
}

/**
 * Resolves a managed service, apart from where it runs. Its unavailability excludes the outages of its zone and region, which
 * the stack's sites add once for all services.
 */
function resolveManagedService(
  raw: RawStackService,
  { isInOneZone, sharesIncidents }: { readonly isInOneZone: boolean; readonly sharesIncidents: boolean },
  prices: PriceListNameOrOverrides,
  catalog: PresetCatalog,
): ResolvedManagedService {
  const name = raw.managed!;
  const product = MANAGED_PRODUCTS.get(name)!;
  const defaults = createPresetDefaultsTracker(catalog);
  const scope = getManagedScope(product, raw.nodes);
  // A single instance of a redundant product has neither its SLA nor its failover.
  const isAsSold = scope === product.scope;
  const isRescheduled = product.instances?.isRescheduled === true;
  const slaPreset = catalog.presets.get(`managed.${name}.${isAsSold || isRescheduled ? "sla" : "singleInstanceSla"}`);
  const sla = slaPreset ? fractionSchema.parse(slaPreset.value) : null;
  // A single container has the outages of its platform, as several do, and its own restarts besides.
  const isMultiTenant = isRescheduled || scope === "regional" || scope === "global";
  const failsOver = scope === "multi-zone" || (scope === "zonal" && raw.availability === undefined);
  const failover = failsOver ? resolveFailoverTime(raw, product, isAsSold, defaults) : undefined;
  // No records of Azure's incidents were counted. An SLA of 100% is no estimate, so the others' records replace it.
  const usesSla = isMultiTenant && getManagedProvider(name) === "azure" && sla !== null && sla < 1;
  const basis = raw.availability !== undefined ? "given" : usesSla ? "sla" : "records";
  const modes = isRescheduled ? [...HOST_FAILURE_MODES, "application"] : HOST_FAILURE_MODES;
  const causes = [
    ...(basis !== "given" && failover?.mean ? [createInstanceFailureCause(modes, failover, defaults)] : []),
    ...(basis === "records" && !sharesIncidents
      ? [createIncidentCause(isMultiTenant ? "shared" : "instances", defaults)]
      : []),
  ];
  const load = sumBy(causes, ({ rate, duration }) => rate * duration.mean);
  const unavailability = {
    given: () => 1 - raw.availability!,
    sla: () =>
      (sharesIncidents ? 0 : excludeRegionOutages(1 - defaults.fraction(`managed.${name}.sla`), scope, catalog)) + load,
    records: () => load / (1 + load),
  }[basis]();
  const outage =
    raw.outage === undefined && causes.length > 0 && (basis === "records" || sharesIncidents)
      ? mixCauses(causes)
      : buildLifetimeDistribution(raw.outage ?? defaults.life("external.outage"));
  const { instances } = product;
  const instance = instances && priceInstance(raw.size ?? instances.defaultSize, instances.pricing, prices, catalog);
  const count = raw.nodes ?? instances?.count ?? 0;
  const managed: ManagedServiceFacts = {
    name,
    title: product.title,
    scope: isRescheduled && isInOneZone ? "zonal" : scope,
    basis,
    sla,
    slaSource: slaPreset?.source ?? null,
    failoverTime: failover?.mean ?? null,
    instances: count,
    size: instance?.size ?? null,
  };
  const purchases = listPurchases(raw, managed, instance, prices, catalog);
  const siteFailover = managed.scope === "multi-zone" ? failover : undefined;
  return {
    service: { kind: "external", unavailability, outage, managed, purchases, ...(siteFailover && { siteFailover }) },
    assumptions: defaults.assumptions,
  };
}

/** Returns the time to fail over. Without a standby, it is the time to replace the instance, as for a self-run one. */
function resolveFailoverTime(
  raw: RawStackService,
  { instances }: ManagedProduct,
  isAsSold: boolean,
  defaults: PresetDefaultsTracker,
): Distribution {
  if (instances?.isRescheduled) return buildDistribution(raw.failover ?? defaults.law("managed.containers.restart"));
  const preset = `managed.${raw.managed}.failover`;
  const hasStandby = isAsSold && defaults.has(preset);
  return buildDistribution(
    raw.failover ?? (hasStandby ? defaults.law(preset) : defaults.law("repair", "repair.cloud-replace.law")),
  );
}

const getFailureRate = (preset: string, defaults: PresetDefaultsTracker): number =>
  1 / buildLifetimeDistribution(defaults.life(preset)).mean;

/** Creates the cause for the failures of a service's one active instance, each of which lasts for a failover. */
const createInstanceFailureCause = (
  modes: readonly string[],
  failover: Distribution,
  defaults: PresetDefaultsTracker,
): OutageCause => ({
  rate: sumBy(modes, (mode) => getFailureRate(`failures.${mode}.life`, defaults)),
  duration: failover,
});

/** Creates the cause for the incidents that providers recorded for a group of services. */
const createIncidentCause = (group: "instances" | "shared", defaults: PresetDefaultsTracker): OutageCause => ({
  rate: getFailureRate(`managed.incidents.${group}.every`, defaults),
  duration: buildDistribution(defaults.law(`managed.incidents.${group}.outage`)),
});

const mixCauses = (causes: readonly OutageCause[]): Distribution =>
  causes.length === 1
    ? causes[0]!.duration
    : mixture({ parts: causes.map(({ rate, duration }) => ({ weight: rate, distribution: duration })) });

/** An SLA also covers outages of the region, which the stack adds itself. This removes their usual share from it. */
function excludeRegionOutages(allowed: number, scope: ManagedScope, catalog: PresetCatalog): number {
  if (scope === "global") return allowed;
  const presets = createPresetDefaultsTracker(catalog);
  const repair = buildDistribution(presets.law("site.region.repair")).mean;
  const region = repair / (repair + buildLifetimeDistribution(presets.life("site.region.life")).mean);
  return Math.max(0, (allowed - region) / (1 - region));
}

/** Lists what the provider charges for, and the staff time that the service still takes. */
function listPurchases(
  { staffHours = 0 }: RawStackService,
  { name, title, instances }: ManagedServiceFacts,
  instance: PricedInstance | undefined,
  prices: PriceListNameOrOverrides,
  catalog: PresetCatalog,
): Purchase[] {
  const buyListed = (what: string, quantity: number, id: string): Purchase[] => {
    const preset = catalog.presets.get(`managed.${id}.price`);
    return preset ? [{ name: what, quantity, price: convertCurrency(preset, prices) }] : [];
  };
  const hasStorage = MANAGED_PRODUCTS.get(name)!.instances?.hasStorage;
  const hour = resolvePriceList(catalog, prices).items.staffHour!;
  const upkeep = Number(catalog.presets.get(`managed.staffHours.${instance ? "instances" : "shared"}`)!.value);
  return [
    ...buyListed(title, 1, name),
    ...(instance ? [{ name: `${title} instance (${instance.size})`, quantity: instances, price: instance.price }] : []),
    ...(hasStorage ? buyListed("volume", instances, "storage") : []),
    { name: "staffHour", quantity: upkeep, price: hour },
    ...(staffHours > 0 ? [{ name: STATED_STAFF_HOURS, quantity: staffHours, price: hour }] : []),
  ];
}

/**
 * Returns the indices of the domains that host a managed service, the active one first. A zonal service in a region is
 * in its first zone. A multi-zone service in a region or in one zone has standbys in all other zones of that region,
 * but containers stay in the zone that is named.
 */
function findManagedSites(
  product: ManagedProduct,
  nodes: number | undefined,
  names: readonly string[],
  sites: FailureDomainList,
): number[] {
  const scope = getManagedScope(product, nodes);
  const named = names.map((name) => sites.findIndex((site) => site.name === name));
  const [first] = named as [number];
  if (scope === "regional" || named.length > 1) return named;
  const listInside = (outer: number) => sites.flatMap(({ within }, index) => (within === outer ? [index] : []));
  const inside = listInside(first);
  if (scope === "zonal") return [inside[0] ?? first];
  if (sites[first]!.kind !== "zone") return inside.length > 0 ? inside : named;
  if (product.instances?.isRescheduled) return named;
  const siblings = listInside(sites[first]!.within).filter((index) => sites[index]!.kind === "zone");
  return [first, ...siblings.filter((index) => index !== first)];
}
