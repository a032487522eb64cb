import type { ClusterMechanism } from "../../clusterMechanism.js";
import { mapNodesToZones } from "../../failureDomains/failureDomainSpec.js";
import type { NodeId } from "../../ids.js";
import { NodeRole } from "../../nodeRolesAndEventKinds.js";
import { selectAutopilotVoters } from "../../quorum/autopilot/voters.js";
import { majoritySize } from "../../quorum/majority.js";
import { createMembershipContext } from "../membershipContext.js";

/**
 * Mechanism for Consul's Autopilot, by which a replicated state machine manages its own voters. Once a change has been
 * stable for a while, the quorate group removes dead servers, promotes others to voters in their place, and restores
 * those that have returned. Any member may lead, whether or not it votes.
 */
export const consulAutopilotMechanism: ClusterMechanism = {
  name: "autopilot",
  build({ membership, config, nodes }) {
    const rules = membership?.config.quorum.autopilot;
    if (!rules) return undefined;
    const zones = mapNodesToZones(config.sites, nodes);
    const allPresent = Array.from({ length: nodes }, () => true);
    return {
      fields: { node: { voter: "value" }, whole: { tending: "value" } },
      keepsHistory: true,
      activities: { tended: { of: "whole", reaction: true } },
      bind(context) {
        const { state } = createMembershipContext(context);
        const { role } = context.nodes;
        const votes = context.view("node", "voter");
        const tending = context.view("whole", "tending");
        const tended = context.activity("tended");
        const isBalanced = (present: readonly boolean[]) =>
          !present.includes(true) || targetVoters(present).every((vote, node) => vote === votes[node]);
        const targetVoters = (present: readonly boolean[]) =>
          selectAutopilotVoters({ present, votes, zones }, rules.redundancyZones);
        const isPresent = (node: NodeId) => role[node]! < NodeRole.LOST;
        const isMember = (node: NodeId) => isPresent(node) && state.may[node] === 1;
        const members = () => allPresent.map((_, node) => isMember(node));
        const inZone = new Int32Array(Math.max(...zones) + 1);
        /**
         * Returns whether all servers are members and either all vote or one per zone does. It allocates nothing,
         * because it runs after every activity.
         */
        const isNominal = () => {
          inZone.fill(0);
          for (let node: NodeId = 0; node < nodes; node++) {
            if (!isMember(node) || (votes[node] === 0 && !rules.redundancyZones)) return false;
            inZone[zones[node]!]! += votes[node]!;
          }
          return !rules.redundancyZones || inZone.every((count) => count === 1);
        };
        votes.set(targetVoters(allPresent));
        return {
          onGate: {
            decideQuorum({ group }) {
              const quorum = majoritySize(votes.reduce((sum, vote) => sum + vote, 0));
              const sum = new Int32Array(nodes);
              for (let node = 0; node < nodes; node++)
                if (group[node]! >= 0 && isPresent(node)) sum[group[node]!]! += votes[node]!;
              for (let node = 0; node < nodes; node++)
                state.may[node] = group[node]! >= 0 && sum[group[node]!]! >= quorum ? 1 : 0;
              return true;
            },
          },
          onSignal: {
            settled() {
              const isSettled = isNominal() || isBalanced(members());
              if (isSettled === (tending[0] === 0)) return;
              tending[0] = isSettled ? 0 : 1;
              if (isSettled) tended.cancel(0);
              else tended.start(0, rules.stable);
            },
          },
          onComplete: {
            tended() {
              tending[0] = 0;
              votes.set(targetVoters(members()));
            },
          },
        };
      },
    };
  },
};
