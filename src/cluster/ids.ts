import type { Id } from "../kernel/assembly/ids.js";

/** The index of a node, from 0. */
export type NodeId = Id<"node">;
/** The index of a node's component, the smallest unit that can fail. */
export type PartId = Id<"part">;
/** The index of a work slot. */
export type SlotId = Id<"slot">;
/** A way for a node to fail: an index into `CompiledCluster.faults`. */
export type FaultId = Id<"fault">;
/** A cause of downtime: an index into `CompiledCluster.origins`, or −1 for none. */
export type OriginId = Id<"origin">;
