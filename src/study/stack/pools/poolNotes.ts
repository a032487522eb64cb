import type { Resources } from "../../../cluster/stack/pools/hostPool.js";
import { countHostsForQuorum } from "../../../cluster/stack/pools/hostPool.js";
import { isReplicaCrash } from "../../../cluster/stack/pools/poolFailures.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../../input/format/wordingHelpers.js";
import type { RunResult } from "../../../results/runResult.js";
import type {
  PooledService,
  Scenario,
  ServiceStackSpec,
  StackPoolSpec,
} from "../../../scenario/resolvedScenarioTypes.js";
import { NAMED_PRIORITIES } from "../../../scenario/stack/poolSchema.js";
import { NO_LOSS_WARNING_CODE } from "../../platform/platformQuorum.js";
import { isQueueApproximated, QUEUE_ERROR } from "./hostsDown.js";
import { getHostScenario, getPoolFailures } from "./poolAnalysis.js";

const MEMORY_UNITS = ["MiB", "GiB", "TiB"];

export function formatMemory(bytes: number): string {
  let amount = bytes / (1024 * 1024);
  let unit = 0;
  for (; unit < MEMORY_UNITS.length - 1 && amount >= 1024; unit++) amount /= 1024;
  return `${Number(amount.toFixed(amount < 100 ? 2 : 0))} ${MEMORY_UNITS[unit]}`;
}

const formatCores = (count: number, noun: string): string => formatCountWithNoun(Number(count.toFixed(3)), noun);

export const describeResources = ({ cores, memory }: Resources, noun = "core"): string[] =>
  flattenAndDropFalsy(cores !== undefined && formatCores(cores, noun), memory !== undefined && formatMemory(memory));

/** Describes the size of a pool's hosts, if it is limited: " of 64 cores (256 vCPUs) and 512 GiB". */
export function describeHostSize({ pool: { capacity, sizes = [] }, overcommit }: StackPoolSpec): string {
  const { cores, memory } = capacity;
  const vcpus = cores !== undefined && overcommit > 1 ? ` (${formatCores(cores, "vCPU")})` : "";
  const parts = flattenAndDropFalsy(
    cores !== undefined && `${formatCores(cores / overcommit, "core")}${vcpus}`,
    describeResources({ memory }),
  );
  const differ = sizes.some((size) => size.cores !== cores || size.memory !== memory);
  return parts.length > 0 ? ` of ${differ ? "up to " : ""}${joinWithAnd(parts)}` : "";
}

/** Formats a priority by its name, if it has one: "high priority", "priority 7". */
export function formatPriority(priority: number): string {
  const word = Object.entries(NAMED_PRIORITIES).find(([, value]) => value === priority)?.[0];
  return word ? `${word} priority` : `priority ${priority}`;
}

/** Describes a service on a pool in one line. */
export function describeWorkload({ pools }: ServiceStackSpec, { pool, workload, deploys }: PooledService): string {
  const { name, pool: hosts, overcommit } = pools![pool]!;
  const { replicas, need, priority, perHost, antiAffinity, pinnedTo } = workload;
  const hasPriorities = hosts.workloads.some((other) => other.priority !== priority);
  return flattenAndDropFalsy(
    replicas > 1 ? `${formatCountWithNoun(replicas, "replica")} (${need} must be up) on ${name}` : `on ${name}`,
    perHost !== undefined && `up to ${perHost} on one host`,
    antiAffinity && `kept apart in ${joinWithAnd(antiAffinity)}`,
    pinnedTo && `pinned to its ${pinnedTo}`,
    deploys && "down during each deploy",
    describeResources(workload, overcommit > 1 ? "vCPU" : "core"),
    hasPriorities && formatPriority(priority),
  ).join(", ");
}

/** The defaults of a cluster that a pool has no use for. */
const UNUSED_DEFAULTS = /^(backup|standby|state|horizon|objectives|survivorsFailWhileDown|commonCause|operator)\b/;

/** Lists the defaults that describe a pool's hosts. */
export function listPoolAssumptions({ scenario, pricePerHost }: StackPoolSpec): Scenario["assumptions"] {
  const { assumptions, spec } = getHostScenario(scenario);
  const unused: string[] = flattenAndDropFalsy(
    spec.takeover.coverage === 1 && ["manualRecovery", "takeoverFailed"],
    pricePerHost !== undefined && "prices",
  );
  return assumptions.filter(({ what }) => !UNUSED_DEFAULTS.test(what) && !unused.includes(what));
}

/** States how each pool of a stack is modeled. */
export const listPoolNotes = ({ pools = [], members }: ServiceStackSpec): string[] =>
  pools.flatMap(({ name, pool, scenario }, index) => {
    const { spec, platform } = getHostScenario(scenario);
    const { modes } = spec.classes[0]!;
    const listModes = (ofReplicas: boolean) =>
      joinWithAnd(modes.filter((mode) => isReplicaCrash(mode) === ofReplicas).map((mode) => mode.name));
    const ofHosts = listModes(false);
    const ofReplicas = listModes(true);
    return flattenAndDropFalsy(
      flattenAndDropFalsy(
        ofHosts !== "" && `A host's ${ofHosts} failures take down everything on it.`,
        ofReplicas === ""
          ? "Its services do not crash by themselves."
          : `Each replica has its own ${ofReplicas} failures, and restarts where it is.`,
        pool.preemption
          ? "A replica that finds no room evicts replicas of lower priority."
          : "Replicas restart by priority in the free room, and running ones stay.",
        "Replicas move back without downtime once all hosts are up.",
        countHostsForQuorum(pool) > 1 &&
          `Nothing runs unless ${countHostsForQuorum(pool)} of its ${pool.hosts} hosts are up for a quorum.`,
        members.some(({ own }) => own?.kind === "cluster" && own.pool === index) &&
          "A cluster on the pool takes room on its hosts, but its nodes fail independently of them.",
      ).join(" "),
      modes.some(({ life }) => life.kind !== "exponential") &&
        "Failures occur at a constant rate, the inverse of the MTBF.",
      isQueueApproximated(pool.hosts, getPoolFailures(scenario)) &&
        `The queue for its ${spec.crews} crews is approximated, so waits for room are uncertain by ${100 * QUEUE_ERROR}%; --method monte-carlo simulates it.`,
      platform?.notes,
    ).map((note) => `${name}: ${note}`);
  });

/** Lists what the model of each pool leaves out. */
export const listUnmodeledPoolEffects = ({ pools = [] }: ServiceStackSpec): string[] =>
  pools.map(({ name }) => `${name}: maintenance of hosts, shared storage and the scheduler's own failures`);

/** Lists the warnings about the pools of a stack. */
export const listPoolWarnings = ({ pools = [] }: ServiceStackSpec): RunResult["warnings"] => [
  ...warnOfQuorumWithoutSpare(pools),
  ...warnOfIgnoredDefaults(pools),
];

const warnOfQuorumWithoutSpare = (pools: readonly StackPoolSpec[]): RunResult["warnings"] =>
  pools
    .filter(({ pool }) => pool.hosts > 1 && countHostsForQuorum(pool) === pool.hosts)
    .map(({ name }) => ({
      code: NO_LOSS_WARNING_CODE,
      text: `${name}: both hosts are needed for a quorum, so the loss of either one stops everything on the pool. Add a third host, or a quorum device that the platform's settings count as a third node`,
    }));

/** Warns of stack-wide defaults that describe clusters but have no place in the model of a pool. */
const warnOfIgnoredDefaults = (pools: readonly StackPoolSpec[]): RunResult["warnings"] =>
  pools
    .filter(({ ignoredKeys }) => ignoredKeys.length > 0)
    .map(({ name, ignoredKeys }) => ({
      code: "not-applied-to-pool",
      text: `${name}: ${joinWithAnd(ignoredKeys)} ${ignoredKeys.length > 1 ? "do" : "does"} not apply to a pool. To model an outage of all its hosts, put the pool in a site with its own mtbf and mttr`,
    }));
