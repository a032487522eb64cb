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
  /** The probabilities of success and of failure. */
  readonly odds: readonly number[];
}

/**
 * Models how a node takes over a slot. A takeover from a failed server succeeds with the coverage probability,
 * whichever node tries. Otherwise an operator finishes it, or a server recovers first and takes the slot. That always
 * succeeds, since nothing has to be taken from another node.
 */
export const takeover: ClusterPart = {
  name: "takeover",
  build: (cluster) => ({
    activities: {
      takeover: { of: "node", reaction: true },
      /** An operator finishes a takeover. */
      manual: { of: "node" },
    },
    /** Whether the takeover succeeds: 0 yes, 1 no. */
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
      // A platform does not recover automatically from some faults. The manual distribution then applies from the
      // start.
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

/**
 * Returns whether a takeover is certain to succeed, because nothing is taken from a failed server. Without spares, each
 * node resumes its own slot.
 */
const isSure = ({ cluster, work }: Takeover, node: NodeId): boolean =>
  !cluster.plant.takeover.waitsForPerson && (!cluster.hasSpares || work.sure[node] === 1);

/**
 * Lets a recovered node take a slot that is waiting for an operator. If there is none, all takeovers in progress become
 * certain to succeed.
 */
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

/** Picks one of the nodes in a manual takeover by the origin of its slot's loss, rather than by node index. */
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

/** Handles a node that fails during a takeover. If it keeps the slot, the takeover restarts when it recovers. */
function cutShort(own: Takeover, node: NodeId): void {
  const role = own.nodes.role[node]!;
  if (role !== TAKING && role !== MANUAL) return;
  callOff(own, node);
  if (mayStay(own, node)) own.work.unfinished[node] = 1;
}

/**
 * Returns whether a node may recover with its slot: after a repair or restart in place, or if an injected fault is
 * cleared before it is detected.
 */
function mayStay({ cluster, nodes }: Takeover, node: NodeId): boolean {
  const { inPlace, lifts, firstRestart } = cluster.faults[nodes.fault[node]!]!;
  return inPlace || lifts || firstRestart >= 0;
}
