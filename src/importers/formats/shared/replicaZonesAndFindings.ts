import { majoritySize } from "../../../cluster/quorum/majority.js";
import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import { groupBy, unique } from "../../../kernel/collections.js";
import {
  type ConfigFinding,
  createAssumedValue,
  type ImportedFailureDomain,
  type ImportedScenarioFields,
  type ImportedServicePatch,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";

/** Groups items by key, in order of first appearance. */
export const groupByKey = <T>(items: readonly T[], getKey: (item: T) => unknown): [T, ...T[]][] => [
  ...groupBy(items, getKey).values(),
];

/** Joins all distinct names, for what is not modeled. The report shortens such a list unless details are asked for. */
export const joinDistinctNames = (items: readonly string[]): string => unique(items).join(", ");

/** Formats up to five distinct names, or four and a count: "a, b, c, d and 3 more". */
export function formatDistinctNames(items: readonly string[]): string {
  const names = unique(items);
  return names.length > 5 ? `${names.slice(0, 4).join(", ")} and ${names.length - 4} more` : names.join(", ");
}

/** Returns the leading part of a text that is a valid name. A line that ran into it may contain secrets. */
export const extractLeadingIdentifier = (text = ""): string | undefined =>
  /^(?!__)[\p{L}\d_.$‹›{}-]{1,120}/u.exec(text)?.[0];

/** Names for zones that a file does not name. */
export const PLACEHOLDER_ZONES = ["zone a", "zone b", "zone c"];

/** Returns the zone of each node when nodes are assigned to zones in turn. */
export const assignZonesRoundRobin = (nodes: number, zones: readonly string[]): string[] =>
  Array.from({ length: zones.length > 0 ? Math.min(nodes, MAX_REPLICAS) : 0 }, (_, i) => zones[i % zones.length]!);

/** A scenario rejects more replicas than this. */
const MAX_REPLICAS = 10_000;

/**
 * Builds a failure domain for each zone.
 * @param zones the zone of each node.
 */
export const buildZoneFailureDomains = (zones: readonly string[]): ImportedFailureDomain[] =>
  groupByKey(zones, String).map((group) => ({ name: group[0], kind: "zone", nodes: group.length }));

/** The scenario fields for rented machines, which the provider replaces. */
export const CLOUD_VM_SCENARIO_FIELDS: ImportedScenarioFields = {
  prices: { value: "cloud", origin: "the nodes are cloud instances" },
  repairContract: { value: "cloud-replace", origin: "the cloud provider replaces failed instances" },
};

/** Returns the assumed number of replicas that must be up, which no file states. */
export const assumeMinHealthyReplicas = (replicas: number, needsQuorum = false): ImportedValueWithOrigin<number> => {
  if (replicas === 1) return { value: 1, origin: "" };
  return needsQuorum
    ? createAssumedValue(
        majoritySize(replicas),
        "a majority of the replicas must be up, because the image is that of a quorum-based system",
      )
    : createAssumedValue(Math.ceil(replicas / 2), "half of a service's replicas can carry its full load");
};

export const singleReplicaFinding = (
  at: SourceLocation,
  text: string,
  change: string,
  fixed: ImportedServicePatch,
): ConfigFinding => ({
  code: "single-replica",
  severity: "warning",
  at,
  text,
  change,
  effect: { metric: "downtime", fixed },
});

/** Reports several nodes that are all in one zone. */
export function checkAllNodesInOneZone(
  at: SourceLocation,
  subject: string,
  domains: readonly ImportedFailureDomain[],
  change: string,
): ConfigFinding | false {
  const [zone, other] = domains;
  if (!zone || other || zone.nodes < 2) return false;
  return {
    code: "one-zone",
    severity: "warning",
    at,
    text: `All nodes of ${subject} are in ${zone.name}, so an outage of that zone takes them all down.`,
    change,
    effect: {
      metric: "downtime",
      fixed: { domains: buildZoneFailureDomains(assignZonesRoundRobin(zone.nodes, PLACEHOLDER_ZONES)) },
    },
  };
}
