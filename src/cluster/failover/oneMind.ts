import type { Law } from "../../kernel/distributions/law.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import { become, hold, release } from "../node/nodes.js";
import type { Near } from "../signals.js";
import { Role } from "../vocabulary.js";
import { nextWaitingSlot, serve, slotLost, waitForNode } from "../work/work.js";

import { everyNode } from "./near.js";

const { ACTIVE, IDLE, BROKEN } = Role;

/** Failover decided in one place, as if the cluster could never be partitioned. */
export const oneMind: ClusterPart = {
  name: "oneMind",
  build: ({ membership, plant }) =>
    membership || plant.recovery || plant.room
      ? undefined
      : {
          bind(bench) {
            const { nodes } = bench;
            const near = everyNode(nodes);
            return {
              hears: {
                nodeStops(node, origin) {
                  if (nodes.role[node] === ACTIVE) slotLost(bench, nodes.slotOf[node]!, origin);
                },
                nodeGone: (node, takeover) => nodeGone(bench, near, node, takeover),
                takeoverWorks: (node) => serve(bench, node),
                nodeBack: (node, asBefore) => nodeBack(bench, node, asBefore),
              },
            };
          },
        },
};

/**
 * Handles a node that is declared down. Its slot moves to a spare or waits for one. If there are no spares, or eviction
 * is not allowed, the slot stays on the node.
 */
function nodeGone({ cluster, nodes, work, signals, gates }: ClusterBench, near: Near, node: NodeId, law: Law): void {
  const slot = nodes.slotOf[node]!;
  const leaves = cluster.hasSpares && gates.mayLeave(node);
  if (leaves) release(nodes, node);
  become(nodes, node, BROKEN);
  if (slot < 0 || !leaves) return;
  const spare = gates.spareFor(slot, near);
  if (spare < 0) return waitForNode(work, slot);
  hold(nodes, spare, slot);
  signals.takeUp(spare, law);
}

/**
 * Handles a recovered node. It continues to serve its slot, restarts it, takes the longest-waiting slot or becomes a
 * spare.
 */
function nodeBack(bench: ClusterBench, node: NodeId, asBefore: boolean): void {
  const { nodes, work, signals, gates } = bench;
  if (asBefore) return serve(bench, node);
  if (nodes.slotOf[node]! >= 0) return signals.takeBack(node);
  become(nodes, node, IDLE);
  if (gates.isBehind(node)) return;
  const slot = nextWaitingSlot(work);
  if (slot < 0) return signals.serverBack(node);
  hold(nodes, node, slot);
  signals.takeBack(node);
}
