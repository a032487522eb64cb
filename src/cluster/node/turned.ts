import type { NodeId } from "../ids.js";

/**
 * The nodes whose role changed since the list was last read, each once, as a linked list in the world. A node's cell is
 * 0 if it is not in the list, otherwise 1 + the next node, or `LAST`. The final cell is the head. The array is empty if
 * nothing reads it.
 */
export type Turned = Int32Array;

const LAST = -1;

export function noteTurned(turned: Turned, node: NodeId): void {
  const begin = turned.length - 1;
  if (turned[node] !== 0) return;
  turned[node] = turned[begin] === 0 ? LAST : turned[begin]!;
  turned[begin] = 1 + node;
}

/** Empties the list into `into`, sorted by index, and returns the number of nodes. */
export function takeTurned(turned: Turned, found: Int32Array): number {
  const begin = turned.length - 1;
  let count = 0;
  for (let next = turned[begin]!; next > 0; ) {
    const node = next - 1;
    found[count++] = node;
    next = turned[node]!;
    turned[node] = 0;
  }
  turned[begin] = 0;
  if (count > 1) found.subarray(0, count).sort();
  return count;
}
