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

/** Creates a cluster of `nodes` members. Call `balanceDynamicVotes` before evaluating quorum. */
export function createDynamicQuorum(nodes: number, witness: boolean): DynamicQuorum {
  return {
    member: new Int32Array(nodes).fill(1),
    vote: new Int32Array(nodes).fill(1),
    witnessUp: Int32Array.of(witness ? 1 : 0),
    witnessVote: new Int32Array(1),
  };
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

/**
 * Reassigns the votes. With an even number of members and no witness, the member that `pickNonVoter` returns loses its
 * vote.
 */
export function balanceDynamicVotes(
  quorum: DynamicQuorum,
  alive: ArrayLike<number>,
  pickNonVoter: (candidates: readonly number[]) => number,
): void {
  if (!reassignDynamicVotes(quorum, alive)) return;
  const { member, vote } = quorum;
  vote[pickNonVoter([...member.keys()].filter((node) => member[node] === 1))] = 0;
}
