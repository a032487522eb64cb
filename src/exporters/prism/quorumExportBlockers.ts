import type { ClusterConfig } from "../../cluster/clusterConfig.js";
import type { MembershipConfig } from "../../cluster/membership/membershipConfig.js";
import { isHistoryDependentQuorum } from "../../cluster/quorum/quorumSpec.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";

/** With more racks, the formulas become unreadable, because every path between two racks is a term. */
const MAX_RACKS = 4;

/**
 * Returns one clause for each feature of a partitionable cluster that the PRISM quorum model cannot express. That model
 * covers clusters in which every write needs a majority and changes take effect at once, so that the service is down
 * exactly when no group has quorum.
 */
export function listPrismQuorumExportBlockers(config: ClusterConfig, plan: MembershipConfig): string[] {
  const { policy, commits, whenLost } = plan.quorum;
  if (isHistoryDependentQuorum(plan.quorum)) {
    return [
      `who has quorum depends on what its nodes went through before (policy: ${policy}), which counters do not say`,
    ];
  }
  if (policy !== "majority" || !commits || whenLost !== "stop") {
    return [
      "its nodes may not all reach one another, and counters do not say who serves then unless every write needs a majority",
    ];
  }
  return [
    ...delayBlockers(config, plan),
    ...nodeBlockers(config),
    ...rackBlockers(config, plan),
    ...networkBlockers(plan),
  ];
}

function delayBlockers({ classes, takeover }: ClusterConfig, { network, handling }: MembershipConfig): string[] {
  if (handling) return [`${handling.platform} takes time to act on a network fault, which counters do not say`];
  const modes = classes.flatMap((kind) => kind.modes);
  const distributions = {
    detection: modes.map(({ detection }) => detection),
    takeover: takeover.coverage < 1 ? [takeover.law, takeover.manual] : [takeover.law],
    "network.detection": [network.detection],
  };
  const slow = Object.entries(distributions).filter(([, delays]) => delays.some(({ kind }) => kind !== "immediate"));
  if (slow.length === 0) return [];
  const names = slow.map(([name]) => name).join(", ");
  return [`its nodes vote, and what takes time (${names}) leaves open who leads meanwhile, which counters do not say`];
}

function nodeBlockers({ classes, standby, commonCause }: ClusterConfig): string[] {
  const modes = classes.filter(({ count }) => count > 0).flatMap((kind) => kind.modes);
  const blockers = modes
    .filter(({ recovery }) => recovery === "in-place")
    .map(({ name }) => `a leader that restarts in place after "${name}" keeps the lead meanwhile`);
  if (modes.length > 1)
    blockers.push(`nodes that vote fail in ${modes.length} ways, and a rack counts one kind of failed nodes`);
  if (standby.factor !== 1) blockers.push("nodes that follow fail at another rate than the one that leads");
  if (commonCause) blockers.push("a common cause takes the nodes of all racks at once");
  return blockers;
}

function rackBlockers({ classes, crews }: ClusterConfig, { network, quorum }: MembershipConfig): string[] {
  const blockers: string[] = [];
  let first = 0;
  for (const { name, nodes } of network.racks) {
    const votes = new Set(quorum.votes?.slice(first, first + nodes));
    if (votes.size > 1) blockers.push(`nodes of rack ${name} have different votes`);
    first += nodes;
  }
  const sharing = network.racks.filter((rack) => rack.nodes > 0 && rack.crews === undefined);
  const queues = classes.some(({ modes }) => modes.some(({ needsCrew }) => needsCrew));
  if (queues && sharing.length > 1 && crews < sharing.reduce((sum, { nodes }) => sum + nodes, 0)) {
    const names = sharing.map(({ name }) => name).join(", ");
    blockers.push(
      `racks ${names} share ${formatCountWithNoun(crews, "crew")}, and counters do not remember who came first`,
    );
  }
  return blockers;
}

function networkBlockers({ network, quorum }: MembershipConfig): string[] {
  const { racks, rings, links } = network;
  const blockers: string[] = [];
  if (rings > 1) blockers.push(`every node is on ${rings} rings`);
  if (network.switch) blockers.push("a switch can fail, and then every node of its rack is alone");
  if (network.nic) blockers.push("the ports of single nodes can fail");
  if (network.partitions?.length) blockers.push("partitions cut nodes off that the wires still join");
  if (network.suspicion) blockers.push("heartbeats get lost, and then a living node is taken for dead");
  if (racks.length > MAX_RACKS)
    blockers.push(
      `${racks.length} racks are joined in more ways than one can read; up to ${MAX_RACKS} racks are written`,
    );
  const distributions = [...links, ...(quorum.witness ? [quorum.witness] : [])].flatMap(({ life, repair }) => [
    life,
    repair,
  ]);
  if (distributions.some(({ kind }) => kind === "immediate"))
    blockers.push("a link or the witness fails or is repaired in no time");
  return blockers;
}
