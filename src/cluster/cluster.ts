import type { LoadPeriods } from "./demands/loadPeriods.js";
import type { FaultId, OriginId } from "./ids.js";
import type { Membership } from "./membership/membership.js";
import type { Fault, Incidents } from "./node/fault.js";
import type { NodePart } from "./node/nodeParts.js";
import type { Shock } from "./node/shocks.js";
import type { Plant } from "./plant.js";

/** A compiled `ClusterConfig`: every node, component, fault and origin has an index, so handlers only do lookups. */
export interface Cluster {
  readonly plant: Plant;
  readonly nodes: number;
  /** The class of each node. Nodes of different classes are never interchangeable. */
  readonly nodeClass: readonly number[];
  readonly parts: readonly NodePart[];
  /** The components of node n are `firstComponent[n]` … `firstComponent[n + 1]` − 1. */
  readonly firstPart: Int32Array;
  /** The failure modes of all node classes, then the faults that mechanisms add, then the incident classes of both. */
  readonly faults: readonly Fault[];
  /** For each fault that has incident classes: the index of the first one in `faults`, and their probabilities. */
  readonly incidents: readonly (Incidents | undefined)[];
  /** Common-cause events that take down several nodes at the same moment. */
  readonly shocks: readonly Shock[];
  /**
   * The names that downtime is attributed to. `originClass` holds the disruption class index of each origin, and
   * `faultOrigin` the origin of each fault.
   */
  readonly origins: readonly string[];
  readonly classOf: Int32Array;
  readonly originOf: Int32Array;
  /** True when there are more nodes than slots, or nodes have room for several, so that a slot may move. */
  readonly hasSpares: boolean;
  /** True if a failed node's slots could move but may have to stay on it for a time. Only with centralized failover. */
  readonly mayHold: boolean;
  /** True if a failed server may return before another one has taken over, and that affects the outcome. */
  readonly followsServers: boolean;
  /** True if some failure mode has more than one component. */
  readonly redundantParts: boolean;
  /** How the load varies over the day and the year; null if it is constant. */
  readonly periods: LoadPeriods | null;
  /** The number of slots that must be served in each load period (`work.period`). Constant load has one entry. */
  readonly needed: Int32Array;
  /** How fast a node's failure clocks age in each role: 1 when working, the standby factor when idle, 0 when failed. */
  readonly speedIn: Float64Array;
  /**
   * True for a multi-node job in which idle survivors do not fail and all lifetimes are memoryless. Failure clocks then
   * keep running while the job is halted, and any that expire are restarted. This gives the same distribution as
   * pausing them, without touching each of thousands of nodes.
   */
  readonly forgetsIdleTime: boolean;
  /** Membership data for clusters that can be partitioned; null with centralized failover. */
  readonly membership: Membership | null;
  /** Returns the first fault that the named mechanism adds, or −1 if it adds none. */
  faultOf(part: string): FaultId;
  /** Returns the origin with this name that a mechanism declares in addition to its faults, or −1 if there is none. */
  originNamed(name: string): OriginId;
}
