import { Mark } from "../../cluster/vocabulary.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import { empirical } from "../../kernel/distributions/empirical.js";
import type { Declare, Model } from "../../kernel/model.js";
import { layOut, type World } from "../../kernel/world.js";
import type { FaultKind } from "../protocol.js";
import { createIncidentModel } from "../shared/incident/incidentModel.js";
import type { Lease } from "../shared/incident/lease.js";
import { type Agent, PROMOTION, RESTART } from "./agent.js";

export interface LeaseWorld extends World {
  /** 1 once the service is restored. */
  readonly serving: Int32Array;
  /** 1 while a partitioned primary still accepts writes. */
  readonly oldWrites: Int32Array;
  /** 1 once the leader key is gone. */
  readonly keyGone: Int32Array;
  /** 1 once the old primary has demoted itself. */
  readonly demoted: Int32Array;
}

export const isDemoted = ({ demoted }: LeaseWorld): boolean => demoted[0] === 1;

/**
 * Before acquiring the leader key, a replica asks every member for its WAL position, with this timeout (patroni/ha.py
 * fetch_node_status).
 */
const HEALTH_CHECK_TIMEOUT = deterministic({ value: 2 });

const Activity = {
  LOOK: 0,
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
export function leaseLost(agent: Agent, { overdue, sessionEnds }: Lease, fault: FaultKind): Model<LeaseWorld> {
  const { nextLook, leaseLeft, retries, stop } = agent;
  const layout = layOut([
    { name: "cluster", size: 1, fields: { serving: "value", oldWrites: "value", keyGone: "value", demoted: "value" } },
  ]);
  const cutOff = fault === "partition" || fault === "linkDown";
  const silent = cutOff || fault === "hostLoss" || fault === "freeze";
  const givingUp = empirical({ values: retries.map(({ givesUpAt }) => givesUpAt) });

  function looked(world: LeaseWorld, declare: Declare): void {
    if (fault === "databaseKill") {
      declare.mark(Mark.DETECTED, 0);
      declare.start(Activity.RESTART, 0, RESTART);
      return;
    }
    if (overdue && world.keyGone[0] === 0) declare.start(Activity.LEASE_END, 0, leaseLeft);
    if (cutOff) declare.start(Activity.DEMOTE, 0, givingUp);
  }

  /** Handles the loss of the leader key, by lease expiry or by the end of its session, whichever comes first. */
  function keyGone(world: LeaseWorld, declare: Declare): void {
    world.keyGone[0] = 1;
    for (const other of [Activity.LEASE_END, Activity.SCAN, Activity.SESSION_END]) declare.cancel(other, 0);
    declare.mark(Mark.DETECTED, 0);
    if (silent) declare.start(Activity.HEALTH_CHECK, 0, HEALTH_CHECK_TIMEOUT);
    else declare.start(Activity.PROMOTE, 0, PROMOTION);
  }

  function served(world: LeaseWorld, declare: Declare): void {
    world.serving[0] = 1;
    declare.mark(Mark.RESTORED, 0);
  }

  function fire(activity: number, _subject: number, world: LeaseWorld, declare: Declare): void {
    switch (activity) {
      case Activity.LOOK:
        return looked(world, declare);
      case Activity.LEASE_END:
        return declare.start(Activity.SCAN, 0, overdue!);
      case Activity.SCAN:
      case Activity.SHUTDOWN:
      case Activity.SESSION_END:
        return keyGone(world, declare);
      case Activity.HEALTH_CHECK:
        return declare.start(Activity.PROMOTE, 0, PROMOTION);
      case Activity.PROMOTE:
      case Activity.RESTART:
        return served(world, declare);
      case Activity.DEMOTE:
        world.oldWrites[0] = 0;
        world.demoted[0] = 1;
    }
  }

  return createIncidentModel({
    layout,
    activities: ACTIVITIES.map((name) => ({ name, group: 0 })),
    levels: ["down", "serviceDown", "twoWriters"],
    begin(world, declare) {
      world.oldWrites[0] = cutOff || fault === "agentKill" ? 1 : 0;
      if (fault === "stop") declare.start(Activity.SHUTDOWN, 0, stop);
      else declare.start(Activity.LOOK, 0, nextLook);
      if (sessionEnds && fault !== "stop" && fault !== "databaseKill")
        declare.start(Activity.SESSION_END, 0, sessionEnds);
    },
    fire,
    measure(world, levels) {
      levels[0] = 1 - world.serving[0];
      levels[1] = levels[0];
      levels[2] = world.serving[0] * world.oldWrites[0];
    },
  });
}
