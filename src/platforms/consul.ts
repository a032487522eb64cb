import { z } from "zod";
import { block, count, duration } from "../input/document/fields.js";
import type { Law } from "../kernel/distributions/law.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { type FaultKind, isSilent, NODE_FAULTS } from "./protocol.js";
import { clientsWay } from "./shared/clients/clientsWay.js";
import { inSteps } from "./shared/incident/steps.js";
import { HASHICORP_DISK } from "./shared/raft/hashicorpDisk.js";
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
import { ticksOf } from "./shared/raft/tickLaws.js";
import { votingMembers } from "./shared/settings/fields.js";
import { between, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  servers: votingMembers.describe("Voting servers, the leader included."),
  raftMultiplier: count.describe("raft_multiplier."),
  preVote: z
    .boolean()
    .describe("Servers ask before they campaign; false: raft_prevote_disabled, and Consul before 1.20."),
  leaves: z.boolean().describe("leave_on_terminate of servers: one that is stopped hands its leadership over."),
  roundTrip: duration.describe("A message there and back, written to disk: {default}."),
});
type Settings = z.output<typeof settings>;

const { refusesNumber } = rulesFrom<Settings>("Consul 1.0 and later, agent/config/builder.go");

const rules: readonly SettingRule<Settings>[] = [
  refusesNumber("raftMultiplier", between(1, 10), "performance.raft_multiplier must be between 1 and 10"),
];

/** hashicorp/raft DefaultConfig: HeartbeatTimeout and ElectionTimeout 1000 ms, LeaderLeaseTimeout 500 ms. */
const TIMEOUT = 1;
const LEASE = 0.5;
/** How old the leader's last heartbeat is, on average and in timeouts: there is one every U(0.1, 0.2) of them (replication.go). */
const HEARD = 7 / 90;
/** Nothing of it goes by ticks: this many of them make a timeout, fine enough to tell candidates apart. */
const TICKS = 200;

/**
 * Consul's servers, whose leader is lost (hashicorp/raft). A follower's timer is drawn from T to 2T again and again,
 * and when it ends with no word from the leader for T it campaigns: T to 3T after the last heartbeat. A voter that still knows a
 * leader, that is whose own timer has not ended, refuses. With pre-vote the refused one keeps its term, and whoever makes up the
 * majority of those who know no leader wins at once. Without it the term of the first has moved on: it mostly fails, and who of the
 * candidates is the first to try again, T to 2T later, wins. A server that is stopped (SIGTERM) hands nothing over, unless told to
 * leave.
 * Sources: hashicorp/raft 1.7 config.go, raft.go (runFollower, runCandidate, requestVote, requestPreVote); Consul raft_multiplier,
 * leave_on_terminate, agent/consul/server.go (Leave, Shutdown).
 */
export const consul = platform({
  name: "consul",
  runs: ["majorityDecides"],
  settings,
  rules,
  faults: NODE_FAULTS,
  clients: ({ servers, clients }, fault) => clientsWay({ attached: 1 / servers, ...clients }, isSilent(fault)),
  members: ({ servers }) => followersNamed("server", servers),
  returns: unlessSteppedDown,
  disk: () => HASHICORP_DISK,
  told: () => ({
    affected: "all but those who allow stale reads",
    oldLeader: "sees the newer term and follows; what it had not committed is dropped",
  }),
  incident(settings, fault, _lasts, absences) {
    if (fault === "stop" && settings.leaves) return inSteps(leadershipTransferred(settings.roundTrip));
    return raftIncident(hashicorpRaft(settings), isCutOff(fault), absences);
  },
});

/**
 * From the fault until Consul ends the sessions of a node that its gossip takes for failed, and `then` seconds more: 7 to 10 s in patroni
 * issue 522, some 14 s in issue 2868, where it was a server of Consul too. Undefined where its agent still answers.
 */
export const nodeSessionsEnd = (fault: FaultKind, then = 0): Law | undefined =>
  fault === "hostLoss" || isCutOff(fault) ? uniform({ from: 7 + then, to: 14 + then }) : undefined;

/** The rules of hashicorp/raft, whoever runs it. */
export function hashicorpRaft({
  servers,
  raftMultiplier,
  preVote,
  roundTrip,
}: Pick<Settings, "servers" | "raftMultiplier" | "preVote" | "roundTrip">): RaftRules {
  const timeout = TIMEOUT * raftMultiplier;
  const tick = timeout / TICKS;
  return {
    ...electorate(servers),
    preVote,
    lease: "known",
    leaseTicks: 0,
    ...createFixedTimings(tick, roundTrip),
    first: ticksOf(
      (time) => campaignDensity(time / timeout + HEARD),
      (1 - HEARD) * timeout,
      (3 - HEARD) * timeout,
      tick,
    ),
    again: evenTicks(TICKS, TICKS),
    stepsDown: evenTicks(Math.round((LEASE * raftMultiplier) / tick), 1),
  };
}

/**
 * The density of when a follower campaigns after its last heartbeat, in timeouts: a timer of U(1, 2) that runs anew and anew still has
 * a time R with density P(U > r)/E[U]; if R ≥ 1 that is it, else R + U.
 */
function campaignDensity(time: number): number {
  return time < 2 ? (2 / 3) * (2 - time) + (2 / 3) * (time - 1) : (2 / 3) * (3 - time);
}
