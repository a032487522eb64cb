import type { z } from "zod";
import { block, duration } from "../input/document/fields.js";
import { inTurn } from "../kernel/distributions/composite/sum.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { immediate } from "../kernel/distributions/immediate.js";
import type { Law } from "../kernel/distributions/law.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { type FaultKind, isSilent, NODE_FAULTS } from "./protocol.js";
import { clientsWay } from "./shared/clients/clientsWay.js";
import { byTimers } from "./shared/raft/byTimers.js";
import { followersNamed } from "./shared/raft/leaderLost.js";
import { raftIncident } from "./shared/raft/raftModel.js";
import { inMs, votingMembers } from "./shared/settings/fields.js";
import { atLeast, rounded, rulesFrom } from "./shared/settings/settingRule.js";

const settings = block({
  members: votingMembers.describe("Members of the quorum queue, the leader included."),
  pollInterval: inMs.span.describe("raft.adaptive_failure_detector.poll_interval: {default}."),
  roundTrip: duration.describe("A message there and back, written to disk: {default}."),
});
type Settings = z.output<typeof settings>;

const { refusesTime } = rulesFrom<Settings>("RabbitMQ 4.2, rabbit.schema: non_zero_positive_integer");

/**
 * Ra's election timeouts: the first applies after the leader's process exits, the second after its connection closes or
 * a vote is split.
 */
const REALLY_SHORT = uniform({ from: 0, to: 0.1 });
const SHORT = uniform({ from: 0.1, to: 0.6 });
/**
 * A node is overdue 1.5 heartbeats of 0.1 s after its last one, which is on average half a heartbeat old at the fault.
 */
const OVERDUE = deterministic({ value: 0.1 });
/**
 * Erlang closes the connection to an unresponsive node after about net_ticktime (60 s), so a slower failure detector
 * would fire too late.
 */
const LONGEST_POLL = 30;

/**
 * Failover model of a RabbitMQ quorum queue that loses its leader. Followers run no election timer while the leader is
 * healthy. They learn at once of a process exit or a closed connection, so a kill or a stop (which transfers nothing)
 * costs less than a second. An unresponsive node is detected at the failure detector's next poll. Followers then wait
 * another poll interval plus up to a second, in case it returns.
 * Sources: rabbitmq/ra 2.17 and later ra_server_proc.erl (follower, election_timeout_action), ra_server.erl
 * (process_pre_vote); rabbitmq/aten 0.6 aten_detector.erl, aten_detect.erl.
 */
export const rabbitmq = platform({
  name: "rabbitmq",
  otherNames: ["rabbit"],
  runs: ["majorityDecides"],
  settings,
  rules: [
    refusesTime("pollInterval", rounded(1000), "poll_interval is a whole number of milliseconds"),
    refusesTime("pollInterval", atLeast(0.001), "poll_interval must be more than 0"),
  ],
  faults: NODE_FAULTS,
  clients: ({ members, clients }, fault) => clientsWay({ attached: 1 / members, ...clients }, isSilent(fault)),
  members: ({ members }) => followersNamed("member", members),
  disk: () => ({
    diskFull: {
      does: "its disk alarm blocks the publishers of all nodes, and the leader stays",
      source: "RabbitMQ rabbit_disk_monitor.erl",
    },
    diskSlow: {
      steps: [{ name: "serves on", law: immediate(), ends: "both", keeps: true }],
      does: "the leader stays and serves on while its memory lasts, for the followers alone are a majority",
      source: "rabbitmq/ra ra_server.erl, agreed_commit",
    },
    diskLoss: {
      as: "stop",
      after: deterministic({ value: 5 }),
      does: "the leader waits 5 s for its log to come back, and hands over",
      source: "rabbitmq/ra ra_server.erl, wal_down",
    },
  }),
  told: () => ({
    affected: "publishers and consumers of the queues that it leads",
    oldLeader: "sees the newer term and follows; what it had not confirmed is sent again",
  }),
  incident(settings, fault, _lasts, absences) {
    const raft = byTimers({ ...settings, preVote: true, first: untilCampaign(settings, fault), again: SHORT });
    return raftIncident(raft, false, absences);
  },
});

/**
 * Returns the time from the fault until a follower campaigns.
 * @throws RangeError if the failure detector is so slow that net_ticktime would fire first.
 */
function untilCampaign({ pollInterval }: Settings, fault: FaultKind): Law {
  if (pollInterval > LONGEST_POLL)
    throw new RangeError(
      `pollInterval (${pollInterval} s) must be at most ${LONGEST_POLL} s: beyond that net_ticktime decides, which is not modelled`,
    );
  if (!isSilent(fault)) return fault === "stop" ? REALLY_SHORT : SHORT;
  return inTurn([
    OVERDUE,
    uniform({ from: 0, to: pollInterval }),
    uniform({ from: pollInterval, to: pollInterval + 1 }),
  ]);
}
