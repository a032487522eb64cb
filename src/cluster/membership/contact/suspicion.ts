import type { Activity } from "../../../kernel/assembly/part.js";
import type { ClusterPart } from "../../clusterPart.js";
import type { NodeId } from "../../ids.js";
import { SUSPECTED } from "../../network/groups.js";
import type { SuspicionSpec } from "../../network/networkSpec.js";
import { noteTurned } from "../../node/turned.js";
import { Mark, Role } from "../../vocabulary.js";
import { type GroupsBench, withGroups } from "../groupsBench.js";

/** Monitoring states of a node: it is down, or its heartbeats are monitored. */
const DOWN = 0;
const WATCHED = 1;

interface Suspicion extends GroupsBench {
  readonly suspect: Activity;
  readonly hear: Activity;
  /** Undefined if heartbeats are simulated individually. */
  readonly laws: SuspicionSpec | undefined;
}

/** Mechanism for false suspicion: live nodes are declared dead because their heartbeats are lost. */
export const suspicion: ClusterPart = {
  name: "suspicion",
  origins: ({ membership }) =>
    membership?.beats || membership?.network.suspicion ? [{ name: "falseSuspicion", disruption: "node" }] : [],
  build({ membership, nodes }) {
    if (!membership) return undefined;
    const { network, beats } = membership.plan;
    const watched = beats || network.suspicion ? nodes : 0;
    return {
      groups: [
        {
          name: "watch",
          size: watched,
          within: "node",
          parent: Array.from({ length: watched }, (_, node) => node),
          fields: { state: "value" },
        },
        { name: "suspects", size: 1, fields: { count: "label" } },
      ],
      activities: {
        /** A live node is suspected, and its heartbeat is received again. */
        suspect: { of: "watch", clock: true },
        hear: { of: "watch" },
      },
      bind(clusterBench) {
        const own: Suspicion = {
          ...withGroups(clusterBench),
          suspect: clusterBench.activity("suspect"),
          hear: clusterBench.activity("hear"),
          laws: beats ? undefined : network.suspicion,
        };
        return {
          ends: { suspect: (node) => suspected(own, node), hear: (node) => beginWatch(own, node, "again") },
          blames: { suspect: () => membership.suspicionOrigin, hear: () => membership.suspicionOrigin },
          answers: { isSuspected: (node) => own.state.watch[node] === SUSPECTED },
          hears: {
            suspected: (node) => suspected(own, node),
            heardAgain: (node) => beginWatch(own, node, "again"),
            nodeTurned: (node) => watched > 0 && watchNode(own, node),
          },
        };
      },
    };
  },
};

/**
 * Starts monitoring a node that has come up, and stops monitoring one that has gone down. Under heartbeat loss, a live
 * node is suspected after a random time. If heartbeats are simulated individually, they determine when.
 */
function watchNode(own: Suspicion, node: NodeId): void {
  const watched = own.state.watch[node]!;
  const works = own.nodes.role[node]! < Role.LOST;
  if (works && watched === DOWN) beginWatch(own, node, "first");
  else if (staysDead(own, node)) own.hear.cancel(node);
  else if (!works && watched !== DOWN) {
    turn(own, node, DOWN);
    own.suspect.cancel(node);
    own.hear.cancel(node);
  }
}

/** Sets a node's monitoring state and marks the node for reevaluation. */
function turn({ state, nodes }: Suspicion, node: NodeId, to: number): void {
  const { watch, suspects } = state;
  suspects[0]! += +(to === SUSPECTED) - +(watch[node] === SUSPECTED);
  watch[node] = to;
  noteTurned(nodes.turned, node);
}

/** Returns whether a node failed while suspected. It stays suspected until the others have handled its failure. */
const staysDead = ({ state, nodes }: Suspicion, node: NodeId): boolean =>
  state.watch[node] === SUSPECTED && nodes.role[node] === Role.LOST;

/** Suspects a live node after too many consecutive lost heartbeats, which puts it in a group of its own. */
function suspected(own: Suspicion, node: NodeId): void {
  const { laws, hear, mark } = own;
  turn(own, node, SUSPECTED);
  mark(Mark.REGROUPED, 0);
  if (laws) hear.start(node, laws.heard);
}

/** Starts monitoring a node's heartbeats, for the first time or after a false suspicion has cleared. */
function beginWatch(own: Suspicion, node: NodeId, which: "first" | "again"): void {
  const { laws, suspect } = own;
  turn(own, node, WATCHED);
  if (laws) suspect.start(node, laws[which]);
}
