import type { ActivityHandle } from "../../kernel/assembly/modelMechanism.js";
import type { RebuildConfig } from "../clusterConfig.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import type { NodeFaultId, NodeId } from "../ids.js";
import { setNodeRole } from "../node/nodeStates.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { recordDataLoss, startServingWorkSlot } from "../service/workSlotStates.js";

const { DECLARING, PROVISIONING, RESTARTING, RESTORING } = NodeRole;

interface Rebuild extends ClusterMechanismContext {
  readonly spec: RebuildConfig;
  readonly provision: ActivityHandle;
  readonly restore: ActivityHandle;
  /** The faults that failure domains cause on their nodes, from `first` up to but excluding `end`. */
  readonly domainFaults: { readonly first: NodeFaultId; readonly end: NodeFaultId };
  /** Per node: 1 if its rebuild waits for a place or a copy. Absent without failure domains. */
  readonly stalled: Int32Array | undefined;
}

/**
 * Rebuilds a permanently lost server: an operator decides, a new machine is provisioned, and the latest backup is
 * restored onto it. The last two steps need a place and a copy that are up. A step that loses either starts again once
 * both are back.
 */
export const rebuildFromBackupMechanism: ClusterMechanism = {
  name: "rebuild",
  build({ config: { rebuild: spec, sites }, findFirstFault }) {
    if (!spec) return undefined;
    const first = sites ? findFirstFault("domains") : 0;
    const domainFaults = { first, end: first + (sites?.filter(({ fails }) => fails).length ?? 0) };
    return {
      ...(sites && { fields: { node: { stalled: "value" } } }),
      activities: { declare: { of: "node" }, provision: { of: "node" }, restore: { of: "node" } },
      bind(context) {
        const { cluster, nodes, signals, gates } = context;
        const declare = context.activity("declare");
        const self: Rebuild = {
          spec,
          domainFaults,
          provision: context.activity("provision"),
          restore: context.activity("restore"),
          stalled: sites && context.view("node", "stalled"),
          ...context,
        };
        return {
          onGate: { needsRebuild: (node) => needsRebuild(self, node) },
          onSignal: {
            rebuildRequested(node) {
              // The data loss of a destroyed node was already counted with its failure domain.
              if (!gates.isDestroyed(node))
                recordDataLoss(context, node, "storage", cluster.faultOrigin[nodes.fault[node]!]!);
              setNodeRole(nodes, node, DECLARING);
              declare.start(node, spec.declare);
            },
            ...(sites && {
              domainStateChanged: () => reviewSteps(self),
              repairRequested: (node: NodeId) => abandonRestart(self, node),
              repairSuspended: (node: NodeId) => abandonRestart(self, node),
            }),
          },
          onComplete: {
            declare(node) {
              setNodeRole(nodes, node, PROVISIONING);
              if (hasPlaceAndCopy(self)) startStep(self, node);
              else self.stalled![node] = 1;
            },
            provision(node) {
              setNodeRole(nodes, node, RESTORING);
              startStep(self, node);
            },
            /** The new machine serves, and all its components are new. */
            restore(node) {
              nodes.fault[node] = -1;
              startServingWorkSlot(context, node);
              signals.nodeRenewed(node);
            },
          },
        };
      },
    };
  },
};

/** A server that is only cut off with its failure domain restarts when that returns, unless it can be rebuilt outside. */
function needsRebuild(self: Rebuild, node: NodeId): boolean {
  const { nodes, gates } = self;
  if (nodes.slotOf[node]! < 0) return false;
  if (gates.isInFailedDomain(node)) return gates.isDestroyed(node) || hasPlaceAndCopy(self);
  return !hasFailedWithDomain(self, node);
}

/** Rebuilds a server whose failure domain has gone down during its restart, as if it had failed with that domain. */
function abandonRestart(self: Rebuild, node: NodeId): void {
  const { cluster, nodes, gates, signals, domainFaults } = self;
  if (nodes.role[node] !== RESTARTING || !gates.isInFailedDomain(node) || !needsRebuild(self, node)) return;
  const failing = cluster.config.sites!.flatMap(({ fails, first, end }, domain) =>
    fails ? [end > first && gates.isDomainDown(domain)] : [],
  );
  // An experiment can take down a domain that never fails by itself.
  if (failing.includes(true)) nodes.fault[node] = domainFaults.first + failing.indexOf(true);
  signals.rebuildRequested(node);
}

const hasFailedWithDomain = ({ nodes, domainFaults }: Rebuild, node: NodeId): boolean =>
  nodes.fault[node]! >= domainFaults.first && nodes.fault[node]! < domainFaults.end;

const hasPlaceAndCopy = (self: Rebuild): boolean =>
  isAnyUp(self, self.spec.places.servers) && isAnyUp(self, self.spec.places.copies);

function isAnyUp({ gates }: Rebuild, domains: readonly number[]): boolean {
  for (let i = 0; i < domains.length; i++) if (domains[i]! < 0 || !gates.isDomainDown(domains[i]!)) return true;
  return false;
}

/** Starts the provisioning or the restore, whichever the role of the node calls for. */
function startStep(self: Rebuild, node: NodeId): void {
  const { spec, nodes, gates, provision, restore } = self;
  if (nodes.role[node] === PROVISIONING) return provision.start(node, spec.provision);
  const isAfterDisaster = gates.isInFailedDomain(node) || hasFailedWithDomain(self, node);
  restore.start(node, (isAfterDisaster && spec.restoreAfterDisaster) || spec.restore);
}

/** Stops the steps that have lost their place or their copy, and starts those again that have both back. */
function reviewSteps(self: Rebuild): void {
  const { nodes, provision, restore } = self;
  const stalled = self.stalled!;
  const mustWait = hasPlaceAndCopy(self) ? 0 : 1;
  for (let node: NodeId = 0; node < stalled.length; node++) {
    const role = nodes.role[node];
    if ((role !== PROVISIONING && role !== RESTORING) || stalled[node] === mustWait) continue;
    stalled[node] = mustWait;
    if (mustWait === 0) startStep(self, node);
    else (role === PROVISIONING ? provision : restore).cancel(node);
  }
}
