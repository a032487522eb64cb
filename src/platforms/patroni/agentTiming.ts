import type { Distribution } from "../../kernel/distributions/distribution.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import type { EtcdRetrySchedule } from "./etcdRetries.js";

/** Timing of a Patroni agent and its PostgreSQL, derived from the settings. */
export interface PatroniAgentTiming {
  /** Time from a random moment to the next HA loop. Each loop on the primary renews the lease. */
  readonly nextLoop: Distribution;
  /** Remaining lease time at the first loop that fails to renew it. The last renewal was one loop earlier. */
  readonly leaseLeft: Distribution;
  /** Seconds for which the agent tries to renew the lease before it demotes its database. */
  readonly retryTimeout: number;
  /** The retry schedules while etcd is unreachable, one for each possible jitter value, all equally likely. */
  readonly retries: readonly EtcdRetrySchedule[];
  /** Time for PostgreSQL to stop, including its final checkpoint. It accepts no writes meanwhile. */
  readonly stop: Distribution;
}

/**
 * Time for the watch to wake a replica, which acquires the leader key and promotes a caught-up PostgreSQL. Measured:
 * 0.1 to 0.3 s.
 */
export const PATRONI_PROMOTION_TIME = uniform({ from: 0.1, to: 0.3 });
/** Time to restart PostgreSQL in place after a crash with little WAL to replay. Measured: 2 to 2.7 s. */
export const POSTGRES_RESTART_TIME = uniform({ from: 2, to: 2.7 });
