import type { ClusterConfig } from "../../cluster/clusterConfig.js";
import { listPrismQuorumExportBlockers } from "./quorumExportBlockers.js";

/**
 * Returns one clause for each feature of a cluster that a PRISM counter model cannot express. Empty if the cluster can
 * be exported.
 */
export function listPrismExportBlockers(config: ClusterConfig): string[] {
  const { classes, slots, standby, commonCause, membership } = config;
  const present = classes.filter(({ count }) => count > 0);
  const modes = present.flatMap((kind) => kind.modes);
  const blockers: string[] = [];
  if (present.length > 1) {
    const names = present.map(({ name }) => name).join(", ");
    blockers.push(
      `nodes are of ${present.length} classes (${names}), and counters do not say which of them holds a slot`,
    );
  }
  for (const { name, parts, incidents, restarts, beta = 0, repeats, crews } of modes) {
    if (beta > 0) blockers.push(`a share of "${name}" strikes all nodes at once`);
    if (repeats) blockers.push(`"${name}" comes back soon after a repair`);
    if (crews !== undefined) blockers.push(`"${name}" has crews of its own`);
    if (restarts) blockers.push(`after "${name}" a restart is tried first, which may not help`);
    if (incidents) blockers.push(`after "${name}" a takeover has a law of its own`);
    if (parts.count > 1) blockers.push(`each node has ${parts.count} parts that can fail by "${name}"`);
  }
  if (membership) blockers.push(...listPrismQuorumExportBlockers(config, membership));
  if (config.room !== undefined)
    blockers.push("a node holds several slots, and counters do not say which lie together");
  if (config.sites) blockers.push("nodes are in failure domains, and counters do not say in which");
  if (config.disruptions?.length) blockers.push("the whole service may be stopped at once, or its data spoilt");
  if (config.maintenance?.length) blockers.push("nodes are taken down by plan");
  if (config.pattern && config.load) blockers.push("the demand changes over day and year");
  if (config.workingHours) blockers.push("crews go home");
  if (config.spareParts) blockers.push("spare parts may run out");
  if (config.storage) blockers.push("storage fails and loses data by itself");
  if (commonCause?.perNode !== undefined) blockers.push("a common cause takes some of the nodes");
  if (config.cascade) blockers.push("nodes fail more often when they carry more");
  if (config.autoscaling) blockers.push("the launch of a new node may be refused");
  if (config.operator) blockers.push("a repair may take another node down");
  if (config.replication) blockers.push("writes wait for a copy, or do not");
  if (config.restart) blockers.push("all slots do one job, which has to begin again");
  if (config.stragglers) blockers.push("nodes slow down without failing");
  if (config.rebuild) blockers.push("a lost server is rebuilt from its backup");
  const nodes = present.reduce((sum, { count }) => sum + count, 0);
  if (standby.latent > 0 && nodes > slots) blockers.push("failures of idle spares may stay unseen");
  const repairs = [...modes, ...(commonCause ? [commonCause] : [])];
  if (repairs.some(({ repair }) => repair.kind === "immediate")) blockers.push("a repair takes no time");
  if (modes.some(({ life }) => life.kind === "immediate")) blockers.push("a part fails at once");
  return blockers;
}
