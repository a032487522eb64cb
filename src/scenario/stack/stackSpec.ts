import { withDeployRate } from "../../cluster/disruption/disruptionsSection.js";
import type { RawFailureDomain } from "../../cluster/failureDomains/sitesSection.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { omitUndefined, unique } from "../../kernel/collections.js";
import { inheritDataCosts } from "../prices/dataCosts.js";
import type { RawScenario } from "../schema.js";
import { POOL_WORKLOAD_KEYS } from "./poolSchema.js";
import {
  type RawServiceDependency,
  type RawServiceStack,
  type RawStackService,
  SERVICE_ROLE_KEYS,
} from "./stackSchema.js";

/** Cluster keys that can be given next to `stack:`, as defaults for every cluster in it. */
export const STACK_WIDE_CLUSTER_DEFAULT_KEYS = [
  "node",
  "detection",
  "failover",
  "restartTime",
  "startTime",
  "coverage",
  "manualRecovery",
  "takeoverFailed",
  "mttr",
  "repairContract",
  "crews",
  "survivorsFailWhileDown",
  "standby",
  "commonCause",
  "backup",
  "operator",
  "disruptions",
] as const satisfies readonly (keyof RawScenario)[];

/** Keys that describe the run and apply to every service. */
const SHARED_RUN_KEYS = ["horizon", "warmup", "seed", "prices"] as const satisfies readonly (keyof RawScenario)[];

/** The keys of `needs.data` that a stack takes beside a `link`. They describe that link, which all services share. */
export const SHARED_LINK_KEYS: readonly string[] = ["link", "reduction", "writeRate", "writePeak"];

/** The keys of a service that do not describe a cluster. */
const NON_CLUSTER_KEYS = [
  ...SERVICE_ROLE_KEYS,
  ...POOL_WORKLOAD_KEYS,
  "managed",
  "availability",
  "outage",
  "isStorage",
  "price",
  "in",
] as const;

type ClusterFields = Omit<RawStackService, (typeof NON_CLUSTER_KEYS)[number]>;

const pickClusterFields = (service: object): ClusterFields =>
  Object.fromEntries(Object.entries(service).filter(([key]) => !(NON_CLUSTER_KEYS as readonly string[]).includes(key)));

/** Lists the top-level defaults that every cluster and pool of a stack replaces with its own value. */
export function listOverriddenDefaults(raw: RawScenario, { services, pools = {}, sites }: RawServiceStack): string[] {
  const heirs: object[] = [...Object.values(services).filter(serviceDefinesCluster), ...Object.values(pools)];
  // Managed services, workloads on pools and sites inherit these too.
  const shared = ["backup", "disruptions", ...(sites ? ["mttr", "repairContract"] : [])];
  return STACK_WIDE_CLUSTER_DEFAULT_KEYS.filter(
    (key) => key in raw && !shared.includes(key) && heirs.every((heir) => key in heir),
  );
}

/** Returns the standalone raw scenario for one cluster of a stack. */
export function extractServiceScenario(raw: RawScenario, name: string, service: RawStackService): RawScenario {
  const { in: placement } = service;
  const cluster = pickClusterFields(service);
  const sites = placement && {
    ...countPlacedNodes(placement),
    sites: placeNodesInSites(
      raw.stack?.sites ?? [],
      placement,
      cluster.nodes ?? 0,
      listPlacesOfVotesAndStorage(service),
    ),
  };
  const shared = [...STACK_WIDE_CLUSTER_DEFAULT_KEYS, ...SHARED_RUN_KEYS].filter(
    (key) => !(key === "node" && cluster.nodeClasses),
  );
  const common = Object.fromEntries(shared.flatMap((key) => (key in raw ? [[key, raw[key]]] : [])));
  const { disruptions = raw.disruptions } = cluster;
  // The environment applies once to the stack, not to each service.
  const isRented = raw.environment === "cloud" && (cluster.repairContract ?? raw.repairContract) === undefined;
  const needs = omitUndefined({
    data: raw.needs?.data,
    constraints: raw.needs?.constraints?.cloud === false ? { cloud: false } : undefined,
    safeguards: raw.safeguards ? raw.needs?.safeguards : undefined,
  });
  return {
    title: name,
    environment: "none",
    ...(isRented && { prices: "cloud" }),
    ...common,
    ...inheritDataCosts(raw, cluster),
    ...(raw.safeguards && { safeguards: true }),
    ...(Object.keys(needs).length > 0 && { needs }),
    ...sites,
    ...cluster,
    ...(disruptions && { disruptions: withDeployRate(disruptions, raw.changes) }),
  };
}

/**
 * Returns a service's total node count if `in` gives counts per site. If `in` is a list of names, the service specifies
 * `nodes` itself.
 */
const countPlacedNodes = (placement: NonNullable<RawStackService["in"]>): { nodes?: number } =>
  Array.isArray(placement) ? {} : { nodes: Object.values(placement).reduce((sum, count) => sum + count, 0) };

/**
 * Returns the stack's failure domains that hold a service, with its node count in each: as given, or spread evenly with
 * the remainder in the first ones. Enclosing domains are kept, in the order in which the service names their contents.
 * @param others the places of its votes and its storage, which are kept even without nodes.
 */
function placeNodesInSites(
  sites: readonly RawFailureDomain[],
  placement: NonNullable<RawStackService["in"]>,
  nodes: number,
  others: readonly string[],
): RawFailureDomain[] {
  const names = Array.isArray(placement) ? placement : Object.keys(placement);
  const counts = names.map((name, i) => {
    if (!Array.isArray(placement)) return placement[name]!;
    return Math.floor(nodes / names.length) + (i < nodes % names.length ? 1 : 0);
  });
  const prune = (domains: readonly RawFailureDomain[]): OrderedDomain[] =>
    domains
      .flatMap((domain): OrderedDomain[] => {
        const inner = prune(domain.inside ?? []);
        if (inner.length > 0) return [{ order: inner[0]!.order, domain: { ...domain, inside: inner.map(getDomain) } }];
        const order = names.indexOf(domain.name);
        if (order >= 0 && counts[order]! > 0) return [{ order, domain: { ...domain, nodes: counts[order]! } }];
        return others.includes(domain.name)
          ? [{ order: names.length, domain: { ...domain, inside: undefined, nodes: 0 } }]
          : [];
      })
      .sort((a, b) => a.order - b.order);
  return prune(sites).map(getDomain);
}

/** Lists the places that a service names for its coordinators, its witness and its storage. */
export function listPlacesOfVotesAndStorage({ platform, quorum, storage }: RawStackService): string[] {
  const voters = typeof quorum === "object" ? [quorum.witness, quorum.device] : [];
  return flattenAndDropFalsy<string>(
    platform?.coordinatorsIn,
    storage?.in,
    ...voters.map((voter) => typeof voter === "object" && voter.in),
  );
}

interface OrderedDomain {
  readonly order: number;
  readonly domain: RawFailureDomain;
}

const getDomain = ({ domain }: OrderedDomain): RawFailureDomain => domain;

/** Checks whether a service is replicas that a pool restarts, rather than a cluster that only takes room on it. */
export const isPoolWorkload = ({ pool, architecture }: Pick<RawStackService, "pool" | "architecture">): boolean =>
  pool !== undefined && architecture === undefined;

/** Checks whether a service of a stack describes a cluster of its own. */
export const serviceDefinesCluster = (service: Pick<RawStackService, "managed" | "pool" | "architecture">): boolean =>
  service.managed === undefined && !isPoolWorkload(service) && Object.keys(pickClusterFields(service)).length > 0;

/** Lists the service names in a dependency. */
export const listDependencyNames = (
  dependency: string | Pick<Exclude<RawServiceDependency, string>, "name" | "anyOf">,
): readonly string[] => (typeof dependency === "string" ? [dependency] : (dependency.anyOf ?? [dependency.name ?? ""]));

/** Lists the services that users see: those in `usersSee`, or else those that no other service depends on. */
export function listUserFacingServices({ services, usersSee }: RawServiceStack): readonly string[] {
  if (usersSee !== undefined) return [usersSee].flat();
  const needed = new Set(
    Object.values(services).flatMap(({ dependsOn = [] }) => dependsOn.flatMap(listDependencyNames)),
  );
  return Object.keys(services).filter((name) => !needed.has(name));
}

/** Returns the user-facing services and all whose outage can take one of them down. */
export function findNeededServices(stack: RawServiceStack): Set<string> {
  const needed = new Set(listUserFacingServices(stack));
  for (const name of needed)
    for (const entry of stack.services[name]?.dependsOn ?? [])
      if (typeof entry === "string" || entry.hard !== false || entry.takesDown)
        for (const other of listDependencyNames(entry)) needed.add(other);
  return needed;
}

/** Returns the services whose outage is enough to take a user-facing one down, whatever alternatives there are. */
export function findIndispensableServices(stack: RawServiceStack): Set<string> {
  const found = new Map<string, string[]>();
  const listFor = (name: string): string[] => {
    if (found.has(name)) return found.get(name)!;
    found.set(name, [name]);
    const below = (stack.services[name]?.dependsOn ?? []).flatMap((entry) => {
      if (typeof entry === "string") return listFor(entry);
      if (entry.hard === false) return [];
      const alternatives = listDependencyNames(entry).map(listFor);
      const spare = entry.anyOf ? alternatives.length - (entry.need ?? 1) : 0;
      return alternatives.flat().filter((one) => alternatives.filter((list) => list.includes(one)).length > spare);
    });
    found.set(name, unique([name, ...below]));
    return found.get(name)!;
  };
  return new Set(listUserFacingServices(stack).flatMap(listFor));
}
