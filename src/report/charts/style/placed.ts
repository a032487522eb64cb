import { type Box, SMALL } from "../chart.js";
import { textWidth } from "./textWidth.js";

/** A label for a point of a chart. Coordinates are in pixels. */
export interface Named {
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

const GAP = 9;
const LINE = SMALL + 3;

/**
 * Label positions in order of preference: above, below, right and left of the point, then farther up and down on both
 * sides.
 */
const PLACES = [
  [0, -1],
  [0, 1],
  [1, 0],
  [-1, 0],
  ...[1.2, -1.2, 2.4, -2.4].flatMap((away) => [
    [1, away],
    [-1, away],
  ]),
] as const;

/**
 * Greedily places labels next to their points, so that none covers another label or a point or leaves the chart.
 * Earlier labels get the better positions; those that do not fit are omitted.
 */
export function placed<T extends Named>(
  named: readonly T[],
  points: readonly { x: number; y: number }[],
  width: number,
  height: number,
) {
  const taken: Box[] = points.map(({ x, y }) => ({ left: x - 5, right: x + 5, top: y - 5, bottom: y + 5 }));
  return named.flatMap((one) => {
    const room = textWidth(one.text, SMALL);
    for (const [side, away] of PLACES) {
      const middle = one.x + side * (GAP + room / 2);
      const y = one.y + away * LINE;
      const box = { left: middle - room / 2, right: middle + room / 2, top: y - LINE / 2, bottom: y + LINE / 2 };
      const isInside = box.left >= 0 && box.right <= width && box.top >= 0 && box.bottom <= height;
      if (!isInside || taken.some((other) => overlap(box, other))) continue;
      taken.push(box);
      return [{ ...one, x: middle, y }];
    }
    return [];
  });
}

/** Samples the polyline through `points` densely enough that no label fits between two samples. */
export function along(points: readonly { x: number; y: number }[]) {
  return points.slice(1).flatMap((to, i) => {
    const from = points[i]!;
    const steps = Math.ceil(Math.max(Math.abs(to.x - from.x), Math.abs(to.y - from.y)) / LINE);
    return Array.from({ length: steps }, (_, step) => ({
      x: from.x + (step / steps) * (to.x - from.x),
      y: from.y + (step / steps) * (to.y - from.y),
    }));
  });
}

const overlap = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
