import { z } from "zod";
import { block, duration } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { immediate } from "../kernel/distributions/immediate.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { type Agent, PROMOTION, RESTART } from "./patroni/agent.js";
import { dcsCut } from "./patroni/dcsCut.js";
import { retriesWith } from "./patroni/etcdRetries.js";
import { isDemoted, type LeaseWorld, leaseLost } from "./patroni/leaseLost.js";
import { platform } from "./platform.js";
import { NODE_FAULTS } from "./protocol.js";
import { requireCoordinator } from "./shared/incident/coordinator.js";
import type { Lock } from "./shared/incident/lease.js";
import { type Lease, leaseOf } from "./shared/incident/lease.js";
import { inS, votingMembers } from "./shared/settings/fields.js";
import { rangeOf } from "./shared/settings/range.js";
import { atLeast, cut, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  store: z.enum(["etcd", "consul", "kubernetes", "zookeeper"]).describe("What keeps the leader key."),
  serfHealth: z.boolean().describe("In Consul the key goes with its node, unless told; false: checks: [].").optional(),
  ttl: inS.duration.describe("ttl of the leader key: {default}."),
  loopWait: inS.duration.describe("loop_wait: {default}."),
  retryTimeout: inS.duration.describe("retry_timeout: {default}."),
  dcsMembers: votingMembers.describe("Members of etcd, asked one after another when none answers."),
  stopFrom: duration.describe("PostgreSQL stops, its last checkpoint included, at least: {default}."),
  stopTo: duration.describe("PostgreSQL stops, its last checkpoint included, at most: {default}."),
});
type Settings = z.output<typeof settings>;

const { usesTime } = rulesFrom<Settings>(
  "Patroni 3.2 and later, patroni/config.py: _validate_and_adjust_timeouts, _safe_copy_dynamic_configuration",
);
const LEAST = { ttl: 20, loopWait: 1, retryTimeout: 3 };
const RULE = "loop_wait + 2 × retry_timeout must not exceed ttl";

/** Patroni's adjustments of its timeouts. Before 3.2 nothing was adjusted, and the constraint was only documented. */
const rules: readonly SettingRule<Settings>[] = [
  usesTime("loopWait", cut(1), "it counts in whole seconds"),
  usesTime("loopWait", atLeast(LEAST.loopWait), "loop_wait cannot be less than 1 s"),
  usesTime("retryTimeout", cut(1), "it counts in whole seconds"),
  usesTime("retryTimeout", atLeast(LEAST.retryTimeout), "retry_timeout cannot be less than 3 s"),
  usesTime("ttl", cut(1), "it counts in whole seconds"),
  usesTime("ttl", atLeast(LEAST.ttl), "ttl cannot be less than 20 s"),
  // Order matters: `loop_wait` is adjusted using the `retry_timeout` as given.
  usesTime("loopWait", loopLeft, RULE),
  usesTime("retryTimeout", (retryTimeout, { ttl }) => Math.min(retryTimeout, mostRetry(ttl)), RULE),
];

/**
 * Returns `loop_wait` capped at what two retries leave of the TTL, or its minimum if even that leaves too little for
 * the retries.
 */
function loopLeft(loopWait: number, { ttl, retryTimeout }: Settings): number {
  return retryTimeout > mostRetry(ttl) ? LEAST.loopWait : Math.min(loopWait, ttl - 2 * retryTimeout);
}

/** etcd's default election timeout in seconds. A follower campaigns after one to two timeouts. */
const ETCD_ELECTION_TIMEOUT = 1;
const ETCD_ELECTION = uniform({ from: ETCD_ELECTION_TIMEOUT, to: 2 * ETCD_ELECTION_TIMEOUT });

const mostRetry = (ttl: number): number => Math.floor((ttl - LEAST.loopWait) / 2);

/**
 * Failover model of Patroni. The leader key is renewed every loop_wait and expires ttl after the last renewal, as soon
 * as the DCS notices (see `computeLeaseExpiry`). A killed agent and database refuse connections at once, while a
 * partitioned or frozen host makes the replica wait for its health check to time out. A stopped agent shuts down its
 * database and releases the key. A partitioned primary demotes itself when it gives up renewing, about retry_timeout
 * after its next HA loop. If only the database is killed, the agent restarts it in place in its next loop, without a
 * failover. If only the agent is killed and there is no watchdog, nothing demotes its database, so there are two
 * writers after the promotion. For a cut of only the link to etcd, see `createDcsDisconnectModel`.
 */
export const patroni = platform({
  name: "patroni",
  runs: ["standbysFollow"],
  settings,
  rules,
  faults: [...NODE_FAULTS, "databaseKill", "agentKill"],
  inPlace: ["databaseKill"],
  passing: ["dcsCut"],
  // A primary that was cut off long enough to demote itself must restart its database.
  returns: () => (noticed, world) => {
    if (noticed) return undefined;
    return isDemoted(world as LeaseWorld) ? RESTART : immediate();
  },
  disk: ({ loopWait }) => ({
    diskFull: {
      does: "PostgreSQL crashes and is started in place again and again, while the agent keeps the key",
      source: "patroni issues 1663, 2997",
    },
    diskSlow: { does: "queries hang while the agent renews the key", source: "patroni pull request 1331" },
    diskLoss: {
      does: "at its next look the agent cannot read the data directory, and gives the key back",
      source: "patroni/ha.py",
      steps: [
        { name: "look", law: uniform({ from: 0, to: loopWait }), ends: "detected" },
        { name: "promotion", law: PROMOTION, ends: "restored" },
      ],
    },
  }),
  told: () => ({
    affected: "all clients of the primary",
    oldLeader:
      "finds the key taken and demotes itself; with writes that no replica got it follows only after pg_rewind or a new copy",
  }),
  members: ({ store }) => ({ names: store === "etcd" ? ["etcd-leader"] : [], faults: ["kill", "freeze"] }),
  incident(settings, fault, lasts = Number.POSITIVE_INFINITY, absences = []) {
    const lease = leaseOf(leaderKey(settings), fault);
    if (fault === "dcsCut") return dcsCut(agentWith(settings, lease), lease, lasts);
    const { ttl, loopWait, retryTimeout } = settings;
    const least = loopWait + 2 * retryTimeout;
    if (!(least <= ttl))
      throw new RangeError(`loop_wait + 2 × retry_timeout (${least} s) must not exceed ttl (${ttl} s)`);
    return requireCoordinator(leaseLost(agentWith(settings, lease), lease, fault), absences, {
      decides: "leaseEnd",
      replacement: () => (settings.dcsMembers >= 3 ? ETCD_ELECTION : undefined),
      // A new etcd leader renews every lease for its whole TTL plus an election timeout (lessor.Promote).
      warmUp: deterministic({ value: ttl + ETCD_ELECTION_TIMEOUT }),
    });
  },
});

/**
 * Returns the agent's timing for the given settings.
 * @throws RangeError if `stopFrom` exceeds `stopTo`.
 */
function agentWith({ loopWait, retryTimeout, dcsMembers, stopFrom, stopTo }: Settings, { lives }: Lease): Agent {
  const stop = rangeOf("stop", { stopFrom, stopTo });
  return {
    nextLook: uniform({ from: 0, to: loopWait }),
    leaseLeft: deterministic({ value: lives - loopWait }),
    retryTimeout,
    retries: retriesWith(retryTimeout, dcsMembers),
    stop,
  };
}

/** Seconds beyond loop_wait for which a replica waits for a leader update (patroni/dcs/kubernetes.py, watch). */
const PATIENCE = 0.5;

/**
 * Returns the lock that Patroni requests from its DCS as the leader key. From Consul it requests half the TTL, because
 * Consul waits twice as long.
 * Sources: Patroni 4.1 patroni/dcs/consul.py (set_ttl), kubernetes.py (_load_cluster, watch), zookeeper.py
 * (_kazoo_connect).
 */
function leaderKey({ store, ttl, loopWait, serfHealth = true }: Settings): Lock {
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
