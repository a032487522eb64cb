import type { Activity } from "../../kernel/assembly/part.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import type { Fault } from "../node/fault.js";
import type { Plant } from "../plant.js";
import { zonesOf } from "../site/sitesSpec.js";
import { Role } from "../vocabulary.js";
import { type EvictionRule, isMostlyLost, mayLeaveZone } from "./evictionRule.js";

const { BROKEN } = Role;

/**
 * The eviction state of a failed node's work: not yet cleared to leave, cleared to leave after a delay, or free to
 * leave.
 */
export const Stay = { OPEN: 0, HELD: 1, LET_GO: 2 } as const;
const { OPEN, HELD, LET_GO } = Stay;

interface Evictions extends ClusterBench {
  readonly rule: EvictionRule | undefined;
  /** Each node's `EvictionState` and zone index. */
  readonly stay: Int32Array;
  readonly zoneOf: Int32Array;
  /** The number of slots on each node, if a node can hold several. */
  readonly held: Int32Array | undefined;
  readonly tolerated: Activity;
  readonly givenUp: Activity;
  /** Rate limiting, if nodes can fail together. `pausing` is 1 for each zone whose next eviction must wait. */
  readonly pacing?: {
    readonly pausing: Int32Array;
    readonly pauseEnds: Activity;
    readonly pause: Law;
    readonly slowPause: Law;
  };
}

/**
 * Keeps a failed node's work on it in case it returns: for the time that its fault specifies, or until an operator
 * confirms that it is gone. The eviction rule also keeps it there while most nodes of its zone, or all nodes, are down.
 * Nodes that fail together are evicted one after another. Without zones, all nodes count as one zone.
 */
export const evictions: ClusterPart = {
  name: "evictions",
  build({ plant, mayHold, nodes: count, faults }) {
    const { evictions: rule, sites } = plant;
    if (!mayHold || !(rule || faults.some(({ held }) => held))) return undefined;
    const zoneOf = zonesOf(sites, count);
    const paced = rule && areLostTogether(plant) ? rule : undefined;
    return {
      groups: paced ? [{ name: "zone", size: Math.max(...zoneOf) + 1, fields: { pausing: "value" } }] : [],
      fields: { node: { stay: "value" } },
      activities: {
        /** The toleration period for a failed node's work expires. */
        tolerated: { of: "node", reaction: true },
        /** An operator confirms that a node is permanently gone. */
        givenUp: { of: "node" },
        /** The next node of a zone may be evicted. */
        ...(paced && { pauseEnds: { of: "zone", reaction: true } }),
      },
      bind(bench) {
        const own: Evictions = {
          rule,
          zoneOf,
          stay: bench.view("node", "stay"),
          held: plant.room === undefined ? undefined : bench.view("node", "held"),
          tolerated: bench.activity("tolerated"),
          givenUp: bench.activity("givenUp"),
          ...(paced && {
            pacing: {
              pausing: bench.view("zone", "pausing"),
              pauseEnds: bench.activity("pauseEnds"),
              pause: deterministic({ value: paced.pause }),
              slowPause: deterministic({ value: paced.slowPause }),
            },
          }),
          ...bench,
        };
        return {
          answers: {
            mayLeave: (node) => mayLeave(own, node),
            keepsIncident: (node) => holds(own, node) && !mayLeave(own, node),
            // A replacement node is launched only once evicted work needs one.
            mayRepair: (node) => (own.stay[node] === HELD && faultOf(own, node).replaces ? false : undefined),
            slotsHeld: (byPerson) => slotsHeld(own, byPerson),
          },
          ends: {
            tolerated: (node) => letGo(own, node),
            givenUp: (node) => letGo(own, node),
            ...(paced && {
              pauseEnds(zone: number) {
                own.pacing!.pausing[zone] = 0;
              },
            }),
          },
          hears: {
            nodeGone(node) {
              if (holds(own, node)) hold(own, node);
              else if (own.stay[node] === OPEN || !faultOf(own, node).held) pause(own, node);
            },
            nodeBack(node) {
              own.tolerated.cancel(node);
              own.givenUp.cancel(node);
              own.stay[node] = OPEN;
            },
            settled: () => look(own),
          },
        };
      },
    };
  },
};

/** Returns whether nodes can fail together. Otherwise two evictions hardly ever fall within the same few seconds. */
const areLostTogether = ({ sites = [], commonCause, disruptions = [] }: Plant): boolean =>
  commonCause !== undefined ||
  sites.some(({ fails }) => fails) ||
  disruptions.some(({ perNode }) => perNode !== undefined);

const faultOf = ({ cluster, nodes }: Evictions, node: NodeId): Fault => cluster.faults[nodes.fault[node]!]!;
const holds = ({ nodes, gates }: Evictions, node: NodeId): boolean => nodes.slotOf[node]! >= 0 || gates.load(node) > 0;
const isHeldByPerson = (own: Evictions, node: NodeId): boolean =>
  faultOf(own, node).held === own.cluster.plant.takeover.manual;

function mayLeave(own: Evictions, node: NodeId): boolean {
  if (own.stay[node] === LET_GO || own.gates.isAttended(node)) return true;
  return faultOf(own, node).held === undefined && isLetGoNow(own, node);
}

/**
 * Returns whether the eviction rule alone allows an eviction now. A controller that sees every node down assumes that
 * it is cut off itself, and evicts nothing.
 */
function isLetGoNow(own: Evictions, node: NodeId): boolean {
  const { rule, pacing, zoneOf } = own;
  if (!rule) return true;
  return pacing?.pausing[zoneOf[node]!] !== 1 && !areAllLost(own) && mayLeaveZone(rule, lossesAround(own, node));
}

const areAllLost = ({ cluster, nodes }: Evictions): boolean => nodes.count[BROKEN] === cluster.nodes;

/** Starts the waiting period for a failed node's work, if it can be evicted at all in the current state. */
function hold(own: Evictions, node: NodeId): void {
  const { stay, givenUp, tolerated } = own;
  const { held } = faultOf(own, node);
  const isByPerson = isHeldByPerson(own, node);
  if (!isByPerson && !isLetGoNow(own, node)) return;
  if (!held) return letGo(own, node);
  stay[node] = HELD;
  (isByPerson ? givenUp : tolerated).start(node, held);
  if (!isByPerson) pause(own, node);
}

function letGo(own: Evictions, node: NodeId): void {
  const { nodes, signals, stay } = own;
  const { mode, takeover, replaces } = faultOf(own, node);
  const wasHeld = stay[node] === HELD;
  stay[node] = LET_GO;
  if (wasHeld) nodes.fault[node] = mode;
  signals.nodeGone(node, takeover);
  if (wasHeld && replaces) signals.toRepair(node);
}

/** Makes the next eviction in the node's zone wait. */
function pause(own: Evictions, node: NodeId): void {
  const { rule, pacing, zoneOf } = own;
  const zone = zoneOf[node]!;
  if (!rule || !pacing || pacing.pausing[zone] === 1) return;
  pacing.pausing[zone] = 1;
  pacing.pauseEnds.start(zone, isMostlyLost(rule, lossesAround(own, node)) ? pacing.slowPause : pacing.pause);
}

/**
 * Checks after every activity whether more evictions are now allowed, or none. A node that is already being replaced is
 * left as it is.
 */
function look(own: Evictions): void {
  if (own.nodes.slotsIn[BROKEN] === 0) return;
  if (own.rule && areAllLost(own)) return stop(own);
  for (const node of holding(own)) {
    const { held, replaces } = faultOf(own, node);
    if (own.stay[node] === OPEN && !(held && replaces)) hold(own, node);
  }
}

/** Cancels all pending evictions except those that wait for an operator. Their timers restart later. */
function stop(own: Evictions): void {
  const { stay, tolerated, signals } = own;
  for (const node of stay.keys()) {
    if (stay[node] !== HELD || isHeldByPerson(own, node)) continue;
    tolerated.cancel(node);
    stay[node] = OPEN;
    if (faultOf(own, node).replaces) signals.toRepair(node);
  }
}

/**
 * Counts the slots that remain on failed nodes for now, either until an operator confirms the loss or until they are
 * evicted automatically.
 */
function slotsHeld(own: Evictions, byPerson: boolean): number {
  const { stay, held } = own;
  let slots = 0;
  for (let node = 0; node < stay.length; node++)
    if (stay[node] === HELD && isHeldByPerson(own, node) === byPerson) slots += held?.[node] ?? 1;
  return slots;
}

/**
 * Returns the size of a failed node's zone and how many of its nodes are down, counting this node even if it is not yet
 * declared down.
 */
function lossesAround({ nodes: { role }, zoneOf }: Evictions, node: NodeId): { size: number; lost: number } {
  let size = 0;
  let lost = 0;
  for (const [other, zone] of zoneOf.entries()) {
    if (zone !== zoneOf[node]) continue;
    size++;
    if (other === node || role[other] === BROKEN) lost++;
  }
  return { size, lost };
}

/** Returns the failed nodes that still hold work, in an order that does not depend on their indices. */
function holding({ nodes, work, view, gates }: Evictions): NodeId[] {
  const { role, fault, slotOf } = nodes;
  const turn = view("node", "turn");
  const load = (node: NodeId) => (slotOf[node]! >= 0 ? 2 + work.origin[slotOf[node]!]! : gates.load(node));
  const lost = [...role.keys()].filter((node) => role[node] === BROKEN && load(node) > 0);
  return lost.sort((a, b) => turn[a]! - turn[b]! || fault[a]! - fault[b]! || load(a) - load(b));
}
