import { immediate } from "../../kernel/distributions/immediate.js";
import type { ClusterMechanism } from "../clusterMechanism.js";
import type { NodeId } from "../ids.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";

/**
 * Nodes that slow down without failing. The whole job waits for them until they are found and removed as if they had
 * failed.
 */
export const stragglersMechanism: ClusterMechanism = {
  name: "stragglers",
  faults: ({ stragglers: spec }) =>
    spec
      ? [{ name: "straggler", disruption: "node", detection: immediate(), repair: spec.repair, needsCrew: false }]
      : [],
  build({ config: { stragglers: spec }, nodes: count, findFirstFault, faultOrigin }) {
    if (!spec) return undefined;
    const fault = findFirstFault("stragglers");
    return {
      fields: { node: { slow: "value" }, whole: { slowNodes: "label" } },
      activities: { slowsDown: { of: "node", clock: true }, slowFound: { of: "node" } },
      rewards: ["jobSpeed"],
      bind(context) {
        const { nodes, signals } = context;
        const slow = context.view("node", "slow");
        const slowNodes = context.view("whole", "slowNodes");
        const slows = context.activity("slowsDown");
        const found = context.activity("slowFound");
        const arm = (node: NodeId) => slows.start(node, spec.every);
        const endSlowdown = (node: NodeId) => {
          if (slow[node] === 0) return;
          slow[node] = 0;
          slowNodes[0]!--;
          found.cancel(node);
          arm(node);
        };
        return {
          onSignal: {
            begin() {
              for (let node = 0; node < count; node++) arm(node);
            },
            nodeStopped: endSlowdown,
          },
          onComplete: {
            slowsDown(node) {
              // A slowdown has no effect on a spare, or while the job is halted.
              if (nodes.role[node] !== NodeRole.ACTIVE || nodes.suspended[0] === 1) return arm(node);
              slow[node] = 1;
              slowNodes[0]!++;
              found.start(node, spec.found);
            },
            slowFound: (node) => signals.nodeFailed(node, fault),
          },
          origins: { slowFound: () => faultOrigin[fault]! },
          measure(rewards, from) {
            rewards[from] = slowNodes[0]! > 0 ? spec.speed : 1;
          },
        };
      },
    };
  },
};
