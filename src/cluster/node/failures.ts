import type { ActivityHandle } from "../../kernel/assembly/modelMechanism.js";
import { range, sum } from "../../kernel/collections.js";
import type { FailableComponentGroup } from "../../kernel/stochasticModel.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import type { CompiledCluster } from "../compiledCluster.js";
import type { ComponentId, NodeFaultId, NodeId } from "../ids.js";
import { NODE_ROLE_COUNT, NodeRole, ObserverEventKind } from "../nodeRolesAndEventKinds.js";
import { listComponentRngStreamNames } from "./nodeComponents.js";
import { getNodeAgingRate, initializeNodes, setNodeRole } from "./nodeStates.js";

const { IDLE, LATENT, LOST } = NodeRole;

interface Failures extends ClusterMechanismContext {
  readonly fail: ActivityHandle;
  readonly swap: ActivityHandle;
}

/** Nodes and their components: the clocks by which components fail, and what happens when a node fails. */
export const nodeFailuresMechanism: ClusterMechanism = {
  name: "failures",
  build: (cluster) => {
    const { nodes, components, nodeClass, faultOrigin, membership } = cluster;
    const failureGroups = groupNodesByClassAndFault(cluster);
    return {
      groups: [
        { name: "whole", size: 1, fields: { suspended: "value" } },
        { name: "tally", size: NODE_ROLE_COUNT, fields: { count: "label", slots: "label" } },
        { name: "turned", size: membership ? nodes + 1 : 0, fields: { next: "label" } },
        {
          name: "node",
          size: nodes,
          classes: nodeClass,
          fields: { role: "value", slot: { link: "slot" }, fault: "value" },
        },
        {
          name: "part",
          size: components.length,
          within: "node",
          parent: components.map((component) => component.node),
          classes: components.map((component) => component.fault),
          positions: listComponentRngStreamNames(cluster.config.classes),
          fields: { failed: "value" },
        },
      ],
      components: failureGroups.components,
      activities: {
        /** A component of a node fails. */
        fail: { of: "part", clock: true },
        /** A failed component is hot-swapped, or becomes ready to be replaced while its node is down. */
        swap: { of: "part" },
      },
      bind(context) {
        const self: Failures = { fail: context.activity("fail"), swap: context.activity("swap"), ...context };
        initializeNodes(context.nodes);
        return {
          onComplete: {
            // While idle nodes cannot fail, only memoryless clocks keep running.
            fail: (component) =>
              context.nodes.suspended[0] === 1 ? restartLifetime(self, component) : failComponent(self, component),
            swap: (component) => finishSwap(self, component),
          },
          origins: { fail: (component) => faultOrigin[components[component]!.fault]! },
          onSignal: {
            begin: () => startLifetimes(self),
            componentsFailed: (node, fault) => failComponents(self, node, fault),
            nodeFailed: (node, fault) => failNode(self, node, fault),
            componentsRenewed: (node, fault) => renewFailed(self, node, fault),
            modeRenewed: (node, fault) => renewAll(self, node, fault),
            nodeRenewed: (node) => renewAll(self, node),
          },
          countFailed: (counts, from) => failureGroups.count(context.nodes.fault, counts, from),
        };
      },
    };
  },
};

function startLifetimes(self: Failures): void {
  for (let component = 0; component < self.cluster.components.length; component++) renewComponent(self, component);
}

/**
 * Restarts an expired memoryless lifetime, whose remainder has the same distribution as a new one. Returns false
 * because nothing changed.
 */
function restartLifetime(self: Failures, component: ComponentId): boolean {
  renewComponent(self, component);
  return false;
}

/** Fails a component. The node keeps running if enough components of that mode still work, and fails otherwise. */
function failComponent(self: Failures, component: ComponentId): void {
  const { node, mode, fault } = self.cluster.components[component]!;
  self.nodes.failed[component] = 1;
  if (mode.parts.count > 1 && countWorking(self, node, fault) >= mode.parts.need) {
    self.swap.start(component, mode.parts.swap);
    return;
  }
  self.signals.nodeFailed(node, fault);
}

function finishSwap(self: Failures, component: ComponentId): void {
  const { node, mode, fault } = self.cluster.components[component]!;
  if (mode.parts.nodeDown) self.signals.replacementReady(node, fault);
  else renewComponent(self, component);
}

/** Fails the components of a mode one by one, until too few remain for the node to run. */
function failComponents(self: Failures, node: NodeId, fault: NodeFaultId): void {
  const { firstComponent, components } = self.cluster;
  for (let component = firstComponent[node]!; component < firstComponent[node + 1]!; component++) {
    if (self.nodes.role[node]! >= LOST) return;
    if (components[component]!.fault !== fault || self.nodes.failed[component] === 1) continue;
    self.fail.cancel(component);
    failComponent(self, component);
  }
}

/** Starts the lifetime of a new component. */
function renewComponent(self: Failures, component: ComponentId): void {
  const { node, mode } = self.cluster.components[component]!;
  self.nodes.failed[component] = 0;
  self.fail.start(component, mode.life, getNodeAgingRate(self.nodes, node));
}

/** Fails a working node. Its work is lost, and the cluster has yet to detect it. */
function failNode({ cluster, nodes, signals, gates, mark }: Failures, node: NodeId, fault: NodeFaultId): void {
  mark(ObserverEventKind.FAULT, node);
  nodes.fault[node] = fault;
  if (nodes.role[node] === IDLE && !cluster.faults[fault]!.passes && gates.isFailureLatent(node))
    return setNodeRole(nodes, node, LATENT);
  signals.nodeStopped(node, cluster.faultOrigin[fault]!);
  setNodeRole(nodes, node, LOST);
  signals.nodeDownUndetected(node);
}

/** Renews only the failed components of the mode that failed. */
function renewFailed(self: Failures, node: NodeId, fault: NodeFaultId): void {
  const { firstComponent, components } = self.cluster;
  for (let component = firstComponent[node]!; component < firstComponent[node + 1]!; component++) {
    if (components[component]!.fault !== fault || self.nodes.failed[component] === 0) continue;
    cancelSwap(self, component);
    renewComponent(self, component);
  }
}

/** Renews all components of a node, or all those of one mode. */
function renewAll(self: Failures, node: NodeId, only?: NodeFaultId): void {
  const { firstComponent, components } = self.cluster;
  for (let component = firstComponent[node]!; component < firstComponent[node + 1]!; component++) {
    if (only !== undefined && components[component]!.fault !== only) continue;
    cancelSwap(self, component);
    self.fail.cancel(component);
    renewComponent(self, component);
  }
}

/** Cancels a pending swap. The sole component of a mode is never swapped, because its node fails with it. */
function cancelSwap({ cluster, swap }: Failures, component: ComponentId): void {
  if (cluster.components[component]!.mode.parts.count > 1) swap.cancel(component);
}

function countWorking({ cluster, nodes }: Failures, node: NodeId, fault: NodeFaultId): number {
  let working = 0;
  for (let component = cluster.firstComponent[node]!; component < cluster.firstComponent[node + 1]!; component++) {
    if (cluster.components[component]!.fault === fault && nodes.failed[component] === 0) working++;
  }
  return working;
}

/** The nodes as groups of components that can fail: one group for each node class and fault that takes a node down. */
interface FailureGroups {
  readonly components: readonly FailableComponentGroup[];
  /** Counts the failed nodes in each group. `fault` holds each node's fault, or −1 for none. */
  count(fault: Int32Array, counts: Float64Array, from: number): void;
}

/**
 * Builds the failure groups. A class's faults are its own modes, followed by those that mechanisms can cause on any
 * node.
 */
function groupNodesByClassAndFault({ config, faults }: CompiledCluster): FailureGroups {
  const { classes } = config;
  const isMode = (fault: NodeFaultId) => faults[fault]!.mode === fault;
  const modeCounts = classes.map(({ modes }) => modes.length);
  const modeCount = sum(modeCounts);
  const added = [...faults.keys()].filter((fault) => fault >= modeCount && isMode(fault));
  const classFaults = classes.map((_, c) => [...range(modeCounts[c]!, sum(modeCounts.slice(0, c))), ...added]);
  const offsets = classFaults.map((_, c) => sum(classFaults.slice(0, c).map(({ length }) => length)));
  const nodeClass = classes.flatMap(({ count }, c) => new Array<number>(count).fill(c));
  return {
    components: classes.flatMap(({ name, count }, c) =>
      classFaults[c]!.map((fault) => ({
        name: classes.length === 1 ? "node" : `node ${name}`,
        fault: faults[fault]!.name,
        count,
      })),
    ),
    count(nodeFaults, counts, from) {
      for (const [node, c] of nodeClass.entries()) {
        const fault = nodeFaults[node]!;
        if (fault >= 0) counts[from + offsets[c]! + classFaults[c]!.indexOf(faults[fault]!.mode)]!++;
      }
    },
  };
}
