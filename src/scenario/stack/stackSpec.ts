import type { RawFailureDomain } from "../../cluster/failureDomains/sitesSection.js";
import type { ServiceDependency } from "../../cluster/stack/serviceDependencies.js";
import { buildLifetimeDistribution } from "../../input/distributions/buildFromNotation.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { createPresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import type { Scenario, ServiceStackSpec, StackServiceSpec } from "../resolvedScenarioTypes.js";
import type { RawScenario } from "../schema.js";
import type { RawServiceDependency, RawServiceStack, RawStackService } from "./stackSchema.js";

/** Cluster keys that can be given next to `stack:`, as defaults for every cluster in it. */
export const STACK_WIDE_CLUSTER_DEFAULT_KEYS = [
  "node",
  "detection",
  "takeover",
  "coverage",
  "manualRecovery",
  "takeoverFailed",
  "repair",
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

/** Returns the standalone raw scenario for one cluster of a stack. */
export function extractServiceScenario(raw: RawScenario, name: string, service: RawStackService): RawScenario {
  const { availability, outage, dependsOn, in: placement, ...cluster } = service;
  const sites = placement && {
    ...countPlacedNodes(placement),
    sites: placeNodesInSites(raw.stack?.sites ?? [], placement, cluster.nodes ?? 0),
  };
  const shared = [...STACK_WIDE_CLUSTER_DEFAULT_KEYS, ...SHARED_RUN_KEYS].filter(
    (key) => !(key === "node" && cluster.nodeClasses),
  );
  const common = Object.fromEntries(shared.flatMap((key) => (key in raw ? [[key, raw[key]]] : [])));
  // The environment applies once to the stack, not to each service.
  const isRented = raw.environment === "cloud" && (cluster.repairContract ?? raw.repairContract) === undefined;
  return { title: name, environment: "none", ...(isRented && { prices: "cloud" }), ...common, ...sites, ...cluster };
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
 */
function placeNodesInSites(
  sites: readonly RawFailureDomain[],
  placement: NonNullable<RawStackService["in"]>,
  nodes: number,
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
        return order >= 0 && counts[order]! > 0 ? [{ order, domain: { ...domain, nodes: counts[order]! } }] : [];
      })
      .sort((a, b) => a.order - b.order);
  return prune(sites).map(getDomain);
}

interface OrderedDomain {
  readonly order: number;
  readonly domain: RawFailureDomain;
}

const getDomain = ({ domain }: OrderedDomain): RawFailureDomain => domain;

/** Checks whether a service of a stack describes a cluster of its own. */
export const serviceDefinesCluster = ({
  availability,
  outage,
  dependsOn,
  in: _,
  ...cluster
}: RawStackService): boolean => Object.keys(cluster).length > 0;

/** Returns the service names in a dependency, and how many of them must be up. */
export function getDependencyNamesAndQuorum(dependency: RawServiceDependency): {
  names: readonly string[];
  need: number;
} {
  if (typeof dependency === "string") return { names: [dependency], need: 1 };
  const { name, anyOf, need = 1 } = dependency;
  return { names: anyOf ?? [name ?? ""], need };
}

/** Lists the services that users see: those in `usersSee`, or else those that no other service depends on. */
export function listUserFacingServices({ services, usersSee }: RawServiceStack): readonly string[] {
  if (usersSee !== undefined) return [usersSee].flat();
  const needed = new Set(
    Object.values(services).flatMap(({ dependsOn = [] }) =>
      dependsOn.flatMap((dependency) => getDependencyNamesAndQuorum(dependency).names),
    ),
  );
  return Object.keys(services).filter((name) => !needed.has(name));
}

/** Resolves the stack of a validated scenario, filling in defaults. */
export function resolveServiceStackSpec(
  raw: RawScenario,
  stack: RawServiceStack,
  catalog: PresetCatalog,
  buildScenario: (service: RawScenario) => Scenario,
): ServiceStackSpec {
  const defaults = createPresetDefaultsTracker(catalog);
  const indexes = new Map(Object.keys(stack.services).map((name, number) => [name, number]));
  const toIndexed = (dependency: RawServiceDependency): ServiceDependency => {
    const { names, need } = getDependencyNamesAndQuorum(dependency);
    const { hard = true, takesDown = 0 } = typeof dependency === "string" ? {} : dependency;
    return { of: names.map((name) => indexes.get(name)!), need, hard, takesDown };
  };
  const resolveOwn = (name: string, service: RawStackService): StackServiceSpec["own"] => {
    if (serviceDefinesCluster(service)) {
      const scenario = buildScenario(extractServiceScenario(raw, name, service));
      return { kind: "cluster", scenario, sharesSites: service.in !== undefined };
    }
    if (service.availability === undefined) return null;
    const outage = buildLifetimeDistribution(service.outage ?? defaults.life(`${name}.outage`, "external.outage"));
    return { kind: "external", unavailability: 1 - service.availability, outage };
  };
  const members = Object.entries(stack.services).map(([name, service]) => ({ name, own: resolveOwn(name, service) }));
  return {
    members,
    services: Object.values(stack.services).map(({ dependsOn = [] }) => dependsOn.map(toIndexed)),
    seen: listUserFacingServices(stack).map((name) => indexes.get(name)!),
    assumptions: defaults.assumptions,
  };
}
