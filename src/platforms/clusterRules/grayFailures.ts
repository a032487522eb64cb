import { majoritySize } from "../../cluster/quorum/majority.js";
import { effectiveToken } from "../corosync.js";
import type { PlatformName } from "../registry.js";
import type { PlatformSettings } from "../shared/settings/platformDefaults.js";

/**
 * How a platform reacts to a node that is slow, late, lossy or cut off in one direction. Times are in seconds.
 * If `timeout` spans k heartbeats, a loss rate of p cuts a node off every 1 / ((1 − p) pᵏ) heartbeats. Retransmission
 * by TCP is not modeled.
 */
export interface GrayFailureRules {
  /** The interval between the messages that show that a node is alive. */
  readonly heartbeat: number;
  /** The silence after which a node counts as lost. */
  readonly timeout: number;
  /** The latency from which every request between members fails. Absent if that is `timeout`. */
  readonly requestTimeout?: number;
  readonly oneWay: OneWayReaction;
  /** The nodes that acknowledge a write, counting the one that takes it. Absent if it waits for no other. */
  readonly copies?: number | "majority";
  /** True if a write also waits for the slowest member, and for a lost one until that is detected. */
  readonly waitsForAll?: boolean;
  /** Set if only this many of the standbys are waited for. An experiment assumes that it hits one of them. */
  readonly synchronousStandbys?: number;
  /** The time after which writes stop waiting for a member that cannot keep up. Absent if they never do. */
  readonly dropsSlowMemberAfter?: number;
  /** True if clients connect to any member, which forwards their requests to the leader. */
  readonly forwardsRequests?: boolean;
  readonly source: string;
}

/** Who listens to whom, which decides what a cut in one direction does. */
type OneWayReaction =
  /** Every heartbeat needs an answer, so either direction is as bad as both. */
  | { readonly actsAs: "cut" }
  /** Only the primary sends, and expects no answer. */
  | { readonly actsAs: "cutOfUnheardPrimary" }
  /**
   * Followers stay loyal while they hear the leader, which steps down if it hears no majority. Without pre-vote, a
   * member that hears nobody campaigns in vain, and deposes the leader as soon as it hears from it again.
   */
  | { readonly actsAs: "raft"; readonly hasPreVote: boolean };

const CUT: OneWayReaction = { actsAs: "cut" };

/** Kafka's default replica.lag.time.max.ms. */
const KAFKA_REPLICA_LAG_LIMIT = 30;
/** Sentinel's PING period, unless down-after-milliseconds is shorter. */
const SENTINEL_PING_PERIOD = 1;

/** The token goes round an idle ring about once per retransmit timeout. */
const corosync = (ring: PlatformSettings<"corosync">): GrayFailureRules => ({
  heartbeat: effectiveToken(ring) / (ring.retransmits + 0.2),
  timeout: effectiveToken(ring),
  oneWay: CUT,
  source: "the token timeouts of the Corosync model; the one-way cut is assumed",
});

const RULES_BY_PLATFORM: {
  readonly [Name in PlatformName]?: (settings: PlatformSettings<Name>) => GrayFailureRules;
} = {
  etcd: ({ heartbeat, election, preVote }) => ({
    heartbeat,
    timeout: election,
    oneWay: { actsAs: "raft", hasPreVote: preVote },
    copies: "majority",
    forwardsRequests: true,
    source: "etcd-io/raft, raft.go (Step, MsgCheckQuorum); measured on etcd 3.4",
  }),
  // Patroni divides retry_timeout among the etcd members. A slow standby may be the synchronous one, and stays so.
  patroni: ({
    loopWait,
    ttl,
    retryTimeout,
    store,
    dcsMembers,
    synchronousMode,
    synchronousNodeCount,
    syncStandbys,
  }) => ({
    heartbeat: loopWait,
    timeout: ttl,
    requestTimeout: store === "etcd" ? Math.max(1, retryTimeout / dcsMembers) : retryTimeout,
    oneWay: CUT,
    waitsForAll: synchronousMode || syncStandbys > 0,
    synchronousStandbys: synchronousMode ? synchronousNodeCount : Math.max(1, syncStandbys),
    source: "patroni/dcs/etcd.py (_calculate_timeouts); which standby is synchronous is assumed",
  }),
  galera: ({ keepalive, suspect }) => ({
    heartbeat: keepalive,
    timeout: suspect,
    oneWay: CUT,
    waitsForAll: true,
    source: "MariaDB documentation, Flow Control in Galera Cluster; the one-way cut is assumed",
  }),
  mongodb: (settings) => ({
    heartbeat: settings.heartbeat,
    timeout: settings.election,
    requestTimeout: Math.min(settings.election, settings.heartbeatTimeout),
    oneWay: CUT,
    copies: getMongoWriteConcern(settings),
    source: "mongod's topology coordinator: a primary that sees no majority steps down; the one-way cut is assumed",
  }),
  sentinel: ({ downAfter }) => ({
    heartbeat: Math.min(SENTINEL_PING_PERIOD, downAfter),
    timeout: downAfter,
    oneWay: CUT,
    source: "redis sentinel.c (sentinelSendPeriodicCommands); the one-way cut is assumed",
  }),
  keepalived: ({ advert, missed }) => ({
    heartbeat: advert,
    timeout: missed * advert,
    oneWay: { actsAs: "cutOfUnheardPrimary" },
    source: "only the master advertises; measured on keepalived 2.2",
  }),
  corosync,
  pacemaker: ({ ring }) => corosync(ring),
  kafka: ({ struck, fetchTimeout, brokerHeartbeat, brokerSession, replicationFactor, minInSyncReplicas }) =>
    struck === "controller"
      ? { heartbeat: fetchTimeout / 4, timeout: fetchTimeout, oneWay: CUT, copies: "majority", source: "assumed" }
      : {
          heartbeat: brokerHeartbeat,
          timeout: brokerSession,
          oneWay: CUT,
          copies: minInSyncReplicas,
          waitsForAll: replicationFactor !== 1,
          dropsSlowMemberAfter: KAFKA_REPLICA_LAG_LIMIT,
          source: "Kafka, Partition.scala (getOutOfSyncReplicas); acks=all and the one-way cut are assumed",
        },
};

/** Returns MongoDB's effective `w`. Its default is 1 if a majority would need every data-bearing member. */
export const getMongoWriteConcern = ({
  members,
  arbiters,
  writeConcern,
}: PlatformSettings<"mongodb">): number | "majority" =>
  writeConcern ?? (arbiters === 0 || members - arbiters > majoritySize(members) ? "majority" : 1);

/** Returns how a platform with these settings reacts to gray failures, or undefined if that is not modeled. */
export const getGrayFailureRules = (name: PlatformName, settings: object): GrayFailureRules | undefined =>
  (RULES_BY_PLATFORM[name] as ((settings: object) => GrayFailureRules) | undefined)?.(settings);

/** The platforms that check a node over the path that its clients use, so that a cut of that path is a partition. */
export const CLIENT_PATH_CHECKERS: readonly PlatformName[] = ["haproxy", "nginx", "aws-alb"];
