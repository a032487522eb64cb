import type { FaultId, NodeId } from "../ids.js";
import type { FailureModeSpec, NodeClassSpec } from "../spec.js";
import { alone } from "./shocks.js";

/** A component of a node, the smallest unit that can fail. */
export interface NodePart {
  readonly node: NodeId;
  /** How it fails independently of other nodes. */
  readonly mode: FailureModeSpec;
  /** The fault that its failure mode causes. */
  readonly fault: FaultId;
}

/** All nodes and their components, indexed class by class. */
export interface NodeParts {
  /** The class index of each node. */
  readonly kindOf: readonly number[];
  readonly parts: readonly NodePart[];
  /** The components of node n are `firstComponent[n]` … `firstComponent[n + 1]` − 1. */
  readonly firstPart: Int32Array;
}

/** Assigns indices to nodes and components. The failure modes of all classes become the first faults, in order. */
export function numberParts(classes: readonly NodeClassSpec[]): NodeParts {
  const kindOf: number[] = [];
  const parts: NodePart[] = [];
  const firstPart = [0];
  let firstFault = 0;
  for (const [c, { count, modes }] of classes.entries()) {
    const partsOfOne = modes.flatMap((mode, m) => {
      return new Array<Omit<NodePart, "node">>(mode.parts.count).fill({ mode: alone(mode), fault: firstFault + m });
    });
    for (let i = 0; i < count; i++) {
      const node = kindOf.push(c) - 1;
      for (const { mode, fault } of partsOfOne) parts.push({ node, mode, fault });
      firstPart.push(parts.length);
    }
    firstFault += modes.length;
  }
  return { kindOf, parts, firstPart: Int32Array.from(firstPart) };
}

let last = { of: "", positions: [] as readonly string[] };

/**
 * Returns each component's position as a string, which names its random stream. The last result is cached, because
 * variants of one query have the same components and naming thousands takes longer than indexing them.
 */
export function partPositions(classes: readonly NodeClassSpec[]): readonly string[] {
  const of = classes.map(({ count, modes }) => `${count}x${modes.map(({ parts }) => parts.count)}`).join(";");
  if (of === last.of) return last.positions;
  const positions: string[] = [];
  let node = 0;
  for (const { count, modes } of classes) {
    for (const end = node + count; node < end; node++) {
      for (const [m, { parts }] of modes.entries())
        for (let part = 0; part < parts.count; part++) positions.push(`node/${node}/mode/${m}/part/${part}`);
    }
  }
  last = { of, positions };
  return positions;
}
