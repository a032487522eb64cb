import type { z } from "zod";
import { block, count, duration } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { hashicorpRaft } from "./consul.js";
import { platform } from "./platform.js";
import { NODE_FAULTS } from "./protocol.js";
import { HASHICORP_DISK } from "./shared/raft/hashicorpDisk.js";
import { followersNamed, isCutOff, unlessSteppedDown } from "./shared/raft/leaderLost.js";
import { raftIncident } from "./shared/raft/raftModel.js";
import { votingMembers } from "./shared/settings/fields.js";
import { between, rulesFrom } from "./shared/settings/settingRule.js";

const settings = block({
  servers: votingMembers.describe("Voting servers, the leader included."),
  raftMultiplier: count.describe("raft_multiplier."),
  roundTrip: duration.describe("A message there and back, written to disk: {default}."),
});

const { refusesNumber } = rulesFrom<z.output<typeof settings>>("Nomad 2.0, command/agent/agent.go: MaxRaftMultiplier");

/** Seconds that Autopilot waits for every server's stats: half of ServerHealthInterval. */
const HEALTH_ASKED = 1;

/**
 * Failover model of Nomad servers that lose their leader. Scheduling stops, but running tasks continue. The election
 * works as in Consul, even after a graceful stop. The new leader starts Autopilot before it serves, and Autopilot times
 * out waiting for the lost server.
 * Not modeled: with a high multiplier, gossip may already have marked that server failed, which saves this second.
 * Sources: hashicorp/nomad 2.0 nomad/leader.go (establishLeadership), rpc.go (getLeaderForRPC);
 * hashicorp/raft-autopilot state.go.
 */
export const nomadServers = platform({
  name: "nomad-servers",
  runs: ["majorityDecides"],
  settings,
  rules: [refusesNumber("raftMultiplier", between(1, 10), "raft_multiplier must be between 1 and 10")],
  faults: NODE_FAULTS,
  members: ({ servers }) => followersNamed("server", servers),
  returns: unlessSteppedDown,
  disk: () => HASHICORP_DISK,
  told: () => ({
    affected: "all who submit jobs or wait for a placement; tasks run on",
    oldLeader: "sees the newer term and follows; what it had not committed is dropped",
  }),
  incident(settings, fault, _lasts, absences) {
    const raft = hashicorpRaft({ ...settings, preVote: true });
    const established = deterministic({ value: settings.roundTrip + HEALTH_ASKED });
    return raftIncident({ ...raft, roundTrip: established }, isCutOff(fault), absences);
  },
});
