import type { ClusterMechanism } from "../clusterMechanism.js";
import { setFailureClocksPaused } from "../node/nodeStates.js";
import { isServiceDown } from "./serviceLevel.js";

/**
 * If idle survivors do not fail, pauses all failure clocks while the service is down or a multi-node job has not yet
 * restarted.
 */
export const pauseFailuresWhileDownMechanism: ClusterMechanism = {
  name: "suspension",
  build: ({ config }) => {
    const isJob = config.restart !== undefined;
    return config.survivorsFailWhileDown
      ? undefined
      : {
          bind: ({ cluster, nodes, work }) => ({
            onSignal: {
              settled() {
                const down = isServiceDown(cluster, nodes, work) || (isJob && work.halted[0]! > 0) ? 1 : 0;
                if (nodes.suspended[0] !== down) setFailureClocksPaused(nodes, down);
              },
            },
          }),
        };
  },
};
