import { said } from "../../input/format/said.js";
import type { Estimate } from "../../results/result.js";
import { downOf, type Row, rowsOf } from "../../results/rows.js";
import type { Sweep } from "../../results/sweep.js";
import { type Chart, layer, roomFor, titled, WIDTH } from "./chart.js";
import { COLOURS } from "./style/theme.js";
import { timeAxis, within } from "./style/time.js";

/** The maximum number of axis values that each get a dot and a tick. */
const DOTS = 50;

/**
 * Creates a chart of annual downtime per service against the first varied parameter, with one line and confidence band
 * for each combination of the others.
 */
export function sweepChart(sweep: Sweep): Chart {
  const { vary } = sweep;
  const { name, values } = vary[0]!;
  const others = vary.slice(1);
  const lineOf = ({ at }: Row) => others.map((other) => `${other.name} ${at[other.name]}`).join(", ");
  const all = rowsOf(sweep).map((row) => ({ x: row.at[name]!, line: lineOf(row), ...downOf(row) }));
  const ranked = byDowntime(all);
  const kept = spread(ranked, COLOURS.length);
  const found = all.filter(({ line }) => kept.includes(line));
  const { domain, ...time } = timeAxis(found.flatMap(({ mean, low, high }) => [mean ?? 0, low, high]));
  const drawn = within(domain, found);
  const lines = [...new Set(drawn.map(({ line }) => line))];
  const isDense = values.length > DOTS;
  // Vega-Lite compiles a sort list into one nested expression, which overflows the stack if the list is long.
  const order = isDense ? { scale: { domain: values } } : { sort: values };
  const axis = { labelAngle: 0, ...(isDense && { values: spread(values, 5) }) };
  const x = { field: "x", type: "ordinal", ...order, title: name, axis };
  const y = { type: "quantitative", title: "downtime per year", ...time };
  const range = lines.map((_, i) => COLOURS[i % COLOURS.length]!);
  const columns = Math.max(1, Math.floor((WIDTH - 70) / (roomFor(lines) + 25)));
  const legend =
    lines.length > 1 ? { symbolOpacity: 1, ...(columns < Math.min(4, lines.length) && { columns }) } : null;
  const color = { field: "line", type: "nominal", title: null, scale: { domain: lines, range }, legend };
  const seen = drawn.filter(({ mean }) => mean !== null && mean > 0);
  const unseen = drawn.filter(({ mean }) => mean === null);
  const subtitle = said(
    "with its intervals, on a logarithmic scale",
    unseen.length > 0 && "a triangle: none seen, at most so much",
    kept.length < ranked.length &&
      `${ranked.length} lines are too many to tell apart: these ${kept.length} go from the least down to the most, the table has all`,
  );
  return {
    title: titled(`Downtime per year and service, by ${name}`, subtitle.join("; ")),
    width: WIDTH - 90,
    height: 300,
    layer: [
      layer(seen, { type: "area", opacity: 0.25 }, { x, y: { ...y, field: "low" }, y2: { field: "high" }, color }),
      layer(
        seen,
        { type: "line", strokeWidth: 2.5, point: !isDense && { size: 50, filled: true } },
        { x, y: { ...y, field: "mean" }, color },
      ),
      layer(
        unseen,
        { type: "point", shape: "triangle-down", size: 70, opacity: 1 },
        { x, y: { ...y, field: "high" }, color },
      ),
    ],
  };
}

/** Returns the names of the series in order of increasing mean downtime. */
function byDowntime(points: readonly (Estimate & { readonly line: string })[]): string[] {
  const lines = new Map<string, { sum: number; count: number }>();
  for (const { line, mean } of points) {
    const { sum = 0, count = 0 } = lines.get(line) ?? {};
    lines.set(line, { sum: sum + (mean ?? 0), count: count + 1 });
  }
  return [...lines].sort(([, a], [, b]) => a.sum / a.count - b.sum / b.count).map(([line]) => line);
}

/** Picks at most `max` evenly spaced items, including the first and the last. */
const spread = (all: readonly string[], most: number): readonly string[] =>
  all.length <= most
    ? all
    : Array.from({ length: most }, (_, i) => all[Math.round((i * (all.length - 1)) / (most - 1))]!);
