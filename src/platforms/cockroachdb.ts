import { z } from "zod";
import { positiveDurationSchema } from "../input/distributions/notationSchema.js";
import { durationSchema, positiveIntegerSchema, strictObjectSchema } from "../input/document/quantityFieldSchemas.js";
import { convolve } from "../kernel/distributions/composite/convolution.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import type { Distribution } from "../kernel/distributions/distribution.js";
import { uniform } from "../kernel/distributions/uniform.js";
import type { Model } from "../kernel/stochasticModel.js";
import { definePlatform } from "./platform.js";
import { type FaultKind, isUnresponsiveFault, NODE_FAULTS } from "./platformFailoverModel.js";
import { withDelayedFailoverStart } from "./shared/incident/delayedFailoverStart.js";
import { sameReactionToAllDiskFaults } from "./shared/incident/diskFaults.js";
import { longestWaitDistribution, shortestWaitDistribution } from "./shared/incident/orderStatistics.js";
import { createSequentialFailoverModel, type FailoverPhase } from "./shared/incident/sequentialFailoverModel.js";
import {
  countRaftFollowersAndMajority,
  createConstantRaftDelays,
  raftLeadershipTransferPhases,
} from "./shared/raft/leaderLossAndTransfer.js";
import { type RaftElectionParams, uniformTickDistribution } from "./shared/raft/raftElection.js";
import { createRaftElectionModel } from "./shared/raft/raftModel.js";
import { voterCountSchema } from "./shared/settings/durationAndVoterCountSchemas.js";
import { createZoneAwareSchema } from "./shared/settings/zoneAwareSchema.js";

const settings = strictObjectSchema({
  replicas: voterCountSchema.describe("Number of voting replicas of a range, including the leaseholder."),
  leases: z.enum(["leader", "epoch"]).describe("Lease type. Versions before 25.2 use epoch leases."),
  heartbeat: positiveDurationSchema.describe(
    "COCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL, for leader leases. Default: {default}.",
  ),
  support: positiveDurationSchema.describe(
    "COCKROACH_STORE_LIVENESS_SUPPORT_DURATION, for leader leases. Default: {default}.",
  ),
  tick: positiveDurationSchema.describe("COCKROACH_RAFT_TICK_INTERVAL. Default: {default}."),
  jitterTicks: positiveIntegerSchema
    .min(2)
    .max(1000)
    .describe("COCKROACH_RAFT_ELECTION_TIMEOUT_JITTER_TICKS, for leader leases."),
  leaseDuration: positiveDurationSchema.describe(
    "COCKROACH_RANGE_LEASE_DURATION, for epoch leases. Default: {default}.",
  ),
  quiesced: z
    .boolean()
    .describe("For epoch leases: whether the range is quiesced (idle) when the fault occurs. Default: true.")
    .optional(),
  roundTrip: durationSchema.describe("Round-trip time between members, including the disk write. Default: {default}."),
  zoneAware: createZoneAwareSchema("--locality", true),
});
type Settings = z.output<typeof settings>;

/** A store checks for expired support every 0.1 s. */
const WITHDRAWAL = uniform({ from: 0, to: 0.1 });
/** `RaftElectionTimeoutTicks`: the minimum wait after a failed campaign. */
const ELECTION_TICKS = 4;
/** Time until a gateway's heartbeat to an unresponsive node fails: DefaultRPCHeartbeatTimeout plus up to a ping. */
const CONNECTION_FAILS = uniform({ from: 6, to: 7 });
/** Probability that the replicas of a woken range campaign together and split the vote. Assumed: "occasionally". */
const SPLIT_VOTE_CHANCE = 0.1;

/**
 * Failover model of one CockroachDB range that loses its leaseholder. The last of a node's many ranges recovers near
 * the maximum of this distribution. The lease must expire whatever the fault, except that a node shutting down
 * gracefully transfers its leases. The clients here are the SQL gateway nodes: their requests to an unresponsive node
 * block until that connection's heartbeat fails.
 * Sources: cockroachdb/cockroach pkg/base/config.go (the timelines at defaultRangeLeaseDuration), pkg/raft/raft.go
 * (tickElection, deFortify).
 */
export const cockroachdbPlatform = definePlatform({
  name: "cockroachdb",
  otherNames: ["cockroach", "crdb"],
  runs: ["majorityDecides"],
  acrossSites: {
    stretchesOver: "regions",
    replication: "sync",
    source:
      "CockroachDB documentation, Multi-Region Survival Goals: each write then takes the round trip to the nearest region",
  },
  needsLicense: true,
  settings,
  rules: [],
  faults: NODE_FAULTS,
  disk: () => ({
    ...sameReactionToAllDiskFaults({ as: "kill", does: "the node cannot write and exits" }),
    diskSlow: {
      as: "freeze",
      does: "the node's heartbeats block on the disk, so it loses its leases and exits after 20s",
      source: "cockroach issue 121942",
    },
  }),
  told: () => ({
    affected: "reads and writes of the ranges for which the node is the leaseholder",
    oldLeader: "stopped serving when its lease expired, and rejoins as a follower",
  }),
  incident(settings, fault) {
    const raft = buildRaftRules(settings);
    if (fault === "stop") return createSequentialFailoverModel(raftLeadershipTransferPhases(settings.roundTrip));
    return settings.leases === "leader"
      ? createLeaderLeaseModel(settings, raft)
      : createEpochLeaseModel(settings, fault);
  },
});

/**
 * Builds the incident for leader leases, where no follower campaigns while it supports the leader's store.
 * @throws RangeError if support would expire between two heartbeats.
 */
function createLeaderLeaseModel({ heartbeat, support }: Settings, raft: RaftElectionParams): Model {
  if (!(support > heartbeat)) throw new RangeError(`support (${support}s) must exceed heartbeat (${heartbeat}s)`);
  return withDelayedFailoverStart(
    convolve(uniform({ from: support - heartbeat, to: support }), WITHDRAWAL),
    createRaftElectionModel(raft, false),
  );
}

/**
 * Builds the incident for epoch leases. Node liveness is renewed at half its duration, and only a Raft leader can
 * acquire the lease. An active range elects a leader while the lease runs out. A quiesced range has no election timer
 * running, so its waits add up. It campaigns once the lease has expired and a request has given up on the leaseholder
 * (pull request 65195), and a split vote then costs an election timeout (issue 128642).
 */
function createEpochLeaseModel(settings: Settings, fault: FaultKind): Model {
  const { replicas, tick, leaseDuration, roundTrip, quiesced = true } = settings;
  const leaseLeft = uniform({ from: leaseDuration / 2, to: leaseDuration });
  const votes = deterministic({ value: 3 * roundTrip });
  const acquired: FailoverPhase = { name: "new epoch and lease", law: votes, ends: "restored" };
  const timeout = ELECTION_TICKS * tick;
  const elected = uniform({ from: timeout + votes.mean, to: 2 * timeout + votes.mean });
  const election = shortestWaitDistribution(new Array<Distribution>(replicas - 1).fill(elected));
  if (quiesced) {
    const woken = isUnresponsiveFault(fault) ? longestWaitDistribution([leaseLeft, CONNECTION_FAILS]) : leaseLeft;
    return createSequentialFailoverModel([
      { name: "lease left", law: woken, ends: "detected" },
      { name: "election", law: votes },
      { name: "second election", law: election, chance: SPLIT_VOTE_CHANCE },
      acquired,
    ]);
  }
  return createSequentialFailoverModel([
    { name: "lease left", law: longestWaitDistribution([leaseLeft, election]), ends: "detected" },
    acquired,
  ]);
}

/**
 * Returns CockroachDB's Raft parameters. Once support has expired, a follower waits only for the jitter of its election
 * timeout. The winner commits an entry and then its lease.
 * @throws RangeError if no vote would arrive before the next campaign.
 */
function buildRaftRules({ replicas, tick, jitterTicks, roundTrip }: Settings): RaftElectionParams {
  if (!(roundTrip < 2 * tick))
    throw new RangeError(
      `roundTrip (${roundTrip}s) must be less than two ticks (${2 * tick}s), or votes arrive after the next election starts`,
    );
  const retry = uniformTickDistribution(ELECTION_TICKS, jitterTicks);
  return {
    ...countRaftFollowersAndMajority(replicas),
    preVote: true,
    lease: "none",
    leaseTicks: 0,
    countsTicks: true,
    ...createConstantRaftDelays(tick, roundTrip),
    roundTrip: deterministic({ value: 2 * roundTrip }),
    firstTimeout: uniformTickDistribution(1, jitterTicks),
    retryTimeout: retry,
    stepDownTimeout: retry,
  };
}
