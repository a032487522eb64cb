import type { ClusterPart } from "../clusterPart.js";
import { strikingOrder } from "../node/strikingOrder.js";

/**
 * Operator error: a technician who repairs a node sometimes takes down a working one, for example by pulling the wrong
 * machine or cable.
 */
export const operator: ClusterPart = {
  name: "operator",
  faults({ operator: spec }) {
    if (!spec) return [];
    const { detection, repair } = spec;
    return [{ name: "operator", disruption: "node", looksLike: "hostLoss", detection, repair, needsCrew: false }];
  },
  build({ plant: { operator: spec }, faultOf }) {
    if (!spec) return undefined;
    const mistake = faultOf("operator");
    return {
      choices: { slips: { of: "node", mayFail: true } },
      bind(bench) {
        const slips = bench.choice("slips");
        return {
          hears: {
            crewBegins(node) {
              const others = strikingOrder(bench);
              if (others.length === 0) return;
              const each = spec.error / others.length;
              const hit = slips(node, [1 - spec.error, ...others.map(() => each)]);
              if (hit > 0) bench.signals.nodeFails(others[hit - 1]!, mistake);
            },
          },
        };
      },
    };
  },
};
