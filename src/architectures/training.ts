import { buildClusterModel } from "../cluster/clusterModel.js";
import type { ClusterSpec } from "../cluster/clusterSpec.js";
import type { Architecture, DesignValidationError } from "./architecture.js";
import { rejectMembershipSections } from "./designChecks.js";
import { buildBaseClusterConfig } from "./modelBuilders.js";

const countWorkers = ({ nodes, spares = 0 }: ClusterSpec): number => nodes - spares;

/** One job on all nodes at once, as in training a large model. It halts when any node is lost. */
export const trainingArchitecture: Architecture = {
  name: "training",
  summary: "one job on all nodes: the loss of any stops it, and it goes on from its last checkpoint",
  strategy: "none",
  serves: false,
  defaultNodes: 16,
  complaints: (spec) => [
    ...checkAllNodesNeeded(spec),
    ...rejectMembershipSections(
      spec,
      "who schedules the job knows which nodes it has: they need not agree on that among themselves",
    ),
  ],
  design: (spec) => ({
    model: buildClusterModel({
      ...buildBaseClusterConfig(spec),
      slots: countWorkers(spec),
      need: countWorkers(spec),
      hosting: "shared",
      restart: spec.checkpoints?.restart,
      stragglers: spec.stragglers,
    }),
    understood: `one job on ${countWorkers(spec)}, ${spec.spares ? `${spec.spares} spare` : "no spare"}`,
    recoveryPoint: "checkpoint",
    buys: { clusteredNodes: 0, loadBalancers: 0, dataCopies: 1, backup: false, staffHours: 20 + spec.nodes },
  }),
};

function checkAllNodesNeeded(spec: ClusterSpec): DesignValidationError[] {
  const { need, load } = spec;
  if (load) return [{ path: "service.demand", message: "a training job is asked for nothing while it runs" }];
  if (need === undefined || need === countWorkers(spec)) return [];
  const message = `a training job needs all of its ${countWorkers(spec)} nodes; others are spares`;
  return [{ path: "service.need", message, suggestion: `${countWorkers(spec)}` }];
}
