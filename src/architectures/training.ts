import { clusterModel } from "../cluster/model.js";
import type { ClusterSpec } from "../cluster/spec.js";
import type { Architecture, Complaint } from "./architecture.js";
import { decidesItself } from "./demands.js";
import { common } from "./hostedSlots.js";

const workers = ({ nodes, spares = 0 }: ClusterSpec): number => nodes - spares;

/** One job on all nodes at once, as in training a large model. It halts when any node is lost. */
export const training: Architecture = {
  name: "training",
  summary: "one job on all nodes: the loss of any stops it, and it goes on from its last checkpoint",
  strategy: "none",
  serves: false,
  defaultNodes: 16,
  complaints: (spec) => [
    ...allTogether(spec),
    ...decidesItself(
      spec,
      "who schedules the job knows which nodes it has: they need not agree on that among themselves",
    ),
  ],
  design: (spec) => ({
    model: clusterModel({
      ...common(spec),
      slots: workers(spec),
      need: workers(spec),
      hosting: "shared",
      restart: spec.checkpoints?.restart,
      stragglers: spec.stragglers,
    }),
    understood: `one job on ${workers(spec)}, ${spec.spares ? `${spec.spares} spare` : "no spare"}`,
    recoveryPoint: "checkpoint",
    buys: { clusteredNodes: 0, loadBalancers: 0, dataCopies: 1, backup: false, staffHours: 20 + spec.nodes },
  }),
};

function allTogether(spec: ClusterSpec): Complaint[] {
  const { need, load } = spec;
  if (load) return [{ path: "service.demand", message: "a training job is asked for nothing while it runs" }];
  if (need === undefined || need === workers(spec)) return [];
  const message = `a training job needs all of its ${workers(spec)} nodes; others are spares`;
  return [{ path: "service.need", message, suggestion: `${workers(spec)}` }];
}
