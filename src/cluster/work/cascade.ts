import { pow } from "../../kernel/math/maths.js";
import type { ClusterPart } from "../clusterPart.js";
import { ageAt } from "../node/nodes.js";
import { Role } from "../vocabulary.js";

const { ACTIVE } = Role;

/** Nodes that share a service carry more when one of them is lost, and fail as much more often. */
export const cascade: ClusterPart = {
  name: "cascade",
  build({ plant, nodes: size }) {
    const { cascade: asked, slots, hosting } = plant;
    if (!asked || hosting === "each") return undefined;
    // How fast the failure clocks of a node that serves age, by how many serve; its load is that of `slots` nodes over theirs.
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
