import { z } from "zod";
import { block, duration } from "../input/document/fields.js";
import { platform } from "./platform.js";
import { isSilent, NODE_FAULTS } from "./protocol.js";
import { clientsWay } from "./shared/clients/clientsWay.js";
import { anyDisk } from "./shared/incident/disk.js";
import { inSteps } from "./shared/incident/steps.js";
import {
  createFixedTimings,
  electorate,
  followersNamed,
  isCutOff,
  leadershipTransferred,
  unlessSteppedDown,
} from "./shared/raft/leaderLost.js";
import { evenTicks, type RaftRules } from "./shared/raft/raftElection.js";
import { raftIncident } from "./shared/raft/raftModel.js";
import { inMs, votingMembers } from "./shared/settings/fields.js";
import { atLeast, atMost, rounded, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  members: votingMembers.describe("Voting members, the leader included."),
  heartbeat: inMs.duration.describe("--heartbeat-interval: {default}."),
  election: inMs.span.describe("--election-timeout: {default}."),
  preVote: z.boolean().describe("--pre-vote."),
  roundTrip: duration.describe("A message there and back, written to disk: {default}."),
});
type Settings = z.output<typeof settings>;

const { refusesTime, usesTime } = rulesFrom<Settings>("etcd 3.1 to 3.7, embed/config.go: Validate, ElectionTicks");

const rules: readonly SettingRule<Settings>[] = [
  refusesTime("heartbeat", rounded(1000), "--heartbeat-interval is a whole number of milliseconds"),
  refusesTime("heartbeat", atLeast(0.001), "--heartbeat-interval must be more than 0"),
  refusesTime("election", rounded(1000), "--election-timeout is a whole number of milliseconds"),
  refusesTime(
    "election",
    (election, { heartbeat }) => Math.max(election, (5 * Math.round(heartbeat * 1000)) / 1000),
    "--election-timeout must be at least 5 times --heartbeat-interval",
  ),
  refusesTime("election", atMost(50), "--election-timeout must be at most 50 s"),
  usesTime("election", wholeTicks, "it counts in ticks of --heartbeat-interval, and cuts what is left over"),
];

function wholeTicks(election: number, { heartbeat }: Settings): number {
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
export const etcd = platform({
  name: "etcd",
  runs: ["majorityDecides"],
  settings,
  rules,
  faults: NODE_FAULTS,
  clients: ({ members, clients }, fault) => clientsWay({ attached: 1 / members, ...clients }, isSilent(fault)),
  members: ({ members }) => followersNamed("member", members),
  returns: unlessSteppedDown,
  disk: () => ({
    ...anyDisk({ as: "kill", does: "the leader cannot save its log, and exits", source: "etcdserver/raft.go" }),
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
  incident(settings, fault, _lasts, absences) {
    if (fault === "stop") return inSteps(leadershipTransferred(settings.roundTrip));
    return raftIncident(rulesOf(settings), isCutOff(fault), absences);
  },
});

/**
 * Returns etcd's Raft parameters.
 * @throws RangeError if there are fewer than three members, or the election timeout is shorter than a tick.
 */
function rulesOf({ members, heartbeat, election, preVote, roundTrip }: Settings): RaftRules {
  const ticks = Math.floor(election / heartbeat + 1e-9);
  if (!(ticks >= 1)) throw new RangeError(`an election timeout of ${election} s is shorter than a tick`);
  return {
    ...electorate(members),
    preVote,
    keepsTimeout: true,
    lease: "recent",
    leaseTicks: ticks,
    ...createFixedTimings(heartbeat, roundTrip),
    first: evenTicks(ticks, ticks),
    again: evenTicks(ticks, ticks),
    // CheckQuorum runs once per election timeout. The first check still sees a majority from before the fault, and the
    // second fails.
    stepsDown: evenTicks(ticks + 1, ticks),
  };
}
