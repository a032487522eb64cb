import { immediate } from "../../kernel/distributions/immediate.js";
import type { ClusterPart } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import { Role } from "../vocabulary.js";

/**
 * Nodes that slow down without failing. The whole job waits for them until they are found and removed as if they had
 * failed.
 */
export const stragglers: ClusterPart = {
  name: "stragglers",
  faults: ({ stragglers: spec }) =>
    spec
      ? [{ name: "straggler", disruption: "node", detection: immediate(), repair: spec.repair, needsCrew: false }]
      : [],
  build({ plant: { stragglers: spec }, nodes: count, faultOf, originOf }) {
    if (!spec) return undefined;
    const fault = faultOf("stragglers");
    return {
      fields: { node: { slow: "value" }, whole: { slowNodes: "label" } },
      activities: { slowsDown: { of: "node", clock: true }, slowFound: { of: "node" } },
      levels: ["jobSpeed"],
      bind(bench) {
        const { nodes, signals } = bench;
        const slow = bench.view("node", "slow");
        const slowNodes = bench.view("whole", "slowNodes");
        const slows = bench.activity("slowsDown");
        const found = bench.activity("slowFound");
        const arm = (node: NodeId) => slows.start(node, spec.every);
        const isOver = (node: NodeId) => {
          if (slow[node] === 0) return;
          slow[node] = 0;
          slowNodes[0]!--;
          found.cancel(node);
          arm(node);
        };
        return {
          hears: {
            begin() {
              for (let node = 0; node < count; node++) arm(node);
            },
            nodeStops: isOver,
          },
          ends: {
            slowsDown(node) {
              // A slowdown has no effect on a spare, or while the job is halted.
              if (nodes.role[node] !== Role.ACTIVE || nodes.suspended[0] === 1) return arm(node);
              slow[node] = 1;
              slowNodes[0]!++;
              found.start(node, spec.found);
            },
            slowFound: (node) => signals.nodeFails(node, fault),
          },
          blames: { slowFound: () => originOf[fault]! },
          measure(levels, from) {
            levels[from] = slowNodes[0]! > 0 ? spec.speed : 1;
          },
        };
      },
    };
  },
};
