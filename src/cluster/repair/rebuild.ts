import type { ClusterPart } from "../clusterPart.js";
import { become } from "../node/nodes.js";
import { Role } from "../vocabulary.js";
import { loseData, serve } from "../work/work.js";

const { DECLARING, PROVISIONING, RESTORING } = Role;

/**
 * Rebuilds a permanently lost server: an operator decides, a new machine is provisioned, and the latest backup is
 * restored onto it.
 */
export const rebuild: ClusterPart = {
  name: "rebuild",
  build({ plant }) {
    const laws = plant.rebuild;
    return (
      laws && {
        activities: { declare: { of: "node" }, provision: { of: "node" }, restore: { of: "node" } },
        bind(bench) {
          const { cluster, nodes, signals, gates } = bench;
          const declare = bench.activity("declare");
          const provision = bench.activity("provision");
          const restore = bench.activity("restore");
          return {
            answers: { isRebuilt: (node) => nodes.slotOf[node]! >= 0 },
            hears: {
              toRebuild(node) {
                // The data loss of a destroyed node was already counted with its failure domain.
                if (!gates.isDestroyed(node)) loseData(bench, node, "storage", cluster.originOf[nodes.fault[node]!]!);
                become(nodes, node, DECLARING);
                declare.start(node, laws.declare);
              },
            },
            ends: {
              declare(node) {
                become(nodes, node, PROVISIONING);
                provision.start(node, laws.provision);
              },
              provision(node) {
                become(nodes, node, RESTORING);
                restore.start(node, laws.restore);
              },
              /** The new machine serves, and all its components are new. */
              restore(node) {
                nodes.fault[node] = -1;
                serve(bench, node);
                signals.nodeRenewed(node);
              },
            },
          };
        },
      }
    );
  },
};
