import type { ClusterMechanismContext } from "../clusterMechanism.js";
import type { NodeId } from "../ids.js";
import {
  createPlatformPartitionState,
  IsolatedNodePauseState,
  NodeReachabilityFromClients,
} from "../membership/platformPartitions/partitionHandlingState.js";
import { countNodesOnSide } from "../membership/platformPartitions/staleWriters.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { PrimaryBelief } from "./returningPrimary.js";

/** The reward variable for a replaced primary that has returned and accepts writes: 1 plus its index, or 0 for none. */
export const RETURNED_WRITER_REWARD_NAME = "returnedWriter";

/**
 * The reward variables from which follows what a partition or a freeze loses. `writer`: the primary that serves.
 * `isolatedWriter`: a primary that is cut off from the clients' side and has not stopped. Each is 1 plus a node's index,
 * or 0 for none. `isolatedNodes`: the working nodes on the side of the isolated writer, counting itself.
 */
export const WRITER_REWARD_NAMES = ["writer", "isolatedWriter", "isolatedNodes", RETURNED_WRITER_REWARD_NAME] as const;

/** Returns the function that writes these rewards. They stay 0 unless the cluster has one primary, and standbys. */
export function bindWriterRewards(context: ClusterMechanismContext): (rewards: Float64Array, from: number) => void {
  const { cluster, nodes, view } = context;
  const { membership, hasSpares, config } = cluster;
  const mayReturn = config.experiment?.demotion !== undefined;
  if (!(membership || mayReturn) || !hasSpares || config.slots > 1)
    return (rewards, from) => void rewards.fill(0, from, from + WRITER_REWARD_NAMES.length);
  const bindTest = membership?.config.handling ? bindPlatformTest : bindGroupTest;
  const isIsolatedWriter = membership ? bindTest(context) : () => false;
  const group = membership ? view("node", "group") : new Int32Array(0);
  const belief = mayReturn ? view("node", "primaryBelief") : new Int32Array(0);
  return (rewards, from) => {
    rewards[from] = 1 + nodes.role.indexOf(NodeRole.ACTIVE);
    let node = cluster.nodes - 1;
    while (node >= 0 && !isIsolatedWriter(node)) node--;
    rewards[from + 1] = 1 + node;
    rewards[from + 2] = node < 0 ? 0 : countNodesOnSide(group, nodes.role, node);
    rewards[from + 3] = 1 + belief.indexOf(PrimaryBelief.RETURNED);
  };
}

/** A primary that stops by itself is taken to write until the platform decides to replace it. */
function bindPlatformTest({ view, nodes: { role } }: ClusterMechanismContext): (node: NodeId) => boolean {
  const { reach, stale, interruption } = createPlatformPartitionState(view);
  const { UNDETECTED, DETECTED } = IsolatedNodePauseState;
  return (node) =>
    reach[node] === NodeReachabilityFromClients.CUT_OFF &&
    (stale[node] === 1 ||
      role[node] === NodeRole.ACTIVE ||
      interruption[node] === UNDETECTED ||
      interruption[node] === DETECTED);
}

function bindGroupTest({ view, nodes: { role } }: ClusterMechanismContext): (node: NodeId) => boolean {
  const group = view("node", "group");
  const parts = view("writers", "parts");
  return (node) =>
    role[node] === NodeRole.ACTIVE && parts[0]! > 1 && group.indexOf(group[node]!) === group.lastIndexOf(group[node]!);
}
