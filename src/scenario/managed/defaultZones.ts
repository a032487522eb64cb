import {
  type FailureDomainFields,
  flattenFailureDomains,
  type RawFailureDomain,
} from "../../cluster/failureDomains/sitesSection.js";
import { mapValues } from "../../kernel/collections.js";
import type { RawPool } from "../stack/poolSchema.js";
import { withLargestHosts } from "../stack/resolvePools.js";
import type { RawServiceStack, RawStackService } from "../stack/stackSchema.js";
import { serviceDefinesCluster } from "../stack/stackSpec.js";

/** The region of a stack that has managed services and names no sites. */
export const DEFAULT_REGION: RawFailureDomain = { name: "cloud region", kind: "region" };

const ZONE_LETTERS = ["a", "b", "c"];

/** Lists the names of the domains that contain no others. */
export const listInnermostDomains = (domains: readonly FailureDomainFields[]): string[] =>
  domains.flatMap(({ name, inside }) => (inside ? listInnermostDomains(inside) : [name]));

const lacksZones = ({ kind, inside }: RawFailureDomain): boolean => kind === "region" && !inside;

const nameZones = (region: string): string[] =>
  ZONE_LETTERS.map((letter) => `${region === DEFAULT_REGION.name ? "" : `${region} `}zone ${letter}`);

/** Gives three zones to each region that lists none. */
export const addDefaultZones = (sites: readonly RawFailureDomain[]): RawFailureDomain[] =>
  sites.map((domain) => {
    if (domain.inside) return { ...domain, inside: addDefaultZones(domain.inside) };
    if (!lacksZones(domain)) return domain;
    return { ...domain, inside: nameZones(domain.name).map((name) => ({ name, kind: "zone" })) };
  });

/**
 * Gives three zones to each region of a validated stack that lists none, and spreads the nodes in such a region evenly
 * over them. A single node is in the first zone, like a zonal managed service.
 */
export function withDefaultZones(stack: RawServiceStack): RawServiceStack {
  const domains = flattenFailureDomains(stack.sites ?? []).map(({ domain }) => domain);
  const regions = new Set(domains.filter(lacksZones).map(({ name }) => name));
  if (regions.size === 0) return stack;
  const listZones = (name: string): string[] => (regions.has(name) ? nameZones(name) : [name]);
  const spread = (entry: RawStackService): RawStackService => {
    if (!entry.in || !serviceDefinesCluster(entry)) return entry;
    const counts = Array.isArray(entry.in) ? divideEvenly(entry.nodes!, entry.in) : Object.entries(entry.in);
    if (!counts.some(([name]) => regions.has(name))) return entry;
    const zones = counts.flatMap(([name, count]) => divideEvenly(count, listZones(name)));
    return { ...entry, in: Object.fromEntries(zones) };
  };
  // Hosts go to a pool's sites in turn, so each turn takes the next zone of every region.
  const spreadHosts = (pool: RawPool): RawPool => {
    const { in: named = [], hosts } = withLargestHosts(pool);
    if (!named.some((name) => regions.has(name))) return pool;
    const turns = ZONE_LETTERS.flatMap((_, turn) => named.map((name) => listZones(name)[turn] ?? name));
    return { ...pool, in: turns.slice(0, hosts) };
  };
  return {
    ...stack,
    sites: addDefaultZones(stack.sites!),
    services: mapValues(stack.services, spread),
    ...(stack.pools && { pools: mapValues(stack.pools, spreadHosts) }),
  };
}

/** Divides nodes among domains, with the remainder in the first ones. Domains that get none are omitted. */
const divideEvenly = (nodes: number, names: readonly string[]): [string, number][] =>
  names.slice(0, nodes).map((name, i) => [name, Math.ceil((nodes - i) / names.length)]);
