import {
  formatRecoveryLimit,
  type RecoveryLimits,
  type RestartLimit,
} from "../../cluster/failover/recoveryLimitSpec.js";
import { formatDuration } from "../../input/units/duration.js";
import { DAY, MINUTE } from "../../input/units/timeConstants.js";
import type { PlatformName } from "../registry.js";
import type { PlatformSettings } from "../shared/settings/platformDefaults.js";

/** How often a platform fails over or restarts a service, and how long it waits before it does so again. */
export interface FailoverLimits extends RecoveryLimits {
  /** A sentence on a rule that resembles a limit but is not modeled as one, or on how to get a limit. */
  readonly remark?: string;
  /** Where the rules are documented. Without it, they are assumed. */
  readonly source?: string;
}

const UNLIMITED = (): FailoverLimits => ({});

/** The time after which an operator is assumed to clear Pacemaker's fail counts, if they do not expire. */
const ASSUMED_CLEANUP = DAY;

const limitWindowsFailovers = (
  { failoverThreshold, failoverPeriod }: PlatformSettings<"windows"> | PlatformSettings<"sql-server">,
  nodes: number,
): RecoveryLimits["failovers"] =>
  failoverPeriod > 0
    ? {
        allowed: failoverThreshold ?? nodes - 1,
        window: failoverPeriod,
        counts: "failures",
        setting: "failoverThreshold and failoverPeriod",
      }
    : undefined;

const FAILOVER_LIMITS: {
  readonly [Name in PlatformName]: (settings: PlatformSettings<Name>, nodes: number) => FailoverLimits;
} = {
  akka: UNLIMITED,
  aurora: UNLIMITED,
  "aws-alb": UNLIMITED,
  cassandra: UNLIMITED,
  ceph: () => ({
    remark: "An OSD that is marked down more than 5 times in 10 minutes exits, which is not modeled.",
    source: "osd_max_markdown_count and osd_max_markdown_period",
  }),
  cloudnativepg: UNLIMITED,
  cockroachdb: UNLIMITED,
  consul: UNLIMITED,
  corosync: UNLIMITED,
  elasticsearch: UNLIMITED,
  etcd: UNLIMITED,
  galera: UNLIMITED,
  haproxy: UNLIMITED,
  "innodb-cluster": UNLIMITED,
  kafka: UNLIMITED,
  keepalived: () => ({ remark: "preempt_delay postpones only the move back." }),
  kubernetes: () => ({
    restarts: {
      allowed: 1,
      window: 10 * MINUTE,
      isRenewed: true,
      beyond: "backoff",
      delays: [10, 20, 40, 80, 160, 300],
      setting: "CrashLoopBackOff",
    },
    source: "Kubernetes documentation, pod lifecycle",
  }),
  mongodb: () => ({ remark: "A primary that was told to step down cannot be elected for 60s, which is not modeled." }),
  nats: UNLIMITED,
  nginx: UNLIMITED,
  nomad: ({ restartAttempts, restartInterval, restartDelay, rescheduleDelay }) => ({
    restarts: {
      allowed: restartAttempts,
      window: restartInterval,
      beyond: "failover",
      // The time of a restart already includes the restart delay.
      delays: [Math.max(0, rescheduleDelay - restartDelay)],
      setting: "restartAttempts and restartInterval",
    },
    remark: "The delay doubles with each further rescheduling, which is not modeled.",
    source: "Nomad, DefaultServiceJobRestartPolicy and DefaultServiceJobReschedulePolicy",
  }),
  "nomad-servers": UNLIMITED,
  orchestrator: ({ recoveryBlock, switchover }) => ({
    failovers:
      recoveryBlock > 0
        ? {
            allowed: 1,
            window: recoveryBlock,
            counts: switchover ? "failures" : "failuresAndShutdowns",
            setting: "recoveryBlock, Orchestrator's RecoveryPeriodBlockSeconds",
          }
        : undefined,
    source: "Orchestrator documentation, topology recovery",
  }),
  pacemaker({ migrationThreshold, failureTimeout }, nodes) {
    const source = "Red Hat, Configuring and managing high availability clusters, moving resources due to failure";
    if (!migrationThreshold) return { remark: "With migrationThreshold, a resource that keeps failing moves.", source };
    const window = failureTimeout || ASSUMED_CLEANUP;
    const setting = `migrationThreshold and ${failureTimeout ? "failureTimeout" : "an assumed cleanup after a day"}`;
    return {
      restarts: { allowed: migrationThreshold - 1, window, isRenewed: true, beyond: "failover", delays: [0], setting },
      // Each move bans the node that the resource leaves. The bans are counted, and not tracked by node.
      failovers: { allowed: nodes - 1, window, counts: "crashes", setting },
      source,
    };
  },
  patroni: UNLIMITED,
  "pg-auto-failover": UNLIMITED,
  proxmox: () => ({
    remark: "max_restart and max_relocate count only failed starts, which the failover success rate covers.",
    source: "Proxmox VE administration guide, start failure policy",
  }),
  rabbitmq: UNLIMITED,
  rds: UNLIMITED,
  "redis-cluster": () => ({
    remark: "Masters wait twice the node timeout only before they vote again on the same failed master.",
    source: "Redis cluster.c, voted_time",
  }),
  repmgr: UNLIMITED,
  sentinel: () => ({
    remark: "Sentinel waits twice failover-timeout only after a failed attempt. A successful one resets the wait.",
    source: "Redis sentinel.c, sentinelStartFailoverIfNeeded and sentinelResetMaster",
  }),
  serf: UNLIMITED,
  "sql-server": (settings, nodes) => ({
    failovers: limitWindowsFailovers(settings, nodes),
    source: "learn.microsoft.com, FailoverThreshold and troubleshooting automatic failover",
  }),
  vault: UNLIMITED,
  vsphere: ({ monitoring, maxResets, resetWindow }) => ({
    ...(monitoring
      ? {
          restarts: {
            allowed: maxResets,
            window: resetWindow,
            beyond: "wait",
            delays: [],
            setting: "maxResets and resetWindow",
          },
        }
      : { remark: "With monitoring, the resets of a guest are limited by maxResets and resetWindow." }),
    source: "vSphere availability guide, VM and application monitoring",
  }),
  windows: (settings, nodes) => ({
    failovers: limitWindowsFailovers(settings, nodes),
    restarts: {
      allowed: settings.restartThreshold,
      window: settings.restartPeriod,
      beyond: "failover",
      delays: [0],
      setting: "restartThreshold and restartPeriod",
    },
    source: "learn.microsoft.com, FailoverThreshold; Microsoft KB 947712",
  }),
  zookeeper: UNLIMITED,
};

/** Returns the limits of a platform with its effective settings, on a cluster of `nodes` nodes. */
export const getFailoverLimits = (name: PlatformName, settings: object, nodes: number): FailoverLimits =>
  (FAILOVER_LIMITS[name] as (settings: object, nodes: number) => FailoverLimits)(settings, nodes);

function describeBeyond({ beyond, delays }: RestartLimit): string {
  if (beyond === "wait") return "a wait until that period ends or an operator acts";
  if (beyond === "failover") return "a failover";
  return `a delay of ${formatDuration(delays[0]!)}, doubling up to ${formatDuration(delays.at(-1)!)}`;
}

/** Describes each limit in a phrase, such as "3 restarts in 1h (maxResets and resetWindow), then a failover". */
export const describeRecoveryLimits = ({ failovers, restarts }: RecoveryLimits): string[] => [
  ...(restarts ? [`${formatRecoveryLimit(restarts, "restart")}, then ${describeBeyond(restarts)}`] : []),
  ...(failovers
    ? [`${formatRecoveryLimit(failovers, "failover")}, then a wait until that period ends or an operator acts`]
    : []),
];

/** Describes a platform's limits in a few sentences, for the reference. */
export function describeFailoverLimits(limits: FailoverLimits): string {
  const rules = describeRecoveryLimits(limits).join("; ") || (limits.source ? "No limit" : "No limit known");
  return limits.remark ? `${rules}. ${limits.remark}` : `${rules}.`;
}
