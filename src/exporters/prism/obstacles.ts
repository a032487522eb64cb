import type { Plant } from "../../cluster/plant.js";
import { quorumObstacles } from "./quorumObstacles.js";

/**
 * Returns one clause for each feature of a cluster that a PRISM counter model cannot express. Empty if the cluster can
 * be exported.
 */
export function obstacles(plant: Plant): string[] {
  const { classes, slots, standby, commonCause, membership } = plant;
  const present = classes.filter(({ count }) => count > 0);
  const modes = present.flatMap((kind) => kind.modes);
  const found: string[] = [];
  if (present.length > 1) {
    const names = present.map(({ name }) => name).join(", ");
    found.push(`nodes are of ${present.length} classes (${names}), and counters do not say which of them holds a slot`);
  }
  for (const { name, parts, incidents, restarts, beta = 0, repeats, crews } of modes) {
    if (beta > 0) found.push(`a share of "${name}" strikes all nodes at once`);
    if (repeats) found.push(`"${name}" comes back soon after a repair`);
    if (crews !== undefined) found.push(`"${name}" has crews of its own`);
    if (restarts) found.push(`after "${name}" a restart is tried first, which may not help`);
    if (incidents) found.push(`after "${name}" a takeover has a law of its own`);
    if (parts.count > 1) found.push(`each node has ${parts.count} parts that can fail by "${name}"`);
  }
  if (membership) found.push(...quorumObstacles(plant, membership));
  if (plant.room !== undefined) found.push("a node holds several slots, and counters do not say which lie together");
  if (plant.sites) found.push("nodes are in failure domains, and counters do not say in which");
  if (plant.disruptions?.length) found.push("the whole service may be stopped at once, or its data spoilt");
  if (plant.maintenance?.length) found.push("nodes are taken down by plan");
  if (plant.pattern && plant.load) found.push("the demand changes over day and year");
  if (plant.workingHours) found.push("crews go home");
  if (plant.spareParts) found.push("spare parts may run out");
  if (plant.storage) found.push("storage fails and loses data by itself");
  if (commonCause?.perNode !== undefined) found.push("a common cause takes some of the nodes");
  if (plant.cascade) found.push("nodes fail more often when they carry more");
  if (plant.autoscaling) found.push("the launch of a new node may be refused");
  if (plant.operator) found.push("a repair may take another node down");
  if (plant.replication) found.push("writes wait for a copy, or do not");
  if (plant.restart) found.push("all slots do one job, which has to begin again");
  if (plant.stragglers) found.push("nodes slow down without failing");
  if (plant.rebuild) found.push("a lost server is rebuilt from its backup");
  const nodes = present.reduce((sum, { count }) => sum + count, 0);
  if (standby.latent > 0 && nodes > slots) found.push("failures of idle spares may stay unseen");
  const repairs = [...modes, ...(commonCause ? [commonCause] : [])];
  if (repairs.some(({ repair }) => repair.kind === "immediate")) found.push("a repair takes no time");
  if (modes.some(({ life }) => life.kind === "immediate")) found.push("a part fails at once");
  return found;
}
