import { z } from "zod";
import { span } from "../input/distributions/lawNotation.js";
import { block, duration } from "../input/document/fields.js";
import { inTurn } from "../kernel/distributions/composite/sum.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import type { Law } from "../kernel/distributions/law.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { type FaultKind, isSilent, NODE_FAULTS } from "./protocol.js";
import { INNODB_DISK } from "./shared/disks/innodb.js";
import { requireCoordinator } from "./shared/incident/coordinator.js";
import { lastToEnd } from "./shared/incident/race.js";
import { inSteps, type Step } from "./shared/incident/steps.js";
import { orderedFailover, switchoverSetting } from "./shared/incident/switchover.js";
import { inS } from "./shared/settings/fields.js";
import { rangeOf } from "./shared/settings/range.js";
import { atLeast, rounded, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  poll: inS.span.describe("InstancePollSeconds: {default}."),
  netTimeout: inS.span.describe(
    "replica_net_timeout of MySQL, after which a replica gives a silent source up: {default}.",
  ),
  lagQuery: z.boolean().describe("ReplicationLagQuery reads a heartbeat table, so that a silent source shows as lag."),
  lag: inS.duration.describe("ReasonableReplicationLagSeconds: {default}."),
  recovers: z.boolean().describe("RecoverMasterClusterFilters names the cluster."),
  promoteFrom: duration.describe("Hooks, regrouping the replicas and read_only=0, at least."),
  promoteTo: span.describe("Hooks, regrouping the replicas and read_only=0, at most."),
  switchover: switchoverSetting("graceful-master-takeover"),
});
type Settings = z.output<typeof settings>;

const own = rulesFrom<Settings>("Orchestrator 3.2, go/config/config.go: integers of seconds");
const mysql = rulesFrom<Settings>("MySQL 5.7 and later, replica_net_timeout");

const rules: readonly SettingRule<Settings>[] = [
  own.refusesTime("poll", atLeast(1), "InstancePollSeconds is a whole number of seconds"),
  own.refusesTime("poll", rounded(1), "InstancePollSeconds is a whole number of seconds"),
  own.refusesTime("lag", rounded(1), "ReasonableReplicationLagSeconds is a whole number of seconds"),
  mysql.refusesTime("netTimeout", atLeast(1), "replica_net_timeout is a whole number of seconds"),
  mysql.refusesTime("netTimeout", rounded(1), "replica_net_timeout is a whole number of seconds"),
];

/** Period in seconds at which due polls start and the topology is analyzed (HealthPollSeconds, RecoveryPollSeconds). */
const TICK = 1;
/** Seconds after which a hung poll counts as failed (lastAttemptedCheckTimer). */
const HANGS = 1;
/**
 * Seconds for which Orchestrator starts no recovery after it has restarted replication
 * (emergencyOperationGracefulPeriodMap).
 */
const GRACE = 5;

/**
 * Failover model of MySQL replication managed by Orchestrator, behind ProxySQL. A source is dead when Orchestrator
 * cannot reach it and no replica replicates from it. Replicas notice a killed or stopped source at once. They notice an
 * unresponsive one after replica_net_timeout, counted here from the fault, as on a source that takes writes. If they
 * are seen to lag, Orchestrator makes them reconnect. ProxySQL follows read_only.
 * Not modeled: further recoveries are blocked for an hour after a recovery (RecoveryPeriodBlockSeconds).
 * Sources: Orchestrator 3.2.6 analysis_dao.go (DeadMaster, UnreachableMaster), topology_recovery.go
 * (runEmergentOperations), instance_dao.go (ReadOutdatedInstanceKeys), docs/configuration-failure-detection.md.
 */
export const orchestrator = platform({
  name: "orchestrator",
  otherNames: ["mysql-orchestrator", "proxysql"],
  runs: ["standbysFollow"],
  settings,
  rules,
  faults: NODE_FAULTS,
  disk: () => INNODB_DISK,
  told: () => ({
    affected: "all who write",
    oldLeader: "is fenced by nobody: unless it starts read-only or a hook removes it, ProxySQL has two writers",
  }),
  members: () => ({ names: ["orchestrator"], faults: ["kill"] }),
  plannedWork: { switchover: true },
  incident(settings, fault, _lasts, absences) {
    const promotion: Step = { name: "promotion", law: rangeOf("promote", settings), ends: "restored" };
    if (fault === "stop" && settings.switchover) return inSteps(orderedFailover(promotion.law));
    const incident = inSteps([
      { name: "unreachable", law: lostToAll(settings, fault) },
      // One analysis triggers a re-read of the replicas, and the next one finds the source dead.
      { name: "analysis", law: uniform({ from: TICK, to: 2 * TICK }), ends: "detected" },
      ...(settings.recovers ? [promotion] : []),
    ]);
    // Orchestrator is a single instance here. If a standby takes over, the drill specifies how long that takes.
    return requireCoordinator(incident, absences, { decides: "unreachable", replacement: () => undefined });
  },
});

/**
 * Returns the time until both Orchestrator and the replicas have lost the source. A poll is due one tick after its
 * interval has passed.
 */
function lostToAll({ poll, netTimeout, lagQuery, lag }: Settings, fault: FaultKind): Law {
  if (!isSilent(fault)) return uniform({ from: 0, to: poll + TICK });
  const polled = uniform({ from: HANGS, to: HANGS + poll + TICK });
  const polledAnd = (value: number) => lastToEnd([polled, deterministic({ value })]);
  const lagging = lag + TICK;
  return lagQuery && lagging < netTimeout
    ? inTurn([polledAnd(lagging), deterministic({ value: GRACE })])
    : polledAnd(netTimeout);
}
