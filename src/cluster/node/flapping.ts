import type { ClusterPart } from "../clusterPart.js";
import type { FaultId, NodeId } from "../ids.js";
import { ageingSpeed } from "./nodes.js";

/** Recurring failures: a repaired component may fail again soon, repeatedly. */
export const flapping: ClusterPart = {
  name: "flapping",
  build({ parts, firstPart }) {
    if (!parts.some(({ mode }) => mode.repeats)) return undefined;
    return {
      remembers: true,
      /** Whether the mode fails again soon. */
      choices: { repeats: { of: "node" } },
      bind({ nodes, choice }) {
        const repeats = choice("repeats");
        return {
          hears: {
            partsRenewed(node: NodeId, fault: FaultId) {
              let part = firstPart[node]!;
              while (part < firstPart[node + 1]! && parts[part]!.fault !== fault) part++;
              const again = part < firstPart[node + 1]! ? parts[part]!.mode.repeats : undefined;
              if (!again || repeats(node, [1 - again.probability, again.probability]) === 0) return;
              nodes.fail.start(part, again.after, ageingSpeed(nodes, node));
            },
          },
        };
      },
    };
  },
};
