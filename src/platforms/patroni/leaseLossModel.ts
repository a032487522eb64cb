import { ObserverEventKind } from "../../cluster/nodeRolesAndEventKinds.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import { empirical } from "../../kernel/distributions/empirical.js";
import type { ActivityScheduler, Model } from "../../kernel/stochasticModel.js";
import { createWorldStateLayout, type WorldState } from "../../kernel/worldStateLayout.js";
import type { FaultKind } from "../platformFailoverModel.js";
import { createIncidentModel } from "../shared/incident/incidentModelFactory.js";
import type { LeaseExpiry } from "../shared/incident/leaseExpiry.js";
import { PATRONI_PROMOTION_TIME, type PatroniAgentTiming, POSTGRES_RESTART_TIME } from "./agentTiming.js";

export interface PatroniLeaseLossState extends WorldState {
  /** 1 once the service is restored. */
  readonly serving: Int32Array;
  /** 1 while a partitioned primary still accepts writes. */
  readonly oldWrites: Int32Array;
  /** 1 once the leader key is gone. */
  readonly keyGone: Int32Array;
  /** 1 once the old primary has demoted itself. */
  readonly demoted: Int32Array;
}

export const isPrimaryDemoted = ({ demoted }: PatroniLeaseLossState): boolean => demoted[0] === 1;

/**
 * Before acquiring the leader key, a replica asks every member for its WAL position, with this timeout (patroni/ha.py
 * fetch_node_status).
 */
const HEALTH_CHECK_TIMEOUT = deterministic({ value: 2 });

const Activity = {
  LOOP: 0,
  LEASE_END: 1,
  SCAN: 2,
  HEALTH_CHECK: 3,
  PROMOTE: 4,
  DEMOTE: 5,
  RESTART: 6,
  SHUTDOWN: 7,
  SESSION_END: 8,
} as const;
const ACTIVITIES = [
  "look",
  "leaseEnd",
  "scan",
  "healthCheck",
  "promote",
  "demote",
  "restart",
  "shutdown",
  "sessionEnd",
];

/**
 * Builds the incident in which a Patroni primary, its agent or its host fails, and the leader key expires or is
 * released.
 */
export function createPatroniLeaseLossModel(
  agent: PatroniAgentTiming,
  { releaseDelay, sessionEnds }: LeaseExpiry,
  fault: FaultKind,
): Model<PatroniLeaseLossState> {
  const { nextLoop, leaseLeft, retries, stop } = agent;
  const layout = createWorldStateLayout([
    { name: "cluster", size: 1, fields: { serving: "value", oldWrites: "value", keyGone: "value", demoted: "value" } },
  ]);
  const cutOff = fault === "partition" || fault === "linkDown";
  const silent = cutOff || fault === "hostLoss" || fault === "freeze";
  const timeToDemote = empirical({ values: retries.map(({ givesUpAt }) => givesUpAt) });

  function onLoop(world: PatroniLeaseLossState, scheduler: ActivityScheduler): void {
    if (fault === "databaseKill") {
      scheduler.mark(ObserverEventKind.DETECTED, 0);
      scheduler.start(Activity.RESTART, 0, POSTGRES_RESTART_TIME);
      return;
    }
    if (releaseDelay && world.keyGone[0] === 0) scheduler.start(Activity.LEASE_END, 0, leaseLeft);
    if (cutOff) scheduler.start(Activity.DEMOTE, 0, timeToDemote);
  }

  /** Handles the loss of the leader key, by lease expiry or by the end of its session, whichever comes first. */
  function onKeyGone(world: PatroniLeaseLossState, scheduler: ActivityScheduler): void {
    world.keyGone[0] = 1;
    for (const other of [Activity.LEASE_END, Activity.SCAN, Activity.SESSION_END]) scheduler.cancel(other, 0);
    scheduler.mark(ObserverEventKind.DETECTED, 0);
    if (silent) scheduler.start(Activity.HEALTH_CHECK, 0, HEALTH_CHECK_TIMEOUT);
    else scheduler.start(Activity.PROMOTE, 0, PATRONI_PROMOTION_TIME);
  }

  function restoreService(world: PatroniLeaseLossState, scheduler: ActivityScheduler): void {
    world.serving[0] = 1;
    scheduler.mark(ObserverEventKind.RESTORED, 0);
  }

  function fire(activity: number, _subject: number, world: PatroniLeaseLossState, scheduler: ActivityScheduler): void {
    switch (activity) {
      case Activity.LOOP:
        return onLoop(world, scheduler);
      case Activity.LEASE_END:
        return scheduler.start(Activity.SCAN, 0, releaseDelay!);
      case Activity.SCAN:
      case Activity.SHUTDOWN:
      case Activity.SESSION_END:
        return onKeyGone(world, scheduler);
      case Activity.HEALTH_CHECK:
        return scheduler.start(Activity.PROMOTE, 0, PATRONI_PROMOTION_TIME);
      case Activity.PROMOTE:
      case Activity.RESTART:
        return restoreService(world, scheduler);
      case Activity.DEMOTE:
        world.oldWrites[0] = 0;
        world.demoted[0] = 1;
    }
  }

  return createIncidentModel({
    layout,
    activities: ACTIVITIES.map((name) => ({ name, group: 0 })),
    levels: ["down", "serviceDown", "twoWriters"],
    begin(world, scheduler) {
      world.oldWrites[0] = cutOff || fault === "agentKill" ? 1 : 0;
      if (fault === "stop") scheduler.start(Activity.SHUTDOWN, 0, stop);
      else scheduler.start(Activity.LOOP, 0, nextLoop);
      if (sessionEnds && fault !== "stop" && fault !== "databaseKill")
        scheduler.start(Activity.SESSION_END, 0, sessionEnds);
    },
    fire,
    measure(world, levels) {
      levels[0] = 1 - world.serving[0];
      levels[1] = levels[0];
      levels[2] = world.serving[0] * world.oldWrites[0];
    },
  });
}
