import type { ClusterWorld } from "../../cluster/clusterWorld.js";
import type { CompiledCluster } from "../../cluster/compiledCluster.js";
import {
  getClusterTimelineStates,
  getNodeTimelineState,
  type TimelineState,
} from "../../cluster/trace/timelineStates.js";
import { formatNodeName } from "../../cluster/trace/traceEvent.js";
import type { ComponentStateTimeline } from "../../results/drillResult.js";

interface StateChange {
  readonly at: number;
  readonly state: TimelineState;
}

/** Records the state changes of each node, the network, the quorum and the writers as timeline lanes. */
export class ClusterStateTimelineRecorder {
  private readonly cluster: CompiledCluster;
  private readonly nodes: StateChange[][];
  private readonly clusterLanes = new Map<string, StateChange[]>();

  constructor(cluster: CompiledCluster) {
    this.cluster = cluster;
    this.nodes = Array.from({ length: cluster.nodes }, () => []);
  }

  /** Records the world's state, after all events of an instant have been handled. */
  record(at: number, world: ClusterWorld): void {
    for (const [node, lane] of this.nodes.entries())
      recordChange(lane, at, getNodeTimelineState(this.cluster, world, node));
    for (const [name, state] of getClusterTimelineStates(this.cluster, world)) {
      if (!this.clusterLanes.has(name)) this.clusterLanes.set(name, []);
      recordChange(this.clusterLanes.get(name)!, at, state);
    }
  }

  /** Returns all lanes up to `end`. Consecutive nodes with identical histories share a lane. */
  buildLanes(end: number): ComponentStateTimeline[] {
    const lanes: ComponentStateTimeline[] = [];
    let from = 0;
    for (const [node, lane] of this.nodes.entries()) {
      if (node + 1 < this.nodes.length && isSameLane(lane, this.nodes[node + 1]!)) continue;
      const name = from === node ? formatNodeName(node) : `${formatNodeName(from)} to ${formatNodeName(node)}`;
      lanes.push({ name, spans: toSpans(lane, end) });
      from = node + 1;
    }
    return [...lanes, ...[...this.clusterLanes].map(([name, lane]) => ({ name, spans: toSpans(lane, end) }))];
  }
}

function recordChange(lane: StateChange[], at: number, state: TimelineState): void {
  if (lane.at(-1)?.state === state) return;
  // Drop a state that lasted zero time.
  if (lane.at(-1)?.at === at) lane.pop();
  if (lane.at(-1)?.state !== state) lane.push({ at, state });
}

const isSameLane = (a: readonly StateChange[], b: readonly StateChange[]): boolean =>
  a.length === b.length && a.every(({ at, state }, i) => b[i]!.at === at && b[i]!.state === state);

const toSpans = (lane: readonly StateChange[], end: number): ComponentStateTimeline["spans"] =>
  lane.map(({ at, state }, i) => ({ from: at, to: lane[i + 1]?.at ?? end, state })).filter(({ from, to }) => to > from);
