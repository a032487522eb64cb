import type { Activity } from "../../../kernel/assembly/part.js";
import type { ClusterPart } from "../../clusterPart.js";
import { windowEnds } from "../../quorum/corosync/votequorum.js";
import { kill, regroup, start } from "../../quorum/corosync/votequorumCluster.js";
import type { VotequorumRules } from "../../quorum/corosync/votequorumRules.js";
import { type VotequorumWorld, votequorumGroups } from "../../quorum/corosync/votequorumWorld.js";
import { withGroups } from "../groupsBench.js";
import type { Membership } from "../membership.js";
import type { MembershipWorld } from "../membershipWorld.js";
import type { Poll } from "./votes.js";

/** Mechanism for Corosync's votequorum, in which each daemon counts votes from what it has seen. */
export const corosync: ClusterPart = {
  name: "corosync",
  build({ membership }) {
    const rules = membership?.votequorum;
    if (!rules) return undefined;
    return {
      groups: votequorumGroups(rules),
      remembers: true,
      /** A node's last_man_standing_window expires. */
      activities: { window: { of: "node", reaction: true } },
      bind(bench) {
        const { state } = withGroups(bench);
        const window = bench.activity("window");
        return {
          // Expected votes drop to the remaining members, if they are quorate.
          ends: { window: (node) => windowEnds(rules, state.votequorum!, node) },
          answers: {
            count(poll) {
              countAsCorosync(membership, state, poll, window);
              return true;
            },
          },
        };
      },
    };
  },
};

/**
 * Runs votequorum if memberships have changed, and writes for each node whether its group is quorate. The daemons of a
 * group may disagree for a while. Pacemaker then follows the longest-running node, which knows more than one that has
 * just returned, so a group is quorate if any of its nodes says so.
 */
function countAsCorosync(membership: Membership, own: MembershipWorld, poll: Poll, window: Activity): void {
  const rules = membership.votequorum!;
  const state = own.votequorum!;
  const { group } = poll;
  if (rules.device || hasTurned(state, group)) formMemberships(membership, state, poll, window);
  const { sum } = membership.room;
  const asks = membership.plan.quorum.whenLost !== "ignore";
  sum.fill(0);
  for (let node = 0; node < group.length; node++) if (group[node]! >= 0) sum[group[node]!]! += state.quorate[node]!;
  for (let node = 0; node < group.length; node++) {
    own.may[node] = group[node]! >= 0 && (!asks || sum[group[node]!]! > 0) ? 1 : 0;
  }
}

/**
 * Starts and stops daemons with their nodes, and forms the new memberships. Each loss restarts the last_man_standing
 * window.
 */
function formMemberships(
  { plan, votequorum }: Membership,
  state: VotequorumWorld,
  { group, reachesWitness }: Poll,
  window: Activity,
): void {
  const rules = votequorum!;
  const ran = state.window.slice();
  followNodes(rules, state, group);
  state.window.fill(0);
  const reaches = group.map((lowest, node) => (lowest >= 0 && reachesWitness(node) ? 1 : 0));
  regroup(rules, state, { partition: group, reaches });
  for (let node = 0; node < group.length; node++) {
    const began = state.window[node] === 1;
    if (began || state.running[node] === 0) window.cancel(node);
    if (began) window.start(node, plan.quorum.votequorum!.window);
    else if (state.running[node] === 1) state.window[node] = ran[node]!;
  }
}

/** Returns whether the set of running daemons or the membership of any of them has changed. */
function hasTurned({ running, member }: VotequorumWorld, group: Int32Array): boolean {
  const nodes = group.length;
  for (let node = 0; node < nodes; node++) {
    const runs = group[node]! >= 0;
    if (runs !== (running[node] === 1)) return true;
    if (!runs) continue;
    for (let other = 0; other < nodes; other++) {
      if ((member[node * nodes + other] === 1) !== (group[other] === group[node])) return true;
    }
  }
  return false;
}

function followNodes(rules: VotequorumRules, state: VotequorumWorld, group: Int32Array): void {
  for (let node = 0; node < group.length; node++) {
    if (group[node]! < 0 && state.running[node] === 1) kill(rules, state, node);
    if (group[node]! >= 0 && state.running[node] === 0) start(rules, state, node);
  }
}
