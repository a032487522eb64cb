import type { NodeId } from "../ids.js";

/**
 * The nodes whose role changed since the list was last read, each once, as a linked list in the world. A node's cell is
 * 0 if it is not in the list, otherwise 1 + the next node, or `LAST`. The final cell is the head. The array is empty if
 * nothing reads it.
 */
export type NodeRoleChangeList = Int32Array;

const LAST = -1;

export function markNodeRoleChanged(changed: NodeRoleChangeList, node: NodeId): void {
  const head = changed.length - 1;
  if (changed[node] !== 0) return;
  changed[node] = changed[head] === 0 ? LAST : changed[head]!;
  changed[head] = 1 + node;
}

/** Empties the list into `into`, sorted by index, and returns the number of nodes. */
export function drainNodeRoleChanges(changed: NodeRoleChangeList, into: Int32Array): number {
  const head = changed.length - 1;
  let count = 0;
  for (let next = changed[head]!; next > 0; ) {
    const node = next - 1;
    into[count++] = node;
    next = changed[node]!;
    changed[node] = 0;
  }
  changed[head] = 0;
  // Sorting a view allocates, and most activities change at most two nodes.
  if (count > 2) into.subarray(0, count).sort();
  else if (count === 2 && into[0]! > into[1]!) {
    const higher = into[0]!;
    into[0] = into[1]!;
    into[1] = higher;
  }
  return count;
}
