import type { Cluster } from "../../cluster/cluster.js";
import type { ClusterWorld } from "../../cluster/clusterWorld.js";
import { type LaneState, nodeState, wholeStates } from "../../cluster/trace/lanes.js";
import { nodeName } from "../../cluster/trace/storyWords.js";
import type { Lane } from "../../results/drill.js";

interface Change {
  readonly at: number;
  readonly state: LaneState;
}

/** Records the state changes of each node, the network, the quorum and the writers as timeline lanes. */
export class LaneKeeper {
  private readonly cluster: Cluster;
  private readonly nodes: Change[][];
  private readonly whole = new Map<string, Change[]>();

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.nodes = Array.from({ length: cluster.nodes }, () => []);
  }

  /** Records the world's state, after all events of an instant have been handled. */
  look(at: number, world: ClusterWorld): void {
    for (const [node, lane] of this.nodes.entries()) note(lane, at, nodeState(this.cluster, world, node));
    for (const [name, state] of wholeStates(this.cluster, world)) {
      if (!this.whole.has(name)) this.whole.set(name, []);
      note(this.whole.get(name)!, at, state);
    }
  }

  /** Returns all lanes up to `end`. Consecutive nodes with identical histories share a lane. */
  until(end: number): Lane[] {
    const lanes: Lane[] = [];
    let from = 0;
    for (const [node, lane] of this.nodes.entries()) {
      if (node + 1 < this.nodes.length && alike(lane, this.nodes[node + 1]!)) continue;
      const name = from === node ? nodeName(node) : `${nodeName(from)} to ${nodeName(node)}`;
      lanes.push({ name, spans: spansOf(lane, end) });
      from = node + 1;
    }
    return [...lanes, ...[...this.whole].map(([name, lane]) => ({ name, spans: spansOf(lane, end) }))];
  }
}

function note(lane: Change[], at: number, state: LaneState): void {
  if (lane.at(-1)?.state === state) return;
  // Drop a state that lasted zero time.
  if (lane.at(-1)?.at === at) lane.pop();
  if (lane.at(-1)?.state !== state) lane.push({ at, state });
}

const alike = (a: readonly Change[], b: readonly Change[]): boolean =>
  a.length === b.length && a.every(({ at, state }, i) => b[i]!.at === at && b[i]!.state === state);

const spansOf = (lane: readonly Change[], end: number): Lane["spans"] =>
  lane.map(({ at, state }, i) => ({ from: at, to: lane[i + 1]?.at ?? end, state })).filter(({ from, to }) => to > from);
