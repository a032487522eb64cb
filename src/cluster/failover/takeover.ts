import type { Activity, Choice } from "../../kernel/assembly/part.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import { become, hold, release } from "../node/nodes.js";
import { Role } from "../vocabulary.js";

const { IDLE, TAKING, MANUAL } = Role;

interface Takeover extends ClusterBench {
  readonly takeover: Activity;
  readonly manual: Activity;
  readonly coverage: Choice;
  /** It works, it does not. */
  readonly odds: readonly number[];
}

/**
 * How a node takes up a slot. To take it from a server that is lost works with the probability of coverage, whichever node tries; else a
 * person finishes it, or a server is back first and takes it up. That always works, as nothing has to be taken from anybody.
 */
export const takeover: ClusterPart = {
  name: "takeover",
  build: (cluster) => ({
    activities: {
      takeover: { of: "node", reaction: true },
      /** A person finishes a takeover. */
      manual: { of: "node" },
    },
    /** Does the takeover work? 0 yes, 1 no. */
    choices: { coverage: { of: "node", mayFail: true } },
    bind(bench) {
      const { plant } = cluster;
      const own: Takeover = {
        takeover: bench.activity("takeover"),
        manual: bench.activity("manual"),
        coverage: bench.choice("coverage"),
        odds: [plant.takeover.coverage, 1 - plant.takeover.coverage],
        ...bench,
      };
      // After some faults a platform does nothing by itself: then the law is a person's from the start.
      const byPerson = (law: Law) => law === plant.takeover.manual;
      const begin = (node: NodeId, law: Law) => (byPerson(law) ? own.manual : own.takeover).start(node, law);
      return {
        ends: { takeover: (node) => takeoverEnded(own, node), manual: (node) => bench.signals.takeoverWorks(node) },
        hears: {
          takeUp(node, law) {
            become(own.nodes, node, byPerson(law) ? MANUAL : TAKING);
            begin(node, law);
          },
          claimBegins: begin,
          takeBack(node) {
            if (cluster.followsServers) own.work.sure[node] = 1;
            bench.signals.takeUp(node, plant.takeover.law);
          },
          ...(!plant.takeover.waitsForPerson && { serverBack: (node) => serverBack(own, node) }),
          nodeStops: (node) => cutShort(own, node),
          takeoverOff: (node) => callOff(own, node),
        },
      };
    },
  }),
};

function takeoverEnded(own: Takeover, node: NodeId): void {
  const { cluster, nodes, work, signals, gates, coverage, odds, manual } = own;
  if (gates.isAttended(node) || isSure(own, node) || coverage(node, odds) === 0) {
    signals.takeoverWorks(node);
    work.sure[node] = 0;
    return;
  }
  work.sure[node] = 0;
  if (nodes.role[node] === TAKING) become(nodes, node, MANUAL);
  manual.start(node, cluster.plant.takeover.manual);
}

/** Is nothing taken from a server that is lost? Where every node has a slot, each takes up its own. */
const isSure = ({ cluster, work }: Takeover, node: NodeId): boolean =>
  !cluster.plant.takeover.waitsForPerson && (!cluster.hasSpares || work.sure[node] === 1);

/** A node is back: it takes up what a person is at, else those that are taking something over can do so now. */
function serverBack({ cluster, nodes, work, signals, manual }: Takeover, node: NodeId): void {
  if (!cluster.followsServers) return;
  const holder = nodes.slotsIn[MANUAL]! > 0 ? firstByOrigin(nodes, work) : -1;
  if (holder < 0) {
    for (let other = 0; nodes.count[TAKING]! > 0 && other < cluster.nodes; other++)
      if (nodes.role[other] === TAKING) work.sure[other] = 1;
    return;
  }
  const slot = nodes.slotOf[holder]!;
  manual.cancel(holder);
  release(nodes, holder);
  become(nodes, holder, IDLE);
  hold(nodes, node, slot);
  signals.takeBack(node);
}

/** Of the nodes whose takeover a person finishes one that goes by what happened, and not by its number. */
function firstByOrigin({ role, slotOf }: Takeover["nodes"], { origin }: Takeover["work"]): NodeId {
  let first = -1;
  for (let node = 0; node < role.length; node++) {
    if (role[node] === MANUAL && (first < 0 || origin[slotOf[node]!]! < origin[slotOf[first]!]!)) first = node;
  }
  return first;
}

function callOff({ takeover, manual, work }: Takeover, node: NodeId): void {
  work.sure[node] = 0;
  takeover.cancel(node);
  manual.cancel(node);
}

/** A node fails while it takes a slot over. If the slot stays with it, the takeover begins again when it is back. */
function cutShort(own: Takeover, node: NodeId): void {
  const role = own.nodes.role[node]!;
  if (role !== TAKING && role !== MANUAL) return;
  callOff(own, node);
  if (mayStay(own, node)) own.work.unfinished[node] = 1;
}

/** May a node come back with its slot? After a repair or restart in place, or when a strike is lifted before anyone has noticed. */
function mayStay({ cluster, nodes }: Takeover, node: NodeId): boolean {
  const { inPlace, lifts, firstRestart } = cluster.faults[nodes.fault[node]!]!;
  return inPlace || lifts || firstRestart >= 0;
}
