// What a stack consists of, as the results of both `run` and `plan` describe it.

import { listEnclosingDomains } from "../../cluster/failureDomains/failureDomainSpec.js";
import { unique } from "../../kernel/collections.js";
import type { FailureDomainResult } from "../../results/failureDomainResult.js";
import type { StackServiceStructure } from "../../results/serviceStackResult.js";
import type { StackReliabilityDiagram } from "./bddAvailabilityEvaluator.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import type { SharedCause } from "./faultTree/outageSources.js";
import { buildManagedResult } from "./managedServiceNotes.js";
import { describeStackService } from "./notesAndWarnings.js";

/** Describes what an entry of `stack.services` is and what it depends on, given the indices of its copies. */
export function describeServiceStructure(
  query: ServiceStackWithDesigns,
  members: readonly [number, ...number[]],
): StackServiceStructure {
  const { stack, clusters } = query;
  const [first] = members;
  const { own } = stack.members[first]!;
  return {
    kind: own ? (own.kind === "external" ? "external" : "cluster") : "group",
    ...(own && own.kind !== "external" && own.pool !== undefined && { pool: stack.pools![own.pool]!.name }),
    ...buildManagedResult(stack, first),
    understood: describeStackService(query, first),
    ...(members.length > 1 && { count: members.length }),
    nodes: clusters[first]?.scenario.spec.nodes ?? 0,
    dependsOn: stack.services[first]!.map(({ of, need, hard, failover, recoveryTime }) => ({
      of: unique(of.map((index) => stack.members[index]!.name)),
      need,
      hard,
      ...(failover && { failover: failover.time.mean, failoverSuccess: failover.successRate }),
      ...(recoveryTime && { recoveryTime }),
    })),
  };
}

export const listUserFacingServices = ({ stack }: ServiceStackWithDesigns): string[] =>
  unique(stack.seen.map((member) => stack.members[member]!.name));

/** Each domain's impact takes one more evaluation of the stack. This limits domains times services. */
const MAX_SERVICE_EVALUATIONS = 2_000;

/**
 * Describes the sites and pools that services run in. Returns no key if there are none.
 * @param downtime the end-to-end downtime per year, of which each domain gets the share that it has in the fault tree.
 * @param getDiagram returns a fault tree in which every site is a shared cause, or null if there is no time for one.
 */
export function describeFailureDomains(
  query: ServiceStackWithDesigns,
  downtime: number,
  getDiagram: () => StackReliabilityDiagram | null,
): { failureDomains?: FailureDomainResult[] } {
  const { sites, members, pools = [] } = query.stack;
  const homes = members.map((_, member) => listHomeSites(query, member));
  const occupied = unique([...homes.flat(), ...pools.flatMap(({ pool }) => pool.sites)]);
  const used = new Set(occupied.flatMap((site) => listEnclosingDomains(sites, site)));
  const count = used.size + pools.length;
  if (count === 0) return {};
  const diagram = count * members.length > MAX_SERVICE_EVALUATIONS ? null : getDiagram();
  const measureImpact = (isPart: (cause: SharedCause) => boolean): number | null => {
    if (!diagram) return null;
    const { share } = diagram.getMeans(diagram.whole.down);
    return share > 0 ? downtime * Math.max(0, 1 - diagram.shareWithoutCauses(diagram.whole.down, isPart) / share) : 0;
  };
  const listServices = (isResident: (member: number) => boolean): string[] =>
    unique(members.filter((_, member) => isResident(member)).map(({ name }) => name));
  const ofSites = [...sites.entries()]
    .filter(([, site]) => used.has(site))
    .map(([index, { name, kind, within, fails }]) => ({
      name,
      kind,
      in: within < 0 ? [] : [sites[within]!.name],
      services: listServices((member) => homes[member]!.includes(index)),
      wouldSave: fails ? measureImpact((cause) => cause.site === name) : 0,
    }));
  const ofPools = pools.map(({ name, pool }, index) => ({
    name,
    kind: "pool" as const,
    hosts: pool.hosts,
    in: pool.sites.map((site) => sites[site]!.name),
    services: listServices((member) => {
      const { own } = members[member]!;
      return own?.kind !== "external" && own?.pool === index;
    }),
    wouldSave: measureImpact((cause) => cause.pool === index),
  }));
  return { failureDomains: [...ofSites, ...ofPools] };
}

/** Lists the innermost of the stack's sites in which a service runs, by index. A service on a pool has none. */
function listHomeSites({ stack, clusters }: ServiceStackWithDesigns, member: number): readonly number[] {
  const { own } = stack.members[member]!;
  if (own?.kind === "external") return own.sites ?? [];
  if (own?.kind !== "cluster" || !own.sharesSites) return [];
  const names = new Set(clusters[member]!.scenario.spec.sites?.map(({ name }) => name));
  const all = [...stack.sites.keys()].filter((site) => names.has(stack.sites[site]!.name));
  return all.filter((site) => !all.some((inner) => stack.sites[inner]!.within === site));
}
