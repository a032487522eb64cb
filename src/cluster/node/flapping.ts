import type { ClusterMechanism } from "../clusterMechanism.js";
import type { NodeFaultId, NodeId } from "../ids.js";
import { getNodeAgingRate } from "./nodeStates.js";

/** Recurring failures: a repaired component may fail again soon, repeatedly. */
export const componentFlappingMechanism: ClusterMechanism = {
  name: "flapping",
  build({ components, firstComponent }) {
    if (!components.some(({ mode }) => mode.repeats)) return undefined;
    return {
      keepsHistory: true,
      /** Whether the mode fails again soon. */
      choices: { repeats: { of: "node" } },
      bind({ nodes, choice }) {
        const repeats = choice("repeats");
        return {
          onSignal: {
            componentsRenewed(node: NodeId, fault: NodeFaultId) {
              let component = firstComponent[node]!;
              while (component < firstComponent[node + 1]! && components[component]!.fault !== fault) component++;
              const relapse = component < firstComponent[node + 1]! ? components[component]!.mode.repeats : undefined;
              if (!relapse || repeats(node, [1 - relapse.probability, relapse.probability]) === 0) return;
              nodes.fail.start(component, relapse.after, getNodeAgingRate(nodes, node));
            },
          },
        };
      },
    };
  },
};
