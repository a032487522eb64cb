import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { range } from "../../../kernel/collections.js";
import { estimateTextWidth } from "../style/textWidth.js";
import { CHART_COLORS } from "../style/theme.js";
import {
  createBoxAndLineDiagram,
  type DiagramBox,
  type DiagramPoint,
  type DiagramShapes,
  SMALL_FONT_SIZE,
} from "../vegaLitePrimitives.js";
import { arrangeInGrid, moveCard, type SystemLayout } from "./arrangeSystem.js";
import { type Card, drawCards, type PlacedCard } from "./systemCards.js";
import type { DependencyStyle } from "./systemPicture.js";

const EDGE_MARKS: Readonly<Record<DependencyStyle, object>> = {
  hard: { style: "soft", strokeWidth: 1.2 },
  soft: { style: "soft", strokeWidth: 1.2, strokeDash: [6, 4] },
  standby: { color: CHART_COLORS[0], strokeWidth: 2, strokeDash: [2, 3] },
};

const EDGE_LABELS: Readonly<Record<DependencyStyle, string>> = {
  hard: "hard dependency",
  soft: "soft: degraded without it",
  standby: "standby",
};

const ARROWHEADS = { down: "M-1-1L1-1L0 1Z", right: "M-1-1L-1 1L1 0Z" };
const ARROWHEAD_RADIUS = 3.5;
const SECTION_GAP = 22;
const HEADING_HEIGHT = 24;
const LEGEND_ROW_HEIGHT = 22;
const SAMPLE_WIDTH = 26;

/** Draws a system, with the cards of what its services share and a legend below it. It is at least `minWidth` wide. */
export function drawSystem(layout: SystemLayout, shared: readonly Card[], minWidth: number) {
  const width = Math.max(minWidth, layout.width);
  const indent = (width - layout.width) / 2;
  const cards = layout.cards.map((card) => moveCard(card, indent, 0));
  const frames = layout.frames.map((box) => ({ ...box, left: box.left + indent, right: box.right + indent }));
  const paths = layout.paths.map((path) => ({
    ...path,
    points: path.points.map(([x, y]): DiagramPoint => [x + indent, y]),
  }));
  const [backX, backY] = layout.direction === "down" ? [0, ARROWHEAD_RADIUS] : [ARROWHEAD_RADIUS, 0];
  const arrowheads = paths
    .filter(({ endsAtNode }) => endsAtNode)
    .map(({ points }) => ({ x: points.at(-1)![0] - backX, y: points.at(-1)![1] - backY }));
  let bottom = layout.height + SECTION_GAP;
  const headings = shared.length > 0 ? [{ x: 0, y: bottom + 6, text: "Shared by the services" }] : [];
  if (shared.length > 0) {
    const grids = range(shared.length).map((fewer) => arrangeInGrid(shared, shared.length - fewer));
    const grid = grids.find((candidate) => candidate.width <= width)!;
    cards.push(...grid.cards.map((card) => moveCard(card, 0, bottom + HEADING_HEIGHT)));
    bottom += HEADING_HEIGHT + grid.height + SECTION_GAP;
  }
  const legend = drawLegend(listLegendEntries(layout, shared), bottom, width);
  return createBoxAndLineDiagram(width, legend.bottom, [
    {
      boxes: [...frames, ...legend.frames],
      mark: { style: "place", strokeWidth: 1, strokeOpacity: 0.5, cornerRadius: 7 },
    },
    ...Object.entries(EDGE_MARKS).map(([style, mark]) => ({
      paths: [...paths, ...legend.paths].filter((path) => path.style === style).map(({ points }) => points),
      mark,
    })),
    {
      symbols: arrowheads,
      mark: { style: "soft", shape: ARROWHEADS[layout.direction], size: 4 * ARROWHEAD_RADIUS * ARROWHEAD_RADIUS },
    },
    ...drawCards([...cards, ...legend.cards]),
    { labels: [...headings, ...legend.labels], mark: { style: "soft", align: "left" } },
  ] satisfies DiagramShapes[]);
}

interface LegendEntry {
  readonly text: string;
  readonly sample: DependencyStyle | "frame" | Omit<Card, "lines">;
}

/** Lists the symbols that occur in a picture. */
function listLegendEntries({ cards, paths, frames }: SystemLayout, shared: readonly Card[]): LegendEntry[] {
  const all = [...cards.map(({ card }) => card), ...shared];
  const has = (wanted: Card["kind"]): boolean => all.some(({ kind }) => kind === wanted);
  return flattenAndDropFalsy<LegendEntry>(
    all.some(({ isSinglePoint }) => isSinglePoint) && {
      text: "single point of failure",
      sample: { kind: "bought", isSinglePoint: true },
    },
    all.some(({ isMajor }) => isMajor) && {
      text: "major cause of downtime",
      sample: { kind: "bought", isMajor: true },
    },
    has("bought") && has("own") && { text: "self-run", sample: { kind: "own" } },
    has("bought") && has("own") && { text: "managed or external", sample: { kind: "bought" } },
    (Object.keys(EDGE_LABELS) as DependencyStyle[])
      .filter((style) => paths.some((path) => path.style === style))
      .map((style) => ({ text: EDGE_LABELS[style], sample: style })),
    frames.length > 0 && { text: "its arrows apply to each service in it", sample: "frame" },
  );
}

/** Sets the entries of a legend in rows, from `top` down. */
function drawLegend(entries: readonly LegendEntry[], top: number, width: number) {
  const cards: PlacedCard[] = [];
  const frames: DiagramBox[] = [];
  const paths: { points: DiagramPoint[]; style: DependencyStyle }[] = [];
  let x = 0;
  let y = top + 7;
  const labels = entries.map(({ text, sample }) => {
    const length = SAMPLE_WIDTH + 10 + estimateTextWidth(text, SMALL_FONT_SIZE);
    if (x + length > width) [x, y] = [0, y + LEGEND_ROW_HEIGHT];
    const left = x;
    const right = x + SAMPLE_WIDTH;
    if (sample === "frame") frames.push({ left, right, top: y - 8, bottom: y + 8 });
    else if (typeof sample === "string") paths.push({ style: sample, points: [left, right].map((end) => [end, y]) });
    else cards.push({ card: { ...sample, lines: [] }, corner: [left, y - 7], width: SAMPLE_WIDTH, height: 14 });
    x += length + 20;
    return { x: right + 10, y, text };
  });
  return { cards, frames, paths, labels, bottom: y + 8 };
}
