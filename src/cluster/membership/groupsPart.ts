import type { ClusterPart } from "../clusterPart.js";
import type { NodeId, OriginId } from "../ids.js";
import { become } from "../node/nodes.js";
import { Mark, Role } from "../vocabulary.js";
import { serve } from "../work/work.js";
import { contactChanged, isWhole, learnNetwork, regroupNow } from "./groups.js";
import { type Groups, withGroups } from "./groupsBench.js";
import { advanceCut, bindIsolation, handleNetworkChange } from "./isolation/cuts.js";
import { finishResuming } from "./isolation/interruptions.js";
import { ISOLATION } from "./isolation/isolationState.js";
import { stopStaleWriter } from "./isolation/staleWriters.js";
import { judge } from "./judge.js";
import { Rosters } from "./rosters.js";
import { attributeInGroups } from "./serving/phases.js";
import { claimServed, giveUp, stopServing, vacate } from "./serving/writers.js";

/**
 * Mechanism for a partitionable cluster: after every activity, each group of connected nodes reevaluates its quorum and
 * slots.
 */
export const groups: ClusterPart = {
  name: "groups",
  build({ membership }) {
    if (!membership) return undefined;
    const added = membership.plan.handling && ISOLATION;
    return {
      fields: {
        node: {
          next: { link: "node" },
          stopping: "value",
          group: "label",
          seenGroup: "label",
          may: "label",
          able: "label",
          ...added?.nodeFields,
        },
      },
      groups: [
        {
          name: "writers",
          size: 1,
          fields: { split: "label", parts: "label", whole: "label", united: "label", cutOff: "label" },
        },
        { name: "reach", size: membership.topology.racks, fields: { cutOff: "label" } },
        ...(added?.groups ?? []),
      ],
      activities: {
        /** The nodes detect that their groups have changed. */
        regroup: { of: "whole", reaction: true },
        /** A node without quorum finishes stopping its service. */
        stop: { of: "node", reaction: true },
        ...added?.activities,
      },
      choices: { ...added?.choices },
      levels: ["twoWriters", "partitioned"],
      bind(bench) {
        const inGroups = withGroups(bench);
        const own: Groups = {
          regroup: bench.activity("regroup"),
          stop: bench.activity("stop"),
          rosters: new Rosters(bench, inGroups.state),
          isolation: bindIsolation(inGroups),
          ...inGroups,
        };
        const { isolation } = own;
        const { next, stopping, split, parts } = own.state;
        next.fill(-1);
        return {
          ends: {
            regroup() {
              regroupNow(membership, own.state);
              bench.mark(Mark.REGROUPED, 0);
            },
            stop(node) {
              if (isolation?.stale[node] === 1) stopStaleWriter(own, isolation, node);
              else stopServing(own, node, stopping[node]! - 1);
            },
            ...(isolation && {
              cutAdvances: () => advanceCut(own, isolation),
              resumes: (node) => finishResuming(own, isolation, node),
            }),
          },
          blames: { regroup: () => causeUnseen(own), ...(isolation && { cutAdvances: () => causeUnseen(own) }) },
          hears: {
            begin() {
              regroupNow(membership, own.state);
              judge(own, -1);
            },
            nodeStops: (node, origin) => giveUp(own, node, origin),
            workLeft: (node, origin) => giveUp(own, node, origin),
            nodeGone: (node) => become(bench.nodes, node, Role.BROKEN),
            takeoverWorks: (node) => worked(own, node),
            nodeBack: (node, asBefore) => nodeBack(own, node, asBefore),
            nodeOff: (node) => vacate(own, node),
            contactTurned: (timelines) =>
              isolation ? handleNetworkChange(own, isolation, timelines) : contactTurned(own),
            settled: (origin) => judge(own, origin),
          },
          answers: {
            keepsIncident: (node) => bench.nodes.slotOf[node]! >= 0,
            attribute: (seconds, sums, from) => attributeInGroups(own, seconds, sums, from),
          },
          measure(levels, from) {
            levels[from] = split[0]!;
            levels[from + 1] = parts[0]! > 1 ? 1 : 0;
          },
        };
      },
    };
  },
};

function worked(own: Groups, node: NodeId): void {
  if (own.nodes.role[node] === Role.CLAIMING) claimServed(own, node);
  else serve(own, node);
}

/**
 * Handles a repaired node. If it still holds a slot, it waits for its group to let it serve. Otherwise it becomes a
 * standby.
 */
function nodeBack({ nodes, work }: Groups, node: NodeId, asBefore: boolean): void {
  const holdsSlot = nodes.slotOf[node]! >= 0;
  if (holdsSlot) work.unfinished[node] = asBefore ? 0 : 1;
  become(nodes, node, holdsSlot ? Role.STOPPED : Role.IDLE);
}

/**
 * Returns the origin of the network change that the nodes are about to detect, checking links and switches first, then
 * ports, then partitions.
 */
function causeUnseen({ membership, state }: Groups): OriginId {
  const { wireOrigin, portOrigin, partitionOrigin } = membership;
  const changed = (now: Int32Array, seen: Int32Array) => now.findIndex((value, i) => value !== seen[i]);
  const wire = changed(state.wireDown, state.wireSeen);
  if (wire >= 0) return wireOrigin[wire]!;
  if (changed(state.portDown, state.portSeen) >= 0) return portOrigin;
  return changed(state.partitionOn, state.partitionSeen) >= 0 ? partitionOrigin : -1;
}

/** Handles a possible change of connectivity. The nodes detect it after a delay, which restarts with each change. */
function contactTurned(own: Groups): void {
  const { membership, state } = own;
  const wasWhole = state.whole[0] === 1;
  if (!wasWhole) state.united[0] = 0;
  own.regroup.cancel(0);
  if (wasWhole && isWhole(membership, state)) return learnNetwork(state);
  if (!wasWhole && !contactChanged(membership, state)) return regroupNow(membership, state);
  state.whole[0] = 0;
  own.regroup.start(0, membership.plan.network.detection);
}
