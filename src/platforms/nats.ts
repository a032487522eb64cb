import type { z } from "zod";
import { block, duration } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { isSilent, NODE_FAULTS } from "./protocol.js";
import { clientsWay } from "./shared/clients/clientsWay.js";
import { inSteps, type Step } from "./shared/incident/steps.js";
import { byTimers } from "./shared/raft/byTimers.js";
import { followersNamed, leadershipTransferred } from "./shared/raft/leaderLost.js";
import { raftIncident } from "./shared/raft/raftModel.js";
import { votingMembers } from "./shared/settings/fields.js";
import { atMost, rulesFrom } from "./shared/settings/settingRule.js";

const settings = block({
  replicas: votingMembers.describe("num_replicas of the stream, the leader included."),
  roundTrip: duration.describe("A message there and back, written to disk: {default}."),
});

const { refusesNumber } = rulesFrom<z.output<typeof settings>>("nats-server 2.15, server/stream.go: StreamMaxReplicas");

/** The range from minElectionTimeout to maxElectionTimeout, which is not configurable. */
const ELECTION = uniform({ from: 4, to: 9 });
/** Delay before the target of a leadership transfer campaigns (xferCampaign). */
const CHOSEN: Step = { name: "chosen", law: deterministic({ value: 0.01 }) };

/**
 * Failover model of a NATS JetStream stream that loses its leader during writes. A follower campaigns 4 to 9 s after
 * the last entry, without pre-vote. A closed route does not speed this up. A server that shuts down gracefully hands
 * over its streams. Consumers elect their leaders the same way.
 * Sources: nats-server 2.15 server/raft.go (runAsCandidate, processVoteRequest), server.go (Shutdown), signal.go.
 */
export const nats = platform({
  name: "nats",
  otherNames: ["jetstream", "nats-jetstream"],
  runs: ["majorityDecides"],
  settings,
  rules: [refusesNumber("replicas", atMost(5), "a stream has at most 5 replicas")],
  faults: NODE_FAULTS,
  clients: ({ replicas, clients }, fault) => clientsWay({ attached: 1 / replicas, ...clients }, isSilent(fault)),
  members: ({ replicas }) => followersNamed("replica", replicas),
  disk: () => ({
    diskFull: {
      as: "kill",
      does: "the server turns JetStream off",
      source: "nats-server jetstream.go, handleOutOfSpace",
    },
    diskSlow: { as: "freeze", does: "the leader sends no heartbeats while it waits for its log" },
    diskLoss: {
      as: "kill",
      does: "the leader cannot write its log, and shuts its replica down",
      source: "nats-server raft.go, setWriteErrLocked",
    },
  }),
  told: () => ({
    affected: "all who publish to the streams that it leads",
    oldLeader: "sees the newer term and follows; what it had not committed is dropped",
  }),
  incident({ replicas: members, roundTrip }, fault, _lasts, absences) {
    const raft = byTimers({ members, preVote: false, first: ELECTION, again: ELECTION, roundTrip });
    return fault === "stop"
      ? inSteps([CHOSEN, ...leadershipTransferred(roundTrip)])
      : raftIncident(raft, false, absences);
  },
});
