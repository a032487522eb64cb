import type { ActivityHandle } from "../../../kernel/assembly/modelMechanism.js";
import type { ClusterMechanism } from "../../clusterMechanism.js";
import {
  formCorosyncMemberships,
  killCorosyncDaemon,
  startCorosyncDaemon,
} from "../../quorum/corosync/daemonLifecycle.js";
import { onLastManStandingExpiry } from "../../quorum/corosync/votequorum.js";
import type { EffectiveVotequorumSettings } from "../../quorum/corosync/votequorumSettings.js";
import { listVotequorumStateGroups, type VotequorumWorld } from "../../quorum/corosync/votequorumWorld.js";
import type { CompiledMembership } from "../compiledMembership.js";
import { createMembershipContext } from "../membershipContext.js";
import type { MembershipWorld } from "../membershipWorld.js";
import type { QuorumVoteCountInput } from "./voteCounting.js";

/** Mechanism for Corosync's votequorum, in which each daemon counts votes from what it has seen. */
export const votequorumMechanism: ClusterMechanism = {
  name: "corosync",
  build({ membership }) {
    const rules = membership?.votequorum;
    if (!rules) return undefined;
    return {
      groups: listVotequorumStateGroups(rules),
      keepsHistory: true,
      /** A node's last_man_standing_window expires. */
      activities: { window: { of: "node", reaction: true } },
      bind(context) {
        const { state } = createMembershipContext(context);
        const window = context.activity("window");
        return {
          // Expected votes drop to the remaining members, if they are quorate.
          onComplete: { window: (node) => onLastManStandingExpiry(rules, state.votequorum!, node) },
          onGate: {
            decideQuorum(voteInput) {
              decideVotequorum(membership, state, voteInput, window);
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
function decideVotequorum(
  membership: CompiledMembership,
  world: MembershipWorld,
  voteInput: QuorumVoteCountInput,
  window: ActivityHandle,
): void {
  const rules = membership.votequorum!;
  const state = world.votequorum!;
  const { group } = voteInput;
  if (rules.device || hasMembershipChanged(state, group)) formMemberships(membership, state, voteInput, window);
  const { sum } = membership.scratch;
  const enforced = membership.config.quorum.whenLost !== "ignore";
  sum.fill(0);
  for (let node = 0; node < group.length; node++) if (group[node]! >= 0) sum[group[node]!]! += state.quorate[node]!;
  for (let node = 0; node < group.length; node++) {
    world.may[node] = group[node]! >= 0 && (!enforced || sum[group[node]!]! > 0) ? 1 : 0;
  }
}

/**
 * Starts and stops daemons with their nodes, and forms the new memberships. Each loss restarts the last_man_standing
 * window.
 */
function formMemberships(
  { config, votequorum }: CompiledMembership,
  state: VotequorumWorld,
  { group, reachesWitness }: QuorumVoteCountInput,
  window: ActivityHandle,
): void {
  const rules = votequorum!;
  const wasRunning = state.window.slice();
  syncDaemons(rules, state, group);
  state.window.fill(0);
  const reaches = group.map((lowest, node) => (lowest >= 0 && reachesWitness(node) ? 1 : 0));
  formCorosyncMemberships(rules, state, { partition: group, reaches });
  for (let node = 0; node < group.length; node++) {
    const began = state.window[node] === 1;
    if (began || state.running[node] === 0) window.cancel(node);
    if (began) window.start(node, config.quorum.votequorum!.window);
    else if (state.running[node] === 1) state.window[node] = wasRunning[node]!;
  }
}

/** Returns whether the set of running daemons or the membership of any of them has changed. */
function hasMembershipChanged({ running, member }: VotequorumWorld, group: Int32Array): boolean {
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

function syncDaemons(rules: EffectiveVotequorumSettings, state: VotequorumWorld, group: Int32Array): void {
  for (let node = 0; node < group.length; node++) {
    if (group[node]! < 0 && state.running[node] === 1) killCorosyncDaemon(rules, state, node);
    if (group[node]! >= 0 && state.running[node] === 0) startCorosyncDaemon(rules, state, node);
  }
}
