import type { Architecture } from "../../architectures/architecture.js";
import { isMultiSiteArchitecture, runsSingleJob, servesFromAllSites } from "../../cluster/architectureTraits.js";
import { requiresDataSafeguard } from "../../scenario/prices/dataSafeguardsSchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { MAX_PLAN_NODES, type ParsedPlanRequest } from "../request/planRequest.js";
import { countDomainsToSpreadOver, USUAL_SPREAD_DOMAIN_COUNT } from "./choices/nodePlacement.js";
import { allowsMultipleWriters } from "./choices/platforms.js";
import { isTwoSitePair } from "./designExclusionRules.js";
import { estimateSpareNodeCount, type SpareNodeCountRange, type SpareSizingNodePool } from "./estimateSpareNodes.js";
import { minNodesToSurviveZoneLoss } from "./kOutOfN.js";
import { countNodesForLatency } from "./peakLoadLatency.js";
import { findRequiredDataSafeguards } from "./safeguards/requiredSafeguards.js";
import { countSurvivorsToPlanFor } from "./safeSizes.js";
import { allNodesServeOneService, hostsMultipleServices } from "./servicesPerArchitecture.js";

/** A node count, and optionally the number of failure domains that the nodes must be spread over. */
export interface ClusterSize {
  readonly nodes: number;
  readonly domainCount?: number;
}

/**
 * Lists the sizes of a design to evaluate first: for independent node failures, and for the loss of a failure domain.
 * @param underContract the scenario with the repair times of the contract that the sizes are for.
 */
export function listInitialNodeCounts(
  context: ParsedPlanRequest,
  architecture: Architecture,
  underContract: Scenario,
): ClusterSize[] {
  const { base, request, needs } = context;
  const only = request.overrides?.nodes;
  if (only !== undefined) return [{ nodes: Number(only) }];
  const pool = describePool(context, architecture);
  const { minNodes } = pool;
  if (minNodes > MAX_PLAN_NODES) return [];
  const { likely, max } = estimateSpareNodeCount(underContract, architecture, pool);
  const wanted = isTwoSitePair(context, architecture)
    ? 0
    : Math.max(
        max,
        estimateSpareNodeCount(base, architecture, pool).max,
        getsQuorum(context, architecture) ? countStandbysForMajority(underContract, architecture, pool) : 0,
        // Nodes that all write need a majority of the sites.
        allowsMultipleWriters(context, architecture) ? USUAL_SPREAD_DOMAIN_COUNT - minNodes : 0,
      );
  const forLatency = allNodesServeOneService(architecture, base)
    ? Math.max(minNodes, countNodesForLatency(context))
    : minNodes;
  const allowed = Math.floor((needs.constraints?.maxNodes ?? Number.POSITIVE_INFINITY) / pool.copies) - forLatency;
  const sampled = sampleSpares({ likely: Math.min(likely, allowed), max: wanted })
    .map((spares) => forLatency + spares)
    .filter(createNodeCountFilter(context, architecture));
  // If the limit on nodes leaves no headroom, the largest allowed size shows that as the obstacle.
  const largest = forLatency + allowed;
  const smaller =
    largest < minNodes && largest >= context.nodesPerService && countSurvivorsToPlanFor(context) > 1 ? [largest] : [];
  const sizes = new Map(
    [...smaller, ...(forLatency > minNodes ? [minNodes] : []), ...sampled].map((nodes) => [nodes, { nodes }]),
  );
  return [
    ...sizes.values(),
    ...[...listNodeCountsSurvivingDomainLoss(context, architecture), ...listPairPerSite(context, architecture)].filter(
      ({ nodes }) => !sizes.has(nodes),
    ),
  ];
}

/** Whether the safeguards give a design with standbys a quorum. It then stops without a majority, although a standby is left. */
const getsQuorum = (context: ParsedPlanRequest, { standbysFollow }: Architecture): boolean =>
  standbysFollow === true && requiresDataSafeguard(findRequiredDataSafeguards(context), "fencing");

/** Estimates the standbys that keep a majority up. A witness is one of the voters. */
function countStandbysForMajority(scenario: Scenario, architecture: Architecture, pool: SpareSizingNodePool): number {
  return estimateSpareNodeCount(scenario, architecture, { ...pool, needed: undefined }).likely - 1;
}

/** A stretched pair redirects its clients in every failover. If a failed server has an RTO of its own, each site may need a pair. */
function listPairPerSite({ base: { objectives } }: ParsedPlanRequest, { standbysFollow }: Architecture): ClusterSize[] {
  const { rto, lostPlaces = [] } = objectives;
  const hasOwnRto = typeof rto === "object" && (rto.node ?? rto.application) !== undefined;
  return standbysFollow && hasOwnRto && lostPlaces.some((place) => place !== "zone")
    ? [{ nodes: 4, domainCount: 2 }]
    : [];
}

/** Returns the smallest size of a design, and the size that the queueing model expects to be best for the objectives. */
export function estimateNodeCounts(
  context: ParsedPlanRequest,
  architecture: Architecture,
): { readonly min: number; readonly likely: number } {
  const pool = describePool(context, architecture);
  const { likely } = estimateSpareNodeCount(context.base, architecture, pool);
  return { min: pool.minNodes, likely: pool.minNodes + likely };
}

/** Up to this many spares every number is evaluated. */
const ALL_UP_TO = 10;

/**
 * Returns every spare count of a short range. Of a long range it returns the ends, the counts around the likely one,
 * and the one halfway to that.
 */
function sampleSpares({ likely, max }: SpareNodeCountRange): number[] {
  const isSampled = (spares: number): boolean =>
    Math.abs(spares - likely) <= 2 || [0, Math.floor(likely / 2), max].includes(spares);
  return Array.from({ length: max + 1 }, (_, spares) => spares).filter(
    (spares) => max <= ALL_UP_TO || isSampled(spares),
  );
}

/** Describes the nodes that a design needs for the requested services. */
function describePool(context: ParsedPlanRequest, architecture: Architecture): SpareSizingNodePool {
  const { services, nodesPerService: need, base } = context;
  const common = { failsInParts: false, copies: services };
  if (runsSingleJob(architecture)) return { ...common, minNodes: countJobWorkers(base), needed: countJobWorkers(base) };
  const { pods, load, need: stated } = base.spec;
  const survivors = countSurvivorsToPlanFor(context);
  const withHeadroom = survivors > 1 ? survivors + 1 : 1;
  if (architecture.placesPods && pods) {
    const { perNode, reserve = 0 } = pods;
    if (pods.are === "services") {
      const hosts = services / perNode;
      // Full hosts have nowhere to fail over to, so leave headroom for the loss of one, unless the constraints forbid
      // another host.
      const mayAddHost = Math.ceil(hosts) < (context.needs.constraints?.maxNodes ?? Number.POSITIVE_INFINITY);
      return {
        minNodes: Math.ceil(hosts) + Math.max(reserve, mayAddHost ? 1 : 0),
        needed: hosts,
        failsInParts: true,
        copies: 1,
      };
    }
    const serving = pods.need ?? stated;
    const needed = serving === undefined ? need : Math.ceil(serving / perNode);
    const forPods = Math.max(needed, Math.ceil((pods.count ?? 0) / perNode)) + reserve;
    return { ...common, minNodes: Math.max(forPods, withHeadroom), needed };
  }
  if (hostsMultipleServices(architecture, base))
    return { minNodes: services, needed: services, failsInParts: true, copies: 1 };
  // Two sites guard against the loss of one, so each must carry the whole load.
  const minNodes = isMultiSiteArchitecture(architecture) ? 2 * Math.max(need, survivors) : need;
  if (!allNodesServeOneService(architecture, base))
    return { ...common, minNodes, needed: architecture.majorityDecides ? undefined : 1 };
  return {
    ...common,
    minNodes: Math.max(minNodes, withHeadroom),
    needed: need,
    forFullLoad: load ? Math.ceil(load.demand / load.capacityPerNode) : need,
  };
}

/**
 * Returns a predicate for the node counts worth considering. An even number of voters tolerates no more failures than
 * one fewer, but two are allowed if they can have a witness or if three are forbidden.
 */
export function createNodeCountFilter(
  { document, needs }: ParsedPlanRequest,
  { majorityDecides }: Architecture,
): (nodes: number) => boolean {
  const isPair = document.network !== undefined || (needs.constraints?.maxNodes ?? 3) < 3;
  return (nodes) => !majorityDecides || nodes % 2 === 1 || (nodes === 2 && isPair);
}

/**
 * For designs with interchangeable nodes, lists the sizes that leave enough nodes when one failure domain is lost. More
 * than three domains are considered as long as each further one saves a node.
 */
export function listNodeCountsSurvivingDomainLoss(
  context: ParsedPlanRequest,
  architecture: Architecture,
): ClusterSize[] {
  const { needed = 1, failsInParts } = describePool(context, architecture);
  const countSurvivors = (domainCount?: number): number =>
    Math.max(Math.ceil(needed), failsInParts ? 0 : countSurvivorsToPlanFor(context, domainCount));
  const sizeFor = (domainCount: number): number => minNodesToSurviveZoneLoss(countSurvivors(domainCount), domainCount);
  const shares = architecture.sharesLoad || servesFromAllSites(architecture) || architecture.placesPods;
  if (!(failsInParts || (shares && allNodesServeOneService(architecture, context.base))) || countSurvivors() < 2)
    return [];
  const max = countDomainsToSpreadOver(context, architecture);
  return Array.from({ length: Math.max(0, max - 1) }, (_, i) => i + 2)
    .map((domainCount) => ({ nodes: sizeFor(domainCount), domainCount }))
    .filter(({ nodes, domainCount }) => domainCount <= USUAL_SPREAD_DOMAIN_COUNT || nodes < sizeFor(domainCount - 1));
}

/** Counts the nodes that a job runs on, excluding spares. */
export const countJobWorkers = ({ spec: { nodes, spares = 0 } }: Scenario): number => nodes - spares;
