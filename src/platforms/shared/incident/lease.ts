import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Law } from "../../../kernel/distributions/law.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import { nodeSessionsEnd } from "../../consul.js";
import type { FaultKind } from "../../protocol.js";

/** A lock that its holder keeps by renewing it, as it asks its store for it. Times in seconds. */
export type Lock = { readonly ttl: number } & (
  | { readonly store: "etcd" }
  /** `serfHealth`: the session ends with its node. `lockDelay`: for so long after that nobody gets the lock. */
  | { readonly store: "consul"; readonly serfHealth: boolean; readonly lockDelay: number }
  /** `looks`: between two looks of whoever waits for it. */
  | { readonly store: "kubernetes"; readonly looks: number }
  /** `pings`: between two of the client library, on which the session lives. */
  | { readonly store: "zookeeper"; readonly pings: number }
);

/** When a lock is free whose holder has failed: by its lease or by its session, whichever ends first. */
export interface Lease {
  /** Seconds that it lives after the last renewal. */
  readonly lives: number;
  /** From then until another can take it; absent: the holder renews nothing itself. */
  readonly overdue?: Law;
  /** From the fault until another can take it, whatever is left of the ttl; absent: it has no such session. */
  readonly sessionEnds?: Law | undefined;
}

/** The etcd lessor looks for expired leases every 500 ms (etcd lease/lessor.go). */
export const LEASE_SCAN = uniform({ from: 0, to: 0.5 });
/** ZooKeeper ends sessions at the next tick (tickTime), seconds. */
const ZOO_TICK = 2;

/**
 * The rules of each store. Consul waits twice the ttl. The Kubernetes API ends nothing itself: whoever waits counts the ttl from the last
 * renewal that it saw.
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
