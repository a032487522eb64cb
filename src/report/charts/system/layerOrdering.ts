// The first phases of a layered graph drawing: K. Sugiyama, S. Tagawa and M. Toda, "Methods for visual understanding of
// hierarchical system structures", IEEE Transactions on Systems, Man, and Cybernetics 11, 1981.

import { groupBy, range, sumBy } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";

/** An edge of an acyclic graph, between the indices of two nodes. */
export interface GraphEdge<Style> {
  readonly from: number;
  readonly to: number;
  readonly style: Style;
}

/** A place in a layer: a node, or a point that edges pass on their way to a later layer. */
export interface Vertex {
  /** The index of the node; null if edges only pass here. */
  readonly node: number | null;
  readonly layer: number;
  readonly above: Vertex[];
  readonly below: Vertex[];
}

/** The part of one or more edges between two adjacent layers. */
export interface Link<Style> {
  readonly from: Vertex;
  readonly to: Vertex;
  readonly style: Style;
}

/**
 * Puts each node in a layer after all that point to it, and orders the layers so that few edges cross. Long edges of one
 * style to one node are merged.
 */
export function arrangeInLayers<Style extends string>(
  count: number,
  edges: readonly GraphEdge<Style>[],
): { readonly layers: Vertex[][]; readonly links: Link<Style>[] } {
  const createVertex = (node: number | null, layer: number): Vertex => ({ node, layer, above: [], below: [] });
  const nodes = assignLayers(count, edges).map((layer, node) => createVertex(node, layer));
  const passes = new Map<string, Vertex>();
  const links: Link<Style>[] = [];
  for (const { from, to, style } of edges) {
    let last = nodes[from]!;
    for (let layer = last.layer + 1; layer <= nodes[to]!.layer; layer++) {
      const next =
        layer === nodes[to]!.layer
          ? nodes[to]!
          : getOrCompute(passes, `${to} ${style} ${layer}`, () => createVertex(null, layer));
      if (!links.some((link) => link.from === last && link.to === next && link.style === style)) {
        links.push({ from: last, to: next, style });
        last.below.push(next);
        next.above.push(last);
      }
      last = next;
    }
  }
  // A depth-first order has no crossings in a tree, and keeps the order in which dependencies were written.
  const visited = new Set<Vertex>();
  const visit = (vertex: Vertex): void => {
    if (visited.has(vertex)) return;
    visited.add(vertex);
    vertex.below.forEach(visit);
  };
  nodes.filter(({ above }) => above.length === 0).forEach(visit);
  const byLayer = groupBy(visited, ({ layer }) => layer);
  const layers = [...byLayer].sort(([a], [b]) => a - b).map(([, vertices]) => [...vertices]);
  return { layers: reduceCrossings(layers), links };
}

/** Assigns layers by the longest path, and then moves a node later if that shortens more edges than it lengthens. */
function assignLayers(count: number, edges: readonly GraphEdge<unknown>[]): number[] {
  const incoming = groupBy(edges, ({ to }) => to);
  const outgoing = groupBy(edges, ({ from }) => from);
  const depths = new Map<number, number>();
  const getDepth = (node: number): number =>
    getOrCompute(depths, node, () => Math.max(0, ...(incoming.get(node) ?? []).map(({ from }) => getDepth(from) + 1)));
  const layers = range(count).map(getDepth);
  for (const node of range(count).sort((a, b) => layers[b]! - layers[a]!)) {
    const before = incoming.get(node) ?? [];
    const after = outgoing.get(node) ?? [];
    if (before.length > 0 && after.length > before.length)
      layers[node] = Math.min(...after.map(({ to }) => layers[to]!)) - 1;
  }
  return layers;
}

const SWEEPS = 12;

/** Sorts the layers by the barycenters of their neighbors, down and up in turn, and keeps the best order seen. */
function reduceCrossings(layers: Vertex[][]): Vertex[][] {
  const places = new Map(layers.flatMap((layer) => layer.map((vertex, i) => [vertex, i] as const)));
  const getPlace = (vertex: Vertex): number => places.get(vertex)!;
  /** Counts the crossings between the edges of two vertices of a layer, if `left` comes first. */
  const countBetween = (left: Vertex, right: Vertex, side: "above" | "below"): number =>
    sumBy(left[side], (a) => sumBy(right[side], (b) => Number(getPlace(a) > getPlace(b))));
  const countAround = (left: Vertex, right: Vertex): number =>
    countBetween(left, right, "above") + countBetween(left, right, "below");
  const countAll = (): number =>
    sumBy(layers, (layer) =>
      sumBy(layer, (left, i) => sumBy(layer.slice(i + 1), (right) => countBetween(left, right, "below"))),
    );
  const renumber = (layer: readonly Vertex[]): void => {
    for (const [i, vertex] of layer.entries()) places.set(vertex, i);
  };
  function swapNeighbors(layer: Vertex[]): boolean {
    let isImproved = false;
    for (let i = 1; i < layer.length; i++) {
      const left = layer[i - 1]!;
      const right = layer[i]!;
      if (countAround(right, left) >= countAround(left, right)) continue;
      layer.splice(i - 1, 2, right, left);
      isImproved = true;
    }
    renumber(layer);
    return isImproved;
  }
  let best = { crossings: countAll(), layers: layers.map((layer) => [...layer]) };
  for (let sweep = 0; sweep < SWEEPS && best.crossings > 0; sweep++) {
    const side = sweep % 2 === 0 ? "above" : "below";
    for (const layer of side === "above" ? layers : layers.toReversed()) {
      const getBarycenter = (vertex: Vertex): number => sumBy(vertex[side], getPlace) / vertex[side].length;
      // A vertex without neighbors on this side keeps its place.
      const movable = layer.filter((vertex) => vertex[side].length > 0);
      movable.sort((a, b) => getBarycenter(a) - getBarycenter(b));
      for (const [i, vertex] of layer.entries()) if (vertex[side].length > 0) layer[i] = movable.shift()!;
      renumber(layer);
    }
    while (layers.map(swapNeighbors).includes(true));
    const crossings = countAll();
    if (crossings < best.crossings) best = { crossings, layers: layers.map((layer) => [...layer]) };
  }
  return best.layers;
}
