import type { MembershipPlan } from "../../cluster/membership/membershipPlan.js";
import type { LinkSpec } from "../../cluster/network/networkSpec.js";
import type { Plant } from "../../cluster/plant.js";
import { majority } from "../../cluster/quorum/majority.js";
import type { WitnessSpec } from "../../cluster/quorum/quorumSpec.js";

/** A rack in a PRISM model: its nodes, the votes per node, and the crews that repair them. */
export interface Rack {
  readonly place: number;
  readonly tag: string;
  readonly name: string;
  readonly nodes: number;
  readonly votes: number;
  readonly crews: number;
}

/** A link between two racks, with a tag made from both rack tags. */
interface Link {
  readonly tag: string;
  readonly spec: LinkSpec;
}

/** The voters of a cluster and the links between them, for export to PRISM. */
export interface Ballot {
  /** All racks, including empty ones, whose switch may connect others. */
  readonly racks: readonly Rack[];
  /** The racks that contain nodes. */
  readonly voting: readonly Rack[];
  readonly links: readonly Link[];
  readonly witness: WitnessSpec | undefined;
  /** The total number of votes, and the number needed for quorum. */
  readonly all: number;
  readonly need: number;
  /** The tie-breaker rack, if a tie is possible. */
  readonly tie: Rack | undefined;
}

/**
 * Builds the voting layout of a cluster in which the nodes of each rack are identical (see
 * `listPrismQuorumExportBlockers`).
 */
export function ballotOf(plant: Plant, plan: MembershipPlan): Ballot {
  const { witness, tieBreaker } = plan.quorum;
  const racks = racksOf(plant, plan);
  const voting = racks.filter(({ nodes }) => nodes > 0);
  const all = voting.reduce((sum, { nodes, votes }) => sum + nodes * votes, witness?.votes ?? 0);
  const tie = all % 2 === 0 ? voting.find(({ place }) => place === tieBreaker) : undefined;
  return { racks, voting, links: linksOf(plan, racks), witness, all, need: majority(all), tie };
}

function racksOf({ classes, crews }: Plant, { network, quorum }: MembershipPlan): Rack[] {
  const needsCrew = classes.some(({ count, modes }) => count > 0 && modes.some((mode) => mode.needsCrew));
  const tags = tagsOf(network.racks.map(({ name }) => name));
  let first = 0;
  return network.racks.map(({ name, nodes, crews: own }, place) => {
    const votes = quorum.votes?.[first] ?? 1;
    first += nodes;
    return {
      place,
      tag: tags[place]!,
      name,
      nodes,
      votes,
      crews: needsCrew ? (own ?? crews) : Number.POSITIVE_INFINITY,
    };
  });
}

/**
 * Returns identifier tags: the names themselves if all are alphanumeric, and otherwise numbers. This keeps identifiers
 * built from them unique.
 */
const tagsOf = (names: readonly string[]): string[] =>
  names.every((name) => /^[A-Za-z0-9]+$/.test(name)) ? [...names] : names.map((_, i) => `${i + 1}`);

/** Returns the links. Additional links between the same two racks get a numeric suffix. */
function linksOf({ network }: MembershipPlan, racks: readonly Rack[]): Link[] {
  const seen = new Map<string, number>();
  return network.links.map((spec) => {
    const [a, b] = [...spec.between].sort((x, y) => x - y);
    const tag = `${racks[a!]!.tag}_${racks[b!]!.tag}`;
    const count = (seen.get(tag) ?? 0) + 1;
    seen.set(tag, count);
    return { tag: count === 1 ? tag : `${tag}_${count}`, spec };
  });
}
