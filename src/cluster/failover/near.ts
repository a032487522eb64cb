import type { Cluster } from "../cluster.js";
import type { NodeId } from "../ids.js";
import { type LiveNodes, type Nodes, wearOf } from "../node/nodes.js";
import type { Near } from "../signals.js";

/** Returns spare candidates for a cluster in which any node can replace any other. */
export function everyNode(nodes: LiveNodes): Near {
  return { count: (role) => nodes.count[role]!, ...picker(nodes, 0, nodes.cluster.nodes) };
}

/** Returns spare candidates for the nodes from `first` up to but excluding `end`, which can replace each other. */
export function nodesFrom(nodes: LiveNodes, first: NodeId, end: NodeId): Near {
  return {
    count(wanted) {
      let count = 0;
      for (let node = first; node < end; node++) if (nodes.role[node] === wanted) count++;
      return count;
    },
    ...picker(nodes, first, end),
  };
}

function picker(nodes: LiveNodes, first: NodeId, end: NodeId): Pick<Near, "pick" | "alike"> {
  const { cluster } = nodes;
  const best = cluster.redundantParts ? leastWorn : firstWith;
  const pick = (role: number) => best(cluster, nodes, role, first, end);
  return {
    pick,
    alike(role) {
      const taken = pick(role);
      if (taken < 0) return [];
      const wear = wearOf(cluster, nodes, taken);
      const among = Array.from({ length: end - first }, (_, i) => first + i);
      return among.filter((node) => nodes.role[node] === role && wearOf(cluster, nodes, node) === wear);
    },
  };
}

/** Returns the first node with a role. It uses a loop because calling `Int32Array.indexOf` is slow. */
function firstWith(_: Cluster, { role, count }: Nodes, wanted: number, first: NodeId, end: NodeId): NodeId {
  if (count[wanted] === 0) return -1;
  let node = first;
  while (node < end && role[node] !== wanted) node++;
  return node < end ? node : -1;
}

/**
 * Returns the node with this role that has the fewest failed components. The rule treats equivalent nodes alike, so
 * that their states can be lumped.
 */
function leastWorn(cluster: Cluster, nodes: Nodes, wanted: number, first: NodeId, end: NodeId): NodeId {
  let best = -1;
  let least = Number.POSITIVE_INFINITY;
  for (let node = first; node < end; node++) {
    if (nodes.role[node] !== wanted) continue;
    const wear = wearOf(cluster, nodes, node);
    if (wear < least) {
      least = wear;
      best = node;
    }
  }
  return best;
}
