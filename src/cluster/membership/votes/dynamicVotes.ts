import { type Choice, oneOf } from "../../../kernel/assembly/part.js";
import type { ClusterPart } from "../../clusterPart.js";
import { recount, survives } from "../../quorum/dynamic/dynamicQuorum.js";
import { type DynamicVotes, dynamicGroups } from "../../quorum/dynamic/dynamicWorld.js";
import { Role } from "../../vocabulary.js";
import { withGroups } from "../groupsBench.js";
import type { Membership } from "../membership.js";
import type { MembershipWorld } from "../membershipWorld.js";
import { favouredGroup, groupReachesWitness, type Poll } from "./votes.js";

/** Mechanism for the dynamic quorum of a Windows failover cluster, in which votes follow the membership. */
export const dynamicVotes: ClusterPart = {
  name: "dynamicVotes",
  build({ membership, nodes: size }) {
    if (membership?.plan.quorum.policy !== "dynamic") return undefined;
    return {
      groups: dynamicGroups(size),
      remembers: true,
      /** Which of the members loses its vote. */
      choices: { vote: { of: "whole" } },
      bind(bench) {
        const { state, nodes } = withGroups(bench);
        const draw = bench.choice("vote");
        // When the cluster first forms, every node that is present becomes a member.
        state.dynamic!.vote.fill(1);
        return {
          answers: {
            count(poll) {
              countDynamically(membership, state, poll, (node) => nodes.role[node] !== Role.LOST, draw);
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
function countDynamically(
  membership: Membership,
  own: MembershipWorld,
  poll: Poll,
  answers: (node: number) => boolean,
  draw: Choice,
): void {
  const votes = own.dynamic!;
  const { group } = poll;
  if (votes.owed[0] === 1 && !areTogether(votes, group)) drawVoteless(votes, draw);
  const holder = holdingGroup(membership, votes, poll, answers);
  const asks = membership.plan.quorum.whenLost !== "ignore";
  for (let node = 0; node < group.length; node++) {
    own.may[node] = group[node]! >= 0 && (!asks || group[node] === holder) ? 1 : 0;
  }
}

/** Returns whether all members are in one group. */
function areTogether({ member }: DynamicVotes, group: Int32Array): boolean {
  const first = member.indexOf(1);
  return group[first]! >= 0 && member.every((is, node) => is === 0 || group[node] === group[first]);
}

function drawVoteless({ member, vote, owed }: DynamicVotes, draw: Choice): void {
  const members = [...member.keys()].filter((node) => member[node] === 1);
  vote[oneOf(draw, 0, members)!] = 0;
  owed[0] = 0;
}

/**
 * Returns the group with a majority of the last assigned votes, or −1 if there is none. That group reassigns the votes
 * if anything has changed.
 */
function holdingGroup(
  membership: Membership,
  votes: DynamicVotes,
  poll: Poll,
  answers: (node: number) => boolean,
): number {
  const { group } = poll;
  const { sum } = membership.room;
  sum.fill(0);
  for (let node = 0; node < group.length; node++) if (group[node]! >= 0) sum[group[node]!]! += votes.vote[node]!;
  const favoured = membership.plan.quorum.witness ? favouredGroup(membership, poll) : -1;
  for (let lowest = 0; lowest < group.length; lowest++) {
    if (group[lowest] !== lowest) continue;
    const turned = hasTurned(votes, group, lowest, answers);
    const alive = group.map((of, node) => (of === lowest && (!turned || answers(node)) ? 1 : 0));
    if (!alive.includes(1) || !survives(votes, alive, favoured === lowest)) continue;
    const reaches = groupReachesWitness(poll, lowest) ? 1 : 0;
    if (turned || votes.witnessUp[0] !== reaches) {
      votes.witnessUp[0] = reaches;
      votes.owed[0] = recount(votes, alive) ? 1 : 0;
    }
    return lowest;
  }
  return -1;
}

/** Returns whether a member is outside the group, or a responding node in it is not a member. */
function hasTurned(
  { member }: DynamicVotes,
  group: Int32Array,
  lowest: number,
  answers: (node: number) => boolean,
): boolean {
  for (let node = 0; node < group.length; node++) {
    const isInside = group[node] === lowest;
    if (member[node] === 1 ? !isInside : isInside && answers(node)) return true;
  }
  return false;
}
