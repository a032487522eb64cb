import type { LinkSpec } from "../../cluster/network/networkSpec.js";
import type { Plant } from "../../cluster/plant.js";
import type { WitnessSpec } from "../../cluster/quorum/quorumSpec.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { Ballot, Rack } from "./ballot.js";
import type { Rate } from "./rates.js";

/**
 * A set of identical components that a PRISM module tracks by how many are up: the nodes of a rack, the paths of a
 * link, or the witness.
 */
export interface Counted {
  readonly module: string;
  readonly variable: string;
  readonly what: string;
  /** Expressions for the number of components, and for how many of the failed ones are under repair. */
  readonly most: string;
  readonly repaired: string;
  /** The action names of a failure and a repair, and their rates per component. */
  readonly fail: string;
  readonly mend: string;
  readonly fails: Rate;
  readonly mends: Rate;
  /** Additional guards on a failure. */
  readonly while: readonly string[];
}

/** Returns every kind of component that can fail in a quorum cluster. */
export function countedThings(plant: Plant, { racks, voting, links, witness }: Ballot): Counted[] {
  return [
    ...voting.map((rack) => nodesOf(rack, plant)),
    ...links.map(({ tag, spec }) => linesOf(tag, spec, racks)),
    ...(witness ? [outside(witness)] : []),
  ];
}

/** Returns whether a rate is above zero, that is, its mean time is finite. */
export const ends = ({ law }: Rate): boolean => law.mean < Number.POSITIVE_INFINITY;

const rate = (name: string, law: Law, what: string): Rate => ({ name, law, what });

function nodesOf({ tag, name, nodes, crews }: Rack, { classes, survivorsFailWhileDown }: Plant): Counted {
  const mode = classes.find(({ count }) => count > 0)!.modes[0]!;
  const failed = `nodes_${tag}-up_${tag}`;
  return {
    module: `rack_${tag}`,
    variable: `up_${tag}`,
    what: `working nodes of rack ${name}`,
    most: `nodes_${tag}`,
    repaired: crews < nodes ? `min(${failed},crews_${tag})` : `(${failed})`,
    fail: `fail_${tag}`,
    mend: `mend_${tag}`,
    fails: rate("lam", mode.life, `a node fails: ${mode.name}`),
    mends: rate("mu", mode.repair, "a repair ends"),
    while: survivorsFailWhileDown ? [] : ["!down"],
  };
}

function linesOf(tag: string, { between, paths, life, repair }: LinkSpec, racks: readonly Rack[]): Counted {
  const ofRacks = `between racks ${between.map((place) => racks[place]!.name).join(" and ")}`;
  return {
    module: `between_${tag}`,
    variable: `link_${tag}`,
    what: `working lines ${ofRacks}`,
    most: `${paths}`,
    repaired: `(${paths}-link_${tag})`,
    fail: `cut_${tag}`,
    mend: `join_${tag}`,
    fails: rate(`lam_${tag}`, life, `a line ${ofRacks} fails`),
    mends: rate(`mu_${tag}`, repair, "it works again"),
    while: [],
  };
}

const outside = ({ life, repair }: WitnessSpec): Counted => ({
  module: "outside",
  variable: "witness",
  what: "1 = the witness works",
  most: "1",
  repaired: "(1-witness)",
  fail: "lose_witness",
  mend: "regain_witness",
  fails: rate("lamOfWitness", life, "the witness fails"),
  mends: rate("muOfWitness", repair, "it works again"),
  while: [],
});
