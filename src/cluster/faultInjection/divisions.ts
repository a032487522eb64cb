import type { Choice } from "../../kernel/assembly/part.js";
import type { ClusterBench } from "../clusterPart.js";
import type { FaultId, NodeId } from "../ids.js";
import { against, bridged, onRing, type PartitionKind, type Sides } from "../network/partitions.js";
import type { Experiment, Strike } from "./strike.js";

/** Returns the partitions that an experiment's injected faults create, in order. */
export function partitionsOf({ strikes }: Experiment): PartitionKind[] {
  return strikes.filter(divides).map(shapeOf);
}

/**
 * Returns whether a fault splits the cluster into groups. A partition that is simulated as the loss of its targets does
 * not.
 */
export const divides = ({ kind, takesDown }: Strike): boolean => kind === "partition" && !takesDown;

const shapeOf = ({ target, shape }: Strike): PartitionKind =>
  target === "majorities-ring" ? "ring" : (shape ?? "split");

/** Updates connectivity to match exactly the injected partitions that are currently active. */
export function divide(own: Strikes): void {
  const { cluster, experiment, signals } = own;
  let partition = 0;
  for (const [strike, asked] of experiment.strikes.entries()) {
    if (!divides(asked)) continue;
    const isOn = (node: number) => isStruck(own, strike, node);
    const isThere = own.nodes.role.some((_, node) => isOn(node));
    signals.divides(partition++, isThere ? sidesOf(shapeOf(asked), cluster.nodes, isOn) : null);
  }
  signals.contactTurned();
}

/**
 * Returns the sides of a partition: its targets against the other nodes or, for a bridge, its targets between two
 * halves of the others.
 */
function sidesOf(shape: PartitionKind, nodes: number, isStruck: (node: number) => boolean): Sides {
  if (shape === "ring") return onRing(nodes);
  return shape === "bridge" ? bridged(nodes, isStruck) : against(nodes, isStruck);
}

/** The state of fault injection in a cluster, bound to a world. */
export interface Strikes extends ClusterBench {
  readonly experiment: Experiment;
  readonly first: FaultId;
  /** A matrix with one row per injected fault and one column per node: 1 if the fault is active on the node. */
  readonly struck: Int32Array;
  readonly choose: Choice;
}

/** Returns whether an injected fault is active on a node. */
export const isStruck = ({ struck, nodes }: Strikes, strike: number, node: NodeId): boolean =>
  struck[strike * nodes.role.length + node] === 1;
