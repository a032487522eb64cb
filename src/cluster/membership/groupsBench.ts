import type { Activity } from "../../kernel/assembly/part.js";
import type { ClusterBench } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import type { Isolation } from "./isolation/isolationState.js";
import type { Membership } from "./membership.js";
import { MembershipWorld } from "./membershipWorld.js";
import type { Rosters } from "./rosters.js";

/** Binding context for the mechanisms of a partitionable cluster. It adds the actual and the perceived connectivity. */
export interface GroupsBench extends ClusterBench {
  readonly membership: Membership;
  readonly state: MembershipWorld;
}

/** Binding context of the group mechanism, in which each group of connected nodes decides for itself. */
export interface Groups extends GroupsBench {
  readonly regroup: Activity;
  readonly stop: Activity;
  readonly rosters: Rosters;
  /** Null unless a platform handles the network faults. */
  readonly isolation: Isolation | null;
}

/** Extends a cluster context with the membership and its state. Each mechanism writes only the state that it owns. */
export function withGroups(bench: ClusterBench): GroupsBench {
  const membership = bench.cluster.membership!;
  return { membership, state: new MembershipWorld(membership, bench.layout, bench.cells), ...bench };
}

/** Returns whether quorum is enforced. If not, a slot can only be waiting for a node. */
export function needsQuorum({ membership }: GroupsBench): boolean {
  const { policy, whenLost } = membership.plan.quorum;
  return policy !== "none" && whenLost !== "ignore";
}

/**
 * Returns whether a node may serve. This follows actual quorum if writes need a majority, and otherwise its group's
 * perceived quorum.
 */
export function mayServe(own: Groups, node: NodeId): boolean {
  const { able, may } = own.state;
  return (own.membership.plan.quorum.commits ? able[node] : may[node]) === 1;
}
