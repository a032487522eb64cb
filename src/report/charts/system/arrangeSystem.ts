import { groupBy, minBy, range, sum } from "../../../kernel/collections.js";
import type { DiagramBox } from "../vegaLitePrimitives.js";
import { type FlowDirection, type GraphLayout, layOutInLayers, type Size } from "./layeredLayout.js";
import { type Card, measureCard, type PlacedCard } from "./systemCards.js";
import type { DependencyStyle, SystemGraph } from "./systemPicture.js";

/** The cards and dependencies of a system at their positions. */
export interface SystemLayout extends Omit<GraphLayout<DependencyStyle>, "corners"> {
  readonly direction: FlowDirection;
  readonly cards: readonly PlacedCard[];
  /** Each surrounds cards that have the same dependencies and dependents, and has the edges of all of them. */
  readonly frames: readonly DiagramBox[];
}

/** The arrangements to try, the plainest first. With `columns`, alike cards form a grid of at most so many columns. */
const ARRANGEMENTS: readonly { readonly direction: FlowDirection; readonly columns?: number }[] = [
  { direction: "down" },
  ...[6, 5, 4, 3, 2].map((columns) => ({ direction: "down", columns }) as const),
  { direction: "right" },
  ...[3, 2, 1].map((columns) => ({ direction: "right", columns }) as const),
];

const MIN_FRAMED_CARDS = 3;
const GRID_GAP = 12;
const FRAME_PADDING = 10;

/** Lays out a system in the first arrangement that fits `page`, or else in the one that exceeds it least. */
export function arrangeSystem(graph: SystemGraph, page: Size): SystemLayout {
  const measureExcess = ({ width, height }: Size): number => Math.max(1, width / page.width, height / page.height);
  const layouts: SystemLayout[] = [];
  for (const { direction, columns } of ARRANGEMENTS) {
    layouts.push(arrange(graph, direction, columns, direction === "down" ? page.width : 0));
    if (measureExcess(layouts.at(-1)!) === 1) break;
  }
  return minBy(layouts, measureExcess);
}

function arrange(
  graph: SystemGraph,
  direction: FlowDirection,
  columns: number | undefined,
  room: number,
): SystemLayout {
  const groups = columns === undefined ? range(graph.cards.length).map((card) => [card]) : groupAlikeCards(graph);
  const groupOf = new Map(groups.flatMap((cards, group) => cards.map((card) => [card, group])));
  const edges = graph.edges.map(({ from, to, style }) => ({ from: groupOf.get(from)!, to: groupOf.get(to)!, style }));
  const grids = groups.map((cards, group) => {
    const isFramed = cards.length > 1 && edges.some(({ from, to }) => from === group || to === group);
    const members = cards.map((card) => graph.cards[card]!);
    return { isFramed, ...arrangeInGrid(members, columns ?? 1, isFramed ? FRAME_PADDING : 0) };
  });
  const { corners, ...layout } = layOutInLayers(grids, edges, direction, room);
  return {
    ...layout,
    direction,
    cards: grids.flatMap(({ cards }, group) => cards.map((card) => moveCard(card, ...corners[group]!))),
    frames: grids.flatMap(({ isFramed, width, height }, group) => {
      const [left, top] = corners[group]!;
      return isFramed ? [{ left, top, right: left + width, bottom: top + height }] : [];
    }),
  };
}

export const moveCard = (card: PlacedCard, right: number, down: number): PlacedCard => ({
  ...card,
  corner: [card.corner[0] + right, card.corner[1] + down],
});

/** Groups the cards that have the same edges. Every other card is a group of its own. */
function groupAlikeCards({ cards, edges }: SystemGraph): (readonly number[])[] {
  const describeEdges = (card: number): string =>
    edges
      .flatMap(({ from, to, style }) =>
        from === card ? `to ${to} ${style}` : to === card ? `from ${from} ${style}` : [],
      )
      .sort()
      .join();
  return [...groupBy(range(cards.length), describeEdges).values()].flatMap((alike): (readonly number[])[] =>
    alike.length < MIN_FRAMED_CARDS ? alike.map((card) => [card]) : [alike],
  );
}

/** Puts cards in rows of about equal length. Each is as wide as its column and as high as its row. */
export function arrangeInGrid(
  cards: readonly Card[],
  maxColumns: number,
  padding = 0,
): Size & { readonly cards: PlacedCard[] } {
  const rows = Math.ceil(cards.length / maxColumns);
  const columns = Math.ceil(cards.length / rows);
  const cells = cards.map((card, i) => ({
    card,
    ...measureCard(card),
    row: Math.floor(i / columns),
    column: i % columns,
  }));
  const widths = range(columns).map((c) => Math.max(...cells.map(({ column, width }) => (column === c ? width : 0))));
  const heights = range(rows).map((r) => Math.max(...cells.map(({ row, height }) => (row === r ? height : 0))));
  const getOffset = (sizes: readonly number[], i: number): number => padding + sum(sizes.slice(0, i)) + i * GRID_GAP;
  return {
    width: getOffset(widths, columns) - GRID_GAP + padding,
    height: getOffset(heights, rows) - GRID_GAP + padding,
    cards: cells.map(({ card, row, column }) => ({
      card,
      corner: [getOffset(widths, column), getOffset(heights, row)],
      width: widths[column]!,
      height: heights[row]!,
    })),
  };
}
