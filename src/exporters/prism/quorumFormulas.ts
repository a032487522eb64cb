import type { PrismRack, PrismVotingLayout } from "./votingLayout.js";

/** A PRISM formula: its name and its expression. */
export type PrismFormula = readonly [name: string, text: string];

/**
 * Builds the PRISM formulas for quorum, over the working nodes of each rack (`up_`), the working paths of each link
 * (`link_`) and the witness. They define which racks are connected, the votes of each rack's group, whether the witness
 * adds its vote, and from these `down`. `parted` holds when some working nodes cannot reach each other.
 */
export function buildPrismQuorumFormulas(layout: PrismVotingLayout): PrismFormula[] {
  const { votingRacks, witness } = layout;
  const perRack = (name: string, text: (layout: PrismVotingLayout, rack: PrismRack) => string) =>
    votingRacks.map((rack): PrismFormula => [`${name}_${rack.tag}`, text(layout, rack)]);
  return [
    ...connectivityFormulas(layout),
    ...perRack("votes", groupVotes),
    ...(witness ? perRack("grant", witnessGrant) : []),
    ...perRack("quorum", quorumCondition),
    ["down", `!(${votingRacks.map(({ tag }) => `quorum_${tag}`).join(" | ")})`],
    ["parted", pairs(votingRacks).map(partitionedCondition).join(" | ") || "false"],
  ];
}

/**
 * Returns copies of the formulas that depend on `variable`, evaluated after it changes by one and named after the
 * event.
 */
export function derivePostEventPrismFormulas(
  formulas: readonly PrismFormula[],
  variable: string,
  by: string,
  event: string,
): PrismFormula[] {
  const renamed = new Map([[variable, `(${variable}${by})`]]);
  const changed: PrismFormula[] = [];
  for (const [name, text] of formulas) {
    const next = text.replaceAll(/[A-Za-z_]\w*/g, (name) => renamed.get(name) ?? name);
    if (next === text || name === "parted") continue;
    renamed.set(name, `${name}_after_${event}`);
    changed.push([`${name}_after_${event}`, next]);
  }
  return changed;
}

const pairs = <T>(items: readonly T[]): (readonly [T, T])[] =>
  items.flatMap((a, i) => items.slice(i + 1).map((b) => [a, b] as const));

/** Returns the condition that two racks are connected. Empty for a rack and itself. */
function connectedCondition(a: PrismRack, b: PrismRack): string[] {
  if (a.index === b.index) return [];
  const [first, second] = a.index < b.index ? [a, b] : [b, a];
  return [`joined_${first.tag}_${second.tag}`];
}

const partitionedCondition = ([a, b]: readonly [PrismRack, PrismRack]): string =>
  [`up_${a.tag}>0`, `up_${b.tag}>0`, ...connectedCondition(a, b).map((condition) => `!${condition}`)].join(" & ");

/**
 * Returns the formulas for connectivity. Two racks are connected if every link on some route between them has a working
 * path.
 */
function connectivityFormulas({ racks, links, witness }: PrismVotingLayout): PrismFormula[] {
  const hop = (a: number, b: number): string => {
    const lines = links.filter(({ spec: { between } }) => between.includes(a) && between.includes(b));
    const works = lines.map(({ tag }) => `link_${tag}>0`).join(" | ");
    return lines.length > 1 ? `(${works})` : works;
  };
  const paths = (to: number, visited: readonly number[]): string[][] => {
    const here = visited.at(-1)!;
    if (here === to) return [[]];
    const nexts = racks.map(({ index }) => index).filter((next) => !visited.includes(next) && hop(here, next) !== "");
    return nexts.flatMap((next) => paths(to, [...visited, next]).map((rest) => [hop(here, next), ...rest]));
  };
  const ends = racks.filter(({ nodes, index }) => nodes > 0 || index === witness?.rack);
  return pairs(ends).map(([a, b]) => {
    const items = paths(b.index, [a.index]).sort((path, other) => path.length - other.length);
    return [connectedCondition(a, b)[0]!, items.map((path) => path.join(" & ")).join(" | ") || "false"];
  });
}

function groupVotes({ votingRacks }: PrismVotingLayout, rack: PrismRack): string {
  const rackVotes = ({ tag, votes }: PrismRack) => (votes === 1 ? `up_${tag}` : `${votes}*up_${tag}`);
  const others = votingRacks.filter((other) => other !== rack);
  return [
    rackVotes(rack),
    ...others.map((other) => `(${connectedCondition(rack, other)[0]} ? ${rackVotes(other)} : 0)`),
  ].join("+");
}

/**
 * Returns the condition that the witness votes for this rack's group. It picks one of the racks with working nodes that
 * reach it.
 */
function witnessGrant({ racks, votingRacks, witness }: PrismVotingLayout, rack: PrismRack): string {
  const first = witness!.grants === "first";
  const witnessRack = witness!.rack === undefined ? undefined : racks[witness!.rack]!;
  const requestsVote = (path: PrismRack) => [
    `up_${path.tag}>0`,
    ...(witnessRack ? connectedCondition(path, witnessRack) : []),
  ];
  const notOutranked = (other: PrismRack): string[] => {
    const earlier = other.index < rack.index;
    if (other === rack || (first && !earlier)) return [];
    const more = first ? [] : [`votes_${other.tag}${earlier ? ">=" : ">"}votes_${rack.tag}`];
    return [`!(${[...requestsVote(other), ...more].join(" & ")})`];
  };
  return ["witness>0", ...requestsVote(rack), ...votingRacks.flatMap(notOutranked)].join(" & ");
}

/** Returns the condition for quorum: more than half of all votes, or exactly half and the tie-breaker. */
function quorumCondition({ witness, tieBreaker }: PrismVotingLayout, rack: PrismRack): string {
  const sum = witness ? `votes_${rack.tag}+(grant_${rack.tag} ? votesOfWitness : 0)` : `votes_${rack.tag}`;
  if (!tieBreaker) return `${sum}>=need`;
  const half = [
    `2*(${sum})=votesOfAll`,
    ...connectedCondition(rack, tieBreaker),
    `2*up_${tieBreaker.tag}>nodes_${tieBreaker.tag}`,
  ];
  return `${sum}>=need | ${half.join(" & ")}`;
}
