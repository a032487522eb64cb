import { majoritySize } from "../majority.js";

/**
 * Dynamic quorum of a Windows failover cluster, in which votes follow the membership. The cluster database records who
 * has a vote and changes only while there is quorum, so a node that was just lost still counts against the survivors.
 * Source: Microsoft, "Understanding cluster and pool quorum" (dynamic quorum, dynamic witness).
 * test/cluster/quorum/dynamicQuorum.test.ts reproduces its table of the failures that each cluster size survives.
 */
export interface DynamicQuorum {
  /** Per node: 1 if it is a member of the cluster, and 1 if it has a vote. */
  readonly member: Int32Array;
  readonly vote: Int32Array;
  /** One cell each: 1 if a witness is configured and reachable, and 1 if it currently has a vote. */
  readonly witnessUp: Int32Array;
  readonly witnessVote: Int32Array;
}

/**
 * Returns whether the survivors hold more than half of the last assigned votes. `alive[node]` is 1 for the members of
 * one partition, and `withWitness` is whether that partition holds the witness.
 */
export function keepsDynamicQuorum(quorum: DynamicQuorum, alive: ArrayLike<number>, withWitness: boolean): boolean {
  const { vote, witnessVote } = quorum;
  const witness = witnessVote[0]!;
  const total = vote.reduce((sum, v) => sum + v, witness);
  const held = vote.reduce((sum, v, node) => sum + (alive[node] === 1 ? v : 0), withWitness ? witness : 0);
  return held >= majoritySize(total);
}

/**
 * Removes the votes of lost nodes after the survivors have kept quorum, and gives the witness a vote if the number of
 * members is even.
 * @returns true if the total is still even, so that one member must lose its vote.
 */
export function reassignDynamicVotes(quorum: DynamicQuorum, alive: ArrayLike<number>): boolean {
  const { member, vote, witnessUp, witnessVote } = quorum;
  let members = 0;
  for (let node = 0; node < member.length; node++) {
    member[node] = alive[node] === 1 ? 1 : 0;
    vote[node] = member[node]!;
    members += member[node]!;
  }
  const even = members > 0 && members % 2 === 0;
  witnessVote[0] = even && witnessUp[0] === 1 ? 1 : 0;
  return even && witnessVote[0] === 0;
}
