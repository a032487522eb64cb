import { immediate } from "../../kernel/distributions/immediate.js";
import type { ClusterSpec } from "../clusterSpec.js";
import type { FencingSpec } from "../fencing/fencingSpec.js";
import type { NetworkSpec, PartitionCut } from "../network/networkSpec.js";
import type { QuorumSpec } from "../quorum/quorumSpec.js";
import type { PlatformPartitionBehavior } from "./platformPartitions/partitionBehavior.js";

/** How the nodes of a cluster detect connectivity, which of them may keep serving, and how they fence the others. */
export interface MembershipConfig {
  readonly network: NetworkSpec;
  readonly quorum: QuorumSpec;
  readonly fencing: FencingSpec | undefined;
  /** How the platform handles network faults; absent if the cluster has no platform. */
  readonly handling?: PlatformPartitionBehavior | undefined;
  /** Partitions that occur only when injected, as by an experiment. They are indexed before the network's own. */
  readonly injected?: readonly PartitionCut[] | undefined;
  /**
   * True if heartbeats are simulated individually, as in an experiment. They alone then determine which nodes are
   * suspected.
   */
  readonly simulatesHeartbeats?: boolean | undefined;
}

const noDelay = immediate();

/** Returns a network with all nodes in one rack, on one ring that never fails. */
export const createSingleRackNetwork = (nodes: number): NetworkSpec => ({
  racks: [{ name: "rack", nodes }],
  rings: 1,
  links: [],
  detection: noDelay,
  resync: noDelay,
});

/** The quorum spec that requires no quorum. It applies when a scenario has a network or fencing but no `quorum:`. */
export const NO_QUORUM_SPEC: QuorumSpec = { policy: "none", commits: false, whenLost: "ignore", stop: noDelay };

/**
 * Returns the membership config of a cluster spec, or undefined if the spec has no network, quorum or fencing and
 * failover is centralized.
 */
export function buildMembershipConfig(spec: ClusterSpec): MembershipConfig | undefined {
  const { nodes, network, platformQuorum: quorum = spec.quorum, fencing, partitionHandling: handling } = spec;
  if (!network && !quorum && !fencing) return undefined;
  // A fence device, if there is one, decides when another node may write.
  const commits = spec.quorum?.commits === true || (spec.writesNeedQuorum === true && !fencing);
  return withPlatformPartitionBehavior(
    { network: network ?? createSingleRackNetwork(nodes), quorum: { ...(quorum ?? NO_QUORUM_SPEC), commits }, fencing },
    handling,
  );
}

/** Returns the config with a platform's quorum and its handling of network faults, if there is any. */
export function withPlatformPartitionBehavior(
  config: MembershipConfig,
  handling: PlatformPartitionBehavior | undefined,
): MembershipConfig {
  if (!handling) return config;
  const { network, quorum = config.quorum } = handling;
  return { ...config, network, quorum: { ...quorum, commits: config.quorum.commits }, handling };
}

/**
 * Returns the membership config of a replicated state machine. Unless the spec says otherwise, every write needs quorum,
 * which is a majority.
 */
export function buildConsensusMembershipConfig(spec: ClusterSpec): MembershipConfig {
  const quorum: QuorumSpec = { policy: "majority", commits: true, whenLost: "stop", stop: noDelay };
  const config = {
    network: spec.network ?? createSingleRackNetwork(spec.nodes),
    quorum: { ...quorum, ...(spec.platformQuorum ?? spec.quorum), commits: spec.writesNeedQuorum ?? true },
    fencing: undefined,
  };
  return withPlatformPartitionBehavior(config, spec.partitionHandling);
}
