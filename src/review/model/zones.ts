import { groupBy } from "../../kernel/collections.js";
import type { ImportedFailureDomain } from "./importedService.js";

/** Names for zones that a file does not name. */
export const PLACEHOLDER_ZONES = ["zone a", "zone b", "zone c"];

/** A scenario rejects more replicas than this. */
const MAX_REPLICAS = 10_000;

/** Returns the zone of each node when nodes are assigned to zones in turn. */
export const assignZonesRoundRobin = (nodes: number, zones: readonly string[]): string[] =>
  Array.from({ length: zones.length > 0 ? Math.min(nodes, MAX_REPLICAS) : 0 }, (_, i) => zones[i % zones.length]!);

/**
 * Builds a failure domain for each zone.
 * @param zones the zone of each node.
 */
export const buildZoneFailureDomains = (zones: readonly string[]): ImportedFailureDomain[] =>
  [...groupBy(zones, String)].map(([name, nodes]) => ({ name, kind: "zone", nodes: nodes.length }));
