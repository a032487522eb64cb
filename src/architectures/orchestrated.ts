import { nodesFor } from "../cluster/demands/loadPeriods.js";
import { clusterModel } from "../cluster/model.js";
import { admitted, placed, podsOf } from "../cluster/pods/podsSection.js";
import type { ClusterSpec } from "../cluster/spec.js";
import type { Architecture, Complaint } from "./architecture.js";
import { atLeastNodes, decidesItself } from "./demands.js";
import { common } from "./hostedSlots.js";

const NAME = "orchestrated";

/** Pods on nodes with room for several. A failed node's pods restart wherever there is room, or wait. */
export const orchestrated: Architecture = {
  name: NAME,
  summary: "pods or virtual machines on nodes with room for several, started again where room is left",
  strategy: "ha",
  defaultNodes: 3,
  placesPods: true,
  complaints: (spec) => [
    ...atLeastNodes(spec, 2, "what a lost node held needs another one"),
    ...unfit(spec),
    ...decidesItself(spec, `what is placed where is decided in one place in ${NAME}`),
  ],
  design(spec) {
    const { perNode, are, spread, minAvailable } = podsOf(spec);
    const load = spec.load && { ...spec.load, capacityPerNode: spec.load.capacityPerNode / perNode };
    return {
      model: clusterModel({
        ...common(spec),
        standby: { ...spec.standby, factor: 1, latent: 0 },
        slots: placed(spec),
        room: perNode,
        spread,
        minAvailable,
        need: needed(spec),
        needAlways: podsOf(spec).need ?? spec.need,
        hosting: are === "services" ? "each" : "shared",
        load: are === "services" ? undefined : load,
      }),
      understood: `${placed(spec)} ${placed(spec) === 1 ? are.slice(0, -1) : are} on ${spec.nodes} nodes with room for ${perNode} each, ${needed(spec)} needed`,
      recoveryPoint: "shared",
      buys: {
        clusteredNodes: 0,
        loadBalancers: are === "services" ? 0 : 1,
        dataCopies: are === "services" ? placed(spec) : 1,
        backup: false,
        staffHours: 20 + 10 * spec.nodes,
      },
    };
  },
};

/**
 * Returns how many pods must serve. Unless specified, that is every service, or the replicas that the demand requires,
 * or those left after losing one node.
 */
function needed(spec: ClusterSpec): number {
  const { are, perNode, need = spec.need } = podsOf(spec);
  const { load, nodes } = spec;
  if (need !== undefined) return need;
  if (are === "services") return placed(spec);
  if (load) return nodesFor({ ...load, capacityPerNode: load.capacityPerNode / perNode });
  return Math.max(1, placed(spec) - Math.ceil(placed(spec) / nodes));
}

function unfit(spec: ClusterSpec): Complaint[] {
  if (spec.nodes < 2) return [];
  const { count, perNode, need, reserve = 0 } = podsOf(spec);
  const room = admitted(spec);
  if (placed(spec) > room || room === 0) {
    const kept = reserve > 0 ? ` while the room of ${reserve} is kept free` : "";
    const message = `${count ?? 1} do not fit: ${spec.nodes} nodes with room for ${perNode} each take ${room}${kept}`;
    return [
      { path: count === undefined ? "pods.reserve" : "pods.count", message, suggestion: `${room || spec.nodes - 1}` },
    ];
  }
  if (needed(spec) <= placed(spec)) return [];
  const message = `${needed(spec)} must serve, and there are ${placed(spec)}`;
  const path = need === undefined && spec.need !== undefined ? "service.need" : "pods.need";
  return [{ path, message, suggestion: `${placed(spec)}` }];
}
