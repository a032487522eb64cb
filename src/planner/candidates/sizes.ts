import type { Architecture } from "../../architectures/architecture.js";
import { doesOneJob, servesEverywhere, spansSites } from "../../cluster/traits.js";
import type { Scenario } from "../../scenario/scenario.js";
import { nodesForZoneLoss } from "../capacity/kOfN.js";
import { quickEnough } from "../evaluation/underLoad.js";
import { type Asked, MAX_NODES } from "../question.js";
import { isPairOfSites } from "./barred.js";
import { estimateSpares, type NodePool, type SpareRange } from "./spares.js";
import { hostsSeveral, sharesOneService } from "./usualServices.js";
import { countSpreadDomains, MOST_PLACES } from "./variants/places.js";

/** A node count, and optionally the number of failure domains that the nodes must be spread over. */
interface Size {
  readonly nodes: number;
  readonly places?: number;
}

/**
 * Lists the sizes of a design to evaluate first: for independent node failures, and for the loss of a failure domain.
 * @param underContract the scenario with the repair times of the contract that the sizes are for.
 */
export function sizesOf(asked: Asked, architecture: Architecture, underContract: Scenario): Size[] {
  const { base, question, needs } = asked;
  const only = question.overrides?.nodes;
  if (only !== undefined) return [{ nodes: Number(only) }];
  const pool = describePool(asked, architecture);
  const { minNodes } = pool;
  if (minNodes > MAX_NODES) return [];
  const { likely, max } = estimateSpares(underContract, architecture, pool);
  const wanted = isPairOfSites(asked, architecture) ? 0 : Math.max(max, estimateSpares(base, architecture, pool).max);
  const quick = sharesOneService(architecture, base) ? Math.max(minNodes, quickEnough(asked)) : minNodes;
  const allowed = Math.floor((needs.constraints?.maxNodes ?? Number.POSITIVE_INFINITY) / pool.copies) - quick;
  const usual = sampleSpares({ likely: Math.min(likely, allowed), max: wanted })
    .map((spares) => quick + spares)
    .filter(isWorth(asked, architecture));
  const sizes = new Map([...(quick > minNodes ? [minNodes] : []), ...usual].map((nodes) => [nodes, { nodes }]));
  return [...sizes.values(), ...afterALoss(asked, architecture).filter(({ nodes }) => !sizes.has(nodes))];
}

/** Up to this many spares every number is evaluated. */
const ALL_UP_TO = 10;

/**
 * Returns every spare count of a short range. Of a long range it returns the ends, the counts around the likely one,
 * and the one halfway to that.
 */
function sampleSpares({ likely, max }: SpareRange): number[] {
  const isSampled = (spares: number): boolean =>
    Math.abs(spares - likely) <= 2 || [0, Math.floor(likely / 2), max].includes(spares);
  return Array.from({ length: max + 1 }, (_, spares) => spares).filter((one) => max <= ALL_UP_TO || isSampled(one));
}

/** Describes the nodes that a design needs for the requested services. */
function describePool(asked: Asked, architecture: Architecture): NodePool {
  const { services, nodesPerService: need, base } = asked;
  const whole = { failsInParts: false, copies: services };
  if (doesOneJob(architecture)) return { ...whole, minNodes: workersOf(base), needed: workersOf(base) };
  const { pods, load, need: stated } = base.spec;
  if (architecture.placesPods && pods) {
    const { perNode, reserve = 0 } = pods;
    if (pods.are === "services") {
      const hosts = services / perNode;
      // Full hosts have nowhere to fail over to, so leave headroom for the loss of one, unless the constraints forbid
      // another host.
      const mayAddHost = Math.ceil(hosts) < (asked.needs.constraints?.maxNodes ?? Number.POSITIVE_INFINITY);
      return {
        minNodes: Math.ceil(hosts) + Math.max(reserve, mayAddHost ? 1 : 0),
        needed: hosts,
        failsInParts: true,
        copies: 1,
      };
    }
    const serving = pods.need ?? stated;
    const needed = serving === undefined ? need : Math.ceil(serving / perNode);
    return { ...whole, minNodes: Math.max(needed, Math.ceil((pods.count ?? 0) / perNode)) + reserve, needed };
  }
  if (hostsSeveral(architecture, base)) return { minNodes: services, needed: services, failsInParts: true, copies: 1 };
  // Two sites guard against the loss of one, so each must carry the whole load.
  const minNodes = spansSites(architecture) ? 2 * need : need;
  if (!sharesOneService(architecture, base))
    return { ...whole, minNodes, needed: architecture.majorityDecides ? undefined : 1 };
  return { ...whole, minNodes, needed: need, forFullLoad: load ? Math.ceil(load.demand / load.capacityPerNode) : need };
}

/**
 * Returns a predicate for the node counts worth considering. An even number of voters tolerates no more failures than
 * one fewer, but two are allowed if they can have a witness or if three are forbidden.
 */
export function isWorth({ document, needs }: Asked, { majorityDecides }: Architecture): (nodes: number) => boolean {
  const isPair = document.network !== undefined || (needs.constraints?.maxNodes ?? 3) < 3;
  return (nodes) => !majorityDecides || nodes % 2 === 1 || (nodes === 2 && isPair);
}

/**
 * For designs with interchangeable nodes, lists the sizes that leave enough nodes when one failure domain is lost. More
 * than three domains are considered as long as each further one saves a node.
 */
export function afterALoss(asked: Asked, architecture: Architecture): Size[] {
  const { needed = 1, failsInParts } = describePool(asked, architecture);
  const need = Math.ceil(needed);
  const shares = architecture.sharesLoad || servesEverywhere(architecture) || architecture.placesPods;
  if (!(failsInParts || (shares && sharesOneService(architecture, asked.base))) || need < 2) return [];
  const most = countSpreadDomains(asked, architecture);
  return Array.from({ length: Math.max(0, most - 1) }, (_, i) => i + 2)
    .map((places) => ({ nodes: nodesForZoneLoss(need, places), places }))
    .filter(({ nodes, places }) => places <= MOST_PLACES || nodes < nodesForZoneLoss(need, places - 1));
}

/** Counts the nodes that a job runs on, excluding spares. */
export const workersOf = ({ spec: { nodes, spares = 0 } }: Scenario): number => nodes - spares;
