import {
  type FailureDomainSpec,
  getCauseOfDomain,
  listEnclosingDomains,
} from "../../../cluster/failureDomains/failureDomainSpec.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import type { ExternalService } from "../../../scenario/resolvedScenarioTypes.js";
import { listPoolMembers } from "../../../scenario/stack/resolvePools.js";
import type { ScenarioWithDesign } from "../../design/scenarioWithDesign.js";
import {
  getServiceFailureDomainSpec,
  getStackFailureDomains,
  type ServiceStackWithDesigns,
} from "../clusterDesignsAndDomains.js";
import { listPoolSiteLosses } from "../pools/poolCauses.js";
import { getDomainLossResponses } from "./domainLossResponses.js";
import { discretize } from "./outageLengths.js";
import {
  type CauseResponse,
  createOutageSource,
  type JointLoss,
  type SharedCause,
  type SharedFailures,
  WAITS_FOR_CAUSE,
} from "./outageSources.js";

interface SiteCause extends SharedCause {
  readonly exposures: SharedCause["exposures"][number][];
}

/**
 * Describes the failures of a stack's sites, each as one cause for all services in it.
 * @param baselines by service, the cluster that its own metrics come from. Domains that fail there are left out.
 * @param lossTrials how many losses of its sites to simulate for each distinct cluster, if not the default.
 */
export function listSiteFailures(
  query: ServiceStackWithDesigns,
  baselines: ServiceStackWithDesigns["clusters"],
  lossTrials?: number,
): SharedFailures {
  const { stack, clusters } = query;
  const causes = new Map<string, SiteCause>();
  const jointLosses: JointLoss[] = [];
  const getCause = ({ name, kind, fails }: FailureDomainSpec): SiteCause =>
    getOrCompute(causes, name, () => {
      const [slowest] = getStackFailureDomains(query).get(name) ?? [];
      const { life, repair } = (slowest ? getServiceFailureDomainSpec(query, slowest).fails : fails)!;
      const unavailability = repair.mean / (life.mean + repair.mean);
      return {
        ...createOutageSource(unavailability, repair, getCauseOfDomain(kind)),
        outcomeOf: { perYear: YEAR / (life.mean + repair.mean) },
        site: name,
        exposures: [],
      };
    });
  /** Lists the causes that take a domain down: its own failure and those of the domains around it. */
  const listCauses = (sites: readonly FailureDomainSpec[], domain: number): SiteCause[] =>
    listEnclosingDomains(sites, domain)
      .filter(({ fails }) => fails)
      .map(getCause);

  function addExternal(service: number, { sites, siteFailover }: ExternalService): void {
    const places = sites!.map((domain) => listCauses(stack.sites, domain));
    const isFatal = (cause: SiteCause): boolean => places.every((place) => place.includes(cause));
    const failover = (siteFailover ? discretize(siteFailover) : []).map(
      ({ probability, seconds }): CauseResponse => ({ probability, restart: 0, limit: seconds }),
    );
    for (const cause of places[0]!)
      if (isFatal(cause) || siteFailover)
        cause.exposures.push({ service, responses: isFatal(cause) ? WAITS_FOR_CAUSE : failover });
    const separate = places.map((place) => place.filter((cause) => !isFatal(cause)));
    if (separate.every((place) => place.length > 0)) jointLosses.push({ service, places: separate });
  }

  function addPool(pool: number, sites: readonly number[]): void {
    const members = listPoolMembers(stack, pool);
    for (const { domain, responses } of listPoolSiteLosses(stack, pool)) {
      const { exposures } = getCause(stack.sites[domain.index]!);
      for (const [w, service] of members.entries())
        if (responses[w]!.length > 0) exposures.push({ service, responses: responses[w]! });
    }
    const places = sites.map((domain) => listCauses(stack.sites, domain));
    const separate = places.map((place) => place.filter((cause) => !places.every((other) => other.includes(cause))));
    if (separate.every((place) => place.length > 0))
      for (const service of members) jointLosses.push({ service, places: separate });
  }

  function addCluster(service: number, cluster: ScenarioWithDesign, baseline: ScenarioWithDesign): void {
    const sites = cluster.scenario.spec.sites!;
    const isLeftOut = (domain: number) => sites[domain]!.fails && !baseline.scenario.spec.sites![domain]!.fails;
    const { single, cutSets } = getDomainLossResponses(cluster, [...sites.keys()].filter(isLeftOut), lossTrials);
    for (const [domain, responses] of single) {
      const cause = getCause(sites[domain]!);
      if (responses.length > 0) cause.exposures.push({ service, responses });
    }
    for (const set of cutSets) jointLosses.push({ service, places: set.map((domain) => [getCause(sites[domain]!)]) });
  }

  for (const [service, { own }] of stack.members.entries()) {
    if (own?.kind === "external" && own.sites) addExternal(service, own);
    else if (clusters[service] !== baselines[service]) addCluster(service, clusters[service]!, baselines[service]!);
  }
  for (const [index, { pool }] of (stack.pools ?? []).entries()) if (pool.sites.length > 0) addPool(index, pool.sites);
  return { causes: [...causes.values()], jointLosses };
}
