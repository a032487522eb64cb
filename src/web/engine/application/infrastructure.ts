import { mapNodesToInnermostDomain } from "../../../cluster/failureDomains/failureDomainSpec.js";
import { getPoolScheduler, listHomeHosts } from "../../../cluster/stack/pools/homePlacement.js";
import { formatNodeName } from "../../../cluster/trace/traceEvent.js";
import { groupBy, range, unique } from "../../../kernel/collections.js";
import { listPoolMembers } from "../../../scenario/stack/resolvePools.js";
import type { ServiceStackWithDesigns } from "../../../study/stack/clusterDesignsAndDomains.js";

/** The ids of what can fail in an application. Share links store them. */
export const TARGET_IDS = {
  service: (name: string) => `service:${name}`,
  site: (name: string) => `site:${name}`,
  host: (pool: string, host: number) => `host:${pool}:${host + 1}`,
  node: (service: string, node: number) => `node:${service}:${node + 1}`,
};

/** A host of a pool, or a node of a cluster. */
interface Host {
  readonly id: string;
  readonly name: string;
  /** The services that have a replica on a host of a pool. */
  readonly services: readonly string[];
}

/** A site of the stack, or a group of hosts that are in no site. */
export interface HostLocation {
  /** Undefined if it cannot fail as a whole. */
  readonly id: string | undefined;
  readonly name: string;
  readonly kind: string;
  readonly hosts: readonly Host[];
  /** The managed and external services that run here. */
  readonly services: readonly string[];
  readonly inside: readonly HostLocation[];
}

/** A host with the index of its site, or else the group that it is drawn in. */
type PlacedHost = Host & { readonly location: number | string };

/** Lists the sites of a stack with the hosts in them, followed by the hosts that are in none. */
export function listHostLocations(query: ServiceStackWithDesigns): HostLocation[] {
  const { sites, members } = query.stack;
  const hosts = groupBy([...listPoolHosts(query), ...listClusterNodes(query)], ({ location }) => location);
  const listResidents = (site: number): string[] =>
    members.flatMap(({ name, own }) => {
      const position = own?.kind === "external" ? (own.sites?.indexOf(site) ?? -1) : -1;
      if (position < 0) return [];
      return position > 0 && own?.kind === "external" && own.siteFailover ? `${name} (standby)` : name;
    });
  const listSites = (outer: number): HostLocation[] =>
    sites.flatMap(({ name, kind, within, fails }, site) => {
      if (within !== outer) return [];
      const id = fails && TARGET_IDS.site(name);
      const services = unique(listResidents(site));
      return { id, name, kind, hosts: hosts.get(site) ?? [], services, inside: listSites(site) };
    });
  const groups = [...hosts].flatMap(([name, hosts]) =>
    typeof name === "string" ? { id: undefined, name, kind: "hosts", hosts, services: [], inside: [] } : [],
  );
  return [...listSites(-1), ...groups];
}

const listPoolHosts = ({ stack }: ServiceStackWithDesigns): PlacedHost[] =>
  (stack.pools ?? []).flatMap(({ name, pool }, index) => {
    const replicas = listPoolMembers(stack, index).flatMap((member, workload) =>
      listHomeHosts(getPoolScheduler(pool), workload).map((host) => ({ host, service: stack.members[member].name })),
    );
    const byHost = groupBy(replicas, ({ host }) => host);
    return range(pool.hosts).map((host) => ({
      id: TARGET_IDS.host(name, host),
      name: stack.pools!.length > 1 ? `${name} host-${host + 1}` : `host-${host + 1}`,
      services: unique((byHost.get(host) ?? []).map(({ service }) => service)),
      location: pool.sites[host % pool.sites.length] ?? name,
    }));
  });

/** Of a service with several copies, only the nodes of the first are listed. */
const listClusterNodes = ({ stack, clusters }: ServiceStackWithDesigns): PlacedHost[] =>
  stack.members.flatMap(({ name, own }, member) => {
    if (own?.kind !== "cluster" || stack.members[member - 1]?.name === name) return [];
    const { sites = [], nodes } = clusters[member]!.scenario.spec;
    const indices = sites.map((domain) => stack.sites.findIndex((site) => site.name === domain.name));
    return Array.from(mapNodesToInnermostDomain(sites, nodes), (domain, node) => ({
      id: TARGET_IDS.node(name, node),
      name: `${name} ${formatNodeName(node)}`,
      services: [],
      location: own.sharesSites && domain >= 0 ? indices[domain] : "Cluster nodes",
    }));
  });

/** Lists every site and host that can fail, with the ids of the sites around it. */
export const listFailureTargets = (
  locations: readonly HostLocation[],
  around: readonly string[] = [],
): { readonly id: string; readonly name: string; readonly around: readonly string[] }[] =>
  locations.flatMap(({ id, name, hosts, inside }) => {
    const within = id ? [...around, id] : around;
    return [
      ...(id ? [{ id, name, around }] : []),
      ...hosts.map((host) => ({ ...host, around: within })),
      ...listFailureTargets(inside, within),
    ];
  });
