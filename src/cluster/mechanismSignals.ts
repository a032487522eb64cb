import type { ModelLifecycleSignals } from "../kernel/assembly/assembleMechanisms.js";
import type { Distribution } from "../kernel/distributions/distribution.js";
import type { ClusterPart } from "./clusterPart.js";
import type { Place } from "./failureDomains/place.js";
import type { DowntimeOriginId, NodeFaultId, NodeId, WorkSlotId } from "./ids.js";
import type { QuorumVoteCountInput } from "./membership/quorumPolicies/voteCounting.js";
import type { PartitionSideByNode } from "./network/partitionKindsAndSides.js";
import type { StorageShortage } from "./storage/storageHostsSpec.js";

/**
 * The events that cluster mechanisms send to each other, in the order in which a failure passes through them.
 * `mechanismWiring.ts` lists the listeners of each.
 */
export interface ClusterMechanismSignals extends ModelLifecycleSignals {
  /** All components of a working node that are subject to this fault fail at once. */
  componentsFailed(node: NodeId, fault: NodeFaultId): void;
  /** A fault hits a working node. */
  nodeFailed(node: NodeId, fault: NodeFaultId): void;
  /** A node stops working and abandons its work, because of `origin`. Its role has not changed yet. */
  nodeStopped(node: NodeId, origin: DowntimeOriginId): void;
  /** A working node abandons its work because it is being switched off, because of `origin`. */
  workAbandoned(node: NodeId, origin: DowntimeOriginId): void;
  /** A node is down, and the failure has not been detected yet. */
  nodeDownUndetected(node: NodeId): void;
  /** An injected fault takes a failure domain down, and may destroy its contents. The sender then fails its nodes. */
  domainOutageBegan(domain: number, destroys: boolean, origin: DowntimeOriginId): void;
  /** An injected fault no longer keeps a failure domain down. */
  domainOutageEnded(domain: number, origin: DowntimeOriginId): void;
  /** An injected fault on the witness has begun or ended. */
  witnessStruck(): void;
  /** A failure domain has gone down or come back. */
  domainStateChanged(domain: number, isDown: boolean, origin: DowntimeOriginId): void;
  /** The contents of a failure domain are destroyed. It is down, and everything in it will be new when it returns. */
  domainDestroyed(domain: number): void;
  /** A failed node no longer needs to be detected: it is known to be off, or works again. */
  detectionCanceled(node: NodeId): void;
  /**
   * A failed node is detected by something other than its own detection time: immediately, or after a delay drawn from
   * `distribution`.
   */
  detectNow(node: NodeId): void;
  detectAfter(node: NodeId, distribution: Distribution): void;
  /** Restarts in place of a node that was declared down have failed. Recovery proceeds as if none had been tried. */
  restartsFailed(node: NodeId): void;
  /** The cluster has declared a node down. Another node may take over its work, which takes the time `takeover`. */
  nodeDeclaredDown(node: NodeId, takeover: Distribution): void;
  /**
   * Maintenance is waiting for a node to be empty, so its slots move as fast as allowed. `fault` identifies the
   * maintenance.
   */
  drainRequested(node: NodeId, fault: NodeFaultId): void;
  /** Maintenance moves the service to the other site, if that could serve. The move takes the time `moves`. */
  switchoverRequested(origin: DowntimeOriginId, moves: Distribution): void;
  /** A node starts to bring up the slot that it now holds, which takes a time drawn from `distribution`. */
  takeoverStarted(node: NodeId, distribution: Distribution): void;
  /** A node starts to take over a slot that another node still holds. */
  claimStarted(node: NodeId, distribution: Distribution, slot: WorkSlotId): void;
  /** A recovered node resumes the slot that it kept, or one that was waiting for a node. */
  resumeStarted(node: NodeId): void;
  /** A node has recovered and no slot is waiting for it, so it takes any slot whose takeover is stuck. */
  spareReturned(node: NodeId): void;
  /** A recovered node has taken the slot of a node whose takeover was stuck. */
  takeoverRescued(stuck: NodeId, rescuer: NodeId): void;
  /** A takeover that the limit on failovers refused may now proceed. */
  failoverAdmitted(node: NodeId): void;
  /** A slot's earlier failovers no longer count: their window has ended, or an operator has cleared them. */
  failoverWindowEnded(slot: WorkSlotId): void;
  failuresCleared(slot: WorkSlotId): void;
  /** A takeover has succeeded. */
  takeoverSucceeded(node: NodeId): void;
  /** A takeover is canceled. */
  takeoverCanceled(node: NodeId): void;
  /** A failed node needs to be repaired, or to be rebuilt from its backup. */
  repairRequested(node: NodeId): void;
  rebuildRequested(node: NodeId): void;
  /** A node's repair stops, and it leaves the repair queue, because no work is possible at its location. */
  repairSuspended(node: NodeId): void;
  /** A node's fault is over now, regardless of the remaining repair time. */
  faultCleared(node: NodeId): void;
  /** Crews work at this speed from now on: 1, or 0 outside working hours. */
  crewSpeedChanged(speed: number): void;
  /**
   * A crew starts to repair a node and takes a spare part for it. `sparePartsArrived` signals a delivery of spare
   * parts.
   */
  crewRepairStarted(node: NodeId): void;
  sparePartsArrived(): void;
  /** A replacement component has arrived that can only be installed while its node is down. */
  replacementReady(node: NodeId, fault: NodeFaultId): void;
  /** A node works again. If `asBefore`, it may continue to serve the slot it still holds as if nothing had happened. */
  nodeRecovered(node: NodeId, asBefore: boolean): void;
  /**
   * Components of a node are as good as new: those that failed by this fault (`componentsRenewed`), all that are
   * subject to it (`modeRenewed`), or all of them (`nodeRenewed`).
   */
  componentsRenewed(node: NodeId, fault: NodeFaultId): void;
  modeRenewed(node: NodeId, fault: NodeFaultId): void;
  nodeRenewed(node: NodeId): void;
  /**
   * Connectivity between nodes may have changed. On a platform, `timelines` may give the index of the timelines that
   * the network fault follows. `port` is given if one port is all that changed.
   */
  connectivityChanged(timelines?: number, port?: number): void;
  /** A node may have started or stopped working, which matters to whatever monitors its heartbeats. */
  nodeStateChanged(node: NodeId): void;
  /** A live node is suspected to be dead. `suspicionCleared` signals that it is heard again. */
  nodeSuspected(node: NodeId): void;
  suspicionCleared(node: NodeId): void;
  /**
   * An injected partition now has these sides, or has healed (null). Any change in connectivity is signaled afterwards.
   */
  partitionChanged(partition: number, sides: PartitionSideByNode | null): void;
  /** A node's heartbeats arrive `delay` seconds late. */
  heartbeatsDelayed(node: NodeId, delay: number): void;
  /**
   * The membership logic has reevaluated a node: whether it may serve, whether it is working, and which origin to
   * blame.
   */
  nodeEvaluated(node: NodeId, mayServe: boolean, isWorking: boolean, origin: DowntimeOriginId): void;
  /** The membership groups now want exactly these lost nodes fenced, because of `origin`. */
  fencingRequested(nodes: ReadonlySet<NodeId>, origin: DowntimeOriginId): void;
  /** A node is known to be off. It serves nothing, and its slot may move. */
  nodeConfirmedOff(node: NodeId): void;
  /**
   * Two nodes that wrote the same data are in contact again, and `node` continues. `reconcileCanceled` signals that
   * their writes no longer need reconciling.
   */
  writersReconnected(node: NodeId, origin: DowntimeOriginId): void;
  reconcileCanceled(node: NodeId): void;
}

/**
 * The queries that cluster mechanisms ask each other. A responder returns undefined to pass the query on to the next
 * one.
 */
export interface ClusterMechanismQueries {
  /** Returns whether the failure of an idle spare goes undetected. */
  isFailureLatent(node: NodeId): boolean;
  /** Returns whether an outage from the storage or the network has needed a second failure. */
  followsOtherFailure(origin: DowntimeOriginId): boolean | undefined;
  /** Returns whether a fault of the network keeps some nodes from reaching others. */
  isPartitioned(): boolean;
  /** Returns whether the class of a node's incident still matters after the node is declared down. */
  keepsIncidentClass(node: NodeId): boolean;
  /**
   * Returns whether a node is down for maintenance, or is taking over from one that is. Operators then supervise the
   * move, so it succeeds.
   */
  isAttended(node: NodeId): boolean;
  /** Returns whether some node is down or draining for maintenance that waited for off-peak hours. */
  isOffPeakWork(): boolean;
  /** Returns whether a node's slots must move before maintenance takes it down. */
  needsDrain(node: NodeId): boolean;
  /** Returns whether a slot was lost to planned maintenance. */
  isPlannedLoss(slot: WorkSlotId): boolean;
  /** Returns whether a slot without a dedicated node is currently starting on some node. */
  isSlotStarting(slot: WorkSlotId): boolean;
  /** Returns whether a node can be repaired at its location, or can be replaced yet. */
  mayRepair(node: NodeId): boolean | undefined;
  /** Returns whether enough of the servers that declare nodes down are up, on a platform that has such servers. */
  hasCoordinators(): boolean;
  /** Returns how many injected faults keep a part down. */
  countPartOutages(part: ClusterPart): number;
  /** Returns how many of these places are down, or cut off from the nodes that serve. */
  countLostPlaces(places: readonly Place[]): number;
  /** Like `countLostPlaces`, for a loss that depends on which places are lost. `rate` returns more for a worse loss. */
  rateLostPlaces(rate: (isLost: (place: Place) => boolean) => number): number;
  /** Returns what the storage has too few of, because of hosts that are down or cut off. */
  findStorageShortage(): StorageShortage | undefined;
  /** Returns whether the primary still counts a node that is down or cut off among the replicas that writes need. */
  isSilentReplicaCounted(node: NodeId): boolean;
  /** Returns whether a node was destroyed along with its failure domain. */
  isDestroyed(node: NodeId): boolean;
  /** Returns whether a failure domain, or one that contains it, is down. */
  isDomainDown(domain: number): boolean;
  /** Returns whether a failure domain is down and its contents are destroyed. */
  isDomainDestroyed(domain: number): boolean;
  /** Returns whether a failure domain that is down keeps a node down. */
  isInFailedDomain(node: NodeId): boolean;
  /** Returns how many slots of lost sites clients are still routed to, although the loss has been detected. */
  countMisroutedSlots(): number;
  /** Returns the time that a node needs to take over a slot, including any redirect of its clients to another site. */
  addRedirect(slot: WorkSlotId, node: NodeId, takeover: Distribution): Distribution;
  /** Returns the current speed of the crews: 1, or 0 outside working hours. */
  crewSpeed(): number;
  /** Returns whether a spare part is available for a repair. */
  hasSparePart(): boolean;
  /** Returns whether a node works after its repair has ended. If not, the next recovery step has been started. */
  didRepairSucceed(node: NodeId): boolean;
  /** Returns whether a lost server is rebuilt from its backup instead of being repaired. */
  needsRebuild(node: NodeId): boolean;
  /**
   * Returns a number that summarizes what a node hosts besides a slot of its own. Equivalent nodes have the same
   * number, and 0 means nothing.
   */
  hostedLoad(node: NodeId): number;
  /** Returns whether the limit on failovers lets a node take over from a failed one now, and counts that if so. */
  admitFailover(node: NodeId): boolean;
  /** Returns whether a node's takeover is waiting because that limit refused it. */
  isFailoverRefused(node: NodeId): boolean;
  /** Returns whether that limit lets a slot fail over instead of restarting in place. */
  admitCrashFailover(slot: WorkSlotId): boolean;
  /** Returns whether a failed node's slots may move to other nodes. */
  mayEvict(node: NodeId): boolean;
  /**
   * Returns how many slots remain on failed nodes for now: until an operator confirms that the nodes are gone
   * (`byOperator`), or in case they return soon.
   */
  countHeldSlots(byOperator: boolean): number;
  /**
   * Returns whether a node lacks writes that a failed node has, so that it is not promoted before that node returns.
   */
  lacksLatestWrites(node: NodeId): boolean;
  /** Returns a working idle node among `candidates` for a slot that needs one, or −1 if there is none. */
  findSpare(slot: WorkSlotId, candidates: SpareCandidates): NodeId;
  /**
   * Records in `poll` whether each node's group has quorum, if that depends on history. Returns false if quorum does
   * not depend on history.
   */
  decideQuorum(poll: QuorumVoteCountInput): boolean;
  /** Returns whether a live node is suspected to be dead. */
  isSuspected(node: NodeId): boolean;
  /**
   * Returns whether a node sends no heartbeats. If it does send them, `heartbeatPassRate` is the fraction that get out.
   */
  isSilent(node: NodeId): boolean;
  heartbeatPassRate(node: NodeId): number;
  /** Returns whether a group can make sure that a lost node is off before taking over its work. */
  canFence(): boolean;
  /** Returns how many nodes are about to be fenced. */
  countBeingFenced(): number;
  /** Returns how far the fencing of a node has progressed (see `FencingStage`). */
  fencingStage(node: NodeId): number;
  /** Attributes seconds of downtime to their causes (see `Model.attribute`). Returns true once that is done. */
  attribute(seconds: number, sums: Float64Array, from: number): true | undefined;
}

/** The set of nodes in which to look for a spare. */
export interface SpareCandidates {
  /** Returns how many candidates have this role. */
  count(role: number): number;
  /** Returns the preferred candidate with this role, or −1 if there is none. */
  pick(role: number): NodeId;
  /** Returns all candidates with this role that are as good a choice as the preferred one. */
  listEquivalent(role: number): readonly NodeId[];
}
