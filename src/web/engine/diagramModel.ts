import type { ClusterDesign } from "../../architectures/architecture.js";
import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import { stopsAtOnce } from "../../cluster/quorum/quorumSpec.js";
import { formatNodeName } from "../../cluster/trace/traceEvent.js";
import { getPartitionServingRules } from "../../platforms/partitionServingRules.js";
import type { ChaosExperimentResult, ComponentStateTimeline } from "../../results/drillResult.js";
import { resolveFaultTargetNodes } from "../../scenario/drill/experimentSpec.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import type { UnvalidatedScenarioObject } from "./parseScenarioText.js";

/** A node in the cluster diagram. */
export interface DiagramNode extends ComponentStateTimeline {
  /** The failure domains that contain the node, outermost first. */
  readonly domains: readonly DiagramFailureDomain[];
  /** The node's quorum votes, or 0 if the design has no quorum. */
  readonly votes: number;
  /** The faults injected into the node, with times in seconds. `detectedAt` is null for one that was never detected. */
  readonly hits: readonly { kind: string; from: number; to: number; detectedAt: number | null }[];
  /** True if it stands for all servers at a place of recovery, which take no faults. */
  readonly isRecoveryPlace?: true;
}

export interface DiagramFailureDomain {
  readonly name: string;
  /** The fault target that affects all nodes in this domain, if a click may inject one. */
  readonly target?: string | readonly string[];
}

/** How a cluster keeps a node that is cut off from writing. With self-fencing, the node stops as soon as it loses quorum. */
export type Fencing = "none" | "self-fencing" | "on";

export const getFencing = ({ fencing, quorum }: ClusterSpec): Fencing =>
  fencing ? "on" : quorum && stopsAtOnce(quorum) ? "self-fencing" : "none";

/** Counts a platform such as Patroni too, which stops a primary that is cut off by itself. */
function findFencingInEffect({ spec, platform }: ScenarioWithDesign["scenario"]): Fencing {
  const rules = platform && spec.nodes > 1 && getPartitionServingRules(platform.name, platform.settings, spec.nodes);
  const stops = rules && rules.oldPrimary === "stops" && !(rules.hasConfigurableQuorum && spec.quorum);
  return stops && !spec.fencing ? "self-fencing" : getFencing(spec);
}

/** Everything that the cluster diagram shows. */
export interface ClusterDiagram {
  readonly actors: readonly DiagramNode[];
  /** The lanes of the timeline: the nodes, and whatever else changes. */
  readonly lanes: readonly ComponentStateTimeline[];
  readonly witness: boolean;
  readonly fencing: Fencing;
  readonly data: string;
}

/** The maximum number of nodes drawn. If there are more, those with the most state changes are chosen. */
const MAX_NODES = 18;

const DATA_LABELS: Readonly<Record<ClusterDesign["recoveryPoint"], string>> = {
  shared: "data survives a node failure",
  replicas: "synchronous replication",
  copy: "async replication",
  backup: "restore from backup",
  checkpoint: "restart from checkpoint",
  none: "no replica or backup",
};

export function buildClusterDiagram(
  { scenario, design }: ScenarioWithDesign,
  { lanes, faults }: ChaosExperimentResult,
  cluster: UnvalidatedScenarioObject,
): ClusterDiagram {
  const { spec, experiment } = scenario;
  const domains = listDomains(spec, cluster);
  const hasQuorum = lanes.some(({ name }) => name === "quorum");
  const hits = faults.map(({ at, kind, target, detectedAfter }) => {
    const fault = experiment!.faults.findLast((fault) => fault.kind === kind && (fault.at === at || fault.every));
    const detectedAt = detectedAfter === null ? null : at + detectedAfter;
    return {
      nodes: target.split(", "),
      kind,
      from: at,
      to: at + (fault?.lasts ?? Number.POSITIVE_INFINITY),
      detectedAt,
    };
  });
  const actors = lanes
    .flatMap(({ name, spans }) => parseLaneNodes(name).map((node) => ({ node, spans })))
    .sort((a, b) => b.spans.length - a.spans.length)
    .slice(0, MAX_NODES)
    .sort((a, b) => a.node - b.node)
    .map(({ node, spans }) => ({
      name: formatNodeName(node),
      spans,
      domains: domains.filter(({ nodes }) => nodes.includes(node)),
      votes: hasQuorum ? (spec.quorum?.votes?.[node] ?? 1) : 0,
      hits: hits.filter(({ nodes }) => nodes.includes(formatNodeName(node))),
    }));
  return {
    actors,
    lanes: lanes.filter(({ name, spans }) => name.startsWith("node") || (name !== "writers" && spans.length > 1)),
    witness: spec.quorum?.witness !== undefined,
    fencing: findFencingInEffect(scenario),
    data: scenario.state === "stateless" ? "stateless" : DATA_LABELS[design.recoveryPoint],
  };
}

const range = (first: number, end: number): number[] => Array.from({ length: end - first }, (_, i) => first + i);

/** Parses a lane name such as "node-2 to node-5" into node indexes, counted from 0. */
function parseLaneNodes(lane: string): number[] {
  const [first, last = first] = listNodes(lane.split(" to "));
  return first === undefined ? [] : range(first, last + 1);
}

/** Lists the failure domains, the experiment's zones and the network's racks, enclosing ones first. */
function listDomains(
  { sites = [], network }: ScenarioWithDesign["scenario"]["spec"],
  cluster: UnvalidatedScenarioObject,
): (DiagramFailureDomain & { nodes: number[] })[] {
  const place = (name: string, nodes: number[], isZone: boolean) => ({
    name,
    nodes,
    target: isZone ? `zone:${name}` : nodes.map(formatNodeName),
  });
  const zones = Object.entries<string[]>(cluster.experiment?.zones ?? {});
  const racks = cluster.network?.racks ? network!.racks : [];
  const before = (rack: number) => racks.slice(0, rack).reduce((sum, { nodes }) => sum + nodes, 0);
  return [
    ...sites.map(({ name, first, end }) => place(name, range(first, end), cluster.sites !== undefined)),
    ...zones.map(([name, targets]) => place(name, listNodes(targets), true)),
    ...racks.map(({ name }, i) => place(name, range(before(i), before(i + 1)), false)),
  ].filter(({ name }, i, all) => all.findIndex((other) => other.name === name) === i);
}

const listNodes = (names: readonly string[]): number[] => names.flatMap((name) => resolveFaultTargetNodes(name, {}));
