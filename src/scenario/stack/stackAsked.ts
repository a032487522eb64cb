import type { WrittenDomain } from "../../cluster/site/sitesSection.js";
import type { Dependency } from "../../cluster/stack/dependencies.js";
import { lifeOf } from "../../input/distributions/law.js";
import { defaultsFrom } from "../../input/presets/defaults.js";
import type { Catalogue } from "../../input/presets/presets.js";
import type { Member, Scenario, StackSpec } from "../scenario.js";
import type { Written } from "../schema.js";
import type { WrittenDependency, WrittenService, WrittenStack } from "./stackSchema.js";

/** Cluster keys that can be given next to `stack:`, as defaults for every cluster in it. */
export const COMMON = [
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
] as const satisfies readonly (keyof Written)[];

/** Keys that describe the run and apply to every service. */
const ASKED = ["horizon", "warmup", "seed", "prices"] as const satisfies readonly (keyof Written)[];

/** Returns the standalone raw scenario for one cluster of a stack. */
export function scenarioOfService(written: Written, name: string, service: WrittenService): Written {
  const { availability, outage, dependsOn, in: places, ...cluster } = service;
  const sites = places && { ...counted(places), sites: placed(written.stack?.sites ?? [], places, cluster.nodes ?? 0) };
  const shared = [...COMMON, ...ASKED].filter((key) => !(key === "node" && cluster.nodeClasses));
  const common = Object.fromEntries(shared.flatMap((key) => (key in written ? [[key, written[key]]] : [])));
  // The environment applies once to the stack, not to each service.
  const isRented = written.environment === "cloud" && (cluster.repairContract ?? written.repairContract) === undefined;
  return { title: name, environment: "none", ...(isRented && { prices: "cloud" }), ...common, ...sites, ...cluster };
}

/**
 * Returns a service's total node count if `in` gives counts per site. If `in` is a list of names, the service specifies
 * `nodes` itself.
 */
const counted = (places: NonNullable<WrittenService["in"]>): { nodes?: number } =>
  Array.isArray(places) ? {} : { nodes: Object.values(places).reduce((sum, inOne) => sum + inOne, 0) };

/**
 * Returns the stack's failure domains that hold a service, with its node count in each: as given, or spread evenly with
 * the remainder in the first ones. Enclosing domains are kept, in the order in which the service names their contents.
 */
function placed(
  sites: readonly WrittenDomain[],
  places: NonNullable<WrittenService["in"]>,
  nodes: number,
): WrittenDomain[] {
  const names = Array.isArray(places) ? places : Object.keys(places);
  const inEach = names.map((name, i) => {
    if (!Array.isArray(places)) return places[name]!;
    return Math.floor(nodes / names.length) + (i < nodes % names.length ? 1 : 0);
  });
  const kept = (domains: readonly WrittenDomain[]): Kept[] =>
    domains
      .flatMap((domain): Kept[] => {
        const inner = kept(domain.inside ?? []);
        if (inner.length > 0) return [{ order: inner[0]!.order, domain: { ...domain, inside: inner.map(only) } }];
        const order = names.indexOf(domain.name);
        return order >= 0 && inEach[order]! > 0 ? [{ order, domain: { ...domain, nodes: inEach[order]! } }] : [];
      })
      .sort((a, b) => a.order - b.order);
  return kept(sites).map(only);
}

interface Kept {
  readonly order: number;
  readonly domain: WrittenDomain;
}

const only = ({ domain }: Kept): WrittenDomain => domain;

/** Checks whether a service of a stack describes a cluster of its own. */
export const isCluster = ({ availability, outage, dependsOn, in: _, ...cluster }: WrittenService): boolean =>
  Object.keys(cluster).length > 0;

/** Returns the service names in a dependency, and how many of them must be up. */
export function namedBy(dependency: WrittenDependency): { names: readonly string[]; need: number } {
  if (typeof dependency === "string") return { names: [dependency], need: 1 };
  const { name, anyOf, need = 1 } = dependency;
  return { names: anyOf ?? [name ?? ""], need };
}

/** Lists the services that users see: those in `usersSee`, or else those that no other service depends on. */
export function seenBy({ services, usersSee }: WrittenStack): readonly string[] {
  if (usersSee !== undefined) return [usersSee].flat();
  const needed = new Set(
    Object.values(services).flatMap(({ dependsOn = [] }) => dependsOn.flatMap((one) => namedBy(one).names)),
  );
  return Object.keys(services).filter((name) => !needed.has(name));
}

/** Resolves the stack of a validated scenario, filling in defaults. */
export function stackOf(
  written: Written,
  stack: WrittenStack,
  catalogue: Catalogue,
  scenarioOf: (service: Written) => Scenario,
): StackSpec {
  const defaults = defaultsFrom(catalogue);
  const numbers = new Map(Object.keys(stack.services).map((name, number) => [name, number]));
  const numbered = (dependency: WrittenDependency): Dependency => {
    const { names: of, need } = namedBy(dependency);
    const { hard = true, takesDown = 0 } = typeof dependency === "string" ? {} : dependency;
    return { of: of.map((name) => numbers.get(name)!), need, hard, takesDown };
  };
  const ownOf = (name: string, service: WrittenService): Member["own"] => {
    if (isCluster(service)) {
      const scenario = scenarioOf(scenarioOfService(written, name, service));
      return { kind: "cluster", scenario, sharesSites: service.in !== undefined };
    }
    if (service.availability === undefined) return null;
    const outage = lifeOf(service.outage ?? defaults.life(`${name}.outage`, "external.outage"));
    return { kind: "external", unavailability: 1 - service.availability, outage };
  };
  const members = Object.entries(stack.services).map(([name, service]) => ({ name, own: ownOf(name, service) }));
  return {
    members,
    services: Object.values(stack.services).map(({ dependsOn = [] }) => dependsOn.map(numbered)),
    seen: seenBy(stack).map((name) => numbers.get(name)!),
    assumptions: defaults.assumptions,
  };
}
