import { Mark } from "../../cluster/vocabulary.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import type { Declare, Model } from "../../kernel/model.js";
import { type Absence, Absences } from "../shared/incident/absences.js";
import { createIncidentModel } from "../shared/incident/incidentModel.js";
import { PROMOTE, SentinelElection, type SentinelRules } from "./sentinelElection.js";
import { InfoOfReplica } from "./sentinelInfo.js";
import { EQUALLY, FIRST_TICKS, STRUCK, TICKS, TO_NEXT_TICK } from "./sentinelTimer.js";
import { Group, NOBODY, newSentinelWorld, type SentinelWorld, sentinelLayout, View } from "./sentinelWorld.js";

/** SENTINEL_PING_PERIOD: the longest interval between two PINGs, in seconds. */
const PING_PERIOD = 1;
/** SENTINEL_ASK_PERIOD: a sentinel that has replied is not asked again within this time. */
const ASK_PERIOD = deterministic({ value: 1 });
/**
 * SENTINEL_TILT_PERIOD: a sentinel whose clock has jumped by more than two seconds does nothing but vote for this long.
 */
const TILT = deterministic({ value: 30 });

/**
 * Ticks change nothing while a PING is unanswered, so only those of the last second are simulated. After a second of
 * ticks (13 independently drawn periods), the timer is at a random phase.
 */
const WATCHFUL = 1;

const Activity = { TICK: 0, PING: 1, DOWN_AFTER: 2, ASK_AGAIN: 3, PROMOTE, WAKE: 5 } as const;
const Choice = { PERIOD: 0, PING_WAITS: 1 } as const;
/** The activities and choices of INFO polling start at these indexes. */
const FIRST_OF_INFO = { activity: 6, choice: 2 } as const;

/** Schedules the next tick, from a moment that is independent of the timer. */
function tickSomewhen(declare: Declare, self: number): void {
  declare.start(Activity.TICK, self, FIRST_TICKS[declare.choose(Choice.PERIOD, self, STRUCK)]);
}

/**
 * Builds the incident in which sentinels detect a failed master and fail over.
 * @param reachable how many sentinels, counted from the first, observe the fault.
 * @param linkDrops whether the fault closes their connections, so that each sends a new PING.
 * @param absences sentinels that are down during the incident.
 */
export function watching(
  settings: SentinelRules,
  able: number,
  linkDrops: boolean,
  absences: readonly Absence[],
): Model<SentinelWorld> {
  const { sentinels, quorum } = settings;
  const layout = sentinelLayout(sentinels, absences.length);
  const downAfter = deterministic({ value: settings.downAfter });
  const pingPeriod = Math.min(settings.downAfter, PING_PERIOD);
  const toNextPing = uniform({ from: 0, to: pingPeriod });
  const passedOver =
    settings.downAfter >= 2 * WATCHFUL ? deterministic({ value: settings.downAfter - WATCHFUL }) : null;
  const pingWaits = TO_NEXT_TICK / (pingPeriod + TO_NEXT_TICK);
  const info = new InfoOfReplica(FIRST_OF_INFO, settings.infoPeriod, linkDrops, able > 1);
  const election = new SentinelElection(FIRST_OF_INFO.activity + info.activities.length, settings, able, linkDrops);
  const isDisturbed = absences.length > 0;
  const away = new Absences(election.end, Group.ABSENCE, absences);

  /**
   * Runs one tick in the order of sentinelHandleRedisInstance: PING, SDOWN, ODOWN, failover, ask the other sentinels.
   */
  function tick(world: SentinelWorld, declare: Declare, self: number): void {
    if (world.view[self] === View.PING_DUE) {
      world.view[self] = View.UNANSWERED;
      declare.start(Activity.DOWN_AFTER, self, downAfter);
    }
    if (world.view[self] === View.OVERDUE) {
      if (!world.view.includes(View.DOWN)) declare.mark(Mark.DETECTED, 0);
      world.view[self] = View.DOWN;
      world.late[self] = world.stale[0]!;
    }
    if (world.view[self] !== View.DOWN) return;
    failOver(world, declare, self);
    askOthers(world, declare, self);
  }

  function failOver(world: SentinelWorld, declare: Declare, self: number): void {
    const told = world.agrees.subarray(self * sentinels, (self + 1) * sentinels);
    const inAgreement = 1 + told.reduce((sum, yes) => sum + yes, 0);
    if (world.candidate[0] === NOBODY && inAgreement >= quorum && world.barred[self] === 0) {
      if (isDisturbed) election.stand(world, declare, self);
      else if (election.isWon(world, self)) declare.mark(Mark.CAMPAIGN, self);
      else return;
      world.candidate[0] = self;
      info.watchClosely(world, declare);
      // The candidate's own vote counts at once, and the others' votes at its next tick.
      world.steps[0] = election.majority === 1 ? 1 : 0;
    } else if (world.candidate[0] === self) election.proceed(world, declare, self);
  }

  function askOthers(world: SentinelWorld, declare: Declare, self: number): void {
    for (let other = 0; other < able; other++) {
      const pair = self * sentinels + other;
      if (other === self || world.answered[pair] === 1 || world.linked[other] === 0) continue;
      world.answered[pair] = 1;
      world.agrees[pair] = world.view[other] === View.DOWN ? 1 : 0;
      declare.start(Activity.ASK_AGAIN, pair, ASK_PERIOD);
    }
  }

  /** Cancels the pending work of a sentinel that goes down. It remembers nothing about the master when it returns. */
  function goes({ member }: Absence, world: SentinelWorld, declare: Declare): void {
    if (member >= able) return;
    declare.mark(Mark.MEMBER_GONE, member);
    for (const activity of [Activity.TICK, Activity.PING, Activity.DOWN_AFTER, Activity.WAKE])
      declare.cancel(activity, member);
    for (let self = 0; self < able; self++) world.agrees[self * sentinels + member] = 0;
    world.view[member] = View.TRUSTS;
    election.goes(world, declare, member);
    if (!election.isPossible(world)) info.stop(declare, able);
  }

  /**
   * Handles a sentinel's return. A killed one restarts. A frozen one sees its clock jump and enters TILT mode, in which
   * it only votes.
   */
  function comes({ member, kind }: Absence, world: SentinelWorld, declare: Declare): void {
    if (member >= able) return;
    declare.mark(Mark.MEMBER_BACK, member);
    election.comes(world, declare, member, kind === "freeze");
    if (world.served[0] === 1) return;
    world.view[member] = kind === "freeze" ? View.OVERDUE : View.PING_DUE;
    if (kind === "freeze") declare.start(Activity.WAKE, member, TILT);
    else tickSomewhen(declare, member);
  }

  const comings = (world: SentinelWorld) => ({
    goes: (absence: Absence, declare: Declare) => goes(absence, world, declare),
    comes: (absence: Absence, declare: Declare) => comes(absence, world, declare),
  });

  return createIncidentModel({
    layout,
    activities: [
      { name: "tick", group: Group.SENTINEL },
      { name: "ping", group: Group.SENTINEL },
      { name: "down-after", group: Group.SENTINEL },
      { name: "ask again", group: Group.PAIR },
      { name: "promote", group: Group.MASTER },
      { name: "wake", group: Group.SENTINEL },
      ...info.activities,
      ...(isDisturbed ? [...election.activities, ...away.activities] : []),
    ],
    choices: [
      { name: "period", group: Group.SENTINEL },
      { name: "ping waits", group: Group.SENTINEL },
      ...info.choices,
    ],
    newWorld: (cells) => newSentinelWorld(layout, cells),
    begin(world, declare) {
      election.begin(world, declare, absences);
      if (election.isPossible(world)) info.begin(world, declare, able);
      for (let self = 0; self < able; self++) {
        tickSomewhen(declare, self);
        if (linkDrops || declare.choose(Choice.PING_WAITS, self, [pingWaits, 1 - pingWaits]) === 0) {
          world.view[self] = View.PING_DUE;
        } else {
          declare.start(Activity.PING, self, toNextPing);
        }
      }
      away.begin(declare, comings(world));
    },
    fire(activity, subject, world, declare) {
      if (activity >= election.end) return away.fire(activity, subject, declare, comings(world));
      if (activity >= election.first) {
        if (election.fire(activity, subject, world, declare)) tickSomewhen(declare, subject);
        return;
      }
      if (activity >= FIRST_OF_INFO.activity) return info.fire(activity, subject, world, declare);
      if (activity === Activity.PING) world.view[subject] = View.PING_DUE;
      if (activity === Activity.DOWN_AFTER) world.view[subject] = View.OVERDUE;
      if (activity === Activity.ASK_AGAIN) world.answered[subject] = 0;
      if (activity === Activity.WAKE) tickSomewhen(declare, subject);
      if (activity === Activity.PROMOTE) {
        world.served[0] = 1;
        declare.mark(Mark.RESTORED, 0);
      }
      if (activity !== Activity.TICK || world.served[0] === 1) return;
      const waitedFor = world.view[subject];
      tick(world, declare, subject);
      if (passedOver && waitedFor === View.PING_DUE) return declare.start(Activity.WAKE, subject, passedOver);
      const hasSeen = world.view[subject] === View.DOWN;
      // Stop ticking if no leader can be elected, or not for a long time.
      if (hasSeen && (!election.isPossible(world) || election.isIdle(world, subject))) return;
      declare.start(Activity.TICK, subject, TICKS[declare.choose(Choice.PERIOD, subject, EQUALLY)]);
    },
    measure(world, levels) {
      levels.fill(1 - world.served[0]);
    },
  });
}
