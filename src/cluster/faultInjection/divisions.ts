import type { Choice } from "../../kernel/assembly/part.js";
import type { ClusterBench } from "../clusterPart.js";
import type { FaultId, NodeId } from "../ids.js";
import { against, bridged, onRing, type PartitionKind, type Sides } from "../network/partitions.js";
import type { Experiment, Strike } from "./strike.js";

/** The partitions that the strikes of an experiment bring about, in their order. */
export function partitionsOf({ strikes }: Experiment): PartitionKind[] {
  return strikes.filter(divides).map(shapeOf);
}

/** Whether a fault divides the cluster into groups. A partition that is simulated as the loss of its targets does not. */
export const divides = ({ kind, takesDown }: Strike): boolean => kind === "partition" && !takesDown;

const shapeOf = ({ target, shape }: Strike): PartitionKind =>
  target === "majorities-ring" ? "ring" : (shape ?? "split");

/** Cuts what the partitions of the moment divide, and nothing else. */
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

/** Those struck against the others; of a bridge, between the halves of the others. */
function sidesOf(shape: PartitionKind, nodes: number, isStruck: (node: number) => boolean): Sides {
  if (shape === "ring") return onRing(nodes);
  return shape === "bridge" ? bridged(nodes, isStruck) : against(nodes, isStruck);
}

/** What an experiment does to the nodes of a cluster, bound to a world. */
export interface Strikes extends ClusterBench {
  readonly experiment: Experiment;
  readonly first: FaultId;
  /** Of each strike and node, strikes in rows: 1 = the strike is on the node. */
  readonly struck: Int32Array;
  readonly choose: Choice;
}

/** Is the strike on the node? */
export const isStruck = ({ struck, nodes }: Strikes, strike: number, node: NodeId): boolean =>
  struck[strike * nodes.role.length + node] === 1;
