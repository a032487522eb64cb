import type { FaultId, OriginId } from "../ids.js";
import { isDrawn, type PartitionKind } from "../network/partitions.js";
import { type Topology, unfoldNetwork } from "../network/topology.js";
import type { Fault } from "../node/fault.js";
import { type VotequorumRules, votequorumRules } from "../quorum/corosync/votequorumRules.js";
import { goesByNames } from "../quorum/corosync/votequorumWorld.js";
import { majority } from "../quorum/majority.js";
import type { QuorumSpec } from "../quorum/quorumSpec.js";
import type { MembershipPlan } from "./membershipPlan.js";

/** A membership plan in indexed form, with scratch buffers for evaluating it. */
export interface Membership {
  readonly plan: MembershipPlan;
  readonly topology: Topology;
  /** The votes of each node, the total including the witness, and the votes needed for quorum. */
  readonly votes: Int32Array;
  readonly total: number;
  readonly need: number;
  /**
   * The most votes that any node has, and how many node votes can be lost while the rest keep quorum without the
   * witness.
   */
  readonly mostVotes: number;
  readonly spareVotes: number;
  /** Corosync's votequorum rules, or null under another policy. */
  readonly votequorum: VotequorumRules | null;
  /** Index of the fault of a node that was fenced. */
  readonly fenced: FaultId;
  /** Per fault: whether the node's fence device goes down with it. */
  readonly sharesPower: readonly boolean[];
  /** Downtime origins of each link or switch, of ports, and of the witness. */
  readonly wireOrigin: Int32Array;
  readonly portOrigin: OriginId;
  readonly witnessOrigin: OriginId;
  /** The possible partitions, with the injected ones first. */
  readonly partitions: readonly PartitionKind[];
  /** Number of partitions that only an experiment injects. */
  readonly struck: number;
  readonly partitionOrigin: OriginId;
  readonly suspicionOrigin: OriginId;
  /** Scratch buffers, valid only during one evaluation. */
  readonly room: {
    readonly fabric: Int32Array;
    readonly there: Int32Array;
    readonly sum: Int32Array;
    readonly want: Set<number>;
    readonly before: Int32Array;
    readonly turned: Int32Array;
    /** The indexes of all nodes. */
    readonly everyone: Int32Array;
  };
}

/** Compiles a membership plan into its indexed form. */
export function unfoldMembership(
  plan: MembershipPlan,
  faults: readonly Fault[],
  fenced: FaultId,
  originOf: (name: string) => OriginId,
): Membership {
  const topology = unfoldNetwork(plan.network);
  const { network, quorum, fencing, struck = [] } = plan;
  const votes = Int32Array.from(quorum.votes ?? new Array<number>(topology.nodes).fill(1));
  const total = votes.reduce((sum, v) => sum + v, quorum.witness?.votes ?? 0);
  const need = majority(total);
  return {
    plan,
    topology,
    votes,
    total,
    need,
    mostVotes: Math.max(...votes),
    spareVotes: total - (quorum.witness?.votes ?? 0) - need,
    votequorum: rulesOf(quorum, votes),
    fenced,
    sharesPower: faults.map(({ name }) => fencing?.failsWith.includes(name) ?? false),
    wireOrigin: Int32Array.from(topology.wires, ({ kind }) => originOf(kind)),
    portOrigin: topology.ports ? originOf("nic") : -1,
    witnessOrigin: quorum.witness ? originOf("witness") : -1,
    partitions: [...struck, ...(network.partitions ?? []).map(({ kind }) => kind)],
    struck: struck.length,
    partitionOrigin: originOf("partition"),
    suspicionOrigin: originOf("falseSuspicion"),
    room: {
      fabric: new Int32Array(topology.rings * topology.racks),
      there: new Int32Array(topology.nodes),
      sum: new Int32Array(topology.nodes),
      want: new Set(),
      before: new Int32Array(topology.nodes),
      turned: new Int32Array(topology.nodes),
      everyone: Int32Array.from({ length: topology.nodes }, (_, node) => node),
    },
  };
}

function rulesOf({ policy, votequorum, witness }: QuorumSpec, votes: Int32Array): VotequorumRules | null {
  if (policy !== "votequorum") return null;
  const device = votequorum?.device && witness && { ...votequorum.device, votes: witness.votes };
  return votequorumRules({ ...votequorum, votes: [...votes], device });
}

/**
 * Returns a key per node, made of its rack and votes. Only nodes with equal keys are interchangeable. All keys differ
 * if nodes remember each other by identity, as Corosync may, or if several groups of identical nodes can act, because
 * those act in index order.
 */
export function standings(membership: Membership): string[] {
  const { topology, votes, votequorum } = membership;
  const own = (votequorum && goesByNames(votequorum)) || likeNodesMayCompete(membership);
  return Array.from(topology.rackOf, (rack, node) => `${rack} ${votes[node]}${own ? ` ${node}` : ""}`);
}

function likeNodesMayCompete({ plan, partitions }: Membership): boolean {
  const { policy, whenLost } = plan.quorum;
  const anyMayAct = policy === "none" || whenLost === "ignore";
  return anyMayAct && (partitions.some(isDrawn) || plan.network.suspicion !== undefined);
}
