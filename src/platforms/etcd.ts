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
  members: voterCountSchema.describe("Voting members, the leader included."),
  heartbeat: millisecondSettingSchemas.duration.describe("--heartbeat-interval: {default}."),
  election: millisecondSettingSchemas.positive.describe("--election-timeout: {default}."),
  preVote: z.boolean().describe("--pre-vote."),
  roundTrip: durationSchema.describe("A message there and back, written to disk: {default}."),
});
type Settings = z.output<typeof settings>;

const { rejectTime, adjustTime } = createSettingRuleBuilders<Settings>(
  "etcd 3.1 to 3.7, embed/config.go: Validate, ElectionTicks",
);

const rules: readonly PlatformSettingConstraint<Settings>[] = [
  rejectTime("heartbeat", createRoundNearestAdjustment(1000), "--heartbeat-interval is a whole number of milliseconds"),
  rejectTime("heartbeat", createMinClampAdjustment(0.001), "--heartbeat-interval must be more than 0"),
  rejectTime("election", createRoundNearestAdjustment(1000), "--election-timeout is a whole number of milliseconds"),
  rejectTime(
    "election",
    (election, { heartbeat }) => Math.max(election, (5 * Math.round(heartbeat * 1000)) / 1000),
    "--election-timeout must be at least 5 times --heartbeat-interval",
  ),
  rejectTime("election", createMaxClampAdjustment(50), "--election-timeout must be at most 50 s"),
  adjustTime("election", truncateToTicks, "it counts in ticks of --heartbeat-interval, and cuts what is left over"),
];

function truncateToTicks(election: number, { heartbeat }: Settings): number {
  const [timeout, tick] = [Math.round(election * 1000), Math.round(heartbeat * 1000)];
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
      does: "the leader cannot save its log, and exits",
      source: "etcdserver/raft.go",
    }),
    diskSlow: {
      as: "freeze",
      does: "the leader sends no heartbeats while it waits for its log",
      source: "etcd issue 7617",
    },
  }),
  told: () => ({
    affected: "all who write or read linearizably",
    oldLeader: "sees the newer term and follows; what it had not committed is dropped",
  }),
  incident(settings, fault, _lasts, memberOutages) {
    if (fault === "stop") return createSequentialFailoverModel(raftLeadershipTransferPhases(settings.roundTrip));
    return createRaftElectionModel(buildRaftRules(settings), leavesLeaderAliveButUnreachable(fault), memberOutages);
  },
});

/**
 * Returns etcd's Raft parameters.
 * @throws RangeError if there are fewer than three members, or the election timeout is shorter than a tick.
 */
function buildRaftRules({ members, heartbeat, election, preVote, roundTrip }: Settings): RaftElectionParams {
  const ticks = Math.floor(election / heartbeat + 1e-9);
  if (!(ticks >= 1)) throw new RangeError(`an election timeout of ${election} s is shorter than a tick`);
  return {
    ...countRaftFollowersAndMajority(members),
    preVote,
    keepsTimeout: true,
    lease: "recent",
    leaseTicks: ticks,
    ...createConstantRaftDelays(heartbeat, roundTrip),
    firstTimeout: uniformTickDistribution(ticks, ticks),
    retryTimeout: uniformTickDistribution(ticks, ticks),
    // CheckQuorum runs once per election timeout. The first check still sees a majority from before the fault, and the
    // second fails.
    stepDownTimeout: uniformTickDistribution(ticks + 1, ticks),
  };
}
