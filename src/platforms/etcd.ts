import { z } from "zod";
import { durationSchema, strictObjectSchema } from "../input/document/quantityFieldSchemas.js";
import { definePlatform } from "./platform.js";
import { isUnresponsiveFault, NODE_FAULTS } from "./platformFailoverModel.js";
import { buildClientRecoverySpec } from "./shared/clients/clientRecovery.js";
import { sameReactionToAllDiskFaults } from "./shared/incident/diskFaults.js";
import { createSequentialFailoverModel } from "./shared/incident/sequentialFailoverModel.js";
import {
  countRaftFollowersAndMajority,
  createConstantRaftDelays,
  leavesLeaderAliveButUnreachable,
  listRaftFollowers,
  raftLeadershipTransferPhases,
  resumeLeaderUnlessSteppedDown,
} from "./shared/raft/leaderLossAndTransfer.js";
import { type RaftElectionParams, uniformTickDistribution } from "./shared/raft/raftElection.js";
import { createRaftElectionModel } from "./shared/raft/raftModel.js";
import { millisecondSettingSchemas, voterCountSchema } from "./shared/settings/durationAndVoterCountSchemas.js";
import {
  createMaxClampAdjustment,
  createMinClampAdjustment,
  createRoundNearestAdjustment,
  createSettingRuleBuilders,
  type PlatformSettingConstraint,
} from "./shared/settings/settingConstraintRules.js";

const settings = strictObjectSchema({
  members: voterCountSchema.describe("Number of voting members, including the leader."),
  heartbeat: millisecondSettingSchemas.duration.describe("--heartbeat-interval. Default: {default}."),
  election: millisecondSettingSchemas.positive.describe("--election-timeout. Default: {default}."),
  preVote: z.boolean().describe("--pre-vote."),
  roundTrip: durationSchema.describe("Round-trip time between members, including the disk write. Default: {default}."),
});
type Settings = z.output<typeof settings>;

const { rejectTime, adjustTime } = createSettingRuleBuilders<Settings>(
  "etcd 3.1 to 3.7, embed/config.go: Validate, ElectionTicks",
);

const rules: readonly PlatformSettingConstraint<Settings>[] = [
  rejectTime(
    "heartbeat",
    createRoundNearestAdjustment(1000),
    "--heartbeat-interval must be a whole number of milliseconds",
  ),
  rejectTime("heartbeat", createMinClampAdjustment(0.001), "--heartbeat-interval must be greater than 0"),
  rejectTime(
    "election",
    createRoundNearestAdjustment(1000),
    "--election-timeout must be a whole number of milliseconds",
  ),
  rejectTime(
    "election",
    (election, { heartbeat }) => Math.max(election, (5 * Math.round(heartbeat * 1000)) / 1000),
    "--election-timeout must be at least 5 times --heartbeat-interval",
  ),
  rejectTime("election", createMaxClampAdjustment(50), "--election-timeout must be at most 50s"),
  adjustTime("election", truncateToTicks, "the election timeout is rounded down to a multiple of --heartbeat-interval"),
];

function truncateToTicks(election: number, { heartbeat }: Settings): number {
  const timeout = Math.round(election * 1000);
  const tick = Math.round(heartbeat * 1000);
  return timeout % tick === 0 ? election : (timeout - (timeout % tick)) / 1000;
}

/**
 * Failover model of etcd's Raft (raft/raft.go: tickElection, pastElectionTimeout, Step, stepLeader). Time advances in
 * ticks of the heartbeat interval, and each member has its own phase. Broken connections are not used for detection, so
 * a kill, a freeze and a partition look the same to the followers. The leader is assumed to be appending entries, so
 * election timers were reset just before the fault. With an idle leader, everything happens up to one heartbeat sooner.
 * Split votes form a second mode of the distribution, starting at 2 × the election timeout − one heartbeat.
 */
export const etcdPlatform = definePlatform({
  name: "etcd",
  runs: ["majorityDecides"],
  routesClients: true,
  acrossSites: {
    stretchesOver: "regions",
    replication: "sync",
    source: "etcd FAQ, on deployments across regions: they work, and each consensus request takes longer",
  },
  settings,
  rules,
  faults: NODE_FAULTS,
  clients: ({ members, clients }, fault) =>
    buildClientRecoverySpec({ attached: 1 / members, ...clients }, isUnresponsiveFault(fault)),
  members: ({ members }) => listRaftFollowers("member", members),
  returns: resumeLeaderUnlessSteppedDown,
  disk: () => ({
    ...sameReactionToAllDiskFaults({
      as: "kill",
      does: "the leader cannot write its WAL and exits",
      source: "etcdserver/raft.go",
    }),
    diskSlow: {
      as: "freeze",
      does: "the leader blocks on its log and stops sending heartbeats",
      source: "etcd issue 7617",
    },
  }),
  told: () => ({
    affected: "all writes and linearizable reads",
    oldLeader: "sees the newer term, becomes a follower and discards its uncommitted entries",
  }),
  incident(settings, fault, _lasts, memberOutages) {
    if (fault === "stop") return createSequentialFailoverModel(raftLeadershipTransferPhases(settings.roundTrip));
    return createRaftElectionModel(buildRaftRules(settings), leavesLeaderAliveButUnreachable(fault), memberOutages);
  },
});

/**
 * Returns etcd's Raft parameters.
 * @throws RangeError if the election timeout is shorter than a tick.
 */
function buildRaftRules({ members, heartbeat, election, preVote, roundTrip }: Settings): RaftElectionParams {
  const ticks = Math.floor(election / heartbeat + 1e-9);
  if (!(ticks >= 1)) throw new RangeError(`the election timeout (${election}s) is shorter than one heartbeat interval`);
  return {
    ...countRaftFollowersAndMajority(members),
    preVote,
    keepsTimeout: true,
    lease: "recent",
    leaseTicks: ticks,
    countsTicks: true,
    ...createConstantRaftDelays(heartbeat, roundTrip),
    firstTimeout: uniformTickDistribution(ticks, ticks),
    retryTimeout: uniformTickDistribution(ticks, ticks),
    // CheckQuorum runs once per election timeout. The first check still sees a majority from before the fault, and the
    // second fails.
    stepDownTimeout: uniformTickDistribution(ticks + 1, ticks),
  };
}
