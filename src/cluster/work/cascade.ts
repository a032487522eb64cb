import { pow } from "../../kernel/math/maths.js";
import type { ClusterPart } from "../clusterPart.js";
import { ageAt } from "../node/nodes.js";
import { Role } from "../vocabulary.js";

const { ACTIVE } = Role;

/** When a node of a shared service is lost, the survivors carry more load and fail correspondingly more often. */
export const cascade: ClusterPart = {
  name: "cascade",
  build({ plant, nodes: size }) {
    const { cascade: asked, slots, hosting } = plant;
    if (!asked || hosting === "each") return undefined;
    // The aging rate of a serving node's failure clocks, indexed by the number of serving nodes. Its relative load is
    // `slots` divided by that number.
    const speeds = Float64Array.from({ length: slots + 1 }, (_, serving) =>
      pow(slots / Math.max(1, serving), asked.power),
    );
    return {
      bind: ({ nodes }) => ({
        hears: {
          settled() {
            if (nodes.suspended[0] === 1) return;
            const speed = speeds[nodes.count[ACTIVE]!]!;
            for (let node = 0; node < size; node++) if (nodes.role[node] === ACTIVE) ageAt(nodes, node, speed);
          },
        },
      }),
    };
  },
};
