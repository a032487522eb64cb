import type { ClusterMechanism } from "../clusterMechanism.js";
import type { NodeId } from "../ids.js";
import { NodeReachabilityFromClients } from "../membership/platformPartitions/partitionHandlingState.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { createFaultInjectionView, type FaultInjectionView, hasFaultOfKind } from "./faultInjectionContext.js";

const { IDLE, ACTIVE } = NodeRole;

/** What the primary knows of a node: it is a replica that answers, one that has gone silent, or none. */
const CONNECTED = 0;
const SILENT = 1;
const GONE = 2;

/**
 * Lets a primary that only counts its replicas, and does not wait for them, go on counting one that has gone silent
 * until it lags too much. A process that exits closes its connection, and is missed at once.
 */
export const silentReplicasMechanism: ClusterMechanism = {
  name: "silentReplicas",
  build({ config: { experiment, requiredNodes }, nodes: nodeCount, membership }) {
    const lagLimit = experiment?.replicaLagLimit;
    if (!experiment || !lagLimit || !requiredNodes) return undefined;
    return {
      fields: { node: { replicaLink: "value" } },
      activities: { replicaLags: { of: "node", reaction: true } },
      bind(context) {
        const { nodes, view } = context;
        const faults = createFaultInjectionView(context, experiment);
        const link = view("node", "replicaLink");
        const reach = membership?.config.handling ? view("node", "reach") : new Int32Array(nodeCount);
        const lags = context.activity("replicaLags");
        const findLink = (node: NodeId): number => {
          const isStandby = nodes.role[node] === IDLE;
          if (isStandby && reach[node] === NodeReachabilityFromClients.REACHABLE) return CONNECTED;
          const isSilent = isStandby || leavesConnectionOpen(faults, node);
          return link[node] !== GONE && isSilent && nodes.count[ACTIVE]! > 0 ? SILENT : GONE;
        };
        return {
          onSignal: {
            settled() {
              for (let node = 0; node < nodeCount; node++) {
                const now = findLink(node);
                if (now === link[node]) continue;
                link[node] = now;
                if (now === SILENT) lags.start(node, lagLimit);
                else lags.cancel(node);
              }
            },
          },
          onComplete: {
            replicaLags(node) {
              link[node] = GONE;
            },
          },
          onGate: { isSilentReplicaCounted: (node) => link[node] === SILENT },
        };
      },
    };
  },
};

const leavesConnectionOpen = (faults: FaultInjectionView, node: NodeId): boolean =>
  hasFaultOfKind(faults, node, "freeze") ||
  hasFaultOfKind(faults, node, "shutdown") ||
  hasFaultOfKind(faults, node, "zoneDown");
