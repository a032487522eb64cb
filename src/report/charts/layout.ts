import type { Layout, Place, Result } from "../../results/result.js";
import { type Box, type Chart, drawing, type Line, SMALL, titled, WIDTH } from "./chart.js";
import { textWidth } from "./style/textWidth.js";
import { COLOURS } from "./style/theme.js";

const ROOM = WIDTH - 20;
const PAD = 10;
/** Height of the name of a place. */
const HEAD = 24;
/** A node, and how many stand abreast; of more than so many in a place only their number is told. */
const [NODE, BREADTH, ABREAST, MOST_NODES] = [26, 38, 6, 24];
/** Between places; where lines join them, what is said of a line has room there. */
const [GAP, LINED_GAP] = [14, 76];

interface Named extends Box {
  readonly text: string;
}

/** Something with its size, which can be put somewhere. */
interface Block {
  readonly width: number;
  readonly height: number;
  /** Puts it with its upper left corner there. */
  put(left: number, top: number): void;
}

/** Where the nodes stand: sites, rooms and racks within one another, and the lines that join them. */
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

/** Blocks side by side, and on below where there is no more room. */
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
 * The corners of a line between two places: from side to side, or from below one to above the other; where others are in the way,
 * below all of them.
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

/** With what it is, where its name does not say so. */
function nameOf({ name, kind, first, last }: Place): string {
  const more = [...(name.includes(kind) ? [] : [kind]), ...(last < first ? ["no nodes"] : [])];
  return more.length === 0 ? name : `${name} (${more.join(", ")})`;
}
