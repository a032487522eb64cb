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
 * Nodes that hold several slots each, in places. What a lost node held starts again where room is left, else it waits until there
 * is some. To every other part such a node is one that stands by: what it holds is known here alone.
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
        /** A person starts what did not start by itself. */
        podByHand: { of: "place" },
      },
      choices: {
        /** Does it start? 0 yes, 1 no. */
        podWorks: { of: "place", mayFail: true },
        /** Of nodes that have as much room as one another, which is taken? */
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

/** A node that is repaired in place keeps what it holds. */
function staysInPlace(own: Pods, node: NodeId): void {
  if (own.nodes.role[node] !== RESTARTING) return;
  for (const place of heldBy(own, node)) {
    if (own.state[place] !== LOST) continue;
    declared(own, place);
    turn(own, place, RESTARTING);
  }
}

/** May more come to be on one node than the service can spare, though it can spare what is there when all are spread evenly? */
function mayGather({ plant: { slots }, nodes, needed }: Cluster, room: number): boolean {
  const spare = slots - needed[0]!;
  return Math.ceil(slots / nodes) <= spare && spare < Math.min(room, slots);
}

/** A node is out: what it held starts elsewhere, unless nothing may leave it. */
function nodeGone(own: Pods, node: NodeId, law: Law): void {
  const leaves = own.gates.mayLeave(node);
  become(own.nodes, node, BROKEN);
  for (const place of heldBy(own, node)) {
    if (own.state[place] === LOST) declared(own, place);
    if (leaves) startElsewhere(own, free(own, place), law);
    else turn(own, place, BROKEN);
  }
}

/** What a node holds moves before planned work takes it down, as far as enough others serve meanwhile. */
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

/** A node works again: it goes on with what it still holds, and what waits for room is started as far as there is some. */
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

/** A node is back and has room: it takes what did not start elsewhere; what is being started there is not kept from it any more. */
function takeBack(own: Pods, node: NodeId): void {
  const { nodes, state, slotAt, held, room, sure } = own;
  if (nodes.slotsIn[MANUAL]! > 0) takeStuck(own, node);
  if (nodes.slotsIn[TAKING] === 0 || held[node]! >= room) return;
  for (let place = 0; place < slotAt.length; place++)
    if (slotAt[place]! >= 0 && state[place] === TAKING) sure[place] = 1;
}

/** As many as it has room for, in an order that goes by what happened, and not by their places. */
function takeStuck(own: Pods, node: NodeId): void {
  const { state, slotAt, held, room, work } = own;
  const stuck = [...slotAt.keys()].filter((place) => slotAt[place]! >= 0 && state[place] === MANUAL);
  stuck.sort((a, b) => work.origin[slotAt[a]!]! - work.origin[slotAt[b]!]!);
  for (const place of stuck.slice(0, room - held[node]!)) {
    own.byHand.cancel(place);
    startSurely(own, put(own, free(own, place), node));
  }
}
