import type { CompiledMembership } from "../compiledMembership.js";

/** Input to a vote count: the groups of the working nodes, and which nodes reach the witness. */
export interface QuorumVoteCountInput {
  /** Per node: the lowest node of its group, or −1 if it has none. */
  readonly group: Int32Array;
  /** Returns whether the witness is up and this node reaches it. */
  readonly reachesWitness: (node: number) => boolean;
}

/** Counts votes, and sets `quorate[node]` to 1 if the node's group has quorum and to 0 otherwise. */
export function markQuorateNodes(
  membership: CompiledMembership,
  voteInput: QuorumVoteCountInput,
  quorate: Int32Array,
): void {
  const { votes, scratch, config } = membership;
  const { group } = voteInput;
  scratch.sum.fill(0);
  for (let node = 0; node < group.length; node++) if (group[node]! >= 0) scratch.sum[group[node]!]! += votes[node]!;
  const { witness } = config.quorum;
  const grantee = witness ? findGroupWithWitnessVote(membership, voteInput) : -1;
  if (witness && grantee >= 0) scratch.sum[grantee]! += witness.votes;
  for (let node = 0; node < group.length; node++) {
    const lowest = group[node]!;
    if (lowest === node) quorate[node] = hasQuorum(membership, voteInput, lowest) ? 1 : 0;
    else quorate[node] = lowest < 0 ? 0 : quorate[lowest]!;
  }
}

/** Returns whether a group has more than half of all votes, or exactly half and the tie-breaker. */
function hasQuorum(membership: CompiledMembership, { group }: QuorumVoteCountInput, lowest: number): boolean {
  const { config, scratch, quorumVotes, total, topology } = membership;
  const { policy, whenLost, tieBreaker } = config.quorum;
  if (policy === "none" || whenLost === "ignore") return true;
  const sum = scratch.sum[lowest]!;
  if (sum >= quorumVotes) return true;
  if (tieBreaker === undefined || 2 * sum !== total) return false;
  let inRack = 0;
  for (let node = 0; node < group.length; node++) {
    if (group[node] === lowest && topology.rackOf[node] === tieBreaker) inRack++;
  }
  return 2 * inRack > config.network.racks[tieBreaker]!.nodes;
}

/** Returns the group that gets the witness's votes, or −1 if no group reaches the witness. */
export function findGroupWithWitnessVote(membership: CompiledMembership, voteInput: QuorumVoteCountInput): number {
  const { group } = voteInput;
  const first = membership.config.quorum.witness!.grants === "first";
  const { scratch, topology } = membership;
  let best = -1;
  for (let node = 0; node < group.length; node++) {
    const lowest = group[node]!;
    if (lowest !== node || !groupReachesWitness(voteInput, lowest)) continue;
    if (best < 0) best = lowest;
    else if (!first && scratch.sum[lowest]! > scratch.sum[best]!) best = lowest;
    else if (first && topology.rackOf[lowest]! < topology.rackOf[best]!) best = lowest;
  }
  return best;
}

/** Returns whether the witness is up and reachable from the group whose lowest node is `lowest`. */
export function groupReachesWitness({ group, reachesWitness }: QuorumVoteCountInput, lowest: number): boolean {
  for (let node = lowest; node < group.length; node++) if (group[node] === lowest && reachesWitness(node)) return true;
  return false;
}
