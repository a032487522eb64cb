import type { z } from "zod";
import { block, duration, share } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { isSilent, NODE_FAULTS } from "./protocol.js";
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
import { type Awaited, evenTicks, type RaftRules } from "./shared/raft/raftElection.js";
import { raftIncident } from "./shared/raft/raftModel.js";
import { inMs, inS, votingMembers } from "./shared/settings/fields.js";
import { atLeast, atMost, rounded, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  members: votingMembers.describe("Voting members, the primary included."),
  heartbeat: inMs.span.describe("heartbeatIntervalMillis: {default}."),
  election: inMs.span.describe("electionTimeoutMillis: {default}."),
  heartbeatTimeout: inS.span.describe("heartbeatTimeoutSecs: {default}."),
  watchdog: inS.span.describe("watchdogPeriodSeconds, which finds a disk that hangs; off unless told.").optional(),
  offset: share.describe("replElectionTimeoutOffsetLimitFraction: {default}."),
  roundTrip: duration.describe("A message there and back, written to disk: {default}."),
});
type Settings = z.output<typeof settings>;

const { refusesTime } = rulesFrom<Settings>("MongoDB 4.4 and later, repl_set_config.idl: smallExactInt64, gt 0");
const { refusesNumber } = rulesFrom<Settings>("MongoDB 3.0 and later, repl_set_config.h: kMaxVotingMembers");

const rules: readonly SettingRule<Settings>[] = [
  rulesFrom<Settings>("MongoDB, SERVER-29947").refusesTime(
    "watchdog",
    atLeast(60),
    "watchdogPeriodSeconds must be 60 at least",
  ),
  refusesNumber("members", atMost(7), "a replica set has at most 7 voting members"),
  refusesTime("heartbeat", rounded(1000), "heartbeatIntervalMillis is a whole number of milliseconds"),
  refusesTime("heartbeat", atLeast(0.001), "heartbeatIntervalMillis must be more than 0"),
  refusesTime("heartbeatTimeout", rounded(1), "heartbeatTimeoutSecs is a whole number of seconds"),
  refusesTime("election", rounded(1000), "electionTimeoutMillis is a whole number of milliseconds"),
  refusesTime("election", atLeast(0.001), "electionTimeoutMillis must be more than 0"),
];

/** MongoDB has no ticks. The model divides an election timeout into this many. */
const TICKS = 1000;

/**
 * Failover model of a MongoDB replica set that loses its primary during writes. A secondary calls an election after the
 * election timeout plus a random offset, counted from its last fetch. It holds a dry run first, and every member that
 * can vote does. A refused connection does not speed this up. The new primary accepts writes once it knows each
 * member's optime, or that the member is down. A refusing member is known at once. An unresponsive one costs a
 * heartbeat timeout, counted from the heartbeat in flight at the election or from a new one. A primary that shuts down
 * gracefully hands over.
 * Not modeled: catch-up with the most recent member. All members are assumed to be equally up to date.
 * Sources: MongoDB 8 replication_coordinator_impl.cpp (CatchupState), replication_coordinator_impl_heartbeat.cpp,
 * topology_coordinator.cpp (prepareHeartbeatRequestV1, latestKnownOpTimeSinceHeartbeatRestart), member_data.h.
 */
export const mongodb = platform({
  name: "mongodb",
  otherNames: ["mongo"],
  runs: ["majorityDecides"],
  settings,
  rules,
  faults: NODE_FAULTS,
  members: ({ members }) => followersNamed("member", members),
  returns: unlessSteppedDown,
  disk: ({ watchdog }) => ({
    ...anyDisk({
      as: "kill",
      does: "WiredTiger cannot write its journal, and mongod aborts",
      source: "logs of mongod with WT_PANIC",
    }),
    diskSlow: {
      source: "SERVER-29947",
      ...(watchdog === undefined
        ? { does: "heartbeats go on and the primary stays, as the storage watchdog is off (watchdog)" }
        : {
            as: "kill",
            after: uniform({ from: watchdog, to: 2 * watchdog }),
            does: "the storage watchdog ends mongod",
          }),
    },
  }),
  told: () => ({
    affected: "all who write, or read from the primary",
    oldLeader: "steps down, rolls back what no majority had, and follows",
  }),
  incident(settings, fault, _lasts, absences) {
    if (fault === "stop") return inSteps(leadershipTransferred(settings.roundTrip));
    const rules = rulesOf(settings);
    return raftIncident(isSilent(fault) ? { ...rules, awaits: silentOne(settings) } : rules, isCutOff(fault), absences);
  },
});

/** Returns the timeouts of heartbeats to the lost primary. The next one is sent within one interval of the fault. */
const silentOne = ({ heartbeat, heartbeatTimeout }: Settings): Awaited => ({
  underWay: uniform({ from: heartbeatTimeout, to: heartbeatTimeout + heartbeat }),
  timeout: deterministic({ value: heartbeatTimeout }),
});

/**
 * Returns MongoDB's election parameters as Raft rules.
 * @throws RangeError if the heartbeat interval is not shorter than the election timeout.
 */
function rulesOf({ members, heartbeat, election, offset, roundTrip }: Settings): RaftRules {
  if (!(heartbeat < election)) {
    throw new RangeError(`heartbeats every ${heartbeat} s cannot prevent an election every ${election} s`);
  }
  const tick = election / TICKS;
  const random = Math.max(tick, offset * election);
  return {
    ...electorate(members),
    preVote: true,
    lease: "none",
    leaseTicks: 0,
    ...createFixedTimings(tick, roundTrip),
    first: evenTicks(TICKS + 1, Math.max(1, Math.round(random / tick))),
    again: evenTicks(TICKS, Math.max(1, Math.round(random / tick))),
    stepsDown: evenTicks(TICKS, 1),
  };
}
