import { range } from "../../kernel/collections.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import { IncidentEffectKind } from "../disruption/incidentEffectKind.js";
import type { DowntimeOriginId, NodeId } from "../ids.js";
import { DOWNTIME_PHASES, NodeRole } from "../nodeRolesAndEventKinds.js";
import { addServiceHaltCondition, releaseServiceHalt } from "../service/workSlotStates.js";
import { createMembershipContext } from "./membershipContext.js";
import { findOngoingDowntimeCause } from "./ongoingDowntimeCause.js";
import { isPartitionDetected, NodeReachabilityFromClients } from "./platformPartitions/partitionHandlingState.js";

const { IDLE, LOST } = NodeRole;
const DETECTION = DOWNTIME_PHASES.indexOf("detection");

/**
 * Stalls all writes while they wait for a member that has failed or is cut off, until the cluster has detected that and
 * evicts it. A member that leaves gracefully announces it, and stalls nothing.
 */
export const evictionStallMechanism: ClusterMechanism = {
  name: "evictionStall",
  build({ config, nodes: nodeCount, membership }) {
    const { evictionStall: spec, experiment } = config;
    if (!spec) return undefined;
    // An experiment shows the worst case, in which the standby that it hits is a synchronous one.
    const { synchronousStandbys = nodeCount } = experiment ? {} : spec;
    const isDrawn = synchronousStandbys < nodeCount - config.slots;
    /** By the number of other standbys: the chance that the lost one was synchronous, and that it was not. */
    const odds = range(nodeCount, 1).map((all) => [synchronousStandbys / all, 1 - synchronousStandbys / all]);
    return {
      fields: { node: { isAwaited: "value" }, whole: { isStalled: "label" } },
      choices: { ...(isDrawn && { wasSynchronous: { of: "node" } }) },
      bind(context) {
        const { nodes, view } = context;
        const isStalled = view("whole", "isStalled");
        const self: EvictionStallContext = {
          ...context,
          isAwaited: view("node", "isAwaited"),
          findUndetectedCut: membership?.config.handling ? bindCutSearch(context) : () => -1,
        };
        const draw = isDrawn ? context.choice("wasSynchronous") : undefined;
        return {
          onSignal: {
            nodeDownUndetected(node) {
              if (!holdsBackWrites(self, node)) return;
              const others = nodes.count[IDLE]!;
              if (!draw || others < synchronousStandbys || draw(node, odds[others]!) === 0) self.isAwaited[node] = 1;
            },
            settled(cause) {
              if (isStalled[0] === 0 && nodes.count[LOST] === 0 && self.findUndetectedCut() < 0) return;
              const origin = getStallOrigin(self, reviewAwaitedNodes(self));
              if (origin >= 0 === (isStalled[0] === 1)) return;
              isStalled[0] = 1 - isStalled[0]!;
              if (origin < 0) releaseServiceHalt(context);
              else addServiceHaltCondition(context, cause >= 0 ? cause : origin, IncidentEffectKind.STALL);
            },
          },
          onGate: {
            attribute(seconds, sums, from) {
              if (isStalled[0] === 0) return undefined;
              sums[from + DETECTION]! += seconds;
              sums[from + DOWNTIME_PHASES.length + getStallOrigin(self, self.isAwaited.indexOf(1))]! += seconds;
              return true;
            },
          },
        };
      },
    };
  },
};

interface EvictionStallContext extends ClusterMechanismContext {
  /** Per node: 1 while it has failed undetected, and writes wait for it. */
  readonly isAwaited: Int32Array;
  /** Returns the origin of a network fault that has cut off a member undetected, or −1 if there is none. */
  readonly findUndetectedCut: () => DowntimeOriginId;
}

/** A node that serves alone takes its service down anyway, so only its standbys can stall it. */
const canStallOthers = ({ cluster, nodes }: ClusterMechanismContext, node: NodeId): boolean =>
  cluster.config.hosting === "shared" || nodes.slotOf[node]! < 0;

function holdsBackWrites(self: EvictionStallContext, node: NodeId): boolean {
  const { cluster, nodes, gates } = self;
  const { isGraceful, detection } = cluster.faults[nodes.fault[node]!]!;
  return !isGraceful && detection.kind !== "immediate" && !gates.isAttended(node) && canStallOthers(self, node);
}

function bindCutSearch(base: ClusterMechanismContext): () => DowntimeOriginId {
  const context = createMembershipContext(base);
  const partition = context.state.isolation!;
  const { reach, knownReach } = partition;
  const { REACHABLE } = NodeReachabilityFromClients;
  return () => {
    if (isPartitionDetected(partition)) return -1;
    for (let node = 0; node < reach.length; node++) {
      const isMember = knownReach[node] === REACHABLE && base.nodes.role[node]! < LOST;
      if (isMember && reach[node] !== REACHABLE && canStallOthers(base, node)) return findOngoingDowntimeCause(context);
    }
    return -1;
  };
}

/** Stops waiting for nodes that were detected or are back. Returns the first node that is still awaited, or −1. */
function reviewAwaitedNodes({ nodes: { role }, isAwaited }: EvictionStallContext): NodeId {
  let first = -1;
  // With hundreds of nodes, `indexOf` is several times as fast as a loop.
  for (let node = isAwaited.indexOf(1); node >= 0; node = isAwaited.indexOf(1, node + 1)) {
    if (role[node] !== LOST) isAwaited[node] = 0;
    else if (first < 0) first = node;
  }
  return first;
}

/** Returns the origin of what writes wait for: an awaited node or, if that is −1, a cut. It is −1 if they wait for nothing. */
const getStallOrigin = (
  { cluster, nodes, findUndetectedCut }: EvictionStallContext,
  awaited: NodeId,
): DowntimeOriginId => (awaited >= 0 ? cluster.faultOrigin[nodes.fault[awaited]!]! : findUndetectedCut());
