import { ObserverEventKind } from "../../../cluster/nodeRolesAndEventKinds.js";
import type { ActivityScheduler, Model } from "../../../kernel/stochasticModel.js";
import { createIncidentModel } from "../incident/incidentModelFactory.js";
import { MemberOutageScheduler, type OtherMemberOutage } from "../incident/otherMemberOutages.js";
import {
  onLostMemberRequestTimeout,
  onMajorityVotes,
  onRaftFollowerDown,
  onRaftFollowerUp,
  onRaftTick,
  onVoteRequests,
  type RaftElectionParams,
  RaftEventKind,
  RaftRandomChoiceId,
  startElectionTimer,
} from "./raftElection.js";
import { createRaftStateLayout, RAFT_NOT_VOTED, type RaftModelState, RaftStateGroupIndex } from "./raftModelState.js";

/**
 * Builds the model of a Raft election after the loss of the leader.
 * @param cutOff whether the old leader keeps running behind a partition, where it still considers itself leader for a
 * while.
 * @param memberOutages followers that are down during the incident.
 */
export function createRaftElectionModel(
  rules: RaftElectionParams,
  cutOff: boolean,
  memberOutages: readonly OtherMemberOutage[] = [],
): Model<RaftModelState> {
  const layout = createRaftStateLayout(rules.followers, memberOutages.length);
  const schedule = new MemberOutageScheduler(RAFT_ACTIVITY_COUNT, RaftStateGroupIndex.MEMBER_OUTAGE, memberOutages);
  const memberOutageHandlers = (world: RaftModelState) => ({
    onDown: ({ member }: OtherMemberOutage, scheduler: ActivityScheduler) =>
      onRaftFollowerDown(rules, world, scheduler, member),
    onUp: ({ member }: OtherMemberOutage, scheduler: ActivityScheduler) =>
      onRaftFollowerUp(rules, world, scheduler, member),
  });
  const idle = memberOutages.length > 0 ? 0 : Math.max(0, rules.firstTimeout.min - 1);
  return createIncidentModel({
    layout,
    activities: [
      { name: "tick", group: RaftStateGroupIndex.FOLLOWER },
      { name: "ask", group: RaftStateGroupIndex.FOLLOWER },
      { name: "answer", group: RaftStateGroupIndex.FOLLOWER },
      { name: "commit", group: RaftStateGroupIndex.CLUSTER },
      { name: "oldTick", group: RaftStateGroupIndex.CLUSTER },
      { name: "unanswered", group: RaftStateGroupIndex.CLUSTER },
      ...(memberOutages.length > 0 ? schedule.activities : []),
    ],
    choices: [
      { name: "timeout", group: RaftStateGroupIndex.FOLLOWER },
      { name: "oldTicks", group: RaftStateGroupIndex.CLUSTER },
    ],
    levels: ["down", "serviceDown", "twoLeaders"],
    begin(world, scheduler) {
      world.vote.fill(RAFT_NOT_VOTED);
      world.follows.fill(1);
      for (let node = 0; node < rules.followers; node++)
        startElectionTimer(rules, rules.firstTimeout, world, scheduler, node, idle);
      world.expected[0] = memberOutages.filter(({ lasts }) => lasts !== undefined).length;
      schedule.begin(scheduler, memberOutageHandlers(world));
      if (rules.awaits) {
        world.unanswered[0] = 1;
        scheduler.start(RaftEventKind.UNANSWERED, 0, rules.awaits.inFlight);
      }
      if (!cutOff) return;
      world.oldLeads[0] = 1;
      const { min, weights } = rules.stepDownTimeout;
      const ticks = min + scheduler.choose(RaftRandomChoiceId.OLD_TICKS, 0, weights);
      scheduler.start(RaftEventKind.OLD_TICK, 0, rules.waitForTick(ticks));
    },
    fire(activity, subject, world, scheduler) {
      if (activity < RAFT_ACTIVITY_COUNT) handleActivity(rules, activity, subject, world, scheduler);
      else schedule.fire(activity, subject, scheduler, memberOutageHandlers(world));
    },
    measure(world, levels) {
      levels[0] = world.newLeader[0] === 2 ? 0 : 1;
      levels[1] = levels[0];
      levels[2] = world.newLeader[0] > 0 ? world.oldLeads[0] : 0;
    },
  });
}

const RAFT_ACTIVITY_COUNT = Object.keys(RaftEventKind).length;

function handleActivity(
  rules: RaftElectionParams,
  activity: number,
  subject: number,
  world: RaftModelState,
  scheduler: ActivityScheduler,
): void {
  switch (activity) {
    case RaftEventKind.TICK:
      return onRaftTick(rules, world, scheduler, subject);
    case RaftEventKind.ASK:
      return onVoteRequests(rules, world, scheduler, subject);
    case RaftEventKind.ANSWER:
      return onMajorityVotes(rules, world, scheduler, subject);
    case RaftEventKind.COMMIT:
      world.newLeader[0] = 2;
      return scheduler.mark(ObserverEventKind.RESTORED, 0);
    case RaftEventKind.OLD_TICK:
      // The partitioned leader steps down.
      world.oldLeads[0] = 0;
      return;
    case RaftEventKind.UNANSWERED:
      return onLostMemberRequestTimeout(rules, world, scheduler);
  }
}
