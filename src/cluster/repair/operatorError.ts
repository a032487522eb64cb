import type { ClusterMechanism } from "../clusterMechanism.js";
import { orderNodesForSimultaneousFailure } from "../node/simultaneousFailureOrder.js";

/**
 * Operator error: a technician who repairs a node sometimes takes down a working one, for example by pulling the wrong
 * machine or cable.
 */
export const operatorErrorMechanism: ClusterMechanism = {
  name: "operator",
  faults({ operator: spec }) {
    if (!spec) return [];
    const { detection, repair } = spec;
    return [{ name: "operator", disruption: "node", platformEvent: "hostLoss", detection, repair, needsCrew: false }];
  },
  build({ config: { operator: spec }, findFirstFault }) {
    if (!spec) return undefined;
    const mistake = findFirstFault("operator");
    return {
      choices: { slips: { of: "node", mayFail: true } },
      bind(context) {
        const drawMistake = context.choice("slips");
        return {
          onSignal: {
            crewRepairStarted(node) {
              const others = orderNodesForSimultaneousFailure(context);
              if (others.length === 0) return;
              const each = spec.error / others.length;
              const hit = drawMistake(node, [1 - spec.error, ...others.map(() => each)]);
              if (hit > 0) context.signals.nodeFailed(others[hit - 1]!, mistake);
            },
          },
        };
      },
    };
  },
};
