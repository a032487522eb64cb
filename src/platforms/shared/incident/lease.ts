import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Law } from "../../../kernel/distributions/law.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import { nodeSessionsEnd } from "../../consul.js";
import type { FaultKind } from "../../protocol.js";

/** A lock that its holder keeps by renewing it, with the parameters requested from the store. Times are in seconds. */
export type Lock = { readonly ttl: number } & (
  | { readonly store: "etcd" }
  /**
   * With `serfHealth`, the session ends when its node fails. Nobody can acquire the lock for `lockDelay` after the
   * session ends.
   */
  | { readonly store: "consul"; readonly serfHealth: boolean; readonly lockDelay: number }
  /** `pollInterval` is the time between two checks by a node that waits for the lock. */
  | { readonly store: "kubernetes"; readonly looks: number }
  /** `pingInterval` is the time between the client library's pings, which keep the session alive. */
  | { readonly store: "zookeeper"; readonly pings: number }
);

/** When the lock of a failed holder becomes free: at the end of its lease or of its session, whichever comes first. */
export interface Lease {
  /** Seconds for which the lease lasts after its last renewal. */
  readonly lives: number;
  /** Time from expiry until another node can acquire the lock. Absent if the holder does not renew a lease itself. */
  readonly overdue?: Law;
  /**
   * Time from the fault until another node can acquire the lock, regardless of the remaining TTL. Absent if there is no
   * such session.
   */
  readonly sessionEnds?: Law | undefined;
}

/** The etcd lessor scans for expired leases every 500 ms (etcd lease/lessor.go). */
export const LEASE_SCAN = uniform({ from: 0, to: 0.5 });
/** ZooKeeper's tickTime in seconds. Sessions expire at the next tick. */
const ZOO_TICK = 2;

/**
 * Returns when a lock expires under the rules of its store. Consul waits twice the TTL. The Kubernetes API expires
 * nothing itself: a waiting node counts the TTL from the last renewal it observed.
 */
export function leaseOf(lock: Lock, fault: FaultKind): Lease {
  const { ttl } = lock;
  switch (lock.store) {
    case "etcd":
      return { lives: ttl, overdue: LEASE_SCAN };
    case "consul":
      return {
        lives: 2 * ttl,
        overdue: deterministic({ value: lock.lockDelay }),
        sessionEnds: lock.serfHealth ? nodeSessionsEnd(fault, lock.lockDelay) : undefined,
      };
    case "kubernetes":
      return { lives: ttl, overdue: deterministic({ value: lock.looks * (Math.floor(ttl / lock.looks) + 1) - ttl }) };
    case "zookeeper":
      return { lives: ttl, sessionEnds: uniform({ from: ttl - lock.pings, to: ttl + ZOO_TICK }) };
  }
}
