import { groupBy, range, sum, sumBy } from "../../../kernel/collections.js";
import type { DiagramPoint } from "../vegaLitePrimitives.js";
import { arrangeInLayers, type GraphEdge, type Link, type Vertex } from "./layerOrdering.js";

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The direction in which edges point. */
export type FlowDirection = "down" | "right";

/** A drawing of a graph, in pixels. */
export interface GraphLayout<Style> extends Size {
  /** The top left corner of each node. */
  readonly corners: readonly DiagramPoint[];
  /** The pieces of the edges. `endsAtNode` is false for one that another continues. */
  readonly paths: readonly { readonly points: DiagramPoint[]; readonly style: Style; readonly endsAtNode: boolean }[];
}

/** The space between two nodes of a layer. */
const NODE_GAP = 14;
/** The width of the lane of an edge that passes between two nodes. */
const LANE = 9;
/** The space between two layers grows with the distance that edges travel across it. */
const LAYER_GAP = { min: 34, max: 76, perPixel: 0.13 };
/** The largest distance between the ends of two edges at one node. */
const PORT_SPACING = 14;
/** The straight end of an edge, on which its arrowhead lies. */
const STRAIGHT_END = 8;
const ALIGNMENT_SWEEPS = 41;
const CURVE_STEPS = 20;

/**
 * Lays out an acyclic graph in layers. Edges bend only between layers, so none runs through a node.
 * @param room how far a layer may spread to straighten edges. The fullest layer takes what it needs.
 */
export function layOutInLayers<Style extends string>(
  sizes: readonly Size[],
  edges: readonly GraphEdge<Style>[],
  direction: FlowDirection,
  room: number,
): GraphLayout<Style> {
  const { layers, links } = arrangeInLayers(sizes.length, edges);
  const isDown = direction === "down";
  const getBreadth = ({ node }: Vertex): number => (node === null ? 0 : sizes[node]![isDown ? "width" : "height"]);
  const getLength = ({ node }: Vertex): number => (node === null ? 0 : sizes[node]![isDown ? "height" : "width"]);
  const toPoint = (across: number, along: number): DiagramPoint => (isDown ? [across, along] : [along, across]);
  const centers = alignVertices(layers, getBreadth, room);
  const getCenter = (vertex: Vertex): number => centers.get(vertex)!;

  const linksByLayer = groupBy(links, ({ from }) => from.layer);
  const bands = new Map<number, { start: number; end: number }>();
  let start = 0;
  let length = 0;
  for (const layer of layers) {
    length = start + Math.max(...layer.map(getLength));
    bands.set(layer[0]!.layer, { start, end: length });
    const spans = (linksByLayer.get(layer[0]!.layer) ?? []).map(({ from, to }) => getCenter(from) - getCenter(to));
    start = length + Math.min(LAYER_GAP.max, LAYER_GAP.min + LAYER_GAP.perPixel * Math.max(0, ...spans.map(Math.abs)));
  }
  const getStart = (vertex: Vertex): number => {
    const band = bands.get(vertex.layer)!;
    return (band.start + band.end - getLength(vertex)) / 2;
  };

  /** Spreads the ends of links along a node's side, in the order of their other ends. */
  function getPort(link: Link<Style>, end: "from" | "to"): number {
    const other = end === "from" ? "to" : "from";
    const siblings = links.filter((sibling) => sibling[end] === link[end]);
    siblings.sort((a, b) => getCenter(a[other]) - getCenter(b[other]));
    const spacing = Math.min(PORT_SPACING, (0.8 * getBreadth(link[end])) / siblings.length);
    return getCenter(link[end]) + spacing * (siblings.indexOf(link) - (siblings.length - 1) / 2);
  }
  const paths = links.map((link) => {
    const from = getPort(link, "from");
    const to = getPort(link, "to");
    const top = bands.get(link.from.layer)!.end;
    const bottom = bands.get(link.to.layer)!.start - STRAIGHT_END;
    // A cubic Bézier curve that leaves and arrives in the direction of the flow.
    const curve = range(CURVE_STEPS + 1).map((step) => {
      const t = step / CURVE_STEPS;
      return toPoint(from + (to - from) * t * t * (3 - 2 * t), top + (bottom - top) * t * (1.5 - 1.5 * t + t * t));
    });
    const points = [
      toPoint(from, getStart(link.from) + getLength(link.from)),
      ...curve,
      toPoint(to, getStart(link.to)),
    ];
    return { points, style: link.style, endsAtNode: link.to.node !== null };
  });
  const vertices = layers.flat();
  const nodes = vertices.filter(({ node }) => node !== null).sort((a, b) => a.node! - b.node!);
  const [width, height] = toPoint(Math.max(...vertices.map((v) => getCenter(v) + getBreadth(v) / 2)), length);
  return { width, height, paths, corners: nodes.map((v) => toPoint(getCenter(v) - getBreadth(v) / 2, getStart(v))) };
}

/** Returns the center of each vertex within its layer: as near to its neighbors as the order and the room allow. */
function alignVertices(
  layers: readonly (readonly Vertex[])[],
  getBreadth: (vertex: Vertex) => number,
  room: number,
): Map<Vertex, number> {
  const packed = layers.map((layer) => {
    let end = 0;
    const offsets = layer.map((vertex, i) => {
      const gap = i === 0 ? 0 : vertex.node !== null && layer[i - 1]!.node !== null ? NODE_GAP : LANE;
      end += gap + getBreadth(vertex);
      return end - getBreadth(vertex) / 2;
    });
    return { layer, offsets, breadth: end };
  });
  const total = Math.max(room, ...packed.map(({ breadth }) => breadth));
  const centers = new Map(
    packed.flatMap(({ layer, offsets, breadth }) => layer.map((v, i) => [v, offsets[i]! + (total - breadth) / 2])),
  );
  for (let sweep = 0; sweep < ALIGNMENT_SWEEPS; sweep++)
    for (const { layer, offsets, breadth } of sweep % 2 === 0 ? packed.toReversed() : packed) {
      const shifts = layer.map((vertex, i) => {
        const neighbors = [...vertex.above, ...vertex.below];
        const wanted = neighbors.length === 0 ? [vertex] : neighbors;
        return sumBy(wanted, (other) => centers.get(other)!) / wanted.length - offsets[i]!;
      });
      for (const [i, shift] of fitNondecreasing(shifts).entries())
        centers.set(layer[i]!, offsets[i]! + Math.min(total - breadth, Math.max(0, shift)));
    }
  const first = Math.min(...[...centers].map(([vertex, center]) => center - getBreadth(vertex) / 2));
  return new Map([...centers].map(([vertex, center]) => [vertex, center - first]));
}

/** Returns the nondecreasing sequence that is nearest to `values`: isotonic regression by pooling adjacent violators. */
function fitNondecreasing(values: readonly number[]): number[] {
  const mean = (pool: readonly number[]): number => sum(pool) / pool.length;
  const pools: number[][] = [];
  for (const value of values) {
    let pool = [value];
    while (pools.length > 0 && mean(pools.at(-1)!) > mean(pool)) pool = [...pools.pop()!, ...pool];
    pools.push(pool);
  }
  return pools.flatMap((pool) => pool.map(() => mean(pool)));
}
