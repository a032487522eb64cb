import { majority } from "../../cluster/quorum/majority.js";
import type { Place } from "../../input/source/source.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { assumed, type Change, type Domain, type Fields, type Finding, type Service, type Value } from "./service.js";

/** Groups items by key, in order of first appearance. */
export const groupsOf = <T>(all: readonly T[], keyOf: (one: T) => unknown): [T, ...T[]][] => [
  ...groupBy(all, keyOf).values(),
];

/** Formats up to five distinct names, or four and a count: "a, b, c, d and 3 more". */
export function someOf(all: readonly string[]): string {
  const names = unique(all);
  return names.length > 5 ? `${names.slice(0, 4).join(", ")} and ${names.length - 4} more` : names.join(", ");
}

/** Returns the leading part of a text that is a valid name. A line that ran into it may contain secrets. */
export const nameOf = (text = ""): string | undefined => /^(?!__)[\p{L}\d_.$‹›{}-]{1,120}/u.exec(text)?.[0];

/** Names for zones that a file does not name. */
export const SOME_ZONES = ["zone a", "zone b", "zone c"];

/** Returns the zone of each node when nodes are assigned to zones in turn. */
export const dealtOut = (nodes: number, zones: readonly string[]): string[] =>
  Array.from({ length: zones.length > 0 ? Math.min(nodes, MOST_REPLICAS) : 0 }, (_, i) => zones[i % zones.length]!);

/** A scenario rejects more replicas than this. */
const MOST_REPLICAS = 10_000;

/**
 * Builds a failure domain for each zone.
 * @param zones the zone of each node.
 */
export const inZones = (zones: readonly string[]): Domain[] =>
  groupsOf(zones, String).map((same) => ({ name: same[0], kind: "zone", nodes: same.length }));

/** The scenario fields for rented machines, which the provider replaces. */
export const RENTED: Fields = {
  prices: { value: "cloud", why: "the machines are rented" },
  repairContract: { value: "cloud-replace", why: "the provider has another machine" },
};

/** Returns the assumed number of replicas that must be up, which no file states. */
export const neededOf = (replicas: number, votes = false): Value<number> => {
  if (replicas === 1) return { value: 1, why: "" };
  return votes
    ? assumed(majority(replicas), "members of software that votes, known by its image, need a majority")
    : assumed(Math.ceil(replicas / 2), "half of the replicas of a service can carry its load");
};

export const singleReplica = (at: Place, text: string, change: string, mended: Change): Finding => ({
  code: "single-replica",
  severity: "warning",
  at,
  text,
  change,
  effect: { of: "downtime", mended },
});

/** Reports several nodes that are all in one zone. */
export function oneZone(at: Place, of: string, domains: readonly Domain[], change: string): Finding | false {
  const [zone, other] = domains;
  if (!zone || other || zone.nodes < 2) return false;
  return {
    code: "one-zone",
    severity: "warning",
    at,
    text: `all nodes of ${of} are in ${zone.name}, and are lost with it together`,
    change,
    effect: { of: "downtime", mended: { domains: inZones(dealtOut(zone.nodes, SOME_ZONES)) } },
  };
}

/**
 * Reports findings with one of these codes and the same severity and change only once, on the first service, naming the
 * others.
 */
export function toldOnce(services: readonly Service[], codes: readonly string[]): Service[] {
  const all = services.flatMap(({ name, findings = [] }) => findings.map((finding) => ({ name, finding })));
  const groups = groupsOf(all, ({ finding }) =>
    codes.includes(finding.code) ? finding.code + finding.severity + finding.change : finding,
  );
  const told = new Map(
    groups.map(([{ finding }, ...others]) => {
      const likewise = others.length > 0 ? `; likewise ${someOf(others.map(({ name }) => name))}` : "";
      return [finding, { ...finding, text: finding.text + likewise }];
    }),
  );
  return services.map((one) => ({
    ...one,
    findings: one.findings?.flatMap((finding) => told.get(finding) ?? []),
    toldOfOthers: one.findings?.filter((finding) => !told.has(finding)),
  }));
}

/** The omission to report for services that a scheduler places on the same nodes. */
export const SHARED_NODES =
  "that services share nodes: each is given its own, so that downtime and costs of all together are too high";
