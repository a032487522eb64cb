import { Mark } from "../../../cluster/vocabulary.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import type { Declare, Model } from "../../../kernel/model.js";
import { type Absence, Absences } from "../incident/absences.js";
import { createIncidentModel } from "../incident/incidentModel.js";
import {
  answered,
  asked,
  cameBack,
  drawTimeout,
  RaftActivity,
  RaftChoice,
  type RaftRules,
  ticked,
  unanswered,
  went,
} from "./raftElection.js";
import { NOBODY, RaftGroup, type RaftWorld, raftLayout } from "./raftWorld.js";

/**
 * Builds the model of a Raft election after the loss of the leader.
 * @param cutOff whether the old leader keeps running behind a partition, where it still considers itself leader for a
 * while.
 * @param absences followers that are down during the incident.
 */
export function raftIncident(rules: RaftRules, cutOff: boolean, absences: readonly Absence[] = []): Model<RaftWorld> {
  const layout = raftLayout(rules.followers, absences.length);
  const awayers = new Absences(OWN, RaftGroup.ABSENCE, absences);
  const comings = (world: RaftWorld) => ({
    goes: ({ member }: Absence, declare: Declare) => went(rules, world, declare, member),
    comes: ({ member }: Absence, declare: Declare) => cameBack(rules, world, declare, member, phase),
  });
  const phase = uniform({ from: 0, to: rules.tick.value });
  // Unless a lease counts them, merge the ticks before the earliest possible timeout into one wait. There can be up to
  // a thousand.
  const idle = rules.lease === "recent" || absences.length > 0 ? 0 : Math.max(0, rules.first.least - 1);
  const firstTick = uniform({ from: idle * rules.tick.value, to: (idle + 1) * rules.tick.value });
  return createIncidentModel({
    layout,
    activities: [
      { name: "tick", group: RaftGroup.FOLLOWER },
      { name: "ask", group: RaftGroup.LINK },
      { name: "answer", group: RaftGroup.LINK },
      { name: "commit", group: RaftGroup.WHOLE },
      { name: "oldTick", group: RaftGroup.WHOLE },
      { name: "unanswered", group: RaftGroup.WHOLE },
      ...(absences.length > 0 ? awayers.activities : []),
    ],
    choices: [
      { name: "timeout", group: RaftGroup.FOLLOWER },
      { name: "oldTicks", group: RaftGroup.WHOLE },
    ],
    levels: ["down", "serviceDown", "twoLeaders"],
    begin(world, declare) {
      world.vote.fill(NOBODY);
      world.follows.fill(1);
      for (let node = 0; node < rules.followers; node++) {
        drawTimeout(rules.first, world, declare, node);
        world.elapsed[node] = idle;
        declare.start(RaftActivity.TICK, node, firstTick);
      }
      world.expected[0] = absences.filter(({ lasts }) => lasts !== undefined).length;
      awayers.begin(declare, comings(world));
      if (rules.awaits) {
        world.unanswered[0] = 1;
        declare.start(RaftActivity.UNANSWERED, 0, rules.awaits.underWay);
      }
      if (!cutOff) return;
      world.oldLeads[0] = 1;
      world.oldTicks[0] = rules.stepsDown.least + declare.choose(RaftChoice.OLD_TICKS, 0, rules.stepsDown.weights);
      declare.start(RaftActivity.OLD_TICK, 0, phase);
    },
    fire(activity, subject, world, declare) {
      if (activity < OWN) react(rules, activity, subject, world, declare);
      else awayers.fire(activity, subject, declare, comings(world));
    },
    measure(world, levels) {
      levels[0] = world.newLeader[0] === 2 ? 0 : 1;
      levels[1] = levels[0];
      levels[2] = world.newLeader[0] > 0 ? world.oldLeads[0] : 0;
    },
  });
}

const OWN = Object.keys(RaftActivity).length;

function react(rules: RaftRules, activity: number, subject: number, world: RaftWorld, declare: Declare): void {
  switch (activity) {
    case RaftActivity.TICK:
      return ticked(rules, world, declare, subject);
    case RaftActivity.ASK:
      return asked(rules, world, declare, subject);
    case RaftActivity.ANSWER:
      return answered(rules, world, declare, subject);
    case RaftActivity.COMMIT:
      world.newLeader[0] = 2;
      return declare.mark(Mark.RESTORED, 0);
    case RaftActivity.OLD_TICK:
      return oldLeaderTicked(rules, world, declare);
    case RaftActivity.UNANSWERED:
      return unanswered(rules, world, declare);
  }
}

/** Handles a tick of the partitioned leader, which steps down after `stepDownTimeout` ticks without a majority. */
function oldLeaderTicked(rules: RaftRules, world: RaftWorld, declare: Declare): void {
  if (--world.oldTicks[0] <= 0) world.oldLeads[0] = 0;
  else declare.start(RaftActivity.OLD_TICK, 0, rules.tick);
}
