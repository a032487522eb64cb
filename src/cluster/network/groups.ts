import { cuts, type PartitionKind } from "./partitions.js";
import type { Topology } from "./topology.js";

/** A snapshot of the connectivity that determines the groups of nodes. */
export interface Contact {
  /** Per switch: its network segment, or −1 if it is down (see `findConnectedSwitches`). */
  readonly fabric: Int32Array;
  /** Per port: 1 if it is down. Empty if ports never fail. */
  readonly portDown: Int32Array;
  /** Per node: 1 if it is present. */
  readonly there: Int32Array;
  /** The possible partitions. */
  readonly partitions: Divisions;
  /** Per node: `NODE_SUSPECTED` if it is suspected dead and so forms its own group. Empty if no node can be. */
  readonly watch: Int32Array;
}

/**
 * The partitions, which of them are active, and each node's side: that of node n in partition p is sides[n · partitions
 * + p].
 */
interface Divisions {
  readonly kinds: readonly PartitionKind[];
  readonly on: Int32Array;
  readonly sides: Int32Array;
}

/** The monitoring state of a live node that the others consider dead. */
export const SUSPECTED = 2;

/**
 * Returns whether a partition or a suspicion blocks messages between two nodes in either direction, although the
 * network connects them.
 */
function isCut({ partitions, watch }: Contact, a: number, b: number, nodes: number): boolean {
  if (watch[a] === SUSPECTED || watch[b] === SUSPECTED) return true;
  const { kinds, on, sides } = partitions;
  for (let p = 0; p < kinds.length; p++) {
    if (on[p] !== 1) continue;
    const sideOfA = sides[a * kinds.length + p]!;
    const sideOfB = sides[b * kinds.length + p]!;
    if (cuts(kinds[p]!, sideOfA, sideOfB, nodes) || cuts(kinds[p]!, sideOfB, sideOfA, nodes)) return true;
  }
  return false;
}

/**
 * Groups the nodes that can communicate: `group[node]` becomes the lowest member of its group, or −1 for an absent
 * node.
 * A group is a clique, in which every member hears every other, as Corosync's Totem membership requires. On one ring,
 * that is simply a network segment. With several rings or with partitions, connectivity need not be transitive, and
 * cliques are built greedily: the best-connected class of nodes goes first and adds the classes that all hear each
 * other, best-connected first. The remaining nodes are grouped the same way.
 */
export function groupNodes(topology: Topology, contact: Contact, group: Int32Array): void {
  const isCut = contact.partitions.on.includes(1);
  if (topology.rings === 1 && !isCut) groupOnOneRing(topology, contact, group);
  else if (!isCut && someRingJoinsAll(topology, contact)) groupAll(contact, group);
  else groupStations(topology, contact, group);
}

/**
 * Returns whether some ring connects all present nodes and none is suspected. Faults on the other rings then do not
 * matter.
 */
function someRingJoinsAll(topology: Topology, contact: Contact): boolean {
  const { there, watch } = contact;
  if (watch.includes(SUSPECTED)) return false;
  for (let ring = 0; ring < topology.rings; ring++) {
    let common = -1;
    let node = 0;
    for (; node < there.length; node++) {
      if (there[node] === 0) continue;
      const part = partOf(topology, contact, node, ring);
      if (part < 0 || (common >= 0 && part !== common)) break;
      common = part;
    }
    if (node === there.length) return true;
  }
  return false;
}

function groupAll({ there }: Contact, group: Int32Array): void {
  const lowest = there.indexOf(1);
  for (let node = 0; node < group.length; node++) group[node] = there[node] === 0 ? -1 : lowest;
}

function groupOnOneRing({ rackOf }: Topology, { there, watch, portDown, fabric }: Contact, group: Int32Array): void {
  const lowest = new Int32Array(fabric.length).fill(-1);
  // Avoid reading past the end of an empty array, because a run with a thousand nodes spends most of its time here.
  const isWatched = watch.length > 0;
  const hasPorts = portDown.length > 0;
  for (let node = 0; node < group.length; node++) {
    group[node] = there[node] === 0 ? -1 : node;
    if (there[node] === 0 || (isWatched && watch[node] === SUSPECTED) || (hasPorts && portDown[node] === 1)) continue;
    const part = fabric[rackOf[node]!]!;
    if (part < 0) continue;
    if (lowest[part]! < 0) lowest[part] = node;
    group[node] = lowest[part]!;
  }
}

/** Returns the network segment that a node's port on a ring is connected to, or −1 if there is none. */
export function partOf({ rings, racks, rackOf }: Topology, contact: Contact, node: number, ring: number): number {
  if (contact.portDown[node * rings + ring] === 1) return -1;
  return contact.fabric[ring * racks + rackOf[node]!]!;
}

/**
 * Nodes that are on the same segment of every ring and the same side of every partition, and therefore hear the same
 * nodes.
 */
interface Station {
  readonly parts: readonly number[];
  readonly sides: readonly number[];
  readonly members: number[];
  heard: number;
}

function groupStations(topology: Topology, contact: Contact, group: Int32Array): void {
  const stations = stationsOf(topology, contact, group);
  const mutual = (a: Station, b: Station): boolean => hears(contact, a, b, group.length);
  for (const [i, station] of stations.entries()) {
    station.heard += station.members.length;
    for (let j = 0; j < i; j++) {
      const other = stations[j]!;
      if (!mutual(station, other)) continue;
      station.heard += other.members.length;
      other.heard += station.members.length;
    }
  }
  const left = new Set(stations.sort((a, b) => b.heard - a.heard || compareParts(a, b)));
  for (const first of left) {
    const clique: Station[] = [];
    for (const other of left) if (other === first || clique.every((c) => mutual(c, other))) clique.push(other);
    const lowest = Math.min(...clique.map(({ members }) => members[0]!));
    for (const station of clique) {
      left.delete(station);
      for (const node of station.members) group[node] = lowest;
    }
  }
}

function stationsOf(topology: Topology, contact: Contact, group: Int32Array): Station[] {
  const stations: Station[] = [];
  const { kinds, on, sides: all } = contact.partitions;
  const standing = [...kinds.keys()].filter((p) => on[p] === 1);
  const span = Math.max(contact.fabric.length, group.length) + 2;
  /**
   * A trie that classifies nodes by each segment and side in turn. It maps a prefix and the next value to the longer
   * prefix.
   */
  const ways = new Map<number, number>();
  const next = (place: number, value: number): number => {
    const way = place * span + value + 1;
    const known = ways.get(way);
    if (known !== undefined) return known;
    ways.set(way, ways.size + 1);
    return ways.size;
  };
  const at = new Map<number, Station>();
  for (let node = 0; node < group.length; node++) {
    group[node] = -1;
    if (contact.there[node] === 0) continue;
    let place = 0;
    let isOff = true;
    for (let ring = 0; ring < topology.rings; ring++) {
      const part = partOf(topology, contact, node, ring);
      if (part >= 0) isOff = false;
      place = next(place, part);
    }
    for (const p of standing) place = next(place, all[node * kinds.length + p]!);
    const isAlone = isOff || contact.watch[node] === SUSPECTED;
    const station = isAlone ? undefined : at.get(place);
    if (station) {
      station.members.push(node);
      continue;
    }
    const parts = Array.from({ length: topology.rings }, (_, ring) => partOf(topology, contact, node, ring));
    const found = { parts, sides: standing.map((p) => all[node * kinds.length + p]!), members: [node], heard: 0 };
    stations.push(found);
    if (!isAlone) at.set(place, found);
  }
  return stations;
}

/** Returns whether two classes of nodes hear each other. */
function hears(contact: Contact, a: Station, b: Station, nodes: number): boolean {
  return areJoined(a, b) && !isCut(contact, a.members[0]!, b.members[0]!, nodes);
}

/** Returns whether two classes of nodes share a segment on some ring. */
function areJoined({ parts }: Station, { parts: others }: Station): boolean {
  for (let ring = 0; ring < parts.length; ring++) if (parts[ring]! >= 0 && parts[ring] === others[ring]) return true;
  return false;
}

/** Returns whether any two present nodes cannot communicate. `group` is a scratch buffer. */
export function someApart(topology: Topology, contact: Contact, group: Int32Array): boolean {
  const stations = stationsOf(topology, contact, group);
  return stations.some((a, i) => stations.slice(0, i).some((b) => !hears(contact, a, b, group.length)));
}

/** Compares classes in an order that does not depend on how nodes are numbered within a rack. */
function compareParts(a: Station, b: Station): number {
  for (const [ring, part] of a.parts.entries()) if (part !== b.parts[ring]) return b.parts[ring]! - part;
  for (const [p, side] of a.sides.entries()) if (side !== b.sides[p]) return side - b.sides[p]!;
  return a.members[0]! - b.members[0]!;
}
