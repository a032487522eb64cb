import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import type { ClusterLayout, LayoutFailureDomain, RunResult } from "../../results/runResult.js";
import { estimateTextWidth } from "./style/textWidth.js";
import { CHART_COLORS } from "./style/theme.js";
import {
  type Chart,
  createBoxAndLineDiagram,
  createChartTitle,
  type DiagramBox,
  type DiagramLine,
  MAX_CHART_WIDTH,
  SMALL_FONT_SIZE,
} from "./vegaLitePrimitives.js";

const DIAGRAM_WIDTH = MAX_CHART_WIDTH - 20;
const PADDING = 10;
/** The height of a failure domain's label, in pixels. */
const HEADER_HEIGHT = 24;
/** The size of a node, in pixels. */
const NODE_HEIGHT = 26;
const NODE_WIDTH = 38;
const NODES_PER_ROW = 6;
/** With more nodes than this, a failure domain shows only their count. */
const MAX_NODES = 24;
/** The gap between failure domains, in pixels. */
const GAP = 14;
/** The gap where links join failure domains, which must fit the links' labels. */
const LINK_GAP = 76;

interface LabeledBox extends DiagramBox {
  readonly text: string;
}

/** A diagram element that knows its size and can be positioned later. */
interface Block {
  readonly width: number;
  readonly height: number;
  /** Positions the block's top left corner. */
  placeAt(left: number, top: number): void;
}

/** Creates a diagram of where the nodes are: nested sites, rooms and racks, and the network links between them. */
export function createTopologyChart({ understood }: Pick<RunResult, "understood">, layout: ClusterLayout): Chart {
  const domains = new Map<string, LabeledBox>();
  const nodes: LabeledBox[] = [];
  const nodeBlock = (text: string, width: number): Block => ({
    width,
    height: NODE_HEIGHT,
    placeAt: (left, top) => nodes.push({ text, left, top, right: left + width, bottom: top + NODE_HEIGHT }),
  });
  const nodeBlocks = ({ first, last }: LayoutFailureDomain): Block[] => {
    const count = last - first + 1;
    if (count <= 0) return [];
    if (count > MAX_NODES) return [nodeBlock(`${count} nodes`, 110)];
    const each = Array.from({ length: count }, (_, i) => nodeBlock(String(first + i), NODE_WIDTH));
    return [flowLayout(each, NODES_PER_ROW * (NODE_WIDTH + 6), 6)];
  };
  const domainBlock = (domain: LayoutFailureDomain): Block => {
    const inside = layout.places.filter(({ within }) => within === domain.name);
    const hasLinks = layout.links.some(({ from, to }) => inside.some(({ name }) => name === from || name === to));
    const content = inside.length > 0 ? inside.map(domainBlock) : nodeBlocks(domain);
    const body = flowLayout(content, DIAGRAM_WIDTH - 6 * PADDING, hasLinks ? LINK_GAP : GAP);
    const text = labelDomain(domain);
    const width = Math.max(body.width, estimateTextWidth(text, SMALL_FONT_SIZE)) + 2 * PADDING;
    const height = body.height + HEADER_HEIGHT + PADDING;
    return {
      width,
      height,
      placeAt(left, top) {
        domains.set(domain.name, { text, left, top, right: left + width, bottom: top + height });
        body.placeAt(left + PADDING, top + HEADER_HEIGHT);
      },
    };
  };
  const outer = layout.places.filter(({ within }) => within === null);
  const root = flowLayout(outer.map(domainBlock), DIAGRAM_WIDTH, layout.links.length > 0 ? LINK_GAP : GAP);
  root.placeAt(0, 0);
  const lines: DiagramLine[] = [];
  const linkLabels: { x: number; y: number; text: string }[] = [];
  let lowest = root.height;
  for (const { from, to, lines: count } of layout.links) {
    const a = domains.get(from)!;
    const b = domains.get(to)!;
    const others = [...domains.values()].filter((domain) => domain !== a && domain !== b);
    const points = routeLink(a, b, others, lowest + 24);
    lowest = Math.max(lowest, ...points.map(([, y]) => y));
    lines.push(...points.slice(1).map((to, i) => ({ from: points[i]!, to })));
    const [[x, y], [x2, y2]] = points.length > 2 ? [points[1]!, points[2]!] : [points[0]!, points[1]!];
    if (count > 1) linkLabels.push({ x: (x + x2) / 2, y: (y + y2) / 2 - 9, text: `${count} links` });
  }
  const middle = ({ left, right, top, bottom }: DiagramBox) => ({ x: (left + right) / 2, y: (top + bottom) / 2 });
  return {
    title: createChartTitle(describePlacement(layout), `Design: ${understood}`),
    ...createBoxAndLineDiagram(DIAGRAM_WIDTH, lowest + 4, [
      { lines, mark: { style: "ink", strokeWidth: 2 } },
      { boxes: [...domains.values()], mark: { style: "place", cornerRadius: 4 } },
      { boxes: nodes, mark: { color: CHART_COLORS[0], cornerRadius: 3 } },
      {
        labels: [...domains.values()].map(({ left, top, text }) => ({
          x: left + PADDING,
          y: top + HEADER_HEIGHT / 2,
          text,
        })),
        mark: { align: "left" },
      },
      { labels: nodes.map((node) => ({ ...middle(node), text: node.text })), mark: { style: "onColour" } },
      { labels: linkLabels },
    ]),
  };
}

/** Says over how many of the outermost failure domains the nodes are spread. */
function describePlacement({ nodes, places }: ClusterLayout): string {
  const occupied = places.filter(({ within, first, last }) => within === null && last >= first);
  const [kind = "failure domain", otherKind] = new Set(occupied.map((domain) => domain.kind));
  const domains = formatCountWithNoun(occupied.length, otherKind === undefined ? kind : "failure domain");
  return `The cluster has ${formatCountWithNoun(nodes, "node")} in ${domains}`;
}

/** Lays out blocks from left to right, wrapping to a new row at `maxWidth`. */
function flowLayout(blocks: readonly Block[], maxWidth: number, gap: number): Block {
  const positions: { readonly block: Block; readonly left: number; readonly top: number }[] = [];
  let left = 0;
  let top = 0;
  let width = 0;
  let height = 0;
  for (const block of blocks) {
    if (left > 0 && left + block.width > maxWidth) [left, top] = [0, height + gap];
    positions.push({ block, left, top });
    width = Math.max(width, left + block.width);
    height = Math.max(height, top + block.height);
    left += block.width + gap;
  }
  const placeAt = (x: number, y: number) => {
    for (const { block, left, top } of positions) block.placeAt(x + left, y + top);
  };
  return { width, height, placeAt };
}

type Point = readonly [number, number];

/**
 * Returns the corner points of a link between two failure domains. It runs side to side or bottom to top, or below all
 * boxes if others are in the way.
 */
function routeLink(a: DiagramBox, b: DiagramBox, others: readonly DiagramBox[], below: number): Point[] {
  const [first, second] = a.left <= b.left ? [a, b] : [b, a];
  if (first.right < second.left) {
    const y = (Math.max(first.top, second.top) + Math.min(first.bottom, second.bottom)) / 2;
    const isFree = !others.some(
      ({ left, right, top, bottom }) => left > first.right && right < second.left && top < y && bottom > y,
    );
    if (isFree)
      return [
        [first.right, y],
        [second.left, y],
      ];
    const [from, to] = [first, second].map(({ left, right }) => (left + right) / 2) as [number, number];
    return [
      [from, first.bottom],
      [from, below],
      [to, below],
      [to, second.bottom],
    ];
  }
  const [upper, lower] = a.top <= b.top ? [a, b] : [b, a];
  const x = (Math.max(a.left, b.left) + Math.min(a.right, b.right)) / 2;
  return [
    [x, upper.bottom],
    [x, lower.top],
  ];
}

/** Returns a failure domain's name, adding its kind if the name does not include it. */
function labelDomain({ name, kind, first, last }: LayoutFailureDomain): string {
  const details = [...(name.includes(kind) ? [] : [kind]), ...(last < first ? ["no nodes"] : [])];
  return details.length === 0 ? name : `${name} (${details.join(", ")})`;
}
