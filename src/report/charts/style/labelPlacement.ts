import { type DiagramBox, SMALL_FONT_SIZE } from "../vegaLitePrimitives.js";
import { estimateTextWidth } from "./textWidth.js";

/** A label for a point of a chart. Coordinates are in pixels. */
export interface ChartPointLabel {
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

const GAP = 9;
const LINE_HEIGHT = SMALL_FONT_SIZE + 3;

/**
 * Label positions in order of preference: above, below, right and left of the point, then farther up and down on both
 * sides.
 */
const LABEL_OFFSETS = [
  [0, -1],
  [0, 1],
  [1, 0],
  [-1, 0],
  ...[1.2, -1.2, 2.4, -2.4].flatMap((rise) => [
    [1, rise],
    [-1, rise],
  ]),
] as const;

/**
 * Greedily places labels next to their points, so that none covers another label or a point or leaves the chart.
 * Earlier labels get the better positions; those that do not fit are omitted.
 */
export function placeLabelsWithoutOverlap<T extends ChartPointLabel>(
  labels: readonly T[],
  points: readonly { x: number; y: number }[],
  width: number,
  height: number,
) {
  const taken: DiagramBox[] = points.map(({ x, y }) => ({ left: x - 5, right: x + 5, top: y - 5, bottom: y + 5 }));
  return labels.flatMap((label) => {
    const labelWidth = estimateTextWidth(label.text, SMALL_FONT_SIZE);
    for (const [side, rise] of LABEL_OFFSETS) {
      const middle = label.x + side * (GAP + labelWidth / 2);
      const y = label.y + rise * LINE_HEIGHT;
      const box = {
        left: middle - labelWidth / 2,
        right: middle + labelWidth / 2,
        top: y - LINE_HEIGHT / 2,
        bottom: y + LINE_HEIGHT / 2,
      };
      const isInside = box.left >= 0 && box.right <= width && box.top >= 0 && box.bottom <= height;
      if (!isInside || taken.some((other) => overlaps(box, other))) continue;
      taken.push(box);
      return [{ ...label, x: middle, y }];
    }
    return [];
  });
}

/** Samples the polyline through `points` densely enough that no label fits between two samples. */
export function samplePolyline(points: readonly { x: number; y: number }[]) {
  return points.slice(1).flatMap((to, i) => {
    const from = points[i]!;
    const steps = Math.ceil(Math.max(Math.abs(to.x - from.x), Math.abs(to.y - from.y)) / LINE_HEIGHT);
    return Array.from({ length: steps }, (_, step) => ({
      x: from.x + (step / steps) * (to.x - from.x),
      y: from.y + (step / steps) * (to.y - from.y),
    }));
  });
}

const overlaps = (a: DiagramBox, b: DiagramBox): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
