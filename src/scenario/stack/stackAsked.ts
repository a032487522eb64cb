import type { WrittenDomain } from "../../cluster/site/sitesSection.js";
import type { Dependency } from "../../cluster/stack/dependencies.js";
import { lifeOf } from "../../input/distributions/law.js";
import { defaultsFrom } from "../../input/presets/defaults.js";
import type { Catalogue } from "../../input/presets/presets.js";
import type { Member, Scenario, StackSpec } from "../scenario.js";
import type { Written } from "../schema.js";
import type { WrittenDependency, WrittenService, WrittenStack } from "./stackSchema.js";

/** What is said of clusters beside the stack holds for each of them that does not say otherwise. */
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

/** What a scenario is asked with, whatever it is about. */
const ASKED = ["horizon", "warmup", "seed", "prices"] as const satisfies readonly (keyof Written)[];

/** The scenario that a cluster of the stack would be if it stood alone. */
export function scenarioOfService(written: Written, name: string, service: WrittenService): Written {
  const { availability, outage, dependsOn, in: places, ...cluster } = service;
  const sites = places && { ...counted(places), sites: placed(written.stack?.sites ?? [], places, cluster.nodes ?? 0) };
  const shared = [...COMMON, ...ASKED].filter((key) => !(key === "node" && cluster.nodeClasses));
  const common = Object.fromEntries(shared.flatMap((key) => (key in written ? [[key, written[key]]] : [])));
  // The environment surrounds the stack once, not each of its services.
  const isRented = written.environment === "cloud" && (cluster.repairContract ?? written.repairContract) === undefined;
  return { title: name, environment: "none", ...(isRented && { prices: "cloud" }), ...common, ...sites, ...cluster };
}

/** As many nodes as a service has in all places; where it names only these, it says how many itself. */
const counted = (places: NonNullable<WrittenService["in"]>): { nodes?: number } =>
  Array.isArray(places) ? {} : { nodes: Object.values(places).reduce((sum, inOne) => sum + inOne, 0) };

/**
 * The domains of a stack in which a service is, with its nodes in each: as said, or spread evenly, the first having one more. Those around
 * them are kept; they stand in the order in which the service names what is in them.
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

/** A service that says something of a cluster of its own. */
export const isCluster = ({ availability, outage, dependsOn, in: _, ...cluster }: WrittenService): boolean =>
  Object.keys(cluster).length > 0;

/** The names that a dependency has, and how many of them are needed. */
export function namedBy(dependency: WrittenDependency): { names: readonly string[]; need: number } {
  if (typeof dependency === "string") return { names: [dependency], need: 1 };
  const { name, anyOf, need = 1 } = dependency;
  return { names: anyOf ?? [name ?? ""], need };
}

/** The names of those that users see: as said, or those that no other service depends on. */
export function seenBy({ services, usersSee }: WrittenStack): readonly string[] {
  if (usersSee !== undefined) return [usersSee].flat();
  const needed = new Set(
    Object.values(services).flatMap(({ dependsOn = [] }) => dependsOn.flatMap((one) => namedBy(one).names)),
  );
  return Object.keys(services).filter((name) => !needed.has(name));
}

/** The stack of a scenario that passed its checks. */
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
