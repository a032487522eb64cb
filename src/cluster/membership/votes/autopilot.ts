import type { ClusterPart } from "../../clusterPart.js";
import type { NodeId } from "../../ids.js";
import { votersOf } from "../../quorum/autopilot/voters.js";
import { majority } from "../../quorum/majority.js";
import { zonesOf } from "../../site/sitesSpec.js";
import { Role } from "../../vocabulary.js";
import { withGroups } from "../groupsBench.js";

/**
 * Mechanism for Consul's Autopilot, by which a replicated state machine manages its own voters. Once a change has been
 * stable for a while, the quorate group removes dead servers, promotes others to voters in their place, and restores
 * those that have returned. Any member may lead, whether or not it votes.
 */
export const autopilot: ClusterPart = {
  name: "autopilot",
  build({ membership, plant, nodes }) {
    const rules = membership?.plan.quorum.autopilot;
    if (!rules) return undefined;
    const zoneOf = zonesOf(plant.sites, nodes);
    const everywhere = Array.from({ length: nodes }, () => true);
    return {
      fields: { node: { voter: "value" }, whole: { tending: "value" } },
      remembers: true,
      activities: { tended: { of: "whole", reaction: true } },
      bind(bench) {
        const { state } = withGroups(bench);
        const { role } = bench.nodes;
        const votes = bench.view("node", "voter");
        const tending = bench.view("whole", "tending");
        const tended = bench.activity("tended");
        const isAsWanted = (there: readonly boolean[]) =>
          !there.includes(true) || wanted(there).every((vote, node) => vote === votes[node]);
        const wanted = (there: readonly boolean[]) => votersOf({ there, votes, zoneOf }, rules.redundancyZones);
        const isThere = (node: NodeId) => role[node]! < Role.LOST;
        const isMember = (node: NodeId) => isThere(node) && state.may[node] === 1;
        const members = () => everywhere.map((_, node) => isMember(node));
        const inZone = new Int32Array(Math.max(...zoneOf) + 1);
        /**
         * Returns whether all servers are members and either all vote or one per zone does. It allocates nothing,
         * because it runs after every activity.
         */
        const isUsual = () => {
          inZone.fill(0);
          for (let node: NodeId = 0; node < nodes; node++) {
            if (!isMember(node) || (votes[node] === 0 && !rules.redundancyZones)) return false;
            inZone[zoneOf[node]!]! += votes[node]!;
          }
          return !rules.redundancyZones || inZone.every((count) => count === 1);
        };
        votes.set(wanted(everywhere));
        return {
          answers: {
            count({ group }) {
              const need = majority(votes.reduce((sum, vote) => sum + vote, 0));
              const sum = new Int32Array(nodes);
              for (let node = 0; node < nodes; node++)
                if (group[node]! >= 0 && isThere(node)) sum[group[node]!]! += votes[node]!;
              for (let node = 0; node < nodes; node++)
                state.may[node] = group[node]! >= 0 && sum[group[node]!]! >= need ? 1 : 0;
              return true;
            },
          },
          hears: {
            settled() {
              const isRight = isUsual() || isAsWanted(members());
              if (isRight === (tending[0] === 0)) return;
              tending[0] = isRight ? 0 : 1;
              if (isRight) tended.cancel(0);
              else tended.start(0, rules.stable);
            },
          },
          ends: {
            tended() {
              tending[0] = 0;
              votes.set(wanted(members()));
            },
          },
        };
      },
    };
  },
};
