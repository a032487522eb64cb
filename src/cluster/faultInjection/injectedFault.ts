import { exponential } from "../../kernel/distributions/exponential.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import type { FailureModeSpec } from "../clusterSpec.js";

/**
 * The faults that an experiment can inject. They differ in how they are detected:
 * - `kill`: the process dies and its host stays up.
 * - `shutdown`: the whole server disappears without notice.
 * - `stop`: the process shuts down gracefully and announces it.
 * - `freeze`: the process hangs, and neither answers nor sends heartbeats.
 * - `storageDisconnect`: the node cannot reach its storage but still sends heartbeats.
 * - `zoneDown`: a `shutdown` of every node in a zone.
 * - `partition`: the targets and the other nodes cannot reach each other. One-way: the others do not hear the targets.
 * Bridge: the targets reach both halves of the others. Ring: each node reaches a different majority.
 * - `slow`, `latency`, `loss`: the node serves with less capacity, with a delay, or drops requests. Its heartbeats are
 * lost and delayed in the same way.
 */
export const INJECTED_FAULT_KINDS = [
  "kill",
  "shutdown",
  "stop",
  "freeze",
  "storageDisconnect",
  "zoneDown",
  "partition",
  "slow",
  "latency",
  "loss",
] as const;
export type InjectedFaultKind = (typeof INJECTED_FAULT_KINDS)[number];

/** The partition shapes that can be formed from a fault's targets. Other shapes choose their own sides. */
export const INJECTABLE_PARTITION_SHAPES = ["split", "one-way", "bridge"] as const;
export type InjectablePartitionShape = (typeof INJECTABLE_PARTITION_SHAPES)[number];

/** The nodes that an injected fault hits: their indices from 0, or a selector that is resolved at injection time. */
export type FaultTarget = readonly number[] | FaultTargetSelector;

/**
 * The ways to select target nodes. `one`: any working node. `primary`, `primaries`: one or all of the serving nodes.
 * `spare`, `spares`: one or all of the standbys. `minority`, `majority`: that many arbitrary nodes. `all`: every node.
 * `majorities-ring`: for partitions only.
 */
export const FAULT_TARGET_SELECTORS = [
  "one",
  "primary",
  "primaries",
  "spare",
  "spares",
  "minority",
  "majority",
  "all",
  "majorities-ring",
] as const;
export type FaultTargetSelector = (typeof FAULT_TARGET_SELECTORS)[number];

export interface InjectedFault {
  readonly kind: InjectedFaultKind;
  readonly target: FaultTarget;
  /** For a partition, how it separates the targets from the other nodes. Defaults to "split". */
  readonly shape?: InjectablePartitionShape | undefined;
  /**
   * The failure mode of a node that this fault takes down. It never occurs by itself. A fault that only degrades nodes
   * takes none down.
   */
  readonly mode: FailureModeSpec;
  readonly takesDown: boolean;
  /** True if a node that this fault takes down stops sending heartbeats. */
  readonly silences: boolean;
  /** The fraction of its capacity that a degraded node keeps, in (0, 1]. */
  readonly speed: number;
  /** The fraction of requests and heartbeats lost, in [0, 1]. */
  readonly loss: number;
  /** The delay added to requests and heartbeats, in seconds. */
  readonly delay: number;
}

/**
 * Individually simulated heartbeats: each node sends one every `every` seconds, and is declared dead after `misses`
 * consecutive misses.
 */
export interface InjectionHeartbeatConfig {
  readonly every: number;
  readonly misses: number;
}

export interface FaultInjectionExperiment {
  /** The faults to inject. The last may be `FALSE_SUSPICION_FAULT`, which is never scheduled. */
  readonly strikes: readonly InjectedFault[];
  /** Absent if detection does not use heartbeats. The detection time is then drawn from its distribution. */
  readonly heartbeats?: InjectionHeartbeatConfig | undefined;
}

/** The distribution of the time to an event that never happens by itself. */
export const INFINITE_TIME_DISTRIBUTION = exponential({ mean: Number.POSITIVE_INFINITY });

/** Creates a failure mode that occurs only when injected and, by default, ends only when the fault is cleared. */
export function createInjectedFailureMode(name: string, overrides: Partial<FailureModeSpec>): FailureModeSpec {
  return {
    name,
    life: INFINITE_TIME_DISTRIBUTION,
    detection: INFINITE_TIME_DISTRIBUTION,
    repair: INFINITE_TIME_DISTRIBUTION,
    needsCrew: false,
    recovery: "failover",
    parts: { count: 1, need: 1, swap: immediate() },
    ...overrides,
  };
}

/**
 * The fault of a live node whose heartbeats are lost, under centralized failover. The node is excluded until a
 * heartbeat arrives again.
 */
export const FALSE_SUSPICION_FAULT: InjectedFault = {
  kind: "loss",
  target: [],
  mode: createInjectedFailureMode("false suspicion", { detection: immediate() }),
  takesDown: true,
  silences: false,
  speed: 1,
  loss: 0,
  delay: 0,
};
