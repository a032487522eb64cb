import type { StateBoundMechanisms } from "../kernel/assembly/assemble.js";
import type { WorldState } from "../kernel/world.js";
import type { MembershipWorld } from "./membership/membershipWorld.js";
import type { NodeStates } from "./node/nodes.js";
import type { ClusterMechanismQueries, ClusterMechanismSignals } from "./signals.js";
import type { WorkSlotStates } from "./work/work.js";

/** The state of a cluster: every field is a view into `cells`, so copying the cells copies the world. */
export interface ClusterWorld extends WorldState {
  readonly nodes: NodeStates;
  readonly work: WorkSlotStates;
  /** Which nodes can reach each other; null if the cluster cannot be partitioned. */
  readonly membership: MembershipWorld | null;
  /** The mechanisms bound to these cells. */
  readonly bound: StateBoundMechanisms<ClusterMechanismSignals, ClusterMechanismQueries>;
  /** Returns a field of a mechanism's state by name. Used to write traces. */
  view(group: string, field: string): Int32Array;
}
