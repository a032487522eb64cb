import type { Ballot, Rack } from "./ballot.js";

/** A PRISM formula: its name and its expression. */
export type Formula = readonly [name: string, text: string];

/**
 * Builds the PRISM formulas for quorum, over the working nodes of each rack (`up_`), the working paths of each link
 * (`link_`) and the witness. They define which racks are connected, the votes of each rack's group, whether the witness
 * adds its vote, and from these `down`. `parted` holds when some working nodes cannot reach each other.
 */
export function voteFormulas(ballot: Ballot): Formula[] {
  const { voting, witness } = ballot;
  const each = (name: string, text: (ballot: Ballot, rack: Rack) => string) =>
    voting.map((rack): Formula => [`${name}_${rack.tag}`, text(ballot, rack)]);
  return [
    ...joins(ballot),
    ...each("votes", votesAround),
    ...(witness ? each("grant", granted) : []),
    ...each("quorum", enough),
    ["down", `!(${voting.map(({ tag }) => `quorum_${tag}`).join(" | ")})`],
    ["parted", pairs(voting).map(bothWorkApart).join(" | ") || "false"],
  ];
}

/**
 * Returns copies of the formulas that depend on `variable`, evaluated after it changes by one and named after the
 * event.
 */
export function formulasAfter(formulas: readonly Formula[], variable: string, by: string, event: string): Formula[] {
  const renamed = new Map([[variable, `(${variable}${by})`]]);
  const changed: Formula[] = [];
  for (const [name, text] of formulas) {
    const next = text.replaceAll(/[A-Za-z_]\w*/g, (word) => renamed.get(word) ?? word);
    if (next === text || name === "parted") continue;
    renamed.set(name, `${name}_after_${event}`);
    changed.push([`${name}_after_${event}`, next]);
  }
  return changed;
}

const pairs = <T>(all: readonly T[]): (readonly [T, T])[] =>
  all.flatMap((a, i) => all.slice(i + 1).map((b) => [a, b] as const));

/** Returns the condition that two racks are connected. Empty for a rack and itself. */
function joined(a: Rack, b: Rack): string[] {
  if (a.place === b.place) return [];
  const [first, second] = a.place < b.place ? [a, b] : [b, a];
  return [`joined_${first.tag}_${second.tag}`];
}

const bothWorkApart = ([a, b]: readonly [Rack, Rack]): string =>
  [`up_${a.tag}>0`, `up_${b.tag}>0`, ...joined(a, b).map((yes) => `!${yes}`)].join(" & ");

/**
 * Returns the formulas for connectivity. Two racks are connected if every link on some route between them has a working
 * path.
 */
function joins({ racks, links, witness }: Ballot): Formula[] {
  const hop = (a: number, b: number): string => {
    const lines = links.filter(({ spec: { between } }) => between.includes(a) && between.includes(b));
    const works = lines.map(({ tag }) => `link_${tag}>0`).join(" | ");
    return lines.length > 1 ? `(${works})` : works;
  };
  const ways = (to: number, been: readonly number[]): string[][] => {
    const here = been.at(-1)!;
    if (here === to) return [[]];
    const nexts = racks.map(({ place }) => place).filter((next) => !been.includes(next) && hop(here, next) !== "");
    return nexts.flatMap((next) => ways(to, [...been, next]).map((rest) => [hop(here, next), ...rest]));
  };
  const ends = racks.filter(({ nodes, place }) => nodes > 0 || place === witness?.rack);
  return pairs(ends).map(([a, b]) => {
    const all = ways(b.place, [a.place]).sort((one, other) => one.length - other.length);
    return [joined(a, b)[0]!, all.map((way) => way.join(" & ")).join(" | ") || "false"];
  });
}

function votesAround({ voting }: Ballot, rack: Rack): string {
  const own = ({ tag, votes }: Rack) => (votes === 1 ? `up_${tag}` : `${votes}*up_${tag}`);
  const others = voting.filter((other) => other !== rack);
  return [own(rack), ...others.map((other) => `(${joined(rack, other)[0]} ? ${own(other)} : 0)`)].join("+");
}

/**
 * Returns the condition that the witness votes for this rack's group. It picks one of the racks with working nodes that
 * reach it.
 */
function granted({ racks, voting, witness }: Ballot, rack: Rack): string {
  const first = witness!.grants === "first";
  const its = witness!.rack === undefined ? undefined : racks[witness!.rack]!;
  const asks = (one: Rack) => [`up_${one.tag}>0`, ...(its ? joined(one, its) : [])];
  const favoured = (other: Rack): string[] => {
    const earlier = other.place < rack.place;
    if (other === rack || (first && !earlier)) return [];
    const more = first ? [] : [`votes_${other.tag}${earlier ? ">=" : ">"}votes_${rack.tag}`];
    return [`!(${[...asks(other), ...more].join(" & ")})`];
  };
  return ["witness>0", ...asks(rack), ...voting.flatMap(favoured)].join(" & ");
}

/** Returns the condition for quorum: more than half of all votes, or exactly half and the tie-breaker. */
function enough({ witness, tie }: Ballot, rack: Rack): string {
  const sum = witness ? `votes_${rack.tag}+(grant_${rack.tag} ? votesOfWitness : 0)` : `votes_${rack.tag}`;
  if (!tie) return `${sum}>=need`;
  const half = [`2*(${sum})=votesOfAll`, ...joined(rack, tie), `2*up_${tie.tag}>nodes_${tie.tag}`];
  return `${sum}>=need | ${half.join(" & ")}`;
}
