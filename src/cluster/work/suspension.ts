import type { ClusterPart } from "../clusterPart.js";
import { suspendAll } from "../node/nodes.js";
import { isOut } from "./service.js";

/**
 * If idle survivors do not fail, pauses all failure clocks while the service is down or a multi-node job has not yet
 * restarted.
 */
export const suspension: ClusterPart = {
  name: "suspension",
  build: ({ plant }) => {
    const isJob = plant.restart !== undefined;
    return plant.survivorsFailWhileDown
      ? undefined
      : {
          bind: ({ cluster, nodes, work }) => ({
            hears: {
              settled() {
                const down = isOut(cluster, nodes, work) || (isJob && work.halted[0]! > 0) ? 1 : 0;
                if (nodes.suspended[0] !== down) suspendAll(nodes, down);
              },
            },
          }),
        };
  },
};
