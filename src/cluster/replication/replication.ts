import { HOUR } from "../../input/units/timeConstants.js";
import type { ActivityHandle } from "../../kernel/assembly/modelMechanism.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import type { DataLossCounterCause } from "../disruption/dataLossCauses.js";
import { failureCauseIndex } from "../disruption/failureCause.js";
import { IncidentEffectKind } from "../disruption/incidentEffectKind.js";
import { type FailureDomainSpec, isNodeInDomain, listTopLevelDomains } from "../failureDomains/failureDomainSpec.js";
import type { DowntimeOriginId, NodeId } from "../ids.js";
import { createMembershipContext, type MembershipMechanismContext } from "../membership/membershipContext.js";
import { findOngoingDowntimeCause } from "../membership/ongoingDowntimeCause.js";
import { DOWNTIME_PHASES, NodeRole } from "../nodeRolesAndEventKinds.js";
import { haltForLostNodes } from "../service/haltForLostNodes.js";
import { recordDataLoss, releaseServiceHalt } from "../service/workSlotStates.js";
import type { DataReplicationSpec } from "./replicationSection.js";

const STORAGE = DOWNTIME_PHASES.indexOf("storage");
const NETWORK = failureCauseIndex("network");
const { IDLE, ACTIVE, MANUAL, LOST } = NodeRole;

/** Whether the serving nodes reach a working replica. `NONE` if there is none, or nothing serves. */
const Reach = { NONE: 0, CONNECTED: 1, CUT_OFF: 2 } as const;

interface ReplicationContext extends ClusterMechanismContext {
  readonly spec: DataReplicationSpec;
  /** True if there is one replica per site, rather than one per node. */
  readonly bySite: boolean;
  readonly sites: readonly FailureDomainSpec[];
  /** Single cells: 1 if writes are stalled, and 1 if the link to the replica is cut. */
  readonly stalled: Int32Array;
  readonly cut: Int32Array;
  /** A single cell with the `Reach`. Empty unless a network fault can make writes wait. */
  readonly reach: Int32Array;
  /** Per node: 1 if it alone has the writes from when it served alone. Empty if this is not tracked. */
  readonly ahead: Int32Array;
  readonly syncTimeout: ActivityHandle;
  readonly lineCut: ActivityHandle;
  readonly lineMended: ActivityHandle;
}

/**
 * Data replication to a standby or between sites. With asynchronous replication, whatever the surviving replica lacks
 * is lost. With synchronous replication, writes stall when the last standby, a site or the link is lost or cut off, until it
 * returns or the others continue without it.
 */
export const dataReplicationMechanism: ClusterMechanism = {
  name: "replication",
  /**
   * The origin of stalled writes. It has no disruption class of its own, and uses that of whatever took the replica
   * down.
   */
  origins({ replication: spec, classes }) {
    if (!spec?.stall) return [];
    const copy = { name: "replication", disruption: classes[0]?.modes[0]?.disruption ?? "node" };
    return [copy, ...(spec.line ? [{ name: "line", disruption: "network" as const }] : [])];
  },
  build({ config: { replication: spec, hosting, sites = [], recovery, evictionStall }, findOrigin, membership }) {
    if (!spec || (recovery && !spec.stall)) return undefined;
    const line = spec.stall && spec.line;
    // A platform that evicts its members has its own wait (`evictionStallMechanism`).
    const canBeCutOff = spec.stall && membership && !evictionStall && !spec.isWaitOfPlatform;
    const replicaOrigin = findOrigin("replication");
    const linkOrigin = findOrigin("line");
    return {
      groups: [
        { name: "replication", size: 1, fields: { stalled: "value" } },
        { name: "line", size: line ? 1 : 0, fields: { cut: "value" } },
        { name: "replicaReach", size: canBeCutOff ? 1 : 0, fields: { reach: "label" } },
      ],
      activities: {
        // A wait of over an hour stands for writes that never go on without their replica.
        goesOnAlone: { of: "replication", reaction: (spec.stall?.mean ?? 0) <= HOUR },
        lineCut: { of: "line", clock: true },
        lineMended: { of: "line" },
      },
      components: line ? [{ name: "line to the copy", fault: "line", count: 1 }] : [],
      bind(context) {
        const self: ReplicationContext = {
          spec,
          bySite: hosting === "shared",
          sites: listTopLevelDomains(sites),
          stalled: context.view("replication", "stalled"),
          cut: context.view("line", "cut"),
          reach: context.view("replicaReach", "reach"),
          ahead: spec.stale ? context.view("node", "ahead") : new Int32Array(0),
          syncTimeout: context.activity("goesOnAlone"),
          lineCut: context.activity("lineCut"),
          lineMended: context.activity("lineMended"),
          ...context,
        };
        const { nodes, bySite, cut } = self;
        const network = canBeCutOff && createMembershipContext(context);
        const getStallOrigin = (): DowntimeOriginId => {
          if (network && self.reach[0] === Reach.CUT_OFF) return findOngoingDowntimeCause(network);
          return cut[0] === 1 ? linkOrigin : replicaOrigin;
        };
        return {
          onSignal: {
            begin() {
              if (line) self.lineCut.start(0, line.life);
              if (network) self.reach[0] = Reach.CONNECTED;
            },
            ...(network && { settled: () => updateReach(self, network) }),
            nodeDownUndetected(node) {
              if (bySite) return countWorking(self, findSite(self, node)) === 0 ? onSiteLost(self, node) : undefined;
              const isLast = nodes.slotOf[node]! < 0 && nodes.count[IDLE] === 0 && nodes.count[ACTIVE]! > 0;
              if (isLast && !spec.isWaitOfPlatform && !stopsForCoordinators(self))
                stallWrites(self, getFaultOrigin(self, node));
            },
            restartsFailed(node) {
              if (bySite && countWorking(self, findSite(self, node)) === 0) loseUnsentWrites(self, node);
            },
            takeoverSucceeded(node) {
              const slot = nodes.slotOf[node]!;
              if (!bySite && spec.lag && slot >= 0 && isPromoted(self, node) && !isLossCounted(self, slot))
                recordDataLoss(context, node, getLossCause(self, node), self.work.origin[slot]!);
            },
            nodeRecovered(node) {
              // A standby may return on the other side of a cut, which `updateReach` will see.
              if (network && !bySite && nodes.count[ACTIVE]! > 0) return;
              if (!bySite || countWorking(self, findSite(self, node)) === 1) onReplicaBack(self);
            },
          },
          onComplete: {
            goesOnAlone: () => resumeWrites(self),
            lineCut() {
              if (hasReplica(self)) stallWrites(self, linkOrigin);
              cut[0] = 1;
              self.lineMended.start(0, line!.repair);
            },
            lineMended() {
              cut[0] = 0;
              self.lineCut.start(0, line!.life);
              onReplicaBack(self);
            },
          },
          origins: { lineCut: () => linkOrigin },
          onGate: {
            // A primary that replicates to a standby notices when it fails.
            ...(!bySite && { isFailureLatent: () => false }),
            attribute: (seconds, sums, from) => attribute(self, getStallOrigin(), seconds, sums, from),
          },
          countFailed(counts, from) {
            if (line) counts[from]! += cut[0]!;
          },
        };
      },
    };
  },
};

/**
 * Returns whether a standby is promoted with its current copy while the server is still down. A standby that was down
 * itself lacks more (see `unreplicatedWritesMechanism`).
 */
function isPromoted({ nodes, work, gates, ahead }: ReplicationContext, node: NodeId): boolean {
  if (work.sure[node] === 1 || gates.isAttended(node)) return false;
  return !ahead.some((flag, other) => flag === 1 && other !== node && nodes.role[other]! >= LOST);
}

/** Returns whether the platform's handling of a partition has counted what the failover of this slot loses. */
const isLossCounted = ({ cluster: { membership }, work }: ReplicationContext, slot: number): boolean =>
  membership?.config.handling?.isolatedWrites !== undefined && work.origin[slot] === membership.partitionOrigin;

/**
 * Returns the cause of a failover's data loss. A replica that lags too much for automatic failover is promoted by an
 * operator, unless a server returns first.
 */
function getLossCause({ spec, nodes, work, cluster }: ReplicationContext, node: NodeId): DataLossCounterCause {
  if (spec.isolatedWrites && cluster.originCause[work.origin[nodes.slotOf[node]!]!] === NETWORK) return "isolation";
  return spec.maxLag !== undefined && nodes.role[node] === MANUAL ? "promotion" : "takeover";
}

const getFaultOrigin = ({ cluster, nodes }: ReplicationContext, node: NodeId): DowntimeOriginId =>
  cluster.faultOrigin[nodes.fault[node]!]!;

/** Returns whether so many coordinators are lost that the service stops. That is an outage, and must not count as a stall. */
function stopsForCoordinators({ cluster, gates }: ReplicationContext): boolean {
  const coordinators = cluster.config.requiredNodes?.coordinators;
  return (
    coordinators !== undefined &&
    coordinators.whenLost !== "noFailover" &&
    gates.countLostPlaces(coordinators.places) > coordinators.spare
  );
}

/** Stalls writes because their synchronous replica is gone, unless they already continue without it. */
function stallWrites(self: ReplicationContext, origin: DowntimeOriginId): void {
  const { spec, stalled, cut, syncTimeout } = self;
  if (!spec.stall || stalled[0] === 1 || cut[0] === 1 || self.reach[0] === Reach.CUT_OFF) return;
  stalled[0] = 1;
  haltForLostNodes(self, origin, IncidentEffectKind.STALL);
  syncTimeout.start(0, spec.stall);
}

/** Stalls writes when the network cuts off their replica. They resume when it is reached, or their server has stopped. */
function updateReach(self: ReplicationContext, network: MembershipMechanismContext): void {
  const before = self.reach[0];
  const now = findReach(self, network);
  if (now === before) return;
  if (before === Reach.CONNECTED && now === Reach.CUT_OFF) stallWrites(self, findOngoingDowntimeCause(network));
  else if (now === Reach.CONNECTED) onReplicaBack(self);
  else if (before === Reach.CUT_OFF && self.nodes.count[ACTIVE] === 0) endStall(self);
  self.reach[0] = now;
}

function findReach(self: ReplicationContext, { state: { parts, group } }: MembershipMechanismContext): number {
  if (!hasReplica(self)) return Reach.NONE;
  if (parts[0]! < 2) return Reach.CONNECTED;
  const { role } = self.nodes;
  for (let server = role.indexOf(ACTIVE); server >= 0; server = role.indexOf(ACTIVE, server + 1))
    for (let other = 0; other < role.length; other++) {
      const isReplica = self.bySite ? !isNodeInDomain(findSite(self, server), other) : role[other] === IDLE;
      if (isReplica && group[other] === group[server]) return Reach.CONNECTED;
    }
  return Reach.CUT_OFF;
}

/** Handles a replica's return, which has no effect while the link to it is cut. */
function onReplicaBack(self: ReplicationContext): void {
  if (self.cut[0] !== 1) endStall(self);
}

function endStall(self: ReplicationContext): void {
  if (self.stalled[0] === 0) return;
  self.syncTimeout.cancel(0);
  resumeWrites(self);
}

function resumeWrites(self: ReplicationContext): void {
  self.stalled[0] = 0;
  releaseServiceHalt(self);
}

/** Handles the loss of a site's last node, alone or with the site. The site no longer replicates the others' writes. */
function onSiteLost(self: ReplicationContext, node: NodeId): void {
  const { inPlace, firstRestart } = self.cluster.faults[self.nodes.fault[node]!]!;
  if (!inPlace && firstRestart < 0) loseUnsentWrites(self, node);
  if (isServedElsewhere(self, findSite(self, node))) stallWrites(self, getFaultOrigin(self, node));
  else endStall(self);
}

/** Records the loss of the writes that a site had not yet sent. Site recovery records its own data loss. */
function loseUnsentWrites(self: ReplicationContext, node: NodeId): void {
  const { spec, cluster, gates } = self;
  if (spec.lag && !cluster.config.recovery && !gates.isAttended(node))
    recordDataLoss(self, node, "takeover", getFaultOrigin(self, node));
}

const findSite = ({ sites }: ReplicationContext, node: NodeId): FailureDomainSpec =>
  sites.find((site) => isNodeInDomain(site, node))!;

/** Returns how many nodes work at a site. */
function countWorking({ nodes }: ReplicationContext, { first, end }: FailureDomainSpec): number {
  let working = 0;
  for (let node = first; node < end; node++) if (nodes.role[node]! < LOST) working++;
  return working;
}

/** Returns whether a node outside this site is serving, and so writing to it. */
function isServedElsewhere({ nodes }: ReplicationContext, site: FailureDomainSpec): boolean {
  return nodes.role.some((role, node) => role === ACTIVE && !isNodeInDomain(site, node));
}

/** Returns whether there is a replica at the other end of the link for writes to wait for. */
function hasReplica(self: ReplicationContext): boolean {
  const { nodes, bySite, sites } = self;
  if (nodes.count[ACTIVE] === 0) return false;
  if (!bySite) return nodes.count[IDLE]! > 0;
  return sites.every((site) => site.end === site.first || countWorking(self, site) > 0);
}

function attribute(
  { stalled, nodes }: ReplicationContext,
  origin: DowntimeOriginId,
  seconds: number,
  sums: Float64Array,
  from: number,
): true | undefined {
  if (stalled[0] === 0 || nodes.count[ACTIVE] === 0) return undefined;
  sums[from + STORAGE]! += seconds;
  sums[from + DOWNTIME_PHASES.length + origin]! += seconds;
  return true;
}
