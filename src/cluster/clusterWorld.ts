import type { StateBoundMechanisms } from "../kernel/assembly/assembleMechanisms.js";
import type { WorldState } from "../kernel/worldStateLayout.js";
import type { ClusterMechanismQueries, ClusterMechanismSignals } from "./mechanismSignals.js";
import type { MembershipWorld } from "./membership/membershipWorld.js";
import type { NodeStates } from "./node/nodeStates.js";
import type { WorkSlotStates } from "./service/workSlotStates.js";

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
