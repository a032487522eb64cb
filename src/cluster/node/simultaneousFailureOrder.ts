import type { ClusterMechanismContext } from "../clusterMechanism.js";
import type { NodeId } from "../ids.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { scoreNodeByFailedComponents } from "./nodeStates.js";

const { IDLE, LOST } = NodeRole;

/**
 * Returns the working nodes, serving ones first and idle ones last, then ordered by their slot's downtime origin and by
 * failed components. If simultaneous failures are detected at once, crews and spares are assigned in this order.
 * Ordering by index would prevent lumping equivalent nodes.
 */
export function orderNodesForSimultaneousFailure({ cluster, nodes, work, gates }: ClusterMechanismContext): NodeId[] {
  const { role, slotOf } = nodes;
  const rank = (node: NodeId) => (role[node] === IDLE ? LOST : role[node]!);
  const origin = (node: NodeId) => (slotOf[node]! < 0 ? 0 : work.origin[slotOf[node]!]!);
  const failureScore = (node: NodeId) => scoreNodeByFailedComponents(cluster, nodes, node);
  const working = [...role.keys()].filter((node) => role[node]! < LOST);
  const load = role.map((nodeRole, node) => (nodeRole < LOST ? gates.hostedLoad(node) : 0));
  return working.sort(
    (a, b) => rank(a) - rank(b) || origin(a) - origin(b) || failureScore(a) - failureScore(b) || load[a]! - load[b]!,
  );
}
