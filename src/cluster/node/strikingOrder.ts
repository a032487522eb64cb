import type { ClusterBench } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import { Role } from "../vocabulary.js";
import { wearOf } from "./nodes.js";

const { IDLE, LOST } = Role;

/**
 * Returns the working nodes, serving ones first and idle ones last, then ordered by their slot's downtime origin and by
 * wear. If simultaneous failures are detected at once, crews and spares are assigned in this order. Ordering by index
 * would prevent lumping equivalent nodes.
 */
export function strikingOrder({ cluster, nodes, work, gates }: ClusterBench): NodeId[] {
  const { role, slotOf } = nodes;
  const turn = (node: NodeId) => (role[node] === IDLE ? LOST : role[node]!);
  const charged = (node: NodeId) => (slotOf[node]! < 0 ? 0 : work.origin[slotOf[node]!]!);
  const wear = (node: NodeId) => wearOf(cluster, nodes, node);
  const working = [...role.keys()].filter((node) => role[node]! < LOST);
  const load = role.map((is, node) => (is < LOST ? gates.load(node) : 0));
  return working.sort(
    (a, b) => turn(a) - turn(b) || charged(a) - charged(b) || wear(a) - wear(b) || load[a]! - load[b]!,
  );
}
