import { z } from "zod";
import { positiveDurationSchema } from "../input/distributions/notationSchema.js";
import { durationSchema, positiveIntegerSchema, strictObjectSchema } from "../input/document/quantityFieldSchemas.js";
import { sumDistributions } from "../kernel/distributions/composite/convolution.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import type { Distribution } from "../kernel/distributions/distribution.js";
import { immediate } from "../kernel/distributions/immediate.js";
import { uniform } from "../kernel/distributions/uniform.js";
import type { Model } from "../kernel/stochasticModel.js";
import { kubernetesPlatform } from "./kubernetes.js";
import { definePlatform } from "./platform.js";
import { type FaultKind, isUnresponsiveFault, NODE_FAULTS } from "./platformFailoverModel.js";
import { withCoordinatorOutages } from "./shared/incident/coordinatorOutage.js";
import type { OtherMemberOutage } from "./shared/incident/otherMemberOutages.js";
import {
  createSequentialFailoverModel,
  type FailoverPhase,
  heartbeatTimeoutPhases,
} from "./shared/incident/sequentialFailoverModel.js";
import { createSwitchoverSettingSchema } from "./shared/incident/switchover.js";
import { resumeNodeIfFaultUndetected, withTransientFault } from "./shared/incident/transientFault.js";
import { createWaitForNodeReturnModel } from "./shared/incident/waitForNodeReturn.js";
import { secondsSettingSchemas } from "./shared/settings/durationAndVoterCountSchemas.js";
import {
  createMinClampAdjustment,
  createRoundNearestAdjustment,
  createSettingRuleBuilders,
  type PlatformSettingConstraint,
} from "./shared/settings/settingConstraintRules.js";
import { standbyCountSchema } from "./shared/settings/standbyCountSchema.js";
import { uniformBetweenSettingBounds } from "./shared/settings/uniformFromSettings.js";

const settings = strictObjectSchema({
  gracePeriod: kubernetesPlatform.settings.shape.gracePeriod,
  probePeriod: secondsSettingSchemas.positive.describe("periodSeconds of the readiness probe. Default: {default}."),
  probeTimeout: secondsSettingSchemas.positive.describe("timeoutSeconds of the readiness probe. Default: {default}."),
  probeFailures: positiveIntegerSchema.max(1000).describe("failureThreshold of the readiness probe."),
  failoverDelay: secondsSettingSchemas.duration.describe("failoverDelay. Default: {default}."),
  lease: secondsSettingSchemas.duration.describe(
    "primaryLease.leaseDurationSeconds. 0s means no lease, as before version 1.30. Default: {default}.",
  ),
  leaseRetry: secondsSettingSchemas.positive.describe("primaryLease.retryPeriodSeconds. Default: {default}."),
  isolationCheck: z.boolean().describe("probes.liveness.isolationCheck: whether an isolated primary is stopped."),
  restart: positiveDurationSchema.describe(
    "Time for a crashed container to restart and serve again, if there is no failover. Default: {default}.",
  ),
  promoteFrom: durationSchema.describe("Minimum time to promote a replica and point the Service at it."),
  promoteTo: positiveDurationSchema.describe("Maximum time to promote a replica and point the Service at it."),
  switchover: createSwitchoverSettingSchema("a node drain or kubectl cnpg promote, instead of deleting the pod"),
  smartShutdownTimeout: secondsSettingSchemas.duration
    .describe("smartShutdownTimeout: how long a deleted pod waits for open connections.")
    .optional(),
  connectionsClose: durationSchema
    .describe("Time until the last client disconnects from a deleted pod. Default: never, as with a connection pool.")
    .optional(),
  operators: positiveIntegerSchema.describe("Number of operator replicas, each on its own node.").optional(),
  operatorToleration: secondsSettingSchemas.duration
    .describe("tolerationSeconds of the operator's pod on an unreachable node.")
    .optional(),
  syncStandbys: standbyCountSchema.describe("postgresql.synchronous.number: how many standbys a commit waits for."),
  dataDurability: z
    .enum(["required", "preferred"])
    .describe("postgresql.synchronous.dataDurability. With preferred, writes continue when too few standbys are left."),
});
type Settings = z.output<typeof settings>;

const { rejectTime } = createSettingRuleBuilders<Settings>(
  "CloudNativePG 1.30, the Cluster resource and its admission webhook",
);

const rules: readonly PlatformSettingConstraint<Settings>[] = [
  ...(["probePeriod", "probeTimeout", "leaseRetry"] as const).map((setting) =>
    rejectTime(setting, createMinClampAdjustment(1), "the value must be at least 1s"),
  ),
  ...(["probePeriod", "probeTimeout", "leaseRetry", "failoverDelay", "lease", "smartShutdownTimeout"] as const).map(
    (setting) => rejectTime(setting, createRoundNearestAdjustment(1), "the value must be a whole number of seconds"),
  ),
  rejectTime(
    "lease",
    (lease, { leaseRetry }) => (lease === 0 ? 0 : Math.max(lease, Math.floor(1.2 * leaseRetry) + 2)),
    "leaseDurationSeconds must exceed renewDeadlineSeconds, which must exceed 1.2 × retryPeriodSeconds",
  ),
];

/** By default, a kubelet renews its lease at this interval. */
const NODE_RENEWAL = 10;
/** By default, the node controller of Kubernetes checks at this interval. */
const NODE_MONITOR_PERIOD = 5;
/** By default, Kubernetes relists containers at this interval. */
const RELIST = 1;
/** Time the operator spends requesting the status of a silent primary: its connect timeout. */
const STATUS_SILENT = 2;
/** Time the operator spends requesting the primary's status if the connection is refused: five attempts with backoff. */
const STATUS_REFUSED = 1.56;
/** Duration of the three failed liveness probes after which an isolated primary is stopped. */
const ISOLATION_TIMEOUT = 30;
/** Time for the checkpoint and fast shutdown of a switchover. Assumed. */
const SHUTDOWN = uniform({ from: 1, to: 3 });
/** A new operator waits for its predecessor's leader lease to expire (--leader-lease-duration), polling every 2 s. */
const OPERATOR_LEASE = uniform({ from: 15, to: 17 });
/** Time to schedule and start a new operator pod. Assumed. */
const OPERATOR_START = uniform({ from: 5, to: 30 });

/**
 * Failover model of CloudNativePG. The operator fails over when Kubernetes reports the primary's pod as not ready,
 * without waiting for eviction. The chosen replica must then observe the primary's lease unchanged for its full
 * duration, however old it is, unless the instance manager survived to release it. A deleted pod refuses new
 * connections at once but waits for open ones (smart shutdown), and no replica is promoted while it still streams from
 * that pod. A drain switches over first. Nothing fails over while the operator is down.
 * Not modeled: a status request on a connection that was still open, which hangs for 30 s.
 * Sources: CloudNativePG 1.30 docs (failover, instance manager), cluster_controller.go (evaluatePodReadinessGuards),
 * replicas.go, lease/runnable.go (tryTakeOver), client/remote/instance.go, postgres/instance.go
 * (TryShuttingDownSmartFast), config/manager/manager.yaml.
 */
export const cloudNativePgPlatform = definePlatform({
  name: "cloudnativepg",
  otherNames: ["cnpg"],
  runs: ["standbysFollow"],
  acrossSites: {
    stretchesOver: "nearby sites",
    replication: "either",
    remoteReplica: "replica cluster",
    source: "CloudNativePG documentation, Architecture: it fails over by itself only within one Kubernetes cluster",
  },
  replicatesData: true,
  settings,
  rules,
  faults: [...NODE_FAULTS, "databaseKill"],
  members: () => ({ names: ["operator"], faults: ["kill"] }),
  plannedWork: { switchover: true },
  disk: (settings) => ({
    diskFull: {
      does: "PostgreSQL stops and CloudNativePG does not fail over, so someone has to expand the volume",
      source: "CloudNativePG 1.30 docs, instance manager: disk full failure",
    },
    diskSlow: { does: "commits hang, but the readiness probe does not write and keeps passing" },
    diskLoss: {
      does: "PostgreSQL exits and its pod becomes not ready",
      source: "CloudNativePG 1.30 docs, automated failover",
      steps: [decisionStep(settings, "databaseKill"), promotionStep(settings)],
    },
  }),
  told: () => ({
    affected: "all clients of the -rw Service",
    oldLeader: "is shut down by its instance manager and restarts as a replica",
  }),
  incident: (settings, fault, faultDuration, memberOutages) =>
    fault === "stop"
      ? createSequentialFailoverModel(primaryStopSteps(settings))
      : withCoordinatorOutages(createFailoverModel(settings, fault, faultDuration), memberOutages, {
          decides: "not ready",
          replacement: (memberOutage) => operatorReplacementTime(settings, memberOutage),
          warmUp: deterministic({ value: operatorWarmUp(settings, fault) }),
        }),
});

function primaryStopSteps(settings: Settings): FailoverPhase[] {
  const { switchover, failoverDelay, smartShutdownTimeout = 0, connectionsClose = smartShutdownTimeout } = settings;
  const smartShutdown = Math.min(smartShutdownTimeout, connectionsClose);
  return [
    { name: "drain", law: immediate(), ends: "detected" },
    { name: "smart shutdown", law: deterministic({ value: switchover ? 0 : Math.max(smartShutdown, failoverDelay) }) },
    { name: "shutdown", law: SHUTDOWN },
    promotionStep(settings),
  ];
}

function createFailoverModel(settings: Settings, fault: FaultKind, faultDuration: number | undefined): Model {
  const promoted = promotionStep(settings);
  const decided = decisionStep(settings, fault);
  const leaseWait = fault === "databaseKill" ? 0 : leaseWatchTime(settings);
  const wait: FailoverPhase = { name: "lease", law: deterministic({ value: leaseWait }) };
  if (!isUnresponsiveFault(fault)) {
    // The kubelet restarts the container, which beats the failover only if `failoverDelay` is set.
    const exit: FailoverPhase = { name: "exit", law: immediate(), ends: "detected" };
    return withTransientFault(
      settings.restart,
      createSequentialFailoverModel([exit, { name: decided.name, law: decided.law, decides: true }, wait, promoted]),
      resumeNodeIfFaultUndetected,
    );
  }
  if (!isolatesFirst(settings, fault))
    return createWaitForNodeReturnModel([decided, wait, promoted], { wait, after: faultDuration });
  // The primary stops itself before the operator notices. When the network returns, it is found down and replaced.
  const isolated: FailoverPhase = {
    name: "isolated",
    law: deterministic({ value: ISOLATION_TIMEOUT }),
    ends: "detected",
  };
  const rest: FailoverPhase = {
    name: "not ready",
    law: sumDistributions([timeToNodeNotReady(settings, ISOLATION_TIMEOUT), wait.law]),
  };
  return createWaitForNodeReturnModel([isolated, rest, promoted], { wait: rest, after: faultDuration });
}

/** Returns how many seconds the chosen replica observes the primary's lease before acquiring it. */
const leaseWatchTime = ({ lease, leaseRetry }: Settings): number => Math.ceil(lease / leaseRetry) * leaseRetry;

/** Returns whether the isolation check stops the primary before the operator can learn of the fault. */
const isolatesFirst = (settings: Settings, fault: FaultKind): boolean =>
  (fault === "partition" || fault === "linkDown") &&
  settings.isolationCheck &&
  ISOLATION_TIMEOUT < timeToNodeNotReady(settings).inverseHazard(0);

/**
 * Returns the time until an operator is leader again. A single operator on a lost node must be evicted first. A standby
 * only waits for the lease.
 */
function operatorReplacementTime(settings: Settings, { hostLost, lasts }: OtherMemberOutage): Distribution | undefined {
  const { operators = 1, operatorToleration = 0, gracePeriod, restart } = settings;
  if (operators > 1) return OPERATOR_LEASE;
  if (!hostLost)
    return lasts === undefined ? sumDistributions([deterministic({ value: restart }), OPERATOR_LEASE]) : undefined;
  const evicted = heartbeatTimeoutPhases(gracePeriod + operatorToleration, NODE_RENEWAL, NODE_MONITOR_PERIOD).map(
    ({ law: distribution }) => distribution,
  );
  return sumDistributions([...evicted, OPERATOR_START, OPERATOR_LEASE]);
}

/**
 * Returns the seconds from the start of a new operator to the end of the "not ready" step, including the lease if the
 * primary isolated itself.
 */
function operatorWarmUp(settings: Settings, fault: FaultKind): number {
  const status = isUnresponsiveFault(fault) ? STATUS_SILENT : STATUS_REFUSED;
  return status + settings.failoverDelay + (isolatesFirst(settings, fault) ? leaseWatchTime(settings) : 0);
}

const promotionStep = (settings: Settings): FailoverPhase => ({
  name: "promotion",
  law: uniformBetweenSettingBounds("promote", settings),
  ends: "restored",
});

/** Returns the step from the fault until the operator starts a failover. */
function decisionStep(settings: Settings, fault: FaultKind): FailoverPhase {
  const distribution =
    isUnresponsiveFault(fault) && fault !== "freeze"
      ? timeToNodeNotReady(settings)
      : timeToPodNotReady(settings, fault === "freeze");
  return { name: "not ready", law: distribution, ends: "detected" };
}

function timeToPodNotReady(
  { probePeriod, probeTimeout, probeFailures, failoverDelay }: Settings,
  hangs: boolean,
): Distribution {
  const probes = (probeFailures - 1) * Math.max(probePeriod, probeTimeout) + probeTimeout;
  const from = failoverDelay + (hangs ? probes + STATUS_SILENT : STATUS_REFUSED);
  return uniform({ from, to: from + (hangs ? probePeriod : RELIST) });
}

/**
 * Returns the time until the operator treats the node as lost, counted from `since` seconds after the fault.
 * @throws RangeError if a node's lease would expire between two renewals.
 */
function timeToNodeNotReady({ gracePeriod, failoverDelay }: Settings, since = 0): Distribution {
  if (!(gracePeriod > NODE_RENEWAL))
    throw new RangeError(
      `gracePeriod (${gracePeriod}s) must exceed the node lease renewal interval (${NODE_RENEWAL}s)`,
    );
  const timeout = gracePeriod + STATUS_SILENT + failoverDelay - since;
  return sumDistributions(
    heartbeatTimeoutPhases(timeout, NODE_RENEWAL, NODE_MONITOR_PERIOD).map(({ law: distribution }) => distribution),
  );
}
