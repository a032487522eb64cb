import type { Law } from "../../kernel/distributions/law.js";
import type { FaultId } from "../ids.js";

/** Planned work for which one node after another is taken down, or a few at once. */
export interface NodeWork {
  /** What downtime is charged to. */
  readonly origin: string;
  /**
   * From the end of one round to the next, in which every node has its turn; of parts that are replaced, the age at which they are.
   * Absent = due only on a node with a failed part that this work replaces (`mends`).
   */
  readonly every?: Law | undefined;
  /** Nodes that may be away while it is done, broken ones among them; ≥ 1. */
  readonly atOnce: number;
  /** How long a node is down for it. */
  readonly takes: Law;
  /** What a node does stands still for so long while another one takes it by plan; absent = as long as a takeover. */
  readonly moves?: Law | undefined;
  /** Announced for so long; what lasts longer is unplanned. Absent: whatever it takes is planned. */
  readonly window?: Law | undefined;
  /** It is begun when the hours begin in which least is asked; else at any time. */
  readonly inQuietHours?: boolean | undefined;
  /** Failure modes whose parts are new afterwards; when one of them is replaced after a failure, the time starts anew. */
  readonly replaces: readonly string[];
  /** The failure mode of which it replaces the failed parts, and no others; absent = none. */
  readonly mends?: FaultId | undefined;
}

/** Planned work that comes again and again. */
export interface MaintenanceSpec extends NodeWork {
  readonly every: Law;
  /** False: it is done on all nodes at once, and everything stops. */
  readonly rolling: boolean;
}
