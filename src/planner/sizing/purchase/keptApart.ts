// Workloads with anti-affinity, as the packing of a fleet sees them.

import { countMembers, type PackingGroup } from "../../../cluster/stack/pools/vectorPacking.js";
import { sumBy } from "../../../kernel/collections.js";

/**
 * Lists a number of items of one size: those that stay apart, and then the others. Growth adds to the others, so a group
 * of anti-affinity keeps its size.
 */
export function listWithAntiAffinity({ size, count }: PackingGroup, apart: readonly PackingGroup[]): PackingGroup[] {
  const others = count - sumBy(apart, (one) => one.count);
  return others > 0 || apart.length === 0 ? [...apart, { size, count: others }] : [...apart];
}

/** Leaves out the members of each group of anti-affinity for which there is no host, the first ones first. */
export function dropCrowdedMembers(groups: readonly PackingGroup[], hosts: number): PackingGroup[] {
  const members = countMembers(groups);
  return groups.map((group) => {
    const { count, antiAffinity = [] } = group;
    const dropped = Math.min(count, Math.max(0, ...antiAffinity.map((name) => members.get(name)! - hosts)));
    for (const name of antiAffinity) members.set(name, members.get(name)! - dropped);
    return { ...group, count: count - dropped };
  });
}
