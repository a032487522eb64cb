import type { FailureModeSpec, NodeClassSpec } from "../clusterSpec.js";
import type { NodeFaultId, NodeId } from "../ids.js";
import { withoutCommonCauseShare } from "./commonCauseShockDefinitions.js";

/** A component of a node, the smallest unit that can fail. */
export interface NodeComponent {
  readonly node: NodeId;
  /** How it fails independently of other nodes. */
  readonly mode: FailureModeSpec;
  /** The fault that its failure mode causes. */
  readonly fault: NodeFaultId;
}

/** All nodes and their components, indexed class by class. */
export interface NodeComponentTable {
  /** The class index of each node. */
  readonly nodeKinds: readonly number[];
  readonly components: readonly NodeComponent[];
  /** The components of node n are `firstComponent[n]` … `firstComponent[n + 1]` − 1. */
  readonly firstComponent: Int32Array;
}

/** Assigns indices to nodes and components. The failure modes of all classes become the first faults, in order. */
export function indexNodeComponents(classes: readonly NodeClassSpec[]): NodeComponentTable {
  const nodeKinds: number[] = [];
  const components: NodeComponent[] = [];
  const firstPart = [0];
  let firstFault = 0;
  for (const [c, { count, modes }] of classes.entries()) {
    const perNode = modes.flatMap((mode, m) => {
      return new Array<Omit<NodeComponent, "node">>(mode.parts.count).fill({
        mode: withoutCommonCauseShare(mode),
        fault: firstFault + m,
      });
    });
    for (let i = 0; i < count; i++) {
      const node = nodeKinds.push(c) - 1;
      for (const { mode, fault } of perNode) components.push({ node, mode, fault });
      firstPart.push(components.length);
    }
    firstFault += modes.length;
  }
  return { nodeKinds, components, firstComponent: Int32Array.from(firstPart) };
}

let cache = { key: "", positions: [] as readonly string[] };

/**
 * Returns each component's position as a string, which names its random stream. The last result is cached, because
 * variants of one query have the same components and naming thousands takes longer than indexing them.
 */
export function listComponentRngStreamNames(classes: readonly NodeClassSpec[]): readonly string[] {
  const key = classes.map(({ count, modes }) => `${count}x${modes.map(({ parts }) => parts.count)}`).join(";");
  if (key === cache.key) return cache.positions;
  const positions: string[] = [];
  let node = 0;
  for (const { count, modes } of classes) {
    for (const end = node + count; node < end; node++) {
      for (const [m, { parts }] of modes.entries())
        for (let i = 0; i < parts.count; i++) positions.push(`node/${node}/mode/${m}/part/${i}`);
    }
  }
  cache = { key, positions };
  return positions;
}
