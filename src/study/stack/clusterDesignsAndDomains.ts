import { buildClusterDesign } from "../../architectures/registry.js";
import type { FailureDomainSpec } from "../../cluster/failureDomains/failureDomainSpec.js";
import type { ServiceFailureDomainRef } from "../../cluster/stack/crossServiceFailureDomains.js";
import {
  buildExternalServiceModel,
  type ExternalServiceHosting,
  listFailingHostDomains,
} from "../../cluster/stack/externalService.js";
import { buildMultiServiceModel, type MultiServiceModel } from "../../cluster/stack/multiServiceModel.js";
import { withDeployOutages } from "../../cluster/stack/pools/deployOutages.js";
import { buildPoolModel } from "../../cluster/stack/pools/poolModel.js";
import { groupBy } from "../../kernel/collections.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import { defineReplayableFactory } from "../../kernel/tasks/replayableFactories.js";
import type { Scenario, ServiceStackSpec, StackServiceSpec } from "../../scenario/resolvedScenarioTypes.js";
import { listPoolMembers } from "../../scenario/stack/resolvePools.js";
import { buildDesignFromScenario } from "../design/buildDesignFromScenario.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { getPoolFailures, listWorkloadFailures } from "./pools/poolAnalysis.js";

/** A stack's scenario, with the scenario and design of each cluster in it. */
export interface ServiceStackWithDesigns {
  readonly scenario: Scenario;
  readonly stack: ServiceStackSpec;
  /** Indexed by service; null if the service is not a cluster. Identical clusters share one object. */
  readonly clusters: readonly (ScenarioWithDesign | null)[];
  /** True in a comparison or sweep, where a cluster must get the same result in every stack that has it. */
  readonly isCompared?: true;
}

/** Builds the design of a service, once for all that share its scenario. */
export const getServiceDesign = memoize(buildDesignFromScenario, new WeakMap());

/** Returns a cluster with the partitions and zones of its environment; undefined unless the stack's scope counts any. */
export function findClusterInEnvironment(
  { scenario, stack }: ServiceStackWithDesigns,
  member: number,
): ScenarioWithDesign | undefined {
  const own = stack.members[member]?.own;
  if (scenario.environment.scope === "cluster" || own?.kind !== "cluster" || !own.inEnvironment) return undefined;
  const built = getServiceDesign(own.inEnvironment);
  return "design" in built ? built : undefined;
}

/**
 * Builds one model of the whole stack, to simulate or solve like any other. Reward variables per service are needed
 * only if services fail together.
 */
export const buildWholeStackModel = defineReplayableFactory(
  "stack",
  (
    query: ServiceStackWithDesigns,
    perService: boolean = listCrossServiceFailureDomains(query).length > 0,
  ): MultiServiceModel => {
    const { stack, clusters } = query;
    const models = stack.members.map(({ own }, member) => {
      if (own?.kind === "external")
        return buildExternalServiceModel(own.unavailability, own.outage, getExternalHosting(stack, member));
      return clusters[member]?.design.model ?? null;
    });
    for (const [index, spec] of (stack.pools ?? []).entries()) {
      const members = listPoolMembers(stack, index);
      if (members.length === 0) continue;
      const failures = getPoolFailures(spec.scenario);
      const byWorkload = listWorkloadFailures(spec);
      const observed = stack.seen.length === 1 ? members.indexOf(stack.seen[0]!) : undefined;
      const deployed = members.flatMap((member) => {
        const { own } = stack.members[member]!;
        return own?.kind === "pooled" && own.deploys ? { ...own.deploys, member } : [];
      });
      const model = buildPoolModel(spec.pool, failures, byWorkload, members, stack.sites, observed);
      models[members[0]!] = withDeployOutages(model, deployed);
    }
    return buildMultiServiceModel(models, stack, listCrossServiceFailureDomains(query), perService);
  },
);

/** Returns where a service runs; undefined unless it is an external service, or one on a pool, in the stack's sites. */
export function getExternalHosting(
  { members, sites, pools }: ServiceStackSpec,
  service: number,
): ExternalServiceHosting | undefined {
  const { own } = members[service]!;
  const hosts = own?.kind === "pooled" ? pools![own.pool]!.pool.sites : [];
  if (hosts.length > 0) return { domains: sites, hosts };
  return own?.kind === "external" && own.sites
    ? { domains: sites, hosts: own.sites, failover: own.siteFailover }
    : undefined;
}

type Domains = ReadonlyMap<string, readonly ServiceFailureDomainRef[]>;

/**
 * Returns the stack's failure domains that can fail, by name, with the services in each. The outages of the first service
 * apply to all. A standby shortens them for its own cluster, so the service with the longest comes first, and else a cluster.
 */
export const getStackFailureDomains: (query: ServiceStackWithDesigns) => Domains = memoize(
  collectDomains,
  new WeakMap(),
);

function collectDomains(query: ServiceStackWithDesigns): Domains {
  const { stack, clusters } = query;
  const known = new Map<string, ServiceFailureDomainRef[]>();
  for (const [service, { own }] of stack.members.entries()) {
    if (own?.kind !== "cluster" || !own.sharesSites) continue;
    for (const [domain, { name, fails }] of (clusters[service]?.scenario.spec.sites ?? []).entries()) {
      if (!fails) continue;
      getOrCompute(known, name, () => []).push({ service, domain });
    }
  }
  const poolsSeen = new Set<number>();
  for (const [service, { own }] of stack.members.entries()) {
    // The first service on a pool stands for all, as it has the pool's model.
    if (own?.kind === "pooled" && (poolsSeen.has(own.pool) || !poolsSeen.add(own.pool))) continue;
    const hosting = getExternalHosting(stack, service);
    for (const domain of hosting ? listFailingHostDomains(hosting) : [])
      getOrCompute(known, stack.sites[domain]!.name, () => []).push({ service, domain });
  }
  const getMeanOutage = (ref: ServiceFailureDomainRef) => getServiceFailureDomainSpec(query, ref).fails!.repair.mean;
  for (const services of known.values()) services.sort((a, b) => getMeanOutage(b) - getMeanOutage(a));
  return known;
}

/**
 * Lists the failure domains that no cluster's own result can account for: those that contain more than one service, or
 * one that is not a cluster.
 */
export const listCrossServiceFailureDomains: (
  query: ServiceStackWithDesigns,
) => readonly (readonly ServiceFailureDomainRef[])[] = memoize(
  (query): readonly (readonly ServiceFailureDomainRef[])[] =>
    [...getStackFailureDomains(query).values()].filter(
      (domain) => domain.length > 1 || !query.clusters[domain[0]!.service],
    ),
  new WeakMap(),
);

/** Returns the specification of a failure domain within one service. Only a cluster has its own indices. */
export const getServiceFailureDomainSpec = (
  { stack, clusters }: ServiceStackWithDesigns,
  { service, domain }: ServiceFailureDomainRef,
): FailureDomainSpec => (clusters[service]?.scenario.spec.sites ?? stack.sites)[domain]!;

/** Returns the stack with failures disabled in every domain of `listCrossServiceFailureDomains`. */
export function withoutCrossServiceDomainFailures(query: ServiceStackWithDesigns): ServiceStackWithDesigns {
  const shared = groupBy(listCrossServiceFailureDomains(query).flat(), ({ service }) => service);
  const clusters = query.clusters.map((cluster, service) => {
    const disabled = shared.get(service)?.map(({ domain }) => domain);
    return cluster && disabled ? withFailuresDisabledInDomains(cluster, disabled) : cluster;
  });
  const leaveSites = memoize(
    (member: StackServiceSpec): StackServiceSpec =>
      member.own?.kind === "external" && member.own.sites
        ? { ...member, own: { ...member.own, sites: undefined, siteFailover: undefined } }
        : member,
    new Map(),
  );
  return {
    ...query,
    stack: {
      ...query.stack,
      members: query.stack.members.map((member) => leaveSites(member)),
      sites: query.stack.sites.map((site) => ({ ...site, fails: undefined })),
    },
    clusters,
  };
}

const getVariants = memoize((_: ScenarioWithDesign) => new Map<string, ScenarioWithDesign>(), new WeakMap());

/** Returns the cluster with failures disabled in the given domains. Equal arguments give the same object. */
export function withFailuresDisabledInDomains(
  cluster: ScenarioWithDesign,
  disabled: readonly number[],
): ScenarioWithDesign {
  return getOrCompute(getVariants(cluster), disabled.toSorted((a, b) => a - b).join(), () => {
    const { spec, architecture } = cluster.scenario;
    const sites = spec.sites!.map((site, domain) => (disabled.includes(domain) ? { ...site, fails: undefined } : site));
    const quiet = { ...cluster.scenario, spec: { ...spec, sites } };
    return { scenario: quiet, design: buildClusterDesign(architecture, quiet.spec) };
  });
}
