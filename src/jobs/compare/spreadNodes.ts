// Fits the failure domains, racks and node classes of a scenario to another number of nodes.

import { sum } from "../../kernel/collections.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { asMappingOrEmpty, type RawScenarioFields } from "../../scenario/rawScenarioFields.js";

const listGroups = (value: unknown): RawScenarioFields[] => (Array.isArray(value) ? value.map(asMappingOrEmpty) : []);

/** Deals nodes out in turn to the groups that hold some. One that holds none, such as the site of a witness, stays empty. */
function deal(nodes: number, held: readonly number[]): number[] {
  const holders = held.flatMap((count, i) => (count > 0 ? i : []));
  return held.map((count, i) => (count > 0 ? Math.ceil((nodes - holders.indexOf(i)) / holders.length) : 0));
}

const countNodes = ({ nodes, inside }: RawScenarioFields): number =>
  inside === undefined ? Number(nodes) : sum(listGroups(inside).map(countNodes));

function spreadOverDomains(domains: readonly RawScenarioFields[], nodes: number): RawScenarioFields[] {
  const counts = deal(nodes, domains.map(countNodes));
  return domains.map((domain, i) =>
    domain.inside === undefined
      ? { ...domain, nodes: counts[i] }
      : { ...domain, inside: spreadOverDomains(listGroups(domain.inside), counts[i]!) },
  );
}

/** Spreads nodes over racks or classes, and drops those that get none. */
function spreadOverGroups(groups: readonly RawScenarioFields[], key: string, nodes: number): RawScenarioFields[] {
  const counts = deal(
    nodes,
    groups.map((group) => Number(group[key])),
  );
  return groups.map((group, i) => ({ ...group, [key]: counts[i] })).filter((_, i) => counts[i]! > 0);
}

/** Returns the overrides that spread some nodes evenly over the sites, the racks and the node classes that a document lists. */
export function spreadNodes({ sites, network, nodeClasses }: RawScenarioFields, nodes: number): ScenarioOverrides {
  const lists = {
    sites: spreadOverDomains(listGroups(sites), nodes),
    "network.racks": spreadOverGroups(listGroups(asMappingOrEmpty(network).racks), "nodes", nodes),
    nodeClasses: spreadOverGroups(listGroups(nodeClasses), "count", nodes),
  };
  return Object.fromEntries(
    Object.entries(lists).flatMap(([path, list]) => (list.length > 0 ? [[path, JSON.stringify(list)]] : [])),
  );
}
