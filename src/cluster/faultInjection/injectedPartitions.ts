import type { WeightedBranchChooser } from "../../kernel/assembly/modelMechanism.js";
import type { ClusterMechanismContext } from "../clusterMechanism.js";
import type { NodeFaultId, NodeId } from "../ids.js";
import {
  createBridgePartitionSides,
  createRingPartitionPositions,
  createSplitPartitionSides,
  type PartitionKind,
  type PartitionSideByNode,
} from "../network/partitionKindsAndSides.js";
import type { FaultInjectionExperiment, InjectedFault } from "./injectedFault.js";

/** Returns the partitions that an experiment's injected faults create, in order. */
export function listInjectedPartitions({ strikes }: FaultInjectionExperiment): PartitionKind[] {
  return strikes.filter(faultPartitionsCluster).map(getPartitionKind);
}

/**
 * Returns whether a fault splits the cluster into groups. A partition that is simulated as the loss of its targets does
 * not.
 */
export const faultPartitionsCluster = ({ kind, takesDown }: InjectedFault): boolean =>
  kind === "partition" && !takesDown;

const getPartitionKind = ({ target, shape }: InjectedFault): PartitionKind =>
  target === "majorities-ring" ? "ring" : (shape ?? "split");

/** Updates connectivity to match exactly the injected partitions that are currently active. */
export function applyInjectedPartitions(self: FaultInjectionContext): void {
  const { cluster, experiment, signals } = self;
  let partition = 0;
  for (const [index, fault] of experiment.strikes.entries()) {
    if (!faultPartitionsCluster(fault)) continue;
    const isTarget = (node: number) => isInjectedFaultActiveOnNode(self, index, node);
    const isActive = self.nodes.role.some((_, node) => isTarget(node));
    signals.partitionChanged(
      partition++,
      isActive ? buildSides(getPartitionKind(fault), cluster.nodes, isTarget) : null,
    );
  }
  signals.connectivityChanged();
}

/**
 * Returns the sides of a partition: its targets against the other nodes or, for a bridge, its targets between two
 * halves of the others.
 */
function buildSides(shape: PartitionKind, nodes: number, isTarget: (node: number) => boolean): PartitionSideByNode {
  if (shape === "ring") return createRingPartitionPositions(nodes);
  return shape === "bridge" ? createBridgePartitionSides(nodes, isTarget) : createSplitPartitionSides(nodes, isTarget);
}

/** The state of fault injection in a cluster, bound to a world. */
export interface FaultInjectionContext extends ClusterMechanismContext {
  readonly experiment: FaultInjectionExperiment;
  readonly firstFault: NodeFaultId;
  /** A matrix with one row per injected fault and one column per node: 1 if the fault is active on the node. */
  readonly struck: Int32Array;
  readonly choose: WeightedBranchChooser;
}

/** Returns whether an injected fault is active on a node. */
export const isInjectedFaultActiveOnNode = (
  { struck, nodes }: FaultInjectionContext,
  index: number,
  node: NodeId,
): boolean => struck[index * nodes.role.length + node] === 1;
