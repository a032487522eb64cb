import type { ClusterConfig } from "../../cluster/clusterConfig.js";
import type { MembershipConfig } from "../../cluster/membership/membershipConfig.js";
import type { InterRackLinkSpec } from "../../cluster/network/networkSpec.js";
import { majoritySize } from "../../cluster/quorum/majority.js";
import type { WitnessSpec } from "../../cluster/quorum/quorumSpec.js";

/** A rack in a PRISM model: its nodes, the votes per node, and the crews that repair them. */
export interface PrismRack {
  readonly index: number;
  readonly tag: string;
  readonly name: string;
  readonly nodes: number;
  readonly votes: number;
  readonly crews: number;
}

/** A link between two racks, with a tag made from both rack tags. */
interface PrismLink {
  readonly tag: string;
  readonly spec: InterRackLinkSpec;
}

/** The voters of a cluster and the links between them, for export to PRISM. */
export interface PrismVotingLayout {
  /** All racks, including empty ones, whose switch may connect others. */
  readonly racks: readonly PrismRack[];
  /** The racks that contain nodes. */
  readonly votingRacks: readonly PrismRack[];
  readonly links: readonly PrismLink[];
  readonly witness: WitnessSpec | undefined;
  /** The total number of votes, and the number needed for quorum. */
  readonly totalVotes: number;
  readonly quorumVotes: number;
  /** The tie-breaker rack, if a tie is possible. */
  readonly tieBreaker: PrismRack | undefined;
}

/**
 * Builds the voting layout of a cluster in which the nodes of each rack are identical (see
 * `listPrismQuorumExportBlockers`).
 */
export function buildPrismVotingLayout(config: ClusterConfig, plan: MembershipConfig): PrismVotingLayout {
  const { witness, tieBreaker } = plan.quorum;
  const racks = listRacks(config, plan);
  const votingRacks = racks.filter(({ nodes }) => nodes > 0);
  const totalVotes = votingRacks.reduce((sum, { nodes, votes }) => sum + nodes * votes, witness?.votes ?? 0);
  const tie = totalVotes % 2 === 0 ? votingRacks.find(({ index }) => index === tieBreaker) : undefined;
  return {
    racks,
    votingRacks,
    links: listLinks(plan, racks),
    witness,
    totalVotes,
    quorumVotes: majoritySize(totalVotes),
    tieBreaker: tie,
  };
}

function listRacks({ classes, crews }: ClusterConfig, { network, quorum }: MembershipConfig): PrismRack[] {
  const needsCrew = classes.some(({ count, modes }) => count > 0 && modes.some((mode) => mode.needsCrew));
  const tags = createTags(network.racks.map(({ name }) => name));
  let first = 0;
  return network.racks.map(({ name, nodes, crews: rackCrews }, index) => {
    const votes = quorum.votes?.[first] ?? 1;
    first += nodes;
    return {
      index,
      tag: tags[index]!,
      name,
      nodes,
      votes,
      crews: needsCrew ? (rackCrews ?? crews) : Number.POSITIVE_INFINITY,
    };
  });
}

/**
 * Returns identifier tags: the names themselves if all are alphanumeric, and otherwise numbers. This keeps identifiers
 * built from them unique.
 */
const createTags = (names: readonly string[]): string[] =>
  names.every((name) => /^[A-Za-z0-9]+$/.test(name)) ? [...names] : names.map((_, i) => `${i + 1}`);

/** Returns the links. Additional links between the same two racks get a numeric suffix. */
function listLinks({ network }: MembershipConfig, racks: readonly PrismRack[]): PrismLink[] {
  const seen = new Map<string, number>();
  return network.links.map((spec) => {
    const [a, b] = [...spec.between].sort((x, y) => x - y);
    const tag = `${racks[a!]!.tag}_${racks[b!]!.tag}`;
    const count = (seen.get(tag) ?? 0) + 1;
    seen.set(tag, count);
    return { tag: count === 1 ? tag : `${tag}_${count}`, spec };
  });
}
