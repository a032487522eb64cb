import type { ActivityHandle, WeightedBranchChooser } from "../../kernel/assembly/modelMechanism.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import type { NodeId, WorkSlotId } from "../ids.js";
import { assignWorkSlotToNode, setNodeRole, unassignWorkSlotFromNode } from "../node/nodeStates.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";

const { IDLE, TAKING_OVER, MANUAL } = NodeRole;

interface Takeover extends ClusterMechanismContext {
  readonly takeover: ActivityHandle;
  readonly manual: ActivityHandle;
  readonly coverage: WeightedBranchChooser;
  /** The probabilities of success and of failure. */
  readonly coverageWeights: readonly number[];
}

/**
 * Models how a node takes over a slot. A takeover from a failed server succeeds with the coverage probability,
 * whichever node tries. Otherwise an operator finishes it, or a server recovers first and takes the slot. That always
 * succeeds, since nothing has to be taken from another node.
 */
export const takeoverMechanism: ClusterMechanism = {
  name: "takeover",
  build: (cluster) => ({
    activities: {
      takeover: { of: "node", reaction: true },
      /** An operator finishes a takeover. */
      manual: { of: "node" },
    },
    /** Whether the takeover succeeds: 0 yes, 1 no. */
    choices: { coverage: { of: "node", mayFail: true } },
    bind(context) {
      const { config } = cluster;
      const self: Takeover = {
        takeover: context.activity("takeover"),
        manual: context.activity("manual"),
        coverage: context.choice("coverage"),
        coverageWeights: [config.takeover.coverage, 1 - config.takeover.coverage],
        ...context,
      };
      // A platform does not recover automatically from some faults. The manual distribution then applies from the
      // start.
      const isManual = (distribution: Distribution) => distribution === config.takeover.manual;
      /** Starts a takeover, and returns whether it waits for an operator. */
      const begin = (node: NodeId, slot: WorkSlotId, distribution: Distribution, isFailover: boolean): boolean => {
        const isRefused = isFailover && !isManual(distribution) && !context.gates.admitFailover(node);
        // A refused takeover is suspended until it is admitted.
        if (!isManual(distribution))
          self.takeover.start(node, context.gates.addRedirect(slot, node, distribution), isRefused ? 0 : 1);
        if (!isManual(distribution) && !isRefused) return false;
        self.manual.start(node, config.takeover.manual);
        return true;
      };
      const takeOver = (node: NodeId, distribution: Distribution, isFailover: boolean) =>
        setNodeRole(
          self.nodes,
          node,
          begin(node, self.nodes.slotOf[node]!, distribution, isFailover) ? MANUAL : TAKING_OVER,
        );
      return {
        onComplete: {
          takeover: (node) => takeoverEnded(self, node),
          manual(node) {
            self.takeover.cancel(node);
            context.signals.takeoverSucceeded(node);
          },
        },
        onSignal: {
          takeoverStarted: (node, distribution) => takeOver(node, distribution, self.nodes.role[node] === IDLE),
          claimStarted: (node, distribution, slot) => void begin(node, slot, distribution, true),
          failoverAdmitted(node) {
            self.manual.cancel(node);
            self.takeover.scale(node, 1);
            if (self.nodes.role[node] === MANUAL) setNodeRole(self.nodes, node, TAKING_OVER);
          },
          resumeStarted(node) {
            if (cluster.tracksServerReturn) self.work.sure[node] = 1;
            takeOver(node, config.takeover.law, false);
          },
          ...(!config.takeover.waitsForPerson && { spareReturned: (node) => rescueTakeover(self, node) }),
          nodeStopped: (node) => interruptTakeover(self, node),
          takeoverCanceled: (node) => cancelTakeover(self, node),
        },
      };
    },
  }),
};

function takeoverEnded(self: Takeover, node: NodeId): void {
  const { cluster, nodes, work, signals, gates, coverage, coverageWeights, manual } = self;
  if (gates.isAttended(node) || cannotFail(self, node) || coverage(node, coverageWeights) === 0) {
    signals.takeoverSucceeded(node);
    work.sure[node] = 0;
    return;
  }
  work.sure[node] = 0;
  if (nodes.role[node] === TAKING_OVER) setNodeRole(nodes, node, MANUAL);
  manual.start(node, cluster.config.takeover.manual);
}

/**
 * Returns whether a takeover is certain to succeed, because nothing is taken from a failed server. Without spares, each
 * node resumes its own slot.
 */
const cannotFail = ({ cluster, work }: Takeover, node: NodeId): boolean =>
  !cluster.config.takeover.waitsForPerson && (!cluster.hasSpares || work.sure[node] === 1);

/**
 * Lets a recovered node take a slot that is waiting for an operator. If there is none, all takeovers in progress become
 * certain to succeed.
 */
function rescueTakeover({ cluster, nodes, work, signals }: Takeover, node: NodeId): void {
  if (!cluster.tracksServerReturn) return;
  const holder = nodes.slotsByRole[MANUAL]! > 0 ? firstByOrigin(nodes, work) : -1;
  if (holder < 0) {
    const { role } = nodes;
    for (let other = 0, left = nodes.count[TAKING_OVER]!; left > 0; other++) {
      if (role[other] !== TAKING_OVER) continue;
      left--;
      work.sure[other] = 1;
    }
    return;
  }
  const slot = nodes.slotOf[holder]!;
  signals.takeoverCanceled(holder);
  unassignWorkSlotFromNode(nodes, holder);
  setNodeRole(nodes, holder, IDLE);
  assignWorkSlotToNode(nodes, node, slot);
  signals.takeoverRescued(holder, node);
  signals.resumeStarted(node);
}

/** Picks one of the nodes in a manual takeover by the origin of its slot's loss, rather than by node index. */
function firstByOrigin({ role, slotOf, count }: Takeover["nodes"], { origin }: Takeover["work"]): NodeId {
  let first = -1;
  for (let node = 0, left = count[MANUAL]!; left > 0; node++) {
    if (role[node] !== MANUAL) continue;
    left--;
    if (first < 0 || origin[slotOf[node]!]! < origin[slotOf[first]!]!) first = node;
  }
  return first;
}

function cancelTakeover({ takeover, manual, work }: Takeover, node: NodeId): void {
  work.sure[node] = 0;
  takeover.cancel(node);
  manual.cancel(node);
}

/** Handles a node that fails during a takeover. If it keeps the slot, the takeover restarts when it recovers. */
function interruptTakeover(self: Takeover, node: NodeId): void {
  const role = self.nodes.role[node]!;
  if (role !== TAKING_OVER && role !== MANUAL) return;
  cancelTakeover(self, node);
  if (mayKeepSlot(self, node)) self.work.unfinished[node] = 1;
}

/**
 * Returns whether a node may recover with its slot: after a repair or restart in place, or if an injected fault is
 * cleared before it is detected.
 */
function mayKeepSlot({ cluster, nodes }: Takeover, node: NodeId): boolean {
  const { inPlace, lifts, firstRestart } = cluster.faults[nodes.fault[node]!]!;
  return inPlace || lifts || firstRestart >= 0;
}
