import { z } from "zod";
import { block, count, duration } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { immediate } from "../kernel/distributions/immediate.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { type FaultKind, isSilent, NODE_FAULTS } from "./protocol.js";
import { AT_ONCE, clientsWay } from "./shared/clients/clientsWay.js";
import { requireCoordinator } from "./shared/incident/coordinator.js";
import { anyDisk } from "./shared/incident/disk.js";
import { inSteps, type Step } from "./shared/incident/steps.js";
import {
  createFixedTimings,
  electorate,
  followersNamed,
  isCutOff,
  leadershipTransferred,
} from "./shared/raft/leaderLost.js";
import { evenTicks, type RaftRules } from "./shared/raft/raftElection.js";
import { raftIncident } from "./shared/raft/raftModel.js";
import { inMs, votingMembers } from "./shared/settings/fields.js";
import { rounded, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  version: z.literal([3, 4]).describe("Major version."),
  struck: z.enum(["broker", "controller"]).describe("Whom the fault strikes."),
  brokerHeartbeat: inMs.span.describe("broker.heartbeat.interval.ms: {default}."),
  brokerSession: inMs.span.describe("broker.session.timeout.ms: {default}."),
  replicationFactor: count.describe("Replicas of each partition; with 1 none fails over.").optional(),
  controllers: votingMembers.describe("Voting controllers, the active one included."),
  fetchTimeout: inMs.span.describe("controller.quorum.fetch.timeout.ms: {default}."),
  electionTimeout: inMs.span.describe("controller.quorum.election.timeout.ms: {default}."),
  roundTrip: duration.describe("A message there and back, written to disk: {default}."),
});
type Settings = z.output<typeof settings>;

const { refusesTime } = rulesFrom<Settings>("Kafka 3.3 to 4.1, KRaftConfigs and QuorumConfig: values of type INT");

const milliseconds = (setting: keyof Settings, property: string): SettingRule<Settings> =>
  refusesTime(setting, rounded(1000), `${property} is a whole number of milliseconds`);

const rules: readonly SettingRule<Settings>[] = [
  milliseconds("brokerHeartbeat", "broker.heartbeat.interval.ms"),
  milliseconds("brokerSession", "broker.session.timeout.ms"),
  milliseconds("fetchTimeout", "controller.quorum.fetch.timeout.ms"),
  milliseconds("electionTimeout", "controller.quorum.election.timeout.ms"),
];

/** Time after which a fetch with no new data is answered. Assumed to be the default of fetch.max.wait.ms. */
const FETCH_WAIT = 0.5;
/** KRaft has no ticks. The model divides a fetch timeout into this many. */
const TICKS = 1000;

/**
 * Failover model of Kafka in KRaft mode (without ZooKeeper). A broker is fenced when the controller has had no
 * heartbeat for a session timeout, and its partitions get new leaders at once. A closed connection tells the controller
 * nothing. Version 4 scans for stale brokers every eighth of a session. The other controllers detect a lost one when
 * their fetches go unanswered. In version 3, a candidate's higher epoch makes every voter forget the old leader.
 * Version 4 uses pre-vote, which a voter that still has a leader rejects.
 * Sources: KRaftConfigs, QuorumConfig, QuorumController (maybeFenceStaleBrokerPeriodNs), raft FollowerState,
 * ProspectiveState and CandidateState of apache/kafka.
 */
export const kafka = platform({
  name: "kafka",
  runs: ["majorityDecides"],
  settings,
  rules,
  faults: NODE_FAULTS,
  clients: ({ struck, clients }, fault) => (struck === "controller" ? AT_ONCE : clientsWay(clients, isSilent(fault))),
  members: ({ struck, controllers }) =>
    struck === "broker"
      ? { names: ["controller"], faults: ["kill", "freeze"] }
      : followersNamed("controller", controllers),
  disk: ({ struck }) =>
    struck === "controller"
      ? {
          ...anyDisk({ as: "kill", does: "the controller cannot write the metadata log, and exits" }),
          diskSlow: { as: "freeze", does: "the controller answers no fetch while it waits for its log" },
        }
      : {
          ...anyDisk({ as: "kill", does: "a broker whose only log directory fails halts", source: "LogManager.scala" }),
          diskSlow: { does: "heartbeats go on, so the broker keeps its partitions while producers wait" },
        },
  told: ({ struck }) => ({
    affected:
      struck === "broker"
        ? "producers and consumers of the partitions it led"
        : "only those who change topics or leaders",
    oldLeader:
      struck === "broker"
        ? "cuts its logs to the new leaders', catches up, and leads again at the next rebalance"
        : "sees the newer epoch and follows",
  }),
  incident(settings, fault, _lasts, absences) {
    const { struck, roundTrip } = settings;
    if (struck === "broker") {
      const { controllers, fetchTimeout, electionTimeout, brokerSession } = settings;
      const election = uniform({ from: fetchTimeout, to: fetchTimeout + electionTimeout });
      return requireCoordinator(inSteps(brokerLost(settings, fault)), absences, {
        decides: "session",
        replacement: () => (controllers >= 3 ? election : undefined),
        // A controller that becomes active starts a new session for every broker (ClusterControlManager.activate).
        warmUp: deterministic({ value: brokerSession }),
      });
    }
    return fault === "stop"
      ? inSteps(leadershipTransferred(roundTrip))
      : raftIncident(rulesOf(settings), isCutOff(fault), absences);
  },
});

/**
 * Returns the steps from the loss of a broker until its partitions have new leaders.
 * @throws RangeError if the session timeout is not longer than the heartbeat interval.
 */
function brokerLost(settings: Settings, fault: FaultKind): readonly Step[] {
  const { version, brokerHeartbeat, brokerSession, roundTrip } = settings;
  const moved: Step[] =
    settings.replicationFactor === 1 ? [] : [{ name: "leaders elected", law: immediate(), ends: "restored" }];
  if (fault === "stop")
    return [{ name: "handover", law: deterministic({ value: roundTrip }), ends: "detected" }, ...moved];
  if (!(brokerSession > brokerHeartbeat)) {
    throw new RangeError(`a session of ${brokerSession} s ends between heartbeats ${brokerHeartbeat} s apart`);
  }
  const left = uniform({ from: brokerSession - brokerHeartbeat, to: brokerSession });
  const look: Step = { name: "look", law: version === 3 ? immediate() : uniform({ from: 0, to: brokerSession / 8 }) };
  return [{ name: "session", law: left }, { ...look, ends: "detected" }, ...moved];
}

function rulesOf({ version, controllers, fetchTimeout, electionTimeout, roundTrip }: Settings): RaftRules {
  const tick = fetchTimeout / TICKS;
  const ticks = (time: number) => Math.max(1, Math.round(time / tick));
  const wait = Math.min(FETCH_WAIT, fetchTimeout / 2);
  return {
    ...electorate(controllers),
    preVote: version === 4,
    lease: version === 4 ? "known" : "none",
    leaseTicks: 0,
    ...createFixedTimings(tick, roundTrip),
    first: evenTicks(ticks(fetchTimeout - wait) + 1, ticks(wait)),
    again: evenTicks(ticks(electionTimeout), ticks(electionTimeout)),
    // The leader resigns after 1.5 fetch timeouts without fetches from a majority (LeaderState).
    stepsDown: evenTicks(ticks(1.5 * fetchTimeout), 1),
  };
}
