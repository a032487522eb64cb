import type { Law } from "../../kernel/distributions/law.js";
import type { Cluster } from "../cluster.js";
import type { ClusterPart } from "../clusterPart.js";
import type { FaultId, NodeId, SlotId } from "../ids.js";
import { become } from "../node/nodes.js";
import { zonesOf } from "../site/sitesSpec.js";
import { Role } from "../vocabulary.js";
import { nextWaitingSlot, slotLost, waitForNode } from "../work/work.js";
import { declared, free, heldBy, loadOf, type PlaceId, type Pods, put, serve, turn } from "./places.js";
import { hasRoom, nodeWithRoom, settle } from "./scheduling.js";

const { ACTIVE, IDLE, TAKING, MANUAL, LOST, BROKEN, RESTARTING } = Role;

/**
 * Nodes that host several slots (pods) each. A failed node's pods restart wherever there is room, or wait until there
 * is. To all other mechanisms such a node looks like a standby; only this one knows what it hosts.
 */
export const pods: ClusterPart = {
  name: "pods",
  build(cluster) {
    const { plant, nodes } = cluster;
    const { room, takeover } = plant;
    if (room === undefined) return undefined;
    const places = nodes * room;
    const zoneOf = zonesOf(plant.sites, nodes);
    return {
      fields: { node: { held: "label", cordoned: "value" } },
      remembers: true,
      gathers: mayGather(cluster, room),
      groups: [
        {
          name: "place",
          size: places,
          within: "node",
          parent: Array.from({ length: places }, (_, place) => Math.floor(place / room)),
          fields: { slot: { link: "slot" }, state: "value", unfinished: "value", sure: "value" },
        },
      ],
      activities: {
        podStarts: { of: "place", reaction: true },
        /** An operator starts a pod that failed to start automatically. */
        podByHand: { of: "place" },
      },
      choices: {
        /** Whether the pod starts: 0 yes, 1 no. */
        podWorks: { of: "place", mayFail: true },
        /** Which of several nodes with equal room gets the pod. */
        podGoesTo: { of: "slot" },
      },
      bind(bench) {
        const own: Pods = {
          ...bench,
          room,
          slotAt: bench.view("place", "slot"),
          state: bench.view("place", "state"),
          unfinished: bench.view("place", "unfinished"),
          sure: bench.view("place", "sure"),
          held: bench.view("node", "held"),
          zoneOf,
          cordoned: bench.view("node", "cordoned"),
          starts: bench.activity("podStarts"),
          byHand: bench.activity("podByHand"),
          works: bench.choice("podWorks"),
          goesTo: bench.choice("podGoesTo"),
        };
        const odds = [takeover.coverage, 1 - takeover.coverage];
        settle(own);
        return {
          ends: {
            podStarts(place) {
              const isSure = bench.gates.isPlanned(own.slotAt[place]!) || own.sure[place] === 1;
              if (isSure || own.works(place, odds) === 0) return serve(own, place);
              turn(own, place, MANUAL);
              own.byHand.start(place, takeover.manual);
            },
            podByHand: (place) => serve(own, place),
          },
          hears: {
            drains: (node, fault) => drain(own, node, fault),
            nodeStops(node, origin) {
              own.cordoned[node] = 0;
              for (const place of heldBy(own, node)) {
                if (own.state[place] === ACTIVE) slotLost(own, own.slotAt[place]!, origin);
                else own.unfinished[place] = 1;
                own.starts.cancel(place);
                own.byHand.cancel(place);
                own.sure[place] = 0;
                turn(own, place, LOST);
              }
            },
            toRepair: (node) => staysInPlace(own, node),
            nodeGone: (node, law) => nodeGone(own, node, law),
            nodeBack: (node, asBefore) => nodeBack(own, node, asBefore),
          },
          answers: {
            isToBeDrained: (node) => plant.minAvailable !== undefined && own.held[node]! > 0,
            load: (node) => loadOf(own, node),
            isStarting: (slot) => own.state[own.slotAt.indexOf(slot)] === TAKING,
          },
        };
      },
    };
  },
};

/** Keeps the pods of a node that is repaired in place. */
function staysInPlace(own: Pods, node: NodeId): void {
  if (own.nodes.role[node] !== RESTARTING) return;
  for (const place of heldBy(own, node)) {
    if (own.state[place] !== LOST) continue;
    declared(own, place);
    turn(own, place, RESTARTING);
  }
}

/**
 * Returns whether one node can end up with more pods than the service can lose, although it can lose any node's share
 * of an even spread.
 */
function mayGather({ plant: { slots }, nodes, needed }: Cluster, room: number): boolean {
  const spare = slots - needed[0]!;
  return Math.ceil(slots / nodes) <= spare && spare < Math.min(room, slots);
}

/** Restarts the pods of a node that is declared down on other nodes, unless eviction is not allowed. */
function nodeGone(own: Pods, node: NodeId, law: Law): void {
  const leaves = own.gates.mayLeave(node);
  become(own.nodes, node, BROKEN);
  for (const place of heldBy(own, node)) {
    if (own.state[place] === LOST) declared(own, place);
    if (leaves) startElsewhere(own, free(own, place), law);
    else turn(own, place, BROKEN);
  }
}

/** Moves a node's pods before maintenance takes it down, as long as enough others keep serving. */
function drain(own: Pods, node: NodeId, fault: FaultId): void {
  const { plant, faults, originOf } = own.cluster;
  const { minAvailable = 0 } = plant;
  own.cordoned[node] = 1;
  for (const place of heldBy(own, node)) {
    const serves = own.state[place] === ACTIVE;
    if (serves && own.nodes.slotsIn[ACTIVE]! <= minAvailable) continue;
    if (serves) slotLost(own, own.slotAt[place]!, originOf[fault]!);
    own.starts.cancel(place);
    own.byHand.cancel(place);
    startElsewhere(own, free(own, place), faults[fault]!.takeover);
  }
}

function startElsewhere(own: Pods, slot: SlotId, law: Law): void {
  const node = nodeWithRoom(own, slot);
  if (node < 0) waitForNode(own.work, slot);
  else start(own, put(own, slot, node), law);
}

function start(own: Pods, place: PlaceId, law: Law): void {
  const isByPerson = law === own.cluster.plant.takeover.manual;
  turn(own, place, isByPerson ? MANUAL : TAKING);
  (isByPerson ? own.byHand : own.starts).start(place, law);
}

/** Handles a recovered node. It resumes the pods it still holds, and pending pods start wherever there is room. */
function nodeBack(own: Pods, node: NodeId, asBefore: boolean): void {
  const { law } = own.cluster.plant.takeover;
  become(own.nodes, node, IDLE);
  for (const place of heldBy(own, node)) {
    if (asBefore && own.unfinished[place] === 0) serve(own, place);
    else startSurely(own, place);
    own.unfinished[place] = 0;
  }
  while (own.work.waiting[0]! > 0 && hasRoom(own)) {
    const slot = nextWaitingSlot(own.work);
    startElsewhere(own, slot, law);
    startsSurely(own, own.slotAt.indexOf(slot));
  }
  if (own.cluster.followsServers && !own.cluster.plant.takeover.waitsForPerson) takeBack(own, node);
}

function startSurely(own: Pods, place: PlaceId): void {
  start(own, place, own.cluster.plant.takeover.law);
  startsSurely(own, place);
}

function startsSurely({ cluster, sure }: Pods, place: PlaceId): void {
  if (cluster.followsServers && !cluster.plant.takeover.waitsForPerson) sure[place] = 1;
}

/**
 * Lets a recovered node with room take pods that failed to start elsewhere. Pods that are currently starting become
 * certain to succeed.
 */
function takeBack(own: Pods, node: NodeId): void {
  const { nodes, state, slotAt, held, room, sure } = own;
  if (nodes.slotsIn[MANUAL]! > 0) takeStuck(own, node);
  if (nodes.slotsIn[TAKING] === 0 || held[node]! >= room) return;
  for (let place = 0; place < slotAt.length; place++)
    if (slotAt[place]! >= 0 && state[place] === TAKING) sure[place] = 1;
}

/** Moves as many stuck pods to a node as fit, ordered by the origin of their loss rather than by berth index. */
function takeStuck(own: Pods, node: NodeId): void {
  const { state, slotAt, held, room, work } = own;
  const stuck = [...slotAt.keys()].filter((place) => slotAt[place]! >= 0 && state[place] === MANUAL);
  stuck.sort((a, b) => work.origin[slotAt[a]!]! - work.origin[slotAt[b]!]!);
  for (const place of stuck.slice(0, room - held[node]!)) {
    own.byHand.cancel(place);
    startSurely(own, put(own, free(own, place), node));
  }
}
