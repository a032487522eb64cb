import { immediate } from "../../kernel/distributions/immediate.js";
import type { FencingSpec } from "../fencing/fencingSpec.js";
import type { NetworkSpec } from "../network/networkSpec.js";
import type { PartitionKind } from "../network/partitions.js";
import type { QuorumSpec } from "../quorum/quorumSpec.js";
import type { ClusterSpec } from "../spec.js";
import type { PartitionHandling } from "./isolation/partitionHandling.js";

/** How the nodes of a cluster detect connectivity, which of them may keep serving, and how they fence the others. */
export interface MembershipPlan {
  readonly network: NetworkSpec;
  readonly quorum: QuorumSpec;
  readonly fencing: FencingSpec | undefined;
  /** How the platform handles network faults; absent if the cluster has no platform. */
  readonly handling?: PartitionHandling | undefined;
  /** Partitions that occur only when injected, as by an experiment. They are indexed before the network's own. */
  readonly struck?: readonly PartitionKind[] | undefined;
  /**
   * True if heartbeats are simulated individually, as in an experiment. They alone then determine which nodes are
   * suspected.
   */
  readonly beats?: boolean | undefined;
}

const atOnce = immediate();

/** Returns a network with all nodes in one rack, on one ring that never fails. */
export const oneRack = (nodes: number): NetworkSpec => ({
  racks: [{ name: "rack", nodes }],
  rings: 1,
  links: [],
  detection: atOnce,
  resync: atOnce,
});

/** The quorum spec that requires no quorum. It applies when a scenario has a network or fencing but no `quorum:`. */
export const NO_QUORUM: QuorumSpec = { policy: "none", commits: false, whenLost: "ignore", stop: atOnce };

/**
 * Returns the membership plan of a cluster spec, or undefined if the spec has no network, quorum or fencing and
 * failover is centralized.
 */
export function membershipPlan(spec: ClusterSpec): MembershipPlan | undefined {
  const { nodes, network, quorum = spec.platformQuorum, fencing, partitionHandling: handling } = spec;
  if (!network && !quorum && !fencing) return undefined;
  return withHandling({ network: network ?? oneRack(nodes), quorum: quorum ?? NO_QUORUM, fencing }, handling);
}

/** Returns the plan with a platform's quorum and its handling of network faults, if there is any. */
export function withHandling(plan: MembershipPlan, handling: PartitionHandling | undefined): MembershipPlan {
  if (!handling) return plan;
  const { network, quorum = plan.quorum } = handling;
  return { ...plan, network, quorum, handling };
}

/**
 * Returns the membership plan of a replicated state machine, in which every write needs quorum: a majority, unless the
 * spec says otherwise.
 */
export function consensusPlan(spec: ClusterSpec): MembershipPlan {
  const quorum: QuorumSpec = { policy: "majority", commits: true, whenLost: "stop", stop: atOnce };
  const plan = {
    network: spec.network ?? oneRack(spec.nodes),
    quorum: { ...quorum, ...spec.quorum, commits: true },
    fencing: undefined,
  };
  return withHandling(plan, spec.partitionHandling);
}
