import type { Bench, Part } from "../kernel/assembly/part.js";
import type { Cluster } from "./cluster.js";
import type { DisruptionClass } from "./disruption/disruptionClass.js";
import type { FaultPlan } from "./node/fault.js";
import type { LiveNodes } from "./node/nodes.js";
import type { Plant } from "./plant.js";
import type { Gates, Signals } from "./signals.js";
import type { Work } from "./work/work.js";

/**
 * What a cluster mechanism is bound to: the compiled cluster, the state of its nodes and slots, and the mechanism's own
 * state by name. A mechanism that extends it must list its own fields first, `{ detect, ...context }`: see
 * `copyWithStableHiddenClass`.
 */
export interface ClusterBench extends Bench<Signals, Gates> {
  readonly cluster: Cluster;
  readonly nodes: LiveNodes;
  readonly work: Work;
}

type BuiltPart = Part<ClusterBench, Signals, Gates>;

/** A cause that downtime is attributed to, with its class of disruption. */
export interface Origin {
  readonly name: string;
  readonly disruption: DisruptionClass;
}

/** An optional piece of the cluster model, such as detection, repair or fencing. */
export interface ClusterPart {
  readonly name: string;
  /** Returns the node faults that this mechanism adds. */
  faults?(plant: Plant): readonly FaultPlan[];
  /** Returns the downtime origins that this mechanism adds in addition to its faults. */
  origins?(plant: Plant): readonly Origin[];
  /** Returns the mechanism's state and behavior for this cluster, or undefined if the cluster does not need it. */
  build(cluster: Cluster): Omit<BuiltPart, "name"> | undefined;
}
