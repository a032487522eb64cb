import { z } from "zod";
import { span } from "../input/distributions/lawNotation.js";
import { block, count, duration } from "../input/document/fields.js";
import { inTurn } from "../kernel/distributions/composite/sum.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { immediate } from "../kernel/distributions/immediate.js";
import type { Law } from "../kernel/distributions/law.js";
import { uniform } from "../kernel/distributions/uniform.js";
import type { Model } from "../kernel/model.js";
import { kubernetes } from "./kubernetes.js";
import { platform } from "./platform.js";
import { type FaultKind, isSilent, NODE_FAULTS } from "./protocol.js";
import type { Absence } from "./shared/incident/absences.js";
import { requireCoordinator } from "./shared/incident/coordinator.js";
import { cutShort } from "./shared/incident/cutShort.js";
import { endingAfter, inTime } from "./shared/incident/endingAfter.js";
import { inSteps, type Step, silence } from "./shared/incident/steps.js";
import { switchoverSetting } from "./shared/incident/switchover.js";
import { inS } from "./shared/settings/fields.js";
import { rangeOf } from "./shared/settings/range.js";
import { atLeast, rounded, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  gracePeriod: kubernetes.settings.shape.gracePeriod,
  probePeriod: inS.span.describe("periodSeconds of the readiness probe: {default}."),
  probeTimeout: inS.span.describe("timeoutSeconds of the readiness probe: {default}."),
  probeFailures: count.max(1000).describe("failureThreshold of the readiness probe."),
  failoverDelay: inS.duration.describe("failoverDelay: {default}."),
  lease: inS.duration.describe("primaryLease.leaseDurationSeconds: {default}; 0s = none, as before 1.30."),
  leaseRetry: inS.span.describe("primaryLease.retryPeriodSeconds: {default}."),
  isolationCheck: z.boolean().describe("probes.liveness.isolationCheck: a primary that reaches nobody is stopped."),
  restart: span.describe("Until a container that died serves again, if nothing has failed over: {default}."),
  promoteFrom: duration.describe("Until a replica is promoted and the service points to it, at least."),
  promoteTo: span.describe("Until a replica is promoted and the service points to it, at most."),
  switchover: switchoverSetting("a node drain or kubectl cnpg promote instead of deleting the pod"),
  smartShutdownTimeout: inS.duration
    .describe("smartShutdownTimeout: how long a deleted pod waits for open connections.")
    .optional(),
  connectionsClose: duration
    .describe("Time until the last client disconnects from a deleted pod. Default: never, as with a connection pool.")
    .optional(),
  operators: count.describe("Replicas of the operator, each on a node of its own.").optional(),
  operatorToleration: inS.duration
    .describe("tolerationSeconds of the operator's pod on an unreachable node.")
    .optional(),
});
type Settings = z.output<typeof settings>;

const { refusesTime } = rulesFrom<Settings>("CloudNativePG 1.30, the Cluster resource and its admission webhook");

const rules: readonly SettingRule<Settings>[] = [
  ...(["probePeriod", "probeTimeout", "leaseRetry"] as const).map((setting) =>
    refusesTime(setting, atLeast(1), "it must be 1 s at least"),
  ),
  ...(["probePeriod", "probeTimeout", "leaseRetry", "failoverDelay", "lease", "smartShutdownTimeout"] as const).map(
    (setting) => refusesTime(setting, rounded(1), "it is a whole number of seconds"),
  ),
  refusesTime(
    "lease",
    (lease, { leaseRetry }) => (lease === 0 ? 0 : Math.max(lease, Math.floor(1.2 * leaseRetry) + 2)),
    "leaseDurationSeconds must exceed renewDeadlineSeconds, and that 1.2 times retryPeriodSeconds",
  ),
];

/**
 * Kubernetes defaults: a kubelet renews its lease every 10 s, the node controller checks every 5 s, and containers are
 * relisted every second.
 */
const [NODE_RENEWAL, NODE_LOOK, RELIST] = [10, 5, 1];
/**
 * Time the operator spends requesting the primary's status: its connect timeout, or five attempts with backoff if the
 * connection is refused.
 */
const [STATUS_SILENT, STATUS_REFUSED] = [2, 1.56];
/** Duration of the three failed liveness probes after which an isolated primary is stopped. */
const ISOLATED = 30;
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
export const cloudNativePg = platform({
  name: "cloudnativepg",
  otherNames: ["cnpg"],
  runs: ["standbysFollow"],
  settings,
  rules,
  faults: [...NODE_FAULTS, "databaseKill"],
  members: () => ({ names: ["operator"], faults: ["kill"] }),
  plannedWork: { switchover: true },
  disk: (settings) => ({
    diskFull: {
      does: "PostgreSQL stops, and the operator fails nothing over: a person enlarges the volume",
      source: "CloudNativePG 1.30 docs, instance manager: disk full failure",
    },
    diskSlow: { does: "commits hang, but the readiness probe writes nothing, and passes" },
    diskLoss: {
      does: "PostgreSQL exits, and its pod is no longer ready",
      source: "CloudNativePG 1.30 docs, automated failover",
      steps: [decision(settings, "databaseKill"), promotion(settings)],
    },
  }),
  told: () => ({
    affected: "all clients of the -rw service",
    oldLeader: "is shut down by its instance manager, and restarts as a replica",
  }),
  incident: (settings, fault, lasts, absences) =>
    fault === "stop"
      ? inSteps(stopPrimary(settings))
      : requireCoordinator(failOver(settings, fault, lasts), absences, {
          decides: "not ready",
          replacement: (absence) => replaceOperator(settings, absence),
          warmUp: deterministic({ value: operatorWarmUp(settings, fault) }),
        }),
});

function stopPrimary(settings: Settings): Step[] {
  const { switchover, failoverDelay, smartShutdownTimeout = 0, connectionsClose = smartShutdownTimeout } = settings;
  const smartShutdown = Math.min(smartShutdownTimeout, connectionsClose);
  return [
    { name: "drain", law: immediate(), ends: "detected" },
    { name: "smart shutdown", law: deterministic({ value: switchover ? 0 : Math.max(smartShutdown, failoverDelay) }) },
    { name: "shutdown", law: SHUTDOWN },
    promotion(settings),
  ];
}

function failOver(settings: Settings, fault: FaultKind, lasts: number | undefined): Model {
  const promoted = promotion(settings);
  const decided = decision(settings, fault);
  const watched = fault === "databaseKill" ? 0 : leaseWatch(settings);
  const wait: Step = { name: "lease", law: deterministic({ value: watched }) };
  if (!isSilent(fault)) {
    // The kubelet restarts the container, which beats the failover only if `failoverDelay` is set.
    const exit: Step = { name: "exit", law: immediate(), ends: "detected" };
    return endingAfter(
      settings.restart,
      inSteps([exit, { name: decided.name, law: decided.law, decides: true }, wait, promoted]),
      inTime,
    );
  }
  if (!isolatesFirst(settings, fault)) return cutShort([decided, wait, promoted], { wait, after: lasts });
  // The primary stops itself before the operator notices. When the network returns, it is found down and replaced.
  const isolated: Step = { name: "isolated", law: deterministic({ value: ISOLATED }), ends: "detected" };
  const rest: Step = { name: "not ready", law: inTurn([nodeGivenUp(settings, ISOLATED), wait.law]) };
  return cutShort([isolated, rest, promoted], { wait: rest, after: lasts });
}

/** Returns how many seconds the chosen replica observes the primary's lease before acquiring it. */
const leaseWatch = ({ lease, leaseRetry }: Settings): number => Math.ceil(lease / leaseRetry) * leaseRetry;

/** Returns whether the isolation check stops the primary before the operator can learn of the fault. */
const isolatesFirst = (settings: Settings, fault: FaultKind): boolean =>
  (fault === "partition" || fault === "linkDown") &&
  settings.isolationCheck &&
  ISOLATED < nodeGivenUp(settings).inverseHazard(0);

/**
 * Returns the time until an operator is leader again. A single operator on a lost node must be evicted first. A standby
 * only waits for the lease.
 */
function replaceOperator(settings: Settings, { hostLost, lasts }: Absence): Law | undefined {
  const { operators = 1, operatorToleration = 0, gracePeriod, restart } = settings;
  if (operators > 1) return OPERATOR_LEASE;
  if (!hostLost) return lasts === undefined ? inTurn([deterministic({ value: restart }), OPERATOR_LEASE]) : undefined;
  const evicted = silence(gracePeriod + operatorToleration, NODE_RENEWAL, NODE_LOOK).map(({ law }) => law);
  return inTurn([...evicted, OPERATOR_START, OPERATOR_LEASE]);
}

/**
 * Returns the seconds from the start of a new operator to the end of the "not ready" step, including the lease if the
 * primary isolated itself.
 */
function operatorWarmUp(settings: Settings, fault: FaultKind): number {
  const status = isSilent(fault) ? STATUS_SILENT : STATUS_REFUSED;
  return status + settings.failoverDelay + (isolatesFirst(settings, fault) ? leaseWatch(settings) : 0);
}

const promotion = (settings: Settings): Step => ({
  name: "promotion",
  law: rangeOf("promote", settings),
  ends: "restored",
});

/** Returns the step from the fault until the operator starts a failover. */
function decision(settings: Settings, fault: FaultKind): Step {
  const law = isSilent(fault) && fault !== "freeze" ? nodeGivenUp(settings) : podGivenUp(settings, fault === "freeze");
  return { name: "not ready", law, ends: "detected" };
}

function podGivenUp({ probePeriod, probeTimeout, probeFailures, failoverDelay }: Settings, hangs: boolean): Law {
  const probes = (probeFailures - 1) * Math.max(probePeriod, probeTimeout) + probeTimeout;
  const from = failoverDelay + (hangs ? probes + STATUS_SILENT : STATUS_REFUSED);
  return uniform({ from, to: from + (hangs ? probePeriod : RELIST) });
}

/**
 * Returns the time until the operator treats the node as lost, counted from `since` seconds after the fault.
 * @throws RangeError if a node's lease would expire between two renewals.
 */
function nodeGivenUp({ gracePeriod, failoverDelay }: Settings, since = 0): Law {
  if (!(gracePeriod > NODE_RENEWAL))
    throw new RangeError(`gracePeriod (${gracePeriod} s) must exceed the ${NODE_RENEWAL} s between a node's renewals`);
  const timeout = gracePeriod + STATUS_SILENT + failoverDelay - since;
  return inTurn(silence(timeout, NODE_RENEWAL, NODE_LOOK).map(({ law }) => law));
}
