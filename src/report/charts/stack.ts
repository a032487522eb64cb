import { formatDuration } from "../../input/units/duration.js";
import type { ServiceResult, StackResult } from "../../results/stack.js";
import {
  type Chart,
  drawing,
  type Box as Edges,
  type Line,
  layer,
  rows,
  SMALL,
  titled,
  WIDTH,
  words,
} from "./chart.js";
import { shortened } from "./style/textWidth.js";
import { BLUE } from "./style/theme.js";
import { formatDowntime } from "./style/time.js";

const ROOM = WIDTH - 20;
const [HEIGHT, GAP, WIDEST] = [52, 44, 170];
/** The y position of the first row of services, in pixels. The users are drawn above it. */
const TOP = 44;
/** The distance at which lines pass a box, in pixels. */
const CLEAR = 7;
/** The maximum number of boxes in a row. */
const ABREAST = 5;
/**
 * With more than `MAX_BOXES` services the lines are impossible to follow, so a chart of `MAX_BARS` bars is drawn
 * instead.
 */
const [MOST_BOXES, BARS] = [50, 20];

interface Box extends Edges {
  readonly name: string;
  /** The horizontal center. */
  readonly x: number;
}

type Services = StackResult["services"];

/**
 * Creates a dependency diagram of a stack, with user-facing services at the top. Single points of failure are framed.
 */
export function stackChart({ scenario, services, singlePoints, seen, downtimePerYear }: StackResult): Chart {
  if (Object.keys(services).length > MOST_BOXES) return mostFelt(scenario, services);
  const grid = rowsOf(services, seen).map((names, row) => names.map((name, i) => boxOf(name, row, i, names.length)));
  const all = grid.flat();
  const boxes = new Map(all.map((box) => [box.name, box]));
  const single = all.filter(({ name }) => singlePoints.some((one) => "service" in one && one.service === name));
  const users = { x: ROOM / 2, y: 8, text: "users" };
  const lines = [
    ...seen.map((name) => ({ from: [users.x, 18] as const, to: upper(boxes.get(name)!), hard: true })),
    ...all.flatMap((box) =>
      services[box.name]!.dependsOn.flatMap(({ of, hard }) =>
        of.flatMap((name) => path(box, boxes.get(name)!, grid).map((line) => ({ ...line, hard }))),
      ),
    ),
  ];
  const written = (y: number, textOf: (box: Box) => string) =>
    all.map((box) => ({ x: box.x, y: box.top + y, text: shortened(textOf(box), box.right - box.left - 8, SMALL) }));
  const line = { style: "soft", strokeWidth: 1.5 };
  const height = TOP + grid.length * (HEIGHT + GAP) - GAP + 4;
  const legend = [
    `down ${formatDowntime(downtimePerYear)} a year, and each by itself`,
    ...(single.length > 0 ? ["framed: takes all down alone"] : []),
    ...singlePoints.flatMap((one) => ("site" in one ? [`${one.site} takes all down alone`] : [])),
    ...(lines.some(({ hard }) => !hard) ? ["dashed: can be done without"] : []),
  ];
  return {
    title: titled(scenario, legend.join("; ")),
    ...drawing(ROOM, height, [
      { lines: lines.filter(({ hard }) => hard), mark: line },
      { lines: lines.filter(({ hard }) => !hard), mark: { ...line, strokeDash: [4, 4] } },
      { boxes: all, mark: { style: "quiet", cornerRadius: 4 } },
      { boxes: single, mark: { style: "frame", cornerRadius: 4 } },
      { words: [users], mark: { fontWeight: "bold" } },
      { words: written(17, ({ name }) => name), mark: { fontWeight: "bold" } },
      { words: written(36, ({ name }) => toldOf(services[name]!)) },
    ]),
  };
}

/** Creates a bar chart of the services that cause users the most downtime. */
function mostFelt(scenario: string, services: Services): Chart {
  const all = Object.entries(services).sort(([, a], [, b]) => b.wouldSave - a.wouldSave);
  const bars = all.slice(0, BARS).map(([name, { wouldSave }], i) => ({
    row: `${i + 1}. ${shortened(name, WIDEST, SMALL)}`,
    wouldSave,
    text: formatDuration(wouldSave),
  }));
  const y = rows(bars.map(({ row }) => row));
  const x = { field: "wouldSave", type: "quantitative", axis: null, scale: { domain: [0, bars[0]!.wouldSave || 1] } };
  const width = ROOM - WIDEST - 110;
  const why = `${all.length} services are too many to draw with what they depend on: these are the ${BARS} that users feel most`;
  return {
    title: titled(scenario, `${why}, by the downtime a year that would be spared if each were perfect`),
    width,
    layer: [layer(bars, { type: "bar", color: BLUE }, { y, x }), words(bars, y, width)],
  };
}

/** Describes a service's own downtime, and how many of its redundant dependencies it needs. */
function toldOf({ own, dependsOn }: ServiceResult): string {
  const down = own ? [formatDowntime(own.downtimePerYear)] : [];
  const some = dependsOn.filter(({ of, need }) => need < of.length);
  return [...down, ...some.map(({ of, need }) => `needs ${need} of ${of.length}`)].join(", ");
}

function boxOf(name: string, row: number, i: number, count: number): Box {
  const width = Math.min(WIDEST, ROOM / count - 2 * CLEAR);
  const x = ((i + 0.5) * ROOM) / count;
  const top = TOP + row * (HEIGHT + GAP);
  return { name, x, top, bottom: top + HEIGHT, left: x - width / 2, right: x + width / 2 };
}

const upper = ({ x, top }: Box) => [x, top] as const;

/**
 * Routes a line from a service down to a dependency. It passes between the boxes of intermediate rows, so that it does
 * not appear to end at one.
 */
function path(from: Box, to: Box, grid: readonly (readonly Box[])[]): Line[] {
  const points: (readonly [number, number])[] = [[from.x, from.bottom]];
  for (const row of grid) {
    const { top, bottom } = row[0]!;
    if (top <= from.top || top >= to.top) continue;
    const gaps = [row[0]!.left - CLEAR, ...row.map(({ right }) => right + CLEAR)];
    const x = gaps.reduce((best, gap) => (Math.abs(gap - to.x) < Math.abs(best - to.x) ? gap : best));
    points.push([x, top - CLEAR], [x, bottom + CLEAR]);
  }
  points.push(upper(to));
  return points.slice(1).map((point, i) => ({ from: points[i]!, to: point }));
}

/** Arranges services in rows, each below all that depend on it. Long rows wrap. */
function rowsOf(services: Services, seen: readonly string[]): string[][] {
  const depth = new Map<string, number>();
  const sink = (name: string, to: number) => {
    if ((depth.get(name) ?? -1) >= to) return;
    depth.set(name, to);
    for (const { of } of services[name]!.dependsOn) for (const one of of) sink(one, to + 1);
  };
  for (const name of seen) sink(name, 0);
  const levels = Array.from({ length: Math.max(...depth.values()) + 1 }, (_, level) =>
    [...depth.keys()].filter((name) => depth.get(name) === level),
  );
  return levels.flatMap((names) =>
    Array.from({ length: Math.ceil(names.length / ABREAST) }, (_, i) => names.slice(i * ABREAST, (i + 1) * ABREAST)),
  );
}
