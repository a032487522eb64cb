import type { Activity } from "../../kernel/assembly/part.js";
import { range, sum } from "../../kernel/collections.js";
import type { Component } from "../../kernel/model.js";
import type { Cluster } from "../cluster.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { FaultId, NodeId, PartId } from "../ids.js";
import { Mark, ROLES, Role } from "../vocabulary.js";
import { partPositions } from "./nodeParts.js";
import { ageingSpeed, become, makeNew } from "./nodes.js";

const { IDLE, LATENT, LOST } = Role;

interface Failures extends ClusterBench {
  readonly fail: Activity;
  readonly swap: Activity;
}

/** Nodes and their parts: the clocks by which parts fail, and what it is for a node to fail. */
export const failures: ClusterPart = {
  name: "failures",
  build: (cluster) => {
    const { nodes, parts, nodeClass, originOf, membership } = cluster;
    const ways = waysToFail(cluster);
    return {
      groups: [
        { name: "whole", size: 1, fields: { suspended: "value" } },
        { name: "tally", size: ROLES, fields: { count: "label", slots: "label" } },
        { name: "turned", size: membership ? nodes + 1 : 0, fields: { next: "label" } },
        {
          name: "node",
          size: nodes,
          classes: nodeClass,
          fields: { role: "value", slot: { link: "slot" }, fault: "value" },
        },
        {
          name: "part",
          size: parts.length,
          within: "node",
          parent: parts.map((part) => part.node),
          classes: parts.map((part) => part.fault),
          positions: partPositions(cluster.plant.classes),
          fields: { failed: "value" },
        },
      ],
      fails: ways.components,
      activities: {
        /** A part of a node fails. */
        fail: { of: "part", clock: true },
        /** A failed part is replaced while its node runs, or could be if that were down. */
        swap: { of: "part" },
      },
      bind(bench) {
        const own: Failures = { fail: bench.activity("fail"), swap: bench.activity("swap"), ...bench };
        makeNew(bench.nodes);
        return {
          ends: {
            // Of idle nodes that do not fail, only the clocks of those that forget their age run on.
            fail: (part) => (bench.nodes.suspended[0] === 1 ? livesOn(own, part) : partFailed(own, part)),
            swap: (part) => swapped(own, part),
          },
          blames: { fail: (part) => originOf[parts[part]!.fault]! },
          hears: {
            begin: () => beginLives(own),
            partsFail: (node, fault) => partsFailed(own, node, fault),
            nodeFails: (node, fault) => nodeFailed(own, node, fault),
            partsRenewed: (node, fault) => renewParts(own, node, fault),
            modeRenewed: (node, fault) => renewAll(own, node, fault),
            nodeRenewed: (node) => renewAll(own, node),
          },
          countFailed: (counts, from) => ways.count(bench.nodes.fault, counts, from),
        };
      },
    };
  },
};

function beginLives(own: Failures): void {
  for (let part = 0; part < own.cluster.parts.length; part++) renewPart(own, part);
}

/** Without a memory, what is left of a life is as long as a new one. Nothing came of it. */
function livesOn(own: Failures, part: PartId): boolean {
  renewPart(own, part);
  return false;
}

/** A part fails: the node runs on while enough parts of its mode work, else the node fails. */
function partFailed(own: Failures, part: PartId): void {
  const { node, mode, fault } = own.cluster.parts[part]!;
  own.nodes.failed[part] = 1;
  if (mode.parts.count > 1 && workingParts(own, node, fault) >= mode.parts.need) {
    own.swap.start(part, mode.parts.swap);
    return;
  }
  own.signals.nodeFails(node, fault);
}

function swapped(own: Failures, part: PartId): void {
  const { node, mode, fault } = own.cluster.parts[part]!;
  if (mode.parts.nodeDown) own.signals.partReady(node, fault);
  else renewPart(own, part);
}

/** Parts of a mode fail one after the other, until there are too few for the node to go on. */
function partsFailed(own: Failures, node: NodeId, fault: FaultId): void {
  const { firstPart, parts } = own.cluster;
  for (let part = firstPart[node]!; part < firstPart[node + 1]!; part++) {
    if (own.nodes.role[node]! >= LOST) return;
    if (parts[part]!.fault !== fault || own.nodes.failed[part] === 1) continue;
    own.fail.cancel(part);
    partFailed(own, part);
  }
}

/** A new part starts its life. */
function renewPart(own: Failures, part: PartId): void {
  const { node, mode } = own.cluster.parts[part]!;
  own.nodes.failed[part] = 0;
  own.fail.start(part, mode.life, ageingSpeed(own.nodes, node));
}

/** A working node stops working. What it held is lost, and the cluster has to find out. */
function nodeFailed({ cluster, nodes, signals, gates, mark }: Failures, node: NodeId, fault: FaultId): void {
  mark(Mark.FAULT, node);
  nodes.fault[node] = fault;
  if (nodes.role[node] === IDLE && !cluster.faults[fault]!.passes && gates.staysUnseen(node))
    return become(nodes, node, LATENT);
  signals.nodeStops(node, cluster.originOf[fault]!);
  become(nodes, node, LOST);
  signals.nodeLost(node);
}

/** Renews the failed parts of the mode that failed and no others. */
function renewParts(own: Failures, node: NodeId, fault: FaultId): void {
  const { firstPart, parts } = own.cluster;
  for (let part = firstPart[node]!; part < firstPart[node + 1]!; part++) {
    if (parts[part]!.fault !== fault || own.nodes.failed[part] === 0) continue;
    cancelSwap(own, part);
    renewPart(own, part);
  }
}

/** Every part of the node is new, or of one of its modes. */
function renewAll(own: Failures, node: NodeId, only?: FaultId): void {
  const { firstPart, parts } = own.cluster;
  for (let part = firstPart[node]!; part < firstPart[node + 1]!; part++) {
    if (only !== undefined && parts[part]!.fault !== only) continue;
    cancelSwap(own, part);
    own.fail.cancel(part);
    renewPart(own, part);
  }
}

/** The only part of a mode is never swapped: its node fails with it. */
function cancelSwap({ cluster, swap }: Failures, part: PartId): void {
  if (cluster.parts[part]!.mode.parts.count > 1) swap.cancel(part);
}

function workingParts({ cluster, nodes }: Failures, node: NodeId, fault: FaultId): number {
  let working = 0;
  for (let part = cluster.firstPart[node]!; part < cluster.firstPart[node + 1]!; part++) {
    if (cluster.parts[part]!.fault === fault && nodes.failed[part] === 0) working++;
  }
  return working;
}

/** Nodes as things that can fail: those of each class, once for each fault that takes one down. */
interface WaysToFail {
  readonly components: readonly Component[];
  /** Counts the nodes down in each way; `fault` has the fault of each node, −1 = none. */
  count(fault: Int32Array, counts: Float64Array, from: number): void;
}

/** The faults of a class are its own modes, then what parts of the model bring about on any node. */
function waysToFail({ plant, faults }: Cluster): WaysToFail {
  const { classes } = plant;
  const isMode = (fault: FaultId) => faults[fault]!.mode === fault;
  const modesOf = classes.map(({ modes }) => modes.length);
  const own = sum(modesOf);
  const brought = [...faults.keys()].filter((fault) => fault >= own && isMode(fault));
  const ways = classes.map((_, c) => [...range(modesOf[c]!, sum(modesOf.slice(0, c))), ...brought]);
  const firstOf = ways.map((_, c) => sum(ways.slice(0, c).map(({ length }) => length)));
  const classOf = classes.flatMap(({ count }, c) => new Array<number>(count).fill(c));
  return {
    components: classes.flatMap(({ name, count }, c) =>
      ways[c]!.map((fault) => ({
        name: classes.length === 1 ? "node" : `node ${name}`,
        fault: faults[fault]!.name,
        count,
      })),
    ),
    count(faultOf, counts, from) {
      for (const [node, c] of classOf.entries()) {
        const fault = faultOf[node]!;
        if (fault >= 0) counts[from + firstOf[c]! + ways[c]!.indexOf(faults[fault]!.mode)]!++;
      }
    },
  };
}
