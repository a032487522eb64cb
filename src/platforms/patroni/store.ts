import type { Lock } from "../shared/incident/lease.js";

interface Asked {
  readonly store: Lock["store"];
  readonly ttl: number;
  readonly loopWait: number;
  readonly serfHealth?: boolean | undefined;
}

/** How much longer than its loop_wait a replica waits for word of the leader (patroni/dcs/kubernetes.py, watch), seconds. */
const PATIENCE = 0.5;

/**
 * The leader key as Patroni asks each store for it: of Consul half the ttl, as that waits twice as long.
 * Sources: Patroni 4.1 patroni/dcs/consul.py (set_ttl), kubernetes.py (_load_cluster, watch), zookeeper.py (_kazoo_connect).
 */
export function leaderKey({ store, ttl, loopWait, serfHealth = true }: Asked): Lock {
  switch (store) {
    case "etcd":
      return { store, ttl };
    case "consul":
      return { store, ttl: ttl / 2, serfHealth, lockDelay: 0 };
    case "kubernetes":
      return { store, ttl, looks: loopWait + PATIENCE };
    case "zookeeper":
      return { store, ttl, pings: Math.max(loopWait - 2, 2) / 2 };
  }
}
