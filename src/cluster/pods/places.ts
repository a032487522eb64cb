import type { Id } from "../../kernel/assembly/ids.js";
import type { Activity, Choice } from "../../kernel/assembly/part.js";
import type { ClusterBench } from "../clusterPart.js";
import type { NodeId, SlotId } from "../ids.js";
import { Mark, NO_ORIGIN, Role } from "../vocabulary.js";

const { ACTIVE, IDLE } = Role;

/** A berth: room for one slot (pod) on a node. Node n has berths n · room … (n + 1) · room − 1. */
export type PlaceId = Id<"place">;

/** The state of the pods mechanism, bound to a world. */
export interface Pods extends ClusterBench {
  /** The number of berths on each node. */
  readonly room: number;
  /** Per berth: its slot, or −1 if it is free; its state (a `NodeRole`); and 1 if its start was interrupted. */
  readonly slotAt: Int32Array;
  readonly state: Int32Array;
  readonly unfinished: Int32Array;
  /**
   * Per berth: 1 if its start is certain to succeed, because no failed server holds on to the slot (see
   * `WorkSlotStates.sure`).
   */
  readonly sure: Int32Array;
  /** Per node: the number of occupied berths, and its zone index. */
  readonly held: Int32Array;
  readonly zoneOf: Int32Array;
  /** Per node: 1 if it is being drained and accepts no new pods. */
  readonly cordoned: Int32Array;
  readonly starts: Activity;
  readonly byHand: Activity;
  readonly works: Choice;
  readonly goesTo: Choice;
}

/** Returns a node's occupied berths, in an order that does not depend on their indices. */
export function heldBy({ room, slotAt, state, work }: Pods, node: NodeId): PlaceId[] {
  const held: PlaceId[] = [];
  for (let place = node * room; place < (node + 1) * room; place++) if (slotAt[place]! >= 0) held.push(place);
  const origin = (place: PlaceId) => work.origin[slotAt[place]!]!;
  return held.length < 2 ? held : held.sort((a, b) => state[a]! - state[b]! || origin(a) - origin(b));
}

/**
 * Returns a hash that is equal for nodes that host equivalent pods, or 0 for an empty node. It is always below one
 * billion.
 */
export function loadOf(own: Pods, node: NodeId): number {
  let load = 0;
  for (const place of heldBy(own, node)) {
    const { state, slotAt, work } = own;
    load = 1 + ((31 * load + 16 * (1 + work.origin[slotAt[place]!]!) + state[place]!) % 999_999_937);
  }
  return load;
}

/** Changes the state of the pod in a berth. */
export function turn({ nodes: { slotsIn }, state }: Pods, place: PlaceId, next: number): void {
  slotsIn[state[place]!]!--;
  slotsIn[next]!++;
  state[place] = next;
}

/** Puts a slot into a free berth of a node. The caller sets its state. */
export function put({ nodes, room, slotAt, state, held }: Pods, slot: SlotId, node: NodeId): PlaceId {
  let place = node * room;
  while (slotAt[place]! >= 0) place++;
  slotAt[place] = slot;
  held[node]!++;
  state[place] = IDLE;
  nodes.slotsIn[IDLE]!++;
  return place;
}

/** Frees a berth and returns the slot that it held. */
export function free({ nodes, room, slotAt, state, unfinished, sure, held }: Pods, place: PlaceId): SlotId {
  const slot = slotAt[place]!;
  nodes.slotsIn[state[place]!]!--;
  slotAt[place] = -1;
  held[Math.floor(place / room)]!--;
  state[place] = IDLE;
  unfinished[place] = 0;
  sure[place] = 0;
  return slot;
}

export function declared({ slotAt, mark }: Pods, place: PlaceId): void {
  mark(Mark.DECLARED, slotAt[place]!);
}

/** Marks the pod in a berth as serving. */
export function serve(own: Pods, place: PlaceId): void {
  const { work, slotAt, mark } = own;
  const slot = slotAt[place]!;
  turn(own, place, ACTIVE);
  own.sure[place] = 0;
  work.lostBy[work.origin[slot]!]!--;
  work.origin[slot] = NO_ORIGIN;
  if (work.halted[0] === 0) mark(Mark.RESTORED, slot);
}
