import type { Live } from "../kernel/assembly/assemble.js";
import type { World } from "../kernel/world.js";
import type { MembershipWorld } from "./membership/membershipWorld.js";
import type { Nodes } from "./node/nodes.js";
import type { Gates, Signals } from "./signals.js";
import type { Work } from "./work/work.js";

/** The state of a cluster: every field is a view into `cells`, so copying the cells copies the world. */
export interface ClusterWorld extends World {
  readonly nodes: Nodes;
  readonly work: Work;
  /** Which nodes can reach each other; null if the cluster cannot be partitioned. */
  readonly membership: MembershipWorld | null;
  /** The mechanisms bound to these cells. */
  readonly live: Live<Signals, Gates>;
  /** Returns a field of a mechanism's state by name. Used to write traces. */
  view(group: string, field: string): Int32Array;
}
