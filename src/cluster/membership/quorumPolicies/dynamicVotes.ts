import { chooseUniformly, type WeightedBranchChooser } from "../../../kernel/assembly/modelMechanism.js";
import type { ClusterMechanism } from "../../clusterMechanism.js";
import { NodeRole } from "../../nodeRolesAndEventKinds.js";
import { keepsDynamicQuorum, reassignDynamicVotes } from "../../quorum/dynamic/dynamicQuorum.js";
import { type DynamicQuorumState, listDynamicQuorumStateGroups } from "../../quorum/dynamic/dynamicQuorumState.js";
import type { CompiledMembership } from "../compiledMembership.js";
import { createMembershipContext } from "../membershipContext.js";
import type { MembershipWorld } from "../membershipWorld.js";
import { findGroupWithWitnessVote, groupReachesWitness, type QuorumVoteCountInput } from "./voteCounting.js";

/** Mechanism for the dynamic quorum of a Windows failover cluster, in which votes follow the membership. */
export const dynamicQuorumMechanism: ClusterMechanism = {
  name: "dynamicVotes",
  build({ membership, nodes: size }) {
    if (membership?.config.quorum.policy !== "dynamic") return undefined;
    return {
      groups: listDynamicQuorumStateGroups(size),
      keepsHistory: true,
      /** Which of the members loses its vote. */
      choices: { vote: { of: "whole" } },
      bind(context) {
        const { state, nodes } = createMembershipContext(context);
        const draw = context.choice("vote");
        // When the cluster first forms, every node that is present becomes a member.
        state.dynamic!.vote.fill(1);
        return {
          onGate: {
            decideQuorum(voteInput) {
              decideDynamicQuorum(membership, state, voteInput, (node) => nodes.role[node] !== NodeRole.LOST, draw);
              return true;
            },
          },
        };
      },
    };
  },
};

/**
 * Counts votes as a Windows failover cluster does, and writes for each node whether its group has quorum. A group that
 * keeps more than half of the last assigned votes reassigns them among its responding nodes. A regroup excludes dead
 * nodes, detected or not. With an even number of members and no witness, one has no vote. Which one is drawn only at
 * the next loss, when it first matters: the probabilities are the same, and identical nodes stay interchangeable until
 * then.
 */
function decideDynamicQuorum(
  membership: CompiledMembership,
  state: MembershipWorld,
  voteInput: QuorumVoteCountInput,
  responds: (node: number) => boolean,
  draw: WeightedBranchChooser,
): void {
  const votes = state.dynamic!;
  const { group } = voteInput;
  if (votes.owed[0] === 1 && !areMembersConnected(votes, group)) drawNonVoter(votes, draw);
  const quorateGroup = findQuorateGroup(membership, votes, voteInput, responds);
  const enforced = membership.config.quorum.whenLost !== "ignore";
  for (let node = 0; node < group.length; node++) {
    state.may[node] = group[node]! >= 0 && (!enforced || group[node] === quorateGroup) ? 1 : 0;
  }
}

/** Returns whether all members are in one group. */
function areMembersConnected({ member }: DynamicQuorumState, group: Int32Array): boolean {
  const first = member.indexOf(1);
  return group[first]! >= 0 && member.every((flag, node) => flag === 0 || group[node] === group[first]);
}

function drawNonVoter({ member, vote, owed }: DynamicQuorumState, draw: WeightedBranchChooser): void {
  const members = [...member.keys()].filter((node) => member[node] === 1);
  vote[chooseUniformly(draw, 0, members)!] = 0;
  owed[0] = 0;
}

/**
 * Returns the group with a majority of the last assigned votes, or −1 if there is none. That group reassigns the votes
 * if anything has changed.
 */
function findQuorateGroup(
  membership: CompiledMembership,
  votes: DynamicQuorumState,
  voteInput: QuorumVoteCountInput,
  responds: (node: number) => boolean,
): number {
  const { group } = voteInput;
  const { sum } = membership.scratch;
  sum.fill(0);
  for (let node = 0; node < group.length; node++) if (group[node]! >= 0) sum[group[node]!]! += votes.vote[node]!;
  const witnessGroup = membership.config.quorum.witness ? findGroupWithWitnessVote(membership, voteInput) : -1;
  for (let lowest = 0; lowest < group.length; lowest++) {
    if (group[lowest] !== lowest) continue;
    const changed = hasMembershipChanged(votes, group, lowest, responds);
    const alive = group.map((id, node) => (id === lowest && (!changed || responds(node)) ? 1 : 0));
    if (!alive.includes(1) || !keepsDynamicQuorum(votes, alive, witnessGroup === lowest)) continue;
    const reaches = groupReachesWitness(voteInput, lowest) ? 1 : 0;
    if (changed || votes.witnessUp[0] !== reaches) {
      votes.witnessUp[0] = reaches;
      votes.owed[0] = reassignDynamicVotes(votes, alive) ? 1 : 0;
    }
    return lowest;
  }
  return -1;
}

/** Returns whether a member is outside the group, or a responding node in it is not a member. */
function hasMembershipChanged(
  { member }: DynamicQuorumState,
  group: Int32Array,
  lowest: number,
  responds: (node: number) => boolean,
): boolean {
  for (let node = 0; node < group.length; node++) {
    const isInside = group[node] === lowest;
    if (member[node] === 1 ? !isInside : isInside && responds(node)) return true;
  }
  return false;
}
