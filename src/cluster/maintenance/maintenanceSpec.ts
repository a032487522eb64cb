import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { NodeFaultId } from "../ids.js";

/** Planned work that takes nodes down one after another, or a few at a time. */
export interface NodeMaintenancePlan {
  /** The name that downtime is attributed to. */
  readonly origin: string;
  /**
   * The time from the end of one round over all nodes to the next or, for component replacement, the age at which it is
   * due. If absent, the work is due only on a node with a failed component that it replaces (`replacedFault`).
   */
  readonly every?: Distribution | undefined;
  /** The number of nodes that may be missing during the work, including failed ones; at least 1. */
  readonly atOnce: number;
  /** How long each node is down. */
  readonly takes: Distribution;
  /** How long a node's work pauses during a planned move to another node. Defaults to the takeover time. */
  readonly moves?: Distribution | undefined;
  /** The announced window. Downtime beyond it is unplanned. If absent, all of the downtime is planned. */
  readonly window?: Distribution | undefined;
  /** If true, the work starts when off-peak hours begin. Otherwise it starts at any time. */
  readonly inQuietHours?: boolean | undefined;
  /** The failure modes whose components are new afterwards. Replacing one after a failure restarts its timer. */
  readonly replaces: readonly string[];
  /** The failure mode whose failed components, and only those, this work replaces, if any. */
  readonly replacedFault?: NodeFaultId | undefined;
}

/** Recurring planned maintenance. */
export interface MaintenanceSpec extends NodeMaintenancePlan {
  readonly every: Distribution;
  /** If false, the work is done on all nodes at once and everything stops. */
  readonly rolling: boolean;
}
