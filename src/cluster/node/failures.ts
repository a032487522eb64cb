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

/** Nodes and their components: the clocks by which components fail, and what happens when a node fails. */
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
        /** A component of a node fails. */
        fail: { of: "part", clock: true },
        /** A failed component is hot-swapped, or becomes ready to be replaced while its node is down. */
        swap: { of: "part" },
      },
      bind(bench) {
        const own: Failures = { fail: bench.activity("fail"), swap: bench.activity("swap"), ...bench };
        makeNew(bench.nodes);
        return {
          ends: {
            // While idle nodes cannot fail, only memoryless clocks keep running.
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

/**
 * Restarts an expired memoryless lifetime, whose remainder has the same distribution as a new one. Returns false
 * because nothing changed.
 */
function livesOn(own: Failures, part: PartId): boolean {
  renewPart(own, part);
  return false;
}

/** Fails a component. The node keeps running if enough components of that mode still work, and fails otherwise. */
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

/** Fails the components of a mode one by one, until too few remain for the node to run. */
function partsFailed(own: Failures, node: NodeId, fault: FaultId): void {
  const { firstPart, parts } = own.cluster;
  for (let part = firstPart[node]!; part < firstPart[node + 1]!; part++) {
    if (own.nodes.role[node]! >= LOST) return;
    if (parts[part]!.fault !== fault || own.nodes.failed[part] === 1) continue;
    own.fail.cancel(part);
    partFailed(own, part);
  }
}

/** Starts the lifetime of a new component. */
function renewPart(own: Failures, part: PartId): void {
  const { node, mode } = own.cluster.parts[part]!;
  own.nodes.failed[part] = 0;
  own.fail.start(part, mode.life, ageingSpeed(own.nodes, node));
}

/** Fails a working node. Its work is lost, and the cluster has yet to detect it. */
function nodeFailed({ cluster, nodes, signals, gates, mark }: Failures, node: NodeId, fault: FaultId): void {
  mark(Mark.FAULT, node);
  nodes.fault[node] = fault;
  if (nodes.role[node] === IDLE && !cluster.faults[fault]!.passes && gates.staysUnseen(node))
    return become(nodes, node, LATENT);
  signals.nodeStops(node, cluster.originOf[fault]!);
  become(nodes, node, LOST);
  signals.nodeLost(node);
}

/** Renews only the failed components of the mode that failed. */
function renewParts(own: Failures, node: NodeId, fault: FaultId): void {
  const { firstPart, parts } = own.cluster;
  for (let part = firstPart[node]!; part < firstPart[node + 1]!; part++) {
    if (parts[part]!.fault !== fault || own.nodes.failed[part] === 0) continue;
    cancelSwap(own, part);
    renewPart(own, part);
  }
}

/** Renews all components of a node, or all those of one mode. */
function renewAll(own: Failures, node: NodeId, only?: FaultId): void {
  const { firstPart, parts } = own.cluster;
  for (let part = firstPart[node]!; part < firstPart[node + 1]!; part++) {
    if (only !== undefined && parts[part]!.fault !== only) continue;
    cancelSwap(own, part);
    own.fail.cancel(part);
    renewPart(own, part);
  }
}

/** Cancels a pending swap. The sole component of a mode is never swapped, because its node fails with it. */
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

/** The nodes as groups of components that can fail: one group for each node class and fault that takes a node down. */
interface WaysToFail {
  readonly components: readonly Component[];
  /** Counts the failed nodes in each group. `fault` holds each node's fault, or −1 for none. */
  count(fault: Int32Array, counts: Float64Array, from: number): void;
}

/**
 * Builds the failure groups. A class's faults are its own modes, followed by those that mechanisms can cause on any
 * node.
 */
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
