import type { Design } from "../../architectures/architecture.js";
import { nodeName } from "../../cluster/trace/storyWords.js";
import type { ExperimentResult, Lane } from "../../results/drill.js";
import { nodesNamed } from "../../scenario/drill/experiment.js";
import type { Question } from "../../study/answer.js";
import type { Draft } from "./draft.js";

/** A node in the cluster diagram. */
export interface Actor extends Lane {
  /** The failure domains that contain the node, outermost first. */
  readonly places: readonly Place[];
  /** The node's quorum votes, or 0 if the design has no quorum. */
  readonly votes: number;
  /** The faults injected into the node, with times in seconds. `detectedAt` is null for one that was never detected. */
  readonly hits: readonly { kind: string; from: number; to: number; found: number | null }[];
}

export interface Place {
  readonly name: string;
  /** The fault target that affects all nodes in this domain. */
  readonly target: string | readonly string[];
}

/** Everything that the cluster diagram shows. */
export interface Cast {
  readonly actors: readonly Actor[];
  readonly witness: boolean;
  readonly fencing: boolean;
  readonly data: string;
}

/** The maximum number of nodes drawn. If there are more, those with the most state changes are chosen. */
const MOST_DRAWN = 18;

const DATA: Readonly<Record<Design["recoveryPoint"], string>> = {
  shared: "shared storage",
  replicas: "a copy on each member",
  copy: "a copy that follows",
  backup: "a backup",
  checkpoint: "checkpoints",
  none: "no second copy",
};

export function castOf({ scenario, design }: Question, { lanes, faults }: ExperimentResult, cluster: Draft): Cast {
  const { spec, experiment } = scenario;
  const places = placesOf(spec, cluster);
  const hasQuorum = lanes.some(({ name }) => name === "quorum");
  const hits = faults.map(({ at, kind, target, detectedAfter }) => {
    const asked = experiment!.faults.findLast((one) => one.kind === kind && (one.at === at || one.every));
    const found = detectedAfter === null ? null : at + detectedAfter;
    return { nodes: target.split(", "), kind, from: at, to: at + (asked?.lasts ?? Number.POSITIVE_INFINITY), found };
  });
  const actors = lanes
    .flatMap(({ name, spans }) => nodesOf(name).map((node) => ({ node, spans })))
    .sort((a, b) => b.spans.length - a.spans.length)
    .slice(0, MOST_DRAWN)
    .sort((a, b) => a.node - b.node)
    .map(({ node, spans }) => ({
      name: nodeName(node),
      spans,
      places: places.filter(({ nodes }) => nodes.includes(node)),
      votes: hasQuorum ? (spec.quorum?.votes?.[node] ?? 1) : 0,
      hits: hits.filter(({ nodes }) => nodes.includes(nodeName(node))),
    }));
  return {
    actors,
    witness: spec.quorum?.witness !== undefined,
    fencing: spec.fencing !== undefined,
    data: scenario.state === "stateless" ? "no data of its own" : DATA[design.recoveryPoint],
  };
}

const range = (first: number, end: number): number[] => Array.from({ length: end - first }, (_, i) => first + i);

/** Parses a lane name such as "node-2 to node-5" into node indexes, counted from 0. */
function nodesOf(lane: string): number[] {
  const [first, last = first] = listNodes(lane.split(" to "));
  return first === undefined ? [] : range(first, last + 1);
}

/** Lists the failure domains, the experiment's zones and the network's racks, enclosing ones first. */
function placesOf(
  { sites = [], network }: Question["scenario"]["spec"],
  cluster: Draft,
): (Place & { nodes: number[] })[] {
  const place = (name: string, nodes: number[], isZone: boolean) => ({
    name,
    nodes,
    target: isZone ? `zone:${name}` : nodes.map(nodeName),
  });
  const zones = Object.entries<string[]>(cluster.experiment?.zones ?? {});
  const racks = cluster.network?.racks ? network!.racks : [];
  const before = (rack: number) => racks.slice(0, rack).reduce((sum, { nodes }) => sum + nodes, 0);
  return [
    ...sites.map(({ name, first, end }) => place(name, range(first, end), cluster.sites !== undefined)),
    ...zones.map(([name, words]) => place(name, listNodes(words), true)),
    ...racks.map(({ name }, i) => place(name, range(before(i), before(i + 1)), false)),
  ].filter(({ name }, i, all) => all.findIndex((other) => other.name === name) === i);
}

const listNodes = (names: readonly string[]): number[] => names.flatMap((name) => nodesNamed(name, {}));
