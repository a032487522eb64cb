import type { Layout, Place, Result } from "../../results/result.js";
import { type Box, type Chart, drawing, type Line, SMALL, titled, WIDTH } from "./chart.js";
import { textWidth } from "./style/textWidth.js";
import { COLOURS } from "./style/theme.js";

const ROOM = WIDTH - 20;
const PAD = 10;
/** The height of a failure domain's label, in pixels. */
const HEAD = 24;
/**
 * The size of a node in pixels, the number of nodes per row, and the number above which a failure domain shows only a
 * node count.
 */
const [NODE, BREADTH, ABREAST, MOST_NODES] = [26, 38, 6, 24];
/** The gap between failure domains, in pixels. It is wider where links join them, to fit the links' labels. */
const [GAP, LINED_GAP] = [14, 76];

interface Named extends Box {
  readonly text: string;
}

/** A diagram element that knows its size and can be positioned later. */
interface Block {
  readonly width: number;
  readonly height: number;
  /** Positions the block's top left corner. */
  put(left: number, top: number): void;
}

/** Creates a diagram of where the nodes are: nested sites, rooms and racks, and the network links between them. */
export function layoutChart({ understood }: Pick<Result, "understood">, layout: Layout): Chart {
  const places = new Map<string, Named>();
  const nodes: Named[] = [];
  const nodeBlock = (text: string, width: number): Block => ({
    width,
    height: NODE,
    put: (left, top) => nodes.push({ text, left, top, right: left + width, bottom: top + NODE }),
  });
  const nodesOf = ({ first, last }: Place): Block[] => {
    const count = last - first + 1;
    if (count <= 0) return [];
    if (count > MOST_NODES) return [nodeBlock(`${count} nodes`, 110)];
    const each = Array.from({ length: count }, (_, i) => nodeBlock(String(first + i), BREADTH));
    return [flowing(each, ABREAST * (BREADTH + 6), 6)];
  };
  const blockOf = (place: Place): Block => {
    const inside = layout.places.filter(({ within }) => within === place.name);
    const isLined = layout.links.some(({ from, to }) => inside.some(({ name }) => name === from || name === to));
    const content = inside.length > 0 ? inside.map(blockOf) : nodesOf(place);
    const body = flowing(content, ROOM - 6 * PAD, isLined ? LINED_GAP : GAP);
    const text = nameOf(place);
    const width = Math.max(body.width, textWidth(text, SMALL)) + 2 * PAD;
    const height = body.height + HEAD + PAD;
    return {
      width,
      height,
      put(left, top) {
        places.set(place.name, { text, left, top, right: left + width, bottom: top + height });
        body.put(left + PAD, top + HEAD);
      },
    };
  };
  const outer = layout.places.filter(({ within }) => within === null);
  const whole = flowing(outer.map(blockOf), ROOM, layout.links.length > 0 ? LINED_GAP : GAP);
  whole.put(0, 0);
  const lines: Line[] = [];
  const told: { x: number; y: number; text: string }[] = [];
  let lowest = whole.height;
  for (const { from, to, lines: count } of layout.links) {
    const [a, b] = [places.get(from)!, places.get(to)!];
    const others = [...places.values()].filter((place) => place !== a && place !== b);
    const points = between(a, b, others, lowest + 24);
    lowest = Math.max(lowest, ...points.map(([, y]) => y));
    lines.push(...points.slice(1).map((to, i) => ({ from: points[i]!, to })));
    const [[x, y], [x2, y2]] = points.length > 2 ? [points[1]!, points[2]!] : [points[0]!, points[1]!];
    if (count > 1) told.push({ x: (x + x2) / 2, y: (y + y2) / 2 - 9, text: `${count} lines` });
  }
  const middle = ({ left, right, top, bottom }: Box) => ({ x: (left + right) / 2, y: (top + bottom) / 2 });
  return {
    title: titled("Where the nodes stand", understood),
    ...drawing(ROOM, lowest + 4, [
      { lines, mark: { style: "ink", strokeWidth: 2 } },
      { boxes: [...places.values()], mark: { style: "place", cornerRadius: 4 } },
      { boxes: nodes, mark: { color: COLOURS[0], cornerRadius: 3 } },
      {
        words: [...places.values()].map(({ left, top, text }) => ({ x: left + PAD, y: top + HEAD / 2, text })),
        mark: { align: "left" },
      },
      { words: nodes.map((node) => ({ ...middle(node), text: node.text })), mark: { style: "onColour" } },
      { words: told },
    ]),
  };
}

/** Lays out blocks from left to right, wrapping to a new row at `maxWidth`. */
function flowing(blocks: readonly Block[], room: number, gap: number): Block {
  const at: { readonly block: Block; readonly left: number; readonly top: number }[] = [];
  let [left, top, width, height] = [0, 0, 0, 0];
  for (const block of blocks) {
    if (left > 0 && left + block.width > room) [left, top] = [0, height + gap];
    at.push({ block, left, top });
    width = Math.max(width, left + block.width);
    height = Math.max(height, top + block.height);
    left += block.width + gap;
  }
  const put = (x: number, y: number) => {
    for (const { block, left, top } of at) block.put(x + left, y + top);
  };
  return { width, height, put };
}

type Point = readonly [number, number];

/**
 * Returns the corner points of a link between two failure domains. It runs side to side or bottom to top, or below all
 * boxes if others are in the way.
 */
function between(a: Box, b: Box, others: readonly Box[], below: number): Point[] {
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
function nameOf({ name, kind, first, last }: Place): string {
  const more = [...(name.includes(kind) ? [] : [kind]), ...(last < first ? ["no nodes"] : [])];
  return more.length === 0 ? name : `${name} (${more.join(", ")})`;
}
