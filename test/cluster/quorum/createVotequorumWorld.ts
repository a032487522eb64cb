import type { EffectiveVotequorumSettings } from "../../../src/cluster/quorum/corosync/votequorumSettings.js";
import { listVotequorumStateGroups, VotequorumWorld } from "../../../src/cluster/quorum/corosync/votequorumWorld.js";
import { createWorldStateLayout } from "../../../src/kernel/worldStateLayout.js";

/** Creates a standalone world of Corosync daemons, none of which is running yet. */
export function createVotequorumWorld(rules: EffectiveVotequorumSettings): VotequorumWorld {
  const layout = createWorldStateLayout([
    { name: "whole", size: 1, fields: {} },
    { name: "node", size: rules.nodes, fields: {} },
    ...listVotequorumStateGroups(rules),
  ]);
  return new VotequorumWorld(layout, new Int32Array(layout.size));
}
