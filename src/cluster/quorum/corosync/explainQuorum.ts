import { majoritySize } from "../majority.js";
import { countVotesSeenByNode } from "./votequorum.js";
import type { EffectiveVotequorumSettings } from "./votequorumSettings.js";
import type { VotequorumWorld } from "./votequorumWorld.js";

/** Explains why a group of Corosync nodes is or is not quorate, such as "two_node: one vote is enough". */
export function explainCorosyncQuorum(
  rules: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  members: readonly number[],
  quorate: boolean,
): string {
  const reporter = members.find((node) => (world.quorate[node] === 1) === quorate) ?? members[0]!;
  const votes = countVotesSeenByNode(rules, world, reporter);
  const quorum = world.quorum[reporter]!;
  const device = world.hasDevice[reporter] === 1 ? ", the device's among them" : "";
  const counted = `${formatVotes(votes)}${device}, and ${quorum} ${quorum === 1 ? "is" : "are"} needed`;
  if (!quorate) {
    const expected = world.expected[reporter * rules.nodes + reporter]!;
    if (world.waiting[reporter] === 1 && votes >= quorum)
      return `it waits for all: ${votes} of ${formatVotes(expected)} so far`;
    return counted;
  }
  if (rules.twoNode && votes < majoritySize(rules.expected)) return "two_node: one vote is enough";
  if (votes < quorum) return `${formatVotes(votes)} of two halves, and the tie-breaker is here`;
  const isReduced = rules.lastManStanding && quorum < majoritySize(rules.expected);
  return isReduced ? `last man standing: ${counted}` : counted;
}

/** Describes what a node concludes when its last_man_standing window expires. */
export function explainLastManStanding(
  rules: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  node: number,
): string {
  const expected = world.expected[node * rules.nodes + node]!;
  const quorum = world.quorum[node]!;
  const over = "last man standing: the window is over";
  if (world.quorate[node] === 0) return `${over}, but without quorum nothing is counted anew`;
  return `${over}: ${formatVotes(expected)} expected now, and ${quorum} ${quorum === 1 ? "is" : "are"} a quorum`;
}

const formatVotes = (votes: number): string => `${votes} ${votes === 1 ? "vote" : "votes"}`;
