// Fits the failure domains, racks and node classes of a scenario to another number of nodes.

import type { FailureDomainFields } from "../../cluster/failureDomains/sitesSection.js";
import { sum } from "../../kernel/collections.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import type { ScenarioFields } from "../../scenario/scenarioFields.js";

/** The document is not validated yet, so a list may be malformed. */
const listGroups = <Group extends object>(list: readonly Group[] | undefined): Group[] =>
  Array.isArray(list) ? list.map((group) => ({ ...group })) : [];

/** Deals nodes out in turn to the groups that hold some. One that holds none, such as the site of a witness, stays empty. */
function deal(nodes: number, held: readonly number[]): number[] {
  const holders = held.flatMap((count, i) => (count > 0 ? i : []));
  return held.map((count, i) => (count > 0 ? Math.ceil((nodes - holders.indexOf(i)) / holders.length) : 0));
}

const countNodes = ({ nodes, inside }: FailureDomainFields): number =>
  inside === undefined ? Number(nodes) : sum(listGroups(inside).map(countNodes));

function spreadOverDomains(domains: readonly FailureDomainFields[], nodes: number): FailureDomainFields[] {
  const counts = deal(nodes, domains.map(countNodes));
  return domains.map((domain, i) =>
    domain.inside === undefined
      ? { ...domain, nodes: counts[i] }
      : { ...domain, inside: spreadOverDomains(listGroups(domain.inside), counts[i]!) },
  );
}

/** Spreads nodes over racks or classes, and drops those that get none. */
function spreadOverGroups<Group extends object>(groups: readonly Group[], key: keyof Group, nodes: number): Group[] {
  const counts = deal(
    nodes,
    groups.map((group) => Number(group[key])),
  );
  return groups.map((group, i) => ({ ...group, [key]: counts[i] })).filter((_, i) => counts[i]! > 0);
}

/** Returns the overrides that spread some nodes evenly over the sites, the racks and the node classes that a document lists. */
export function spreadNodes({ sites, network, nodeClasses }: ScenarioFields, nodes: number): ScenarioOverrides {
  const lists = {
    sites: spreadOverDomains(listGroups(sites), nodes),
    "network.racks": spreadOverGroups(listGroups(network?.racks), "nodes", nodes),
    nodeClasses: spreadOverGroups(listGroups(nodeClasses), "count", nodes),
  };
  return Object.fromEntries(
    Object.entries(lists).flatMap(([path, list]) => (list.length > 0 ? [[path, JSON.stringify(list)]] : [])),
  );
}
