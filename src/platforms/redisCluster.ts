import { z } from "zod";
import { majority } from "../cluster/quorum/majority.js";
import { Mark } from "../cluster/vocabulary.js";
import { block, count, duration } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { immediate } from "../kernel/distributions/immediate.js";
import { uniform } from "../kernel/distributions/uniform.js";
import type { Declare, Model } from "../kernel/model.js";
import { layOut, type World } from "../kernel/world.js";
import { platform } from "./platform.js";
import { SLOW_APPEND } from "./shared/disks/redis.js";
import { anyDisk } from "./shared/incident/disk.js";
import { inTime } from "./shared/incident/endingAfter.js";
import { createIncidentModel } from "./shared/incident/incidentModel.js";
import { inMs } from "./shared/settings/fields.js";
import { rounded, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  masters: count.max(1000).describe("Masters, the lost ones included."),
  lost: count.max(100).describe("Masters that the fault strikes at once; their replicas live."),
  nodes: count.max(2000).describe("All nodes, replicas included."),
  nodeTimeout: inMs.span.describe("cluster-node-timeout: {default}."),
  replicaAway: duration.describe("How long the replica had been cut off from its master before: {default}."),
  validityFactor: z.int().min(0).describe("cluster-replica-validity-factor; 0: however long it was away."),
});
type Settings = z.output<typeof settings>;

const { refusesTime } = rulesFrom<Settings>("Redis 3 to 7.4, src/config.c: cluster-node-timeout");

const rules: readonly SettingRule<Settings>[] = [
  refusesTime("nodeTimeout", rounded(1000), "cluster-node-timeout is a whole number of milliseconds"),
];

interface RedisClusterWorld extends World {
  /** Per lost master: how many masters flag it PFAIL, and how many elections its replica has lost. */
  readonly failing: Int32Array;
  readonly defeats: Int32Array;
  /** Number of replicas that have been promoted. */
  readonly promoted: Int32Array;
  /** 1 while the epoch of an election has not yet reached the other replicas. */
  readonly spreading: Int32Array;
}

const Activity = { PING: 0, TIMEOUT: 1, GOSSIP: 2, ELECTION: 3, VOTE: 4, RETRY: 5, SPREAD: 6 } as const;
/**
 * Time for a new epoch to reach all nodes. Assumed, so that with 20 of 60 masters lost, elections collide about as
 * often as in redis issue 3770.
 */
const EPOCH_SPREADS = deterministic({ value: 0.003 });
/** clusterCron runs ten times a second. */
const CRON = 0.1;
/**
 * The replica waits 500 ms plus a random delay of up to 500 ms. The one with the newest data has no further delay
 * (cluster_legacy.c).
 */
const ELECTION_DELAY = uniform({ from: 0.5, to: 1 + CRON });
/** Time to request and count the masters' votes. Assumed to be a round trip at the next cron run. */
const VOTES = uniform({ from: 0, to: CRON });

/**
 * Failover model of a Redis Cluster that loses a master. Each node pings one other node per second, and any node it has
 * not heard from for half the node timeout. A master flags a node PFAIL when a ping has gone unanswered for the node
 * timeout. Gossip spreads this, with every packet listing all suspected nodes. Once a majority of masters agree, the
 * node is FAIL, and its replica requests their votes unless it was disconnected from its master for too long. A killed
 * process is detected no sooner than an unresponsive one.
 * If several masters are lost at once, none is declared failed unless a majority survives. Masters vote once per epoch,
 * so if two replicas ask at the same moment, one must retry four node timeouts later (redis issues 1868, 3770, 5857).
 * Service is restored with the last promotion.
 * Source: redis 8 cluster_legacy.c (clusterCron, clusterSendPing, markNodeAsFailingIfNeeded,
 * clusterHandleSlaveFailover).
 */
export const redisCluster = platform({
  name: "redis-cluster",
  runs: ["standbysFollow"],
  settings,
  rules,
  faults: ["kill", "hostLoss", "freeze", "partition", "linkDown"],
  disk: () => ({
    ...anyDisk({
      does: "with appendonly the master refuses writes, but answers the other nodes and stays",
      source: "redis issue 12012",
    }),
    diskSlow: SLOW_APPEND,
  }),
  told: () => ({
    affected: "clients of its slots; all, once it is declared failed (cluster-require-full-coverage)",
    oldLeader: "sees the newer epoch and becomes a replica; writes that it took meanwhile are lost",
  }),
  returns: (settings) => (isTooOld(settings, 0) ? immediate : inTime),
  incident: masterLost,
});

/** repl-ping-replica-period, in seconds. */
const REPL_PING = 10;

/** Returns the seconds from a lost election to the next attempt (auth_retry_time). */
const retryTime = (nodeTimeout: number): number => Math.max(4, 4 * nodeTimeout);

/** Returns whether the replica's data is too old for it to request votes (clusterHandleSlaveFailover). */
const isTooOld = ({ replicaAway, validityFactor, nodeTimeout }: Settings, defeats: number): boolean =>
  validityFactor > 0 && replicaAway + defeats * retryTime(nodeTimeout) > REPL_PING + validityFactor * nodeTimeout;

/**
 * Builds the incident in which `lost` masters fail at once.
 * @throws RangeError if more masters are lost than exist, or there are too few nodes for each lost master to have a
 * replica.
 */
function masterLost(settings: Settings): Model<RedisClusterWorld> {
  const { masters, lost, nodes, nodeTimeout } = settings;
  if (lost > masters) throw new RangeError(`${lost} masters cannot be lost of ${masters}`);
  if (!(nodes >= masters + lost)) throw new RangeError(`${nodes} nodes leave ${masters} masters without a replica`);
  const need = majority(masters);
  // Each surviving master monitors each lost one.
  const watches = (masters - lost) * lost;
  const layout = layOut([
    { name: "shard", size: lost, fields: { failing: "value", defeats: "value" } },
    { name: "master", size: watches, fields: {} },
    { name: "cluster", size: 1, fields: { promoted: "value", spreading: "value" } },
  ]);
  const retry = deterministic({ value: retryTime(nodeTimeout) });
  const inTurn = Math.min(nodeTimeout / 2, nodes - 1);
  const ping = uniform({ from: 0, to: inTurn });
  const timeout = uniform({ from: nodeTimeout, to: nodeTimeout + CRON });
  // Two masters exchange gossip whenever either one pings the other, however many nodes there are.
  const gossip = uniform({ from: 0, to: inTurn / 2 });

  function stand(shard: number, world: RedisClusterWorld, declare: Declare): void {
    if (!isTooOld(settings, world.defeats[shard]!)) declare.start(Activity.ELECTION, shard, ELECTION_DELAY);
  }

  function askForVotes(shard: number, world: RedisClusterWorld, declare: Declare): void {
    if (world.spreading[0] === 1) {
      world.defeats[shard]!++;
      return declare.start(Activity.RETRY, shard, retry);
    }
    world.spreading[0] = 1;
    declare.start(Activity.SPREAD, 0, EPOCH_SPREADS);
    declare.start(Activity.VOTE, shard, VOTES);
  }

  function fire(activity: number, subject: number, world: RedisClusterWorld, declare: Declare): void {
    switch (activity) {
      case Activity.PING:
        return declare.start(Activity.TIMEOUT, subject, timeout);
      case Activity.TIMEOUT:
        if (++world.failing[subject % lost]! === need) declare.start(Activity.GOSSIP, subject % lost, gossip);
        return;
      case Activity.GOSSIP:
        declare.mark(Mark.DETECTED, 0);
        return stand(subject, world, declare);
      case Activity.RETRY:
        return stand(subject, world, declare);
      case Activity.ELECTION:
        return askForVotes(subject, world, declare);
      case Activity.SPREAD:
        world.spreading[0] = 0;
        return;
      case Activity.VOTE:
        if (++world.promoted[0]! === lost) declare.mark(Mark.RESTORED, 0);
    }
  }

  return createIncidentModel({
    layout,
    activities: [
      { name: "ping", group: 1 },
      { name: "timeout", group: 1 },
      { name: "gossip", group: 0 },
      { name: "election", group: 0 },
      { name: "vote", group: 0 },
      { name: "retry", group: 0 },
      { name: "epoch spreads", group: 2 },
    ],
    begin(_world, declare) {
      for (let watch = 0; watch < watches; watch++) declare.start(Activity.PING, watch, ping);
    },
    fire,
    measure(world, levels) {
      levels.fill(world.promoted[0] === lost ? 0 : 1);
    },
  });
}
