import type { BrandedId } from "../kernel/assembly/brandedIds.js";

/** The index of a node, from 0. */
export type NodeId = BrandedId<"node">;
/** The index of a node's component, the smallest unit that can fail. */
export type ComponentId = BrandedId<"part">;
/** The index of a work slot: a unit of work that one node holds, and that moves to another node in a failover. */
export type WorkSlotId = BrandedId<"slot">;
/** A way for a node to fail: an index into `CompiledCluster.faults`. */
export type NodeFaultId = BrandedId<"fault">;
/** A cause of downtime: an index into `CompiledCluster.origins`, or −1 for none. */
export type DowntimeOriginId = BrandedId<"origin">;
