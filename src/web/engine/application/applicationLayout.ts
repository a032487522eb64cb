import { range } from "../../../kernel/collections.js";
import { layOutInLayers, type Size } from "../../../report/charts/system/layeredLayout.js";
import type { DependencyStyle, SystemGraph } from "../../../report/charts/system/systemPicture.js";

/** The cards and dependencies of an application at their positions, in pixels at a font size of 13. */
export interface ApplicationLayout extends Size {
  readonly boxes: readonly (Size & { readonly left: number; readonly top: number })[];
  /** `line` and `arrow` are SVG paths, and `to` is the card that is depended on. */
  readonly edges: readonly {
    readonly line: string;
    readonly arrow: string;
    readonly style: DependencyStyle;
    readonly to: number;
  }[];
}

/** The view chooses among the `wide` layouts by its size, and takes the `narrow` one on a phone. */
export interface ApplicationLayouts {
  readonly wide: readonly ApplicationLayout[];
  readonly narrow: ApplicationLayout;
}

type Edges = SystemGraph["edges"];

/** With more cards, the lines are impossible to follow, and are left out. */
const MAX_CONNECTED_CARDS = 60;
const ARROWS = { right: "m-6-4 6 4-6 4", down: "m-4-6 4 6 4-6" };
const GAP = 10;
const GRID_COLUMNS = 5;
/** In one column, the dependencies are arcs in a gutter beside the cards. */
const COLUMN_WIDTH = 260;
const GUTTER = 56;

export function layOutApplication(sizes: readonly Size[], edges: Edges): ApplicationLayouts {
  if (sizes.length > MAX_CONNECTED_CARDS) return { wide: [layOutInGrid(sizes)], narrow: layOutInColumn(sizes, []) };
  const wide = (["right", "down"] as const).map((direction) => layOutAsGraph(sizes, edges, direction));
  const { boxes } = wide[0];
  const getCenter = (card: number): number => boxes[card].left + boxes[card].width / 2;
  const order = range(sizes.length).sort(
    (a, b) => getCenter(a) - getCenter(b) || sizes[a].height - sizes[b].height || boxes[a].top - boxes[b].top,
  );
  return { wide, narrow: layOutInColumn(sizes, edges, order) };
}

function layOutAsGraph(sizes: readonly Size[], edges: Edges, direction: "right" | "down"): ApplicationLayout {
  // The layout returns only the style of an edge, so that carries its target.
  const tagged = edges.map((edge) => ({ ...edge, style: `${edge.style} ${edge.to}` }));
  const { width, height, corners, paths } = layOutInLayers(sizes, tagged, direction, 0);
  return {
    width,
    height,
    boxes: corners.map(([left, top], card) => ({ ...sizes[card], left, top })),
    edges: paths.map(({ points, style: tag, endsAtNode }) => {
      const [style, to] = tag.split(" ");
      const arrow = endsAtNode ? `M${points.at(-1)}${ARROWS[direction]}` : "";
      return { line: `M${points.join(" ")}`, arrow, style: style as DependencyStyle, to: Number(to) };
    }),
  };
}

function layOutInColumn(sizes: readonly Size[], edges: Edges, order = range(sizes.length)): ApplicationLayout {
  const tops: number[] = [];
  let end = 0;
  for (const card of order) {
    tops[card] = end;
    end += sizes[card].height + GAP;
  }
  return {
    width: GUTTER + COLUMN_WIDTH,
    height: end - GAP,
    boxes: sizes.map(({ height }, card) => ({ left: GUTTER, top: tops[card], width: COLUMN_WIDTH, height })),
    edges: edges.map(({ from, to, style }) => {
      const start = tops[from] + 0.7 * sizes[from].height;
      const stop = tops[to] + 0.3 * sizes[to].height;
      const bend = Math.max(-12, GUTTER - 20 - (stop - start) / 9);
      const line = `M${GUTTER} ${start}C${bend} ${start} ${bend} ${stop} ${GUTTER - 6} ${stop}h6`;
      return { line, arrow: `M${GUTTER} ${stop}${ARROWS.right}`, style, to };
    }),
  };
}

function layOutInGrid(sizes: readonly Size[]): ApplicationLayout {
  const [width, height] = (["width", "height"] as const).map((side) => Math.max(...sizes.map((size) => size[side])));
  return {
    width: GRID_COLUMNS * (width + GAP) - GAP,
    height: Math.ceil(sizes.length / GRID_COLUMNS) * (height + GAP) - GAP,
    boxes: sizes.map((_, card) => ({
      left: (card % GRID_COLUMNS) * (width + GAP),
      top: Math.floor(card / GRID_COLUMNS) * (height + GAP),
      width,
      height,
    })),
    edges: [],
  };
}
