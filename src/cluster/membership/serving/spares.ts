import type { NodeId } from "../../ids.js";
import { wearOf } from "../../node/nodes.js";
import type { Near } from "../../signals.js";
import { Role } from "../../vocabulary.js";
import type { Groups } from "../groupsBench.js";
import { Reach } from "../isolation/isolationState.js";

const { IDLE } = Role;

/** Returns the spare candidates within a perceived group, which is identified by its lowest node. */
export const inGroup = (own: Groups, group: NodeId): Near => ({
  count: (role) => count(own, group, role),
  pick: (role) => leastWornOf(own, group, role, 1)[0] ?? -1,
  alike: (role) => leastWornOf(own, group, role),
});

/** Returns the nodes with a role that looks idle: truly idle, or failed undetected. */
const withRole = ({ rosters, nodes }: Groups, role: number): readonly NodeId[] =>
  (role === IDLE ? rosters.idle : rosters.latent).all(nodes.count[role]!);

function count(own: Groups, group: number, role: number): number {
  const { seenGroup } = own.state;
  let found = 0;
  for (const node of withRole(own, role)) if (seenGroup[node] === group) found++;
  return found;
}

/** Returns the group's usable nodes with the given role that have the fewest failed components. */
function leastWornOf(own: Groups, group: number, role: number, enough = own.cluster.nodes): NodeId[] {
  const { seenGroup, able } = own.state;
  const { commits } = own.membership.plan.quorum;
  let best: NodeId[] = [];
  let least = Number.POSITIVE_INFINITY;
  for (const node of withRole(own, role)) {
    if (seenGroup[node] !== group) continue;
    if (commits && role === IDLE && able[node] === 0) continue;
    if (own.isolation && role === IDLE && own.isolation.reach[node] !== Reach.REACHABLE) continue;
    const wear = own.cluster.redundantParts ? wearOf(own.cluster, own.nodes, node) : 0;
    if (wear < least) best = [];
    if (wear <= least) best.push(node);
    least = Math.min(least, wear);
    if (least === 0 && best.length === enough) break;
  }
  return best;
}
