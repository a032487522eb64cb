import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import { consulSessionInvalidationDelay } from "../../consul.js";
import type { FaultKind } from "../../platformFailoverModel.js";

/** A lock that its holder keeps by renewing it, with the parameters requested from the store. Times are in seconds. */
export type DistributedLockSpec = { readonly ttl: number } & (
  | { readonly store: "etcd" }
  /**
   * With `serfHealth`, the session ends when its node fails. Nobody can acquire the lock for `lockDelay` after the
   * session ends.
   */
  | { readonly store: "consul"; readonly serfHealth: boolean; readonly lockDelay: number }
  /** `pollInterval` is the time between two checks by a node that waits for the lock. */
  | { readonly store: "kubernetes"; readonly pollInterval: number }
  /** `pingInterval` is the time between the client library's pings, which keep the session alive. */
  | { readonly store: "zookeeper"; readonly pingInterval: number }
);

/** When the lock of a failed holder becomes free: at the end of its lease or of its session, whichever comes first. */
export interface LeaseExpiry {
  /** Seconds for which the lease lasts after its last renewal. */
  readonly lifetime: number;
  /** Time from expiry until another node can acquire the lock. Absent if the holder does not renew a lease itself. */
  readonly releaseDelay?: Distribution;
  /**
   * Time from the fault until another node can acquire the lock, regardless of the remaining TTL. Absent if there is no
   * such session.
   */
  readonly sessionEnds?: Distribution | undefined;
}

/** The etcd lessor scans for expired leases every 500 ms (etcd lease/lessor.go). */
export const ETCD_LEASE_SCAN_DELAY = uniform({ from: 0, to: 0.5 });
/** ZooKeeper's tickTime in seconds. Sessions expire at the next tick. */
const ZOOKEEPER_TICK = 2;

/**
 * Returns when a lock expires under the rules of its store. Consul waits twice the TTL. The Kubernetes API expires
 * nothing itself: a waiting node counts the TTL from the last renewal it observed.
 */
export function computeLeaseExpiry(lock: DistributedLockSpec, fault: FaultKind): LeaseExpiry {
  const { ttl } = lock;
  switch (lock.store) {
    case "etcd":
      return { lifetime: ttl, releaseDelay: ETCD_LEASE_SCAN_DELAY };
    case "consul":
      return {
        lifetime: 2 * ttl,
        releaseDelay: deterministic({ value: lock.lockDelay }),
        sessionEnds: lock.serfHealth ? consulSessionInvalidationDelay(fault, lock.lockDelay) : undefined,
      };
    case "kubernetes":
      return {
        lifetime: ttl,
        releaseDelay: deterministic({ value: lock.pollInterval * (Math.floor(ttl / lock.pollInterval) + 1) - ttl }),
      };
    case "zookeeper":
      return { lifetime: ttl, sessionEnds: uniform({ from: ttl - lock.pingInterval, to: ttl + ZOOKEEPER_TICK }) };
  }
}
