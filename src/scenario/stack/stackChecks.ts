import { isIdleRequestPolicy } from "../../cluster/workload/requestQueueingSection.js";
import type { FieldPathSegment, ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { sum } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { CLUSTER_ONLY_OBJECTIVES, findImpossibleTargets } from "../../objectives/registry.js";
import { isOverridingKey, listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import { checkManagedService } from "../managed/managedChecks.js";
import type { RawScenario } from "../schema.js";
import { checkDependencyGraph } from "./dependencyChecks.js";
import { checkPlacement, checkSites } from "./placementChecks.js";
import { checkPools } from "./poolChecks.js";
import {
  formatTooManyServicesError,
  MAX_STACK_SERVICES,
  type RawServiceStack,
  type RawStackService,
} from "./stackSchema.js";
import {
  extractServiceScenario,
  isPoolWorkload,
  STACK_WIDE_CLUSTER_DEFAULT_KEYS,
  serviceDefinesCluster,
} from "./stackSpec.js";
import { checkStoreBackup, isDataThreat, isStoreWithoutCluster } from "./storedData.js";

/** The top-level keys allowed in a scenario with a stack. All other keys describe one cluster. */
export const STACK_SCENARIO_TOP_LEVEL_KEYS: readonly string[] = [
  ...["stack", "$schema", "title", "description", "horizon", "warmup", "seed", "objectives", "prices", "expect"],
  ...["environment", "scope", "changes", "practices", "calibration", "downtimeCost", "slaCredit", "slo", "needs"],
  ...["dataLossCost", "dataValue", "defaults", "safeguards"],
  ...STACK_WIDE_CLUSTER_DEFAULT_KEYS,
];

const CLUSTER_ONLY_MESSAGE = "is not supported in a stack; run the service as its own scenario";

export const STACK_EXPERIMENT_MESSAGE =
  "is not supported in a stack, because hasim does not simulate how an overload cascades between services; copy the service and the experiment into a scenario of their own";

/** A stack measures all its outages against one length, which is that for `node`. The storage and the network may have their own. */
function rejectOtherRtoClasses(objectives: RawScenario["objectives"]): ValidationFinding[] {
  const { rto } = objectives ?? {};
  if (typeof rto !== "object") return [];
  const isOneLength =
    (rto.node ?? rto.default) !== undefined &&
    listRtoRpoTargets(rto).every(
      ({ of, seconds }) => !of || isOverridingKey(of) || (seconds === rto.node && of !== "zone" && of !== "region"),
    );
  const why =
    "a stack takes only the class node, with storage and network, and in hasim plan also the lost site; give a single RTO";
  return isOneLength
    ? []
    : [{ path: ["objectives", "rto"], message: `is set per failure class, but ${why}`, example: "30s" }];
}

/** The keys of `objectives:` that one service of a stack can have. */
const SERVICE_OBJECTIVE_KEYS: readonly string[] = ["availability", "rto", "rpo", "compliance"];

/** Workload keys, which a stack does not support: the work would also stop whenever a dependency is down. */
const WORKLOAD_KEYS = ["stream", "batch", "requests", "pattern"] as const satisfies readonly (keyof RawStackService)[];

/**
 * Finds errors in a stack and in each of its clusters.
 * @param check finds the errors in a single-cluster scenario.
 */
export function validateServiceStack(
  raw: RawScenario,
  stack: RawServiceStack,
  check: (raw: RawScenario) => ValidationFinding[],
): ValidationFinding[] {
  const services = Object.entries(stack.services);
  if (services.length === 0)
    return [{ path: ["stack", "services"], message: "needs at least one service", example: "web: {…}" }];
  const copies = sum(services.map(([, { count = 1 }]) => count));
  if (copies > MAX_STACK_SERVICES)
    return [{ path: ["stack", "services"], message: formatTooManyServicesError(copies), at: "key" }];
  // The stack checks its own price list, which may name the instance types of other services.
  const checkCluster = (cluster: RawScenario) => check(cluster).filter(({ path }) => path[0] !== "prices");
  const checked = new Map<string, ValidationFinding[]>();
  const checkOnce = (cluster: RawScenario) =>
    getOrCompute(checked, JSON.stringify({ ...cluster, title: undefined }), () => checkCluster(cluster));
  return [
    ...checkStrayKeys(raw),
    ...checkSites(stack),
    ...services.flatMap(([name, service]) => [
      ...checkService(raw, name, service, checkOnce),
      ...checkServiceObjectives(raw, name, service),
      ...(isStoreWithoutCluster(raw, service) ? checkStoreBackup(["stack", "services", name], service) : []),
    ]),
    ...checkPools(raw, stack, checkOnce),
    ...checkDependencyGraph(stack),
  ];
}

function checkStrayKeys(raw: RawScenario): ValidationFinding[] {
  const stray = Object.entries(raw).filter(
    ([key, value]) => value !== undefined && !STACK_SCENARIO_TOP_LEVEL_KEYS.includes(key),
  );
  const getMessage = (key: string) =>
    key === "experiment"
      ? STACK_EXPERIMENT_MESSAGE
      : (WORKLOAD_KEYS as readonly string[]).includes(key)
        ? CLUSTER_ONLY_MESSAGE
        : `is not allowed at the top level of a stack scenario; move it into the ${isDataThreat(key) ? "cluster that stores the data" : "service that it describes"}`;
  const objectives = raw.objectives ?? {};
  const unsupported = CLUSTER_ONLY_OBJECTIVES.filter((key) => key in objectives);
  return [
    ...stray.map(([key]): ValidationFinding => {
      const suggestion = key === "sites" ? "stack.sites" : undefined;
      return { path: [key], message: getMessage(key), suggestion, at: "key" };
    }),
    ...rejectOtherRtoClasses(objectives),
    ...unsupported.map((key): ValidationFinding => {
      return { path: ["objectives", key], message: CLUSTER_ONLY_MESSAGE, at: "key" };
    }),
  ];
}

function checkService(
  raw: RawScenario,
  name: string,
  service: RawStackService,
  check: (raw: RawScenario) => ValidationFinding[],
): ValidationFinding[] {
  const path = ["stack", "services", name];
  const { availability, outage } = service;
  if (service.isStorage && (availability === undefined || service.managed !== undefined))
    return [
      {
        path: [...path, "isStorage"],
        message: "is only for an external service with availability; remove it",
        at: "key",
      },
    ];
  if (service.managed !== undefined) return checkManagedService(path, service, raw);
  if (isPoolWorkload(service)) return [];
  if (availability !== undefined && serviceDefinesCluster(service)) {
    const message =
      "is only for external services; hasim computes the availability of a cluster, so remove this key or the cluster's keys";
    return [{ path: [...path, "availability"], message, at: "key" }];
  }
  if (availability === 0) return [{ path: [...path, "availability"], message: "must be greater than 0%" }];
  if (outage !== undefined && availability === undefined) {
    const message = "is only for external services, and requires availability";
    return [
      {
        path: [...path, "outage"],
        message,
        example: "availability: 99.95%",
        at: "key",
        dependsOn: [`stack.services.${name}.availability`],
      },
    ];
  }
  const misplaced = checkPlacement(path, service, raw.stack?.sites ?? []);
  if (misplaced.length > 0 || !serviceDefinesCluster(service)) return misplaced;
  const work = WORKLOAD_KEYS.filter(
    (key) => service[key] !== undefined && !(key === "requests" && isIdleRequestPolicy(service)),
  );
  if (work.length > 0) return work.map((key) => ({ path: [...path, key], message: CLUSTER_ONLY_MESSAGE, at: "key" }));
  const isOwn = ([key = ""]: readonly FieldPathSegment[]) => key in service || !(key in raw);
  return check(extractServiceScenario(raw, name, service)).map((finding) => {
    if (!isOwn(finding.path)) return finding;
    // The sites come from the stack, so report the error at the service's `in`, which says how many nodes are where.
    const own = service.in && finding.path[0] === "sites" ? ["in"] : finding.path;
    return { ...finding, path: [...path, ...own] };
  });
}

/** Checks that a service's own targets can be measured for one service of a stack, and can be met. */
function checkServiceObjectives(raw: RawScenario, name: string, service: RawStackService): ValidationFinding[] {
  const { objectives } = service;
  if (!objectives) return [];
  const path = ["stack", "services", name];
  const reject = (key: string, message: string): ValidationFinding => {
    return { path: [...path, "objectives", key], message, at: "key" };
  };
  const supported = `is not supported for a service in a stack, which can have ${joinWithAnd(SERVICE_OBJECTIVE_KEYS)}`;
  const isIdle = objectives.compliance !== undefined && (objectives.rto ?? objectives.rpo) === undefined;
  const hasData = serviceDefinesCluster(service) ? service.state !== "stateless" : isStoreWithoutCluster(raw, service);
  const noData =
    "applies only to a stateful cluster, a managed data store or a workload on a pool; move it to the service that stores the data, or remove it";
  return [
    ...Object.keys(objectives)
      .filter((key) => !SERVICE_OBJECTIVE_KEYS.includes(key))
      .map((key) => reject(key, `${supported}; to check it, run the service as its own scenario`)),
    ...(isIdle ? [reject("compliance", "has no effect without an RTO or RPO; set rto, or remove this key")] : []),
    ...(objectives.rpo === undefined || hasData ? [] : [reject("rpo", noData)]),
    ...rejectOtherRtoClasses(objectives).map((finding) => ({
      ...finding,
      path: [...path, ...finding.path],
    })),
    ...findImpossibleTargets(objectives, false).map(([key, problem]) => ({
      path: [...path, "objectives", key],
      ...problem,
    })),
  ];
}
