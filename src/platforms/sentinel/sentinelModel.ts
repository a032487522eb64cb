import { ObserverEventKind } from "../../cluster/nodeRolesAndEventKinds.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import type { ActivityScheduler, Model } from "../../kernel/stochasticModel.js";
import { createIncidentModel } from "../shared/incident/incidentModelFactory.js";
import { MemberOutageScheduler, type OtherMemberOutage } from "../shared/incident/otherMemberOutages.js";
import { ReplicaInfoPolling } from "./replicaInfoPolling.js";
import { SENTINEL_PROMOTE_ACTIVITY_ID, SentinelElection, type SentinelSettings } from "./sentinelElection.js";
import {
  createSentinelModelState,
  createSentinelStateLayout,
  NO_SENTINEL_CANDIDATE,
  SentinelMasterView,
  type SentinelModelState,
  SentinelStateGroupIndex,
} from "./sentinelModelState.js";
import {
  MEAN_TIME_TO_SENTINEL_TICK,
  SENTINEL_FIRST_TICK_DELAYS,
  SENTINEL_FIRST_TICK_WEIGHTS,
  SENTINEL_TICK_INTERVALS,
  SENTINEL_TICK_PROBABILITIES,
} from "./tickDistribution.js";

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
const SIMULATED_WINDOW = 1;

const Activity = { TICK: 0, PING: 1, DOWN_AFTER: 2, ASK_AGAIN: 3, SENTINEL_PROMOTE_ACTIVITY_ID, WAKE: 5 } as const;
const Choice = { PERIOD: 0, PING_WAITS: 1 } as const;
/** The activities and choices of INFO polling start at these indexes. */
const INFO_OFFSETS = { activity: 6, choice: 2 } as const;

/** Schedules the next tick, from a moment that is independent of the timer. */
function startTickAtRandomPhase(scheduler: ActivityScheduler, self: number): void {
  scheduler.start(
    Activity.TICK,
    self,
    SENTINEL_FIRST_TICK_DELAYS[scheduler.choose(Choice.PERIOD, self, SENTINEL_FIRST_TICK_WEIGHTS)],
  );
}

/**
 * Builds the incident in which sentinels detect a failed master and fail over.
 * @param reachable how many sentinels, counted from the first, observe the fault.
 * @param linkDrops whether the fault closes their connections, so that each sends a new PING.
 * @param memberOutages sentinels that are down during the incident.
 */
export function createSentinelModel(
  settings: SentinelSettings,
  reachable: number,
  linkDrops: boolean,
  memberOutages: readonly OtherMemberOutage[],
): Model<SentinelModelState> {
  const { sentinels, quorum } = settings;
  const layout = createSentinelStateLayout(sentinels, memberOutages.length);
  const downAfter = deterministic({ value: settings.downAfter });
  const pingPeriod = Math.min(settings.downAfter, PING_PERIOD);
  const toNextPing = uniform({ from: 0, to: pingPeriod });
  const skipped =
    settings.downAfter >= 2 * SIMULATED_WINDOW ? deterministic({ value: settings.downAfter - SIMULATED_WINDOW }) : null;
  const pingWaits = MEAN_TIME_TO_SENTINEL_TICK / (pingPeriod + MEAN_TIME_TO_SENTINEL_TICK);
  const info = new ReplicaInfoPolling(INFO_OFFSETS, settings.infoPeriod, linkDrops, reachable > 1);
  const election = new SentinelElection(INFO_OFFSETS.activity + info.activities.length, settings, reachable, linkDrops);
  const hasMemberOutages = memberOutages.length > 0;
  const schedule = new MemberOutageScheduler(election.end, SentinelStateGroupIndex.MEMBER_OUTAGE, memberOutages);

  /**
   * Runs one tick in the order of sentinelHandleRedisInstance: PING, SDOWN, ODOWN, failover, ask the other sentinels.
   */
  function tick(world: SentinelModelState, scheduler: ActivityScheduler, self: number): void {
    if (world.view[self] === SentinelMasterView.PING_DUE) {
      world.view[self] = SentinelMasterView.UNANSWERED;
      scheduler.start(Activity.DOWN_AFTER, self, downAfter);
    }
    if (world.view[self] === SentinelMasterView.OVERDUE) {
      if (!world.view.includes(SentinelMasterView.SDOWN)) scheduler.mark(ObserverEventKind.DETECTED, 0);
      world.view[self] = SentinelMasterView.SDOWN;
      world.late[self] = world.stale[0]!;
    }
    if (world.view[self] !== SentinelMasterView.SDOWN) return;
    failOver(world, scheduler, self);
    askOthers(world, scheduler, self);
  }

  function failOver(world: SentinelModelState, scheduler: ActivityScheduler, self: number): void {
    const replies = world.agrees.subarray(self * sentinels, (self + 1) * sentinels);
    const inAgreement = 1 + replies.reduce((sum, yes) => sum + yes, 0);
    if (world.candidate[0] === NO_SENTINEL_CANDIDATE && inAgreement >= quorum && world.barred[self] === 0) {
      if (hasMemberOutages) election.campaign(world, scheduler, self);
      else if (election.isWon(world, self)) scheduler.mark(ObserverEventKind.CAMPAIGN, self);
      else return;
      world.candidate[0] = self;
      info.startFastPolling(world, scheduler);
      // The candidate's own vote counts at once, and the others' votes at its next tick.
      world.steps[0] = election.majority === 1 ? 1 : 0;
    } else if (world.candidate[0] === self) election.proceed(world, scheduler, self);
  }

  function askOthers(world: SentinelModelState, scheduler: ActivityScheduler, self: number): void {
    for (let other = 0; other < reachable; other++) {
      const pair = self * sentinels + other;
      if (other === self || world.answered[pair] === 1 || world.linked[other] === 0) continue;
      world.answered[pair] = 1;
      world.agrees[pair] = world.view[other] === SentinelMasterView.SDOWN ? 1 : 0;
      scheduler.start(Activity.ASK_AGAIN, pair, ASK_PERIOD);
    }
  }

  /** Cancels the pending work of a sentinel that goes down. It remembers nothing about the master when it returns. */
  function onMemberDown({ member }: OtherMemberOutage, world: SentinelModelState, scheduler: ActivityScheduler): void {
    if (member >= reachable) return;
    scheduler.mark(ObserverEventKind.MEMBER_DOWN, member);
    for (const activity of [Activity.TICK, Activity.PING, Activity.DOWN_AFTER, Activity.WAKE])
      scheduler.cancel(activity, member);
    for (let self = 0; self < reachable; self++) world.agrees[self * sentinels + member] = 0;
    world.view[member] = SentinelMasterView.UP;
    election.onMemberDown(world, scheduler, member);
    if (!election.isPossible(world)) info.stop(scheduler, reachable);
  }

  /**
   * Handles a sentinel's return. A killed one restarts. A frozen one sees its clock jump and enters TILT mode, in which
   * it only votes.
   */
  function onMemberUp(
    { member, kind }: OtherMemberOutage,
    world: SentinelModelState,
    scheduler: ActivityScheduler,
  ): void {
    if (member >= reachable) return;
    scheduler.mark(ObserverEventKind.MEMBER_UP, member);
    election.onMemberUp(world, scheduler, member, kind === "freeze");
    if (world.served[0] === 1) return;
    world.view[member] = kind === "freeze" ? SentinelMasterView.OVERDUE : SentinelMasterView.PING_DUE;
    if (kind === "freeze") scheduler.start(Activity.WAKE, member, TILT);
    else startTickAtRandomPhase(scheduler, member);
  }

  const memberOutageHandlers = (world: SentinelModelState) => ({
    onDown: (memberOutage: OtherMemberOutage, scheduler: ActivityScheduler) =>
      onMemberDown(memberOutage, world, scheduler),
    onUp: (memberOutage: OtherMemberOutage, scheduler: ActivityScheduler) => onMemberUp(memberOutage, world, scheduler),
  });

  return createIncidentModel({
    layout,
    activities: [
      { name: "tick", group: SentinelStateGroupIndex.SENTINEL },
      { name: "ping", group: SentinelStateGroupIndex.SENTINEL },
      { name: "down-after", group: SentinelStateGroupIndex.SENTINEL },
      { name: "ask again", group: SentinelStateGroupIndex.PAIR },
      { name: "promote", group: SentinelStateGroupIndex.MASTER },
      { name: "wake", group: SentinelStateGroupIndex.SENTINEL },
      ...info.activities,
      ...(hasMemberOutages ? [...election.activities, ...schedule.activities] : []),
    ],
    choices: [
      { name: "period", group: SentinelStateGroupIndex.SENTINEL },
      { name: "ping waits", group: SentinelStateGroupIndex.SENTINEL },
      ...info.choices,
    ],
    newWorld: (cells) => createSentinelModelState(layout, cells),
    begin(world, scheduler) {
      election.begin(world, scheduler, memberOutages);
      if (election.isPossible(world)) info.begin(world, scheduler, reachable);
      for (let self = 0; self < reachable; self++) {
        startTickAtRandomPhase(scheduler, self);
        if (linkDrops || scheduler.choose(Choice.PING_WAITS, self, [pingWaits, 1 - pingWaits]) === 0) {
          world.view[self] = SentinelMasterView.PING_DUE;
        } else {
          scheduler.start(Activity.PING, self, toNextPing);
        }
      }
      schedule.begin(scheduler, memberOutageHandlers(world));
    },
    fire(activity, subject, world, scheduler) {
      if (activity >= election.end) return schedule.fire(activity, subject, scheduler, memberOutageHandlers(world));
      if (activity >= election.first) {
        if (election.fire(activity, subject, world, scheduler)) startTickAtRandomPhase(scheduler, subject);
        return;
      }
      if (activity >= INFO_OFFSETS.activity) return info.fire(activity, subject, world, scheduler);
      if (activity === Activity.PING) world.view[subject] = SentinelMasterView.PING_DUE;
      if (activity === Activity.DOWN_AFTER) world.view[subject] = SentinelMasterView.OVERDUE;
      if (activity === Activity.ASK_AGAIN) world.answered[subject] = 0;
      if (activity === Activity.WAKE) startTickAtRandomPhase(scheduler, subject);
      if (activity === Activity.SENTINEL_PROMOTE_ACTIVITY_ID) {
        world.served[0] = 1;
        scheduler.mark(ObserverEventKind.RESTORED, 0);
      }
      if (activity !== Activity.TICK || world.served[0] === 1) return;
      const previousView = world.view[subject];
      tick(world, scheduler, subject);
      if (skipped && previousView === SentinelMasterView.PING_DUE)
        return scheduler.start(Activity.WAKE, subject, skipped);
      const isSdown = world.view[subject] === SentinelMasterView.SDOWN;
      // Stop ticking if no leader can be elected, or not for a long time.
      if (isSdown && (!election.isPossible(world) || election.isIdle(world, subject))) return;
      scheduler.start(
        Activity.TICK,
        subject,
        SENTINEL_TICK_INTERVALS[scheduler.choose(Choice.PERIOD, subject, SENTINEL_TICK_PROBABILITIES)],
      );
    },
    measure(world, levels) {
      levels.fill(1 - world.served[0]);
    },
  });
}
