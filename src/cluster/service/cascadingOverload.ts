import { pow } from "../../kernel/math/deterministicMath.js";
import type { ClusterMechanism } from "../clusterMechanism.js";
import { setNodeAgingRate } from "../node/nodeStates.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";

const { ACTIVE } = NodeRole;

/** When a node of a shared service is lost, the survivors carry more load and fail correspondingly more often. */
export const cascadingOverloadMechanism: ClusterMechanism = {
  name: "cascade",
  build({ config, nodes: size }) {
    const { cascade: spec, slots, hosting } = config;
    if (!spec || hosting === "each") return undefined;
    // The aging rate of a serving node's failure clocks, indexed by the number of serving nodes. Its relative load is
    // `slots` divided by that number.
    const speeds = Float64Array.from({ length: slots + 1 }, (_, serving) =>
      pow(slots / Math.max(1, serving), spec.power),
    );
    return {
      bind: ({ nodes }) => ({
        onSignal: {
          settled() {
            if (nodes.suspended[0] === 1) return;
            const speed = speeds[nodes.count[ACTIVE]!]!;
            for (let node = 0; node < size; node++)
              if (nodes.role[node] === ACTIVE) setNodeAgingRate(nodes, node, speed);
          },
        },
      }),
    };
  },
};
