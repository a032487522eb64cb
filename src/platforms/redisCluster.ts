import { z } from "zod";
import { ObserverEventKind } from "../cluster/nodeRolesAndEventKinds.js";
import { majoritySize } from "../cluster/quorum/majority.js";
import { durationSchema, positiveIntegerSchema, strictObjectSchema } from "../input/document/quantityFieldSchemas.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { immediate } from "../kernel/distributions/immediate.js";
import { uniform } from "../kernel/distributions/uniform.js";
import type { ActivityScheduler, Model } from "../kernel/stochasticModel.js";
import { createWorldStateLayout, type WorldState } from "../kernel/worldStateLayout.js";
import { definePlatform } from "./platform.js";
import { REDIS_SLOW_DISK_REACTION } from "./shared/disks/redisSlowDiskReaction.js";
import { sameReactionToAllDiskFaults } from "./shared/incident/diskFaults.js";
import { createIncidentModel } from "./shared/incident/incidentModelFactory.js";
import { resumeNodeIfFaultUndetected } from "./shared/incident/transientFault.js";
import { millisecondSettingSchemas } from "./shared/settings/durationAndVoterCountSchemas.js";
import { REDIS_PERSISTENCE_SCHEMAS } from "./shared/settings/persistenceSchemas.js";
import {
  createRoundNearestAdjustment,
  createSettingRuleBuilders,
  type PlatformSettingConstraint,
} from "./shared/settings/settingConstraintRules.js";
import { standbyCountSchema } from "./shared/settings/standbyCountSchema.js";

const settings = strictObjectSchema({
  masters: positiveIntegerSchema.max(1000).describe("Number of masters, including those that fail."),
  lost: positiveIntegerSchema
    .max(100)
    .describe("Number of masters that fail at the same time. Their replicas survive."),
  nodes: positiveIntegerSchema.max(2000).describe("Total number of nodes, including replicas."),
  nodeTimeout: millisecondSettingSchemas.positive.describe("cluster-node-timeout. Default: {default}."),
  replicaAway: durationSchema.describe(
    "How long the replica had been disconnected from its master before the fault. Default: {default}.",
  ),
  validityFactor: z
    .int()
    .min(0)
    .describe("cluster-replica-validity-factor. With 0, a replica can be promoted however long it was disconnected."),
  minReplicas: standbyCountSchema.describe(
    "min-replicas-to-write: a master with fewer connected replicas rejects writes.",
  ),
  ...REDIS_PERSISTENCE_SCHEMAS,
});
type Settings = z.output<typeof settings>;

const { rejectTime } = createSettingRuleBuilders<Settings>("Redis 3 to 7.4, src/config.c: cluster-node-timeout");

const rules: readonly PlatformSettingConstraint<Settings>[] = [
  rejectTime(
    "nodeTimeout",
    createRoundNearestAdjustment(1000),
    "cluster-node-timeout must be a whole number of milliseconds",
  ),
];

interface RedisClusterModelState extends WorldState {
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
const EPOCH_PROPAGATION = deterministic({ value: 0.003 });
/** clusterCron runs ten times a second. */
const CRON_PERIOD = 0.1;
/**
 * The replica waits 500 ms plus a random delay of up to 500 ms. The one with the newest data has no further delay
 * (cluster_legacy.c).
 */
const ELECTION_DELAY = uniform({ from: 0.5, to: 1 + CRON_PERIOD });
/** Time to request and count the masters' votes. Assumed to be a round trip at the next cron run. */
const VOTES = uniform({ from: 0, to: CRON_PERIOD });

/**
 * Failover model of a Redis Cluster that loses a master. Each node pings one other node per second, and any node it has
 * not heard from for half the node timeout. A master flags a node PFAIL when a ping has gone unanswered for the node
 * timeout. Gossip spreads this, with every packet listing all suspected nodes. Once a majority of masters agree, the
 * node is FAIL, and its replica requests their votes unless it was disconnected from its master for too long. A killed
 * process is detected no sooner than an unresponsive one.
 * If several masters are lost at once, none is declared failed unless a majority survives. Masters vote once per epoch,
 * so if two replicas ask at the same moment, one must retry four node timeouts later (redis issues 1868, 3770, 5857).
 * With only a bare majority of the masters left, both replicas can lose that election, which is not modeled.
 * Service is restored with the last promotion.
 * Source: redis 8 cluster_legacy.c (clusterCron, clusterSendPing, markNodeAsFailingIfNeeded,
 * clusterHandleSlaveFailover).
 */
export const redisClusterPlatform = definePlatform({
  name: "redis-cluster",
  runs: ["standbysFollow"],
  routesClients: true,
  acrossSites: {
    stretchesOver: "regions",
    replication: "async",
    source:
      "Redis cluster specification, Write safety: replication is asynchronous. That any distance works is assumed",
  },
  replicatesData: true,
  settings,
  rules,
  faults: ["kill", "hostLoss", "freeze", "partition", "linkDown"],
  disk: () => ({
    ...sameReactionToAllDiskFaults({
      does: "with appendonly enabled, the master rejects writes but still answers the other nodes, so there is no failover",
      source: "redis issue 12012",
    }),
    diskSlow: REDIS_SLOW_DISK_REACTION,
  }),
  told: () => ({
    affected:
      "clients of the master's hash slots, and all clients once it is marked as failed (cluster-require-full-coverage)",
    oldLeader: "sees the newer epoch and becomes a replica, losing any writes it accepted in the meantime",
  }),
  returns: (settings) => (isReplicaStale(settings, 0) ? immediate : resumeNodeIfFaultUndetected),
  incident: createMasterLossModel,
});

/** repl-ping-replica-period, in seconds. */
const REPL_PING_PERIOD = 10;

/** Returns the seconds from a lost election to the next attempt (auth_retry_time). */
const retryTime = (nodeTimeout: number): number => Math.max(4, 4 * nodeTimeout);

/** Returns whether the replica's data is too old for it to request votes (clusterHandleSlaveFailover). */
const isReplicaStale = ({ replicaAway, validityFactor, nodeTimeout }: Settings, defeats: number): boolean =>
  validityFactor > 0 &&
  replicaAway + defeats * retryTime(nodeTimeout) > REPL_PING_PERIOD + validityFactor * nodeTimeout;

/**
 * Builds the incident in which `lost` masters fail at once.
 * @throws RangeError if more masters are lost than exist, or there are too few nodes for each lost master to have a
 * replica.
 */
function createMasterLossModel(settings: Settings): Model<RedisClusterModelState> {
  const { masters, lost, nodes, nodeTimeout } = settings;
  if (lost > masters) throw new RangeError(`lost (${lost}) must not exceed masters (${masters})`);
  if (!(nodes >= masters + lost))
    throw new RangeError(
      `nodes (${nodes}) must be at least ${masters + lost}: ${masters} masters plus a replica for each one that fails`,
    );
  const quorum = majoritySize(masters);
  // Each surviving master monitors each lost one.
  const watches = (masters - lost) * lost;
  const layout = createWorldStateLayout([
    { name: "shard", size: lost, fields: { failing: "value", defeats: "value" } },
    { name: "master", size: watches, fields: {} },
    { name: "cluster", size: 1, fields: { promoted: "value", spreading: "value" } },
  ]);
  const retry = deterministic({ value: retryTime(nodeTimeout) });
  const pingPeriod = Math.min(nodeTimeout / 2, nodes - 1);
  const ping = uniform({ from: 0, to: pingPeriod });
  const timeout = uniform({ from: nodeTimeout, to: nodeTimeout + CRON_PERIOD });
  // Two masters exchange gossip whenever either one pings the other, however many nodes there are.
  const gossip = uniform({ from: 0, to: pingPeriod / 2 });

  function scheduleElection(shard: number, world: RedisClusterModelState, scheduler: ActivityScheduler): void {
    if (!isReplicaStale(settings, world.defeats[shard]!)) scheduler.start(Activity.ELECTION, shard, ELECTION_DELAY);
  }

  function requestVotes(shard: number, world: RedisClusterModelState, scheduler: ActivityScheduler): void {
    if (world.spreading[0] === 1) {
      world.defeats[shard]!++;
      return scheduler.start(Activity.RETRY, shard, retry);
    }
    world.spreading[0] = 1;
    scheduler.start(Activity.SPREAD, 0, EPOCH_PROPAGATION);
    scheduler.start(Activity.VOTE, shard, VOTES);
  }

  function fire(activity: number, subject: number, world: RedisClusterModelState, scheduler: ActivityScheduler): void {
    switch (activity) {
      case Activity.PING:
        return scheduler.start(Activity.TIMEOUT, subject, timeout);
      case Activity.TIMEOUT:
        if (++world.failing[subject % lost]! === quorum) scheduler.start(Activity.GOSSIP, subject % lost, gossip);
        return;
      case Activity.GOSSIP:
        scheduler.mark(ObserverEventKind.DETECTED, 0);
        return scheduleElection(subject, world, scheduler);
      case Activity.RETRY:
        return scheduleElection(subject, world, scheduler);
      case Activity.ELECTION:
        return requestVotes(subject, world, scheduler);
      case Activity.SPREAD:
        world.spreading[0] = 0;
        return;
      case Activity.VOTE:
        if (++world.promoted[0]! === lost) scheduler.mark(ObserverEventKind.RESTORED, 0);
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
    begin(_world, scheduler) {
      for (let watch = 0; watch < watches; watch++) scheduler.start(Activity.PING, watch, ping);
    },
    fire,
    measure(world, levels) {
      levels.fill(world.promoted[0] === lost ? 0 : 1);
    },
  });
}
