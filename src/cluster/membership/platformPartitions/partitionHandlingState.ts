import type {
  ActivityHandle,
  MechanismDeclarations,
  WeightedBranchChooser,
} from "../../../kernel/assembly/modelMechanism.js";
import type { PartitionFailoverTiming, PlatformPartitionBehavior } from "./partitionBehavior.js";

/** Whether clients, and any arbiter outside the cluster, can reach a node. */
export const NodeReachabilityFromClients = {
  REACHABLE: 0,
  /** On the losing side of a partition. Other hosts on that side can still reach it. */
  CUT_OFF: 1,
  /** No ring has both a working port and a working switch for it. */
  UNPLUGGED: 2,
} as const;

/**
 * Why a node that was serving holds its slot without serving it, which determines what happens when it is reachable
 * again.
 */
export const IsolatedNodePauseState = {
  NONE: 0,
  /** The platform has not detected the partition. The node can resume where it stopped. */
  UNDETECTED: 1,
  /** The platform has detected the partition, but the node can still resume. */
  DETECTED: 2,
  /** The network is back, and the node and its clients are reconnecting. */
  RESUMING: 3,
  /** The node has demoted itself, and must restart its service if it is not replaced. */
  DEMOTED: 4,
  /** The network recovered after the point of no return, so a standby takes over anyway. */
  REPLACED: 5,
} as const;

/** How far the platform has progressed in handling the current network partition (see `PartitionFailoverTiming`). */
export const PartitionHandlingStage = {
  /** No partition is waiting for the platform to act. */
  NONE: 0,
  UNDETECTED: 1,
  /** Detected, but there is no failover if the network comes back now. */
  DETECTED: 2,
  /** Past the point of no return, but not detected yet. */
  COMMITTED: 3,
} as const;

/** The additional state, activities and choices of a cluster whose network faults are handled by a platform. */
export const PARTITION_STATE_DECLARATIONS = {
  groups: [
    { name: "cut", size: 1, fields: { stage: "value", timeline: "value", total: "value", undetected: "label" } },
  ],
  nodeFields: { reach: "value", knownReach: "value", interruption: "value", stale: "value" },
  activities: {
    /** The current stage of the partition ends. */
    cutAdvances: { of: "whole", reaction: true },
    /** An interrupted node serves again. */
    resumes: { of: "node", reaction: true },
  },
  /** Which class of timelines this partition follows. */
  choices: { cutTimeline: { of: "whole" } },
} as const satisfies Omit<MechanismDeclarations, "name"> & { nodeFields: unknown };

/** Views of the cells that `PARTITION_STATE_DECLARATIONS` declares. */
export interface PlatformPartitionState {
  /** Per node: its `NodeReachabilityFromClients` now, and as of the platform's last decision. */
  readonly reach: Int32Array;
  readonly knownReach: Int32Array;
  /** Per node: its `IsolatedNodePauseState`. */
  readonly interruption: Int32Array;
  /** Per node: 1 while it is cut off and still considers itself primary. */
  readonly stale: Int32Array;
  /**
   * One cell each: the `PartitionHandlingStage`, 1 + the index of the partition's timeline (0 for none), and the number
   * of undetected interruptions.
   */
  readonly stage: Int32Array;
  readonly timeline: Int32Array;
  readonly undetected: Int32Array;
  /** One cell: 1 if the current partition left no node reachable, so that there was no failover target. */
  readonly total: Int32Array;
}

/** A platform's handling of network faults, bound to a world. */
export interface PlatformPartitionContext extends PlatformPartitionState {
  readonly handling: PlatformPartitionBehavior;
  readonly advance: ActivityHandle;
  readonly resume: ActivityHandle;
  readonly chooseTimeline: WeightedBranchChooser;
  /** All timelines in one list, and for each set its offset in that list and its probabilities. */
  readonly timelines: readonly PartitionFailoverTiming[];
  readonly sets: readonly { readonly offset: number; readonly shares: readonly number[] }[];
}

/** Returns whether the platform has detected all current partitions. */
export const isPartitionDetected = ({ stage }: PlatformPartitionState): boolean =>
  stage[0] === PartitionHandlingStage.NONE || stage[0] === PartitionHandlingStage.DETECTED;

export function createPlatformPartitionState(
  view: (group: string, field: string) => Int32Array,
): PlatformPartitionState {
  return {
    reach: view("node", "reach"),
    knownReach: view("node", "knownReach"),
    interruption: view("node", "interruption"),
    stale: view("node", "stale"),
    stage: view("cut", "stage"),
    timeline: view("cut", "timeline"),
    total: view("cut", "total"),
    undetected: view("cut", "undetected"),
  };
}
