import type { Law } from "../../kernel/distributions/law.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import type { Retries } from "./etcdRetries.js";

/** Patroni beside its PostgreSQL, as its settings make it. */
export interface Agent {
  /** From any moment to its next look; each look of the primary's agent renews the lease. */
  readonly nextLook: Law;
  /** What the lease still has from a look on that does not renew it: the last renewal was a loop before. */
  readonly leaseLeft: Law;
  /** How long it tries to renew before it demotes its database, seconds. */
  readonly retryTimeout: number;
  /** What it does out of reach of etcd, for each pause it can draw, one as probable as the other. */
  readonly retries: readonly Retries[];
  /** PostgreSQL stops, its last checkpoint included, and accepts no writes. */
  readonly stop: Law;
}

/** The watch wakes the replica, which takes the key and promotes a caught-up PostgreSQL: measured 0.1 to 0.3 s. */
export const PROMOTION = uniform({ from: 0.1, to: 0.3 });
/** Starting PostgreSQL in place after a crash with little to replay: measured 2 to 2.7 s. */
export const RESTART = uniform({ from: 2, to: 2.7 });
