import type { Law } from "../kernel/distributions/law.js";
import type { DisruptionClass } from "./disruption/disruptionClass.js";
import type { EvictionRule } from "./failover/evictionRule.js";
import type { PartitionHandling } from "./membership/isolation/partitionHandling.js";
import type { RepairSpec, RestartSpec } from "./node/repairSpec.js";
import type { QuorumSpec } from "./quorum/quorumSpec.js";
import type { SectionSpecs } from "./sections.js";

/**
 * What a person says about a cluster, with every unit resolved (seconds, shares of one) and every default filled.
 * The scenario floor makes it from YAML and flags; an architecture reads it and builds a plant. What parts read of it beside
 * nodes, load, crews and takeover comes from the sections of `sections.ts`.
 */
export interface ClusterSpec extends SectionSpecs {
  /** All nodes, spares included; ≥ 1. */
  readonly nodes: number;
  /** Node classes; their counts add up to `nodes`. Nodes of one class are interchangeable. */
  readonly classes: readonly NodeClassSpec[];
  /** Nodes that must serve for the service to be up (k of n); undefined = the architecture's own rule. */
  readonly need?: number | undefined;
  /** Idle nodes kept in reserve; undefined = the architecture's own rule. */
  readonly spares?: number | undefined;
  /** Load and capacity in the same unit of work a second; undefined = only `need` decides. */
  readonly load?: LoadSpec | undefined;
  /** Repair crews that work at once; +Infinity = one for each node. */
  readonly crews: number;
  readonly takeover: TakeoverSpec;
  /** When its platform moves nothing from a zone; undefined = it always does. */
  readonly evictions?: EvictionRule | undefined;
  /** How its platform meets whatever takes a node beside its own failures; undefined = as each of these says, and by `takeover`. */
  readonly byPlatform?: ByPlatform | undefined;
  /** How its platform handles network faults; undefined without a platform, or where the network never fails. */
  readonly partitionHandling?: PartitionHandling | undefined;
  /** The quorum that its platform brings where the scenario has neither a quorum nor network faults. */
  readonly platformQuorum?: QuorumSpec | undefined;
  /** False: while the service is down the surviving nodes do not fail (they are idle). */
  readonly survivorsFailWhileDown: boolean;
}

export interface NodeClassSpec {
  readonly name: string;
  readonly count: number;
  readonly modes: readonly FailureModeSpec[];
}

/** One way in which a node fails, with its own clock, detection and repair. */
export interface FailureModeSpec extends RepairSpec {
  /** "hardware", "os", "application"… It is also the origin to which downtime is charged. */
  readonly name: string;
  /** What it takes away; a node unless told. */
  readonly disruption?: DisruptionClass | undefined;
  /** Life of one part until it fails. */
  readonly life: Law;
  /** The share of its failures that befalls all nodes of a class at the same moment, in [0, 1]; absent = none. Needs an exponential life. */
  readonly beta?: number | undefined;
  /** From the failure to its declaration by the cluster. */
  readonly detection: Law;
  /** True: the repair waits for a crew; false: it starts at detection by itself (a reboot, a restart). */
  readonly needsCrew: boolean;
  /** Crews that repair this and nothing else; absent = those of the cluster, or of the place it is in. */
  readonly crews?: number | undefined;
  /** "failover": the slot leaves the node; "in-place": the slot stays and returns when the repair ends. */
  readonly recovery: "failover" | "in-place";
  /** What is tried on the node, one after another, before `recovery` and `repair`; absent = nothing. */
  readonly restarts?: readonly RestartSpec[] | undefined;
  /**
   * Where detection and takeover depend on one another or on the mode: the classes of its incidents, which then replace
   * `detection` and the takeover's own law.
   */
  readonly incidents?: readonly IncidentClass[] | undefined;
  /** After a repair it fails again soon, with this probability and under this law; absent = a repaired part is as good as new. */
  readonly repeats?: { readonly probability: number; readonly after: Law } | undefined;
  /** True of a stall: the node goes on where it stopped, so it replays no log, and no spare stays failed unseen. */
  readonly passes?: boolean | undefined;
  /** Redundancy within the node; an ordinary mode has one part and needs it. */
  readonly parts: PartsSpec;
}

/** Incidents of a mode that are alike: within a class, how soon they are declared tells nothing of what comes after. */
export interface IncidentClass {
  /** The probability that an incident is of this class; all of a mode add up to 1. */
  readonly share: number;
  /** From the failure to its declaration. */
  readonly detection: Law;
  /** From the declaration on what the node had stays with it for so long, and starts there again if it is back; absent = not at all. */
  readonly held?: Law | undefined;
  /** From there to the service restored elsewhere. */
  readonly recovery: Law;
}

/** What may befall a node, as it looks to a platform: it goes dark, or it is stopped in good order. */
export type ByPlatform = { readonly [K in "hostLoss" | "stop"]?: Met | undefined };

/** How a platform meets a fault: its detection, and with it the takeover, where it has one. */
export type Met = Pick<FailureModeSpec, "detection" | "incidents"> & {
  /** How long what a node does stands still while it is moved by plan, where that is no takeover. */
  readonly moves?: Law | undefined;
};

export interface PartsSpec {
  readonly count: number;
  /** Working parts below which the node fails. */
  readonly need: number;
  /** From the failure of one part to its replacement; the node still runs (no crew). */
  readonly swap: Law;
  /** The replacement needs the node down for so long: planned work, due after `swap`; absent = it is done while the node runs. */
  readonly nodeDown?: Law | undefined;
}

export interface LoadSpec {
  /** Requests (or work) a second asked of the whole service. */
  readonly demand: number;
  /** Requests (or work) a second one node can carry. */
  readonly capacityPerNode: number;
  /** Share of the demand below which the service counts as down, in (0, 1]. */
  readonly minimum: number;
}

export interface TakeoverSpec {
  /** From the decision to the slot served again on another node. */
  readonly law: Law;
  /** Probability that a takeover works by itself, in [0, 1]. */
  readonly coverage: number;
  /** A person finishes a takeover that did not work. */
  readonly manual: Law;
  /** True: nothing else ends that, whatever server is back; absent = the next one that is back takes the work. */
  readonly waitsForPerson?: boolean | undefined;
}
