// The Pareto chart of a plan as plain SVG, for its report and for the web page, which Vega is too large for. Horizontal
// positions are percentages, so that the chart fills any width and its text keeps its size.

import { formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { range, unique } from "../../kernel/collections.js";
import { log } from "../../kernel/math/deterministicMath.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import {
  CANDIDATE_COLORS,
  CANDIDATE_KINDS,
  classifyOption,
  MAX_LEGEND_ROWS,
  X_SHAPE,
} from "../charts/paretoAndCapacityCharts.js";
import { placeLabelsWithoutOverlap, samplePolyline } from "../charts/style/labelPlacement.js";
import { createLogTimeAxis, formatDowntimeLabel } from "../charts/style/timeAxis.js";
import { escapeXml } from "../format/escapeXml.js";
import { capitalize } from "../format/labels.js";
import type { ComparisonRow } from "./comparisonTable.js";
import { findTodayId, listEvaluatedOptions } from "./evaluatedOptions.js";

/** An option in the chart. */
export interface ChartedOption {
  readonly name: string;
  readonly cost: number;
  readonly seconds: number;
  /** The downtime per year as it is displayed. */
  readonly downtime: string;
  /** An index into `CANDIDATE_KINDS`. */
  readonly kind: number;
  /** The index of the letter next to its marker, or -1 if it has none. */
  readonly index: number;
  readonly isToday?: boolean;
}

/** Names an option in the chart and its tables by a letter, since the names of many designs begin with a digit. */
export const toOptionLetter = (index: number): string => String.fromCharCode(65 + index);

/** Returns the options that have less downtime than every cheaper one, cheapest first. */
const findParetoFront = <Option extends Pick<ChartedOption, "cost" | "seconds">>(
  options: readonly Option[],
): Option[] =>
  options
    .toSorted((a, b) => a.cost - b.cost || a.seconds - b.seconds)
    .filter(({ seconds }, i, sorted) => sorted.slice(0, i).every((cheaper) => seconds < cheaper.seconds));

/** Lists the options of a plan for its chart. `rows` get the first letters, and the rest of the Pareto front the next. */
export function listChartedOptions(plan: PlanResult, rows: readonly ComparisonRow[]): ChartedOption[] {
  const { recommendation } = plan;
  const options = listEvaluatedOptions(plan).map((option) => ({
    id: option.id,
    name: capitalize(option.name),
    cost: option.infrastructure,
    seconds: option.downtimePerYear.mean ?? option.downtimePerYear.high,
    downtime: formatDowntimeLabel(option.downtimePerYear),
    isToday: option.id === findTodayId(plan),
    kind: classifyOption(option, recommendation?.candidate.id),
  }));
  const lettered = unique([...rows.map(({ option }) => option), ...findParetoFront(options)].map(({ id }) => id));
  return options.map(({ id, ...option }) => ({ ...option, index: lettered.slice(0, MAX_LEGEND_ROWS).indexOf(id) }));
}

/** The top of the plot, in pixels. */
const TOP = 38;
/** A letter that is more pixels than this above or below its option seems to belong to another. */
const MAX_LABEL_RISE = 24;
/** Labels are placed for a plot this many pixels wide, which fits a phone. A wider one only gives them more room. */
const NARROW_WIDTH = 320;
/** The axis ends at this multiple of the highest cost with a letter, so that outliers do not squeeze the rest. */
const MAX_COST_RATIO = 1.5;
/** Among more options, those without a letter are drawn fainter, so that the others stand out. */
const CROWD_SIZE = 40;
/** The marker of each of `CANDIDATE_KINDS`, as a path of radius 1. */
const SHAPES = ["M0-1.5L1.5 0L0 1.5L-1.5 0Z", "M-1 0A1 1 0 0 0 1 0A1 1 0 0 0-1 0", "M0-1.1L1.1.9H-1.1Z", X_SHAPE];

const toPercent = (x: number): string => `${((100 * x) / NARROW_WIDTH).toFixed(2)}%`;

const drawText = (text: string, x: string | number, y: number, anchor = "middle", weight = "normal"): string =>
  `<text x="${x}" y="${y.toFixed(1)}" text-anchor="${anchor}" font-weight="${weight}">${escapeXml(text)}</text>`;

const drawMarker = (kind: number, radius: number): string =>
  `<path d="${SHAPES[kind]}" transform="scale(${radius})" fill="${CANDIDATE_COLORS[kind]}"/>`;

/** Returns the smallest of 1, 2, 5, 10, 20, 50… that is at least `minimum`. */
function roundUpStep(minimum: number): number {
  for (let power = 1; ; power *= 10) {
    const step = [power, 2 * power, 5 * power].find((length) => !(length < minimum));
    if (step) return step;
  }
}

/**
 * Draws each option's annual cost against its downtime, and a legend of the markers, as HTML. All text is escaped.
 * @param height of the plot, in pixels.
 */
export function drawCostDowntimeChart(all: readonly ChartedOption[], currency: string, height = 220): string {
  const limit = MAX_COST_RATIO * Math.max(...all.map(({ cost, index }) => (index >= 0 ? cost : 0)));
  const options = all.filter(({ cost }) => limit === 0 || cost <= limit);
  const { domain, axis } = createLogTimeAxis(options.map(({ seconds }) => seconds));
  const maxCost = 1.08 * Math.max(1, ...options.map(({ cost }) => cost));
  const toX = (cost: number) => (NARROW_WIDTH * cost) / maxCost;
  const toY = (seconds: number) =>
    TOP + (height * log(domain[1] / Math.min(domain[1], Math.max(domain[0], seconds)))) / log(domain[1] / domain[0]);
  const points = options.map((option) => ({ ...option, x: toX(option.cost), y: toY(option.seconds) }));
  const front = findParetoFront(points);
  const lettered = points
    .filter(({ index }) => index >= 0)
    .sort((a, b) => a.index - b.index)
    .map((point) => ({ ...point, text: `${toOptionLetter(point.index)}${point.isToday ? " (today)" : ""}`, point }));
  const bottom = TOP + height;
  // Where the chart is crowded, a letter may cover an option that has none.
  const [clear, crowded] = [points, lettered].map((obstacles) =>
    placeLabelsWithoutOverlap(lettered, [...obstacles, ...samplePolyline(front)], NARROW_WIDTH, bottom),
  );
  const isAdrift = clear.some(({ y, point }) => Math.abs(y - point.y) > MAX_LABEL_RISE);
  const labels = isAdrift || clear.length < crowded.length ? crowded : clear;
  const step = roundUpStep(maxCost / 5);
  const drawLine = (x1: number, y1: number, x2: number, y2: number, style: string) =>
    `<line x1="${toPercent(x1)}" y1="${y1.toFixed(1)}" x2="${toPercent(x2)}" y2="${y2.toFixed(1)}" stroke="currentColor" ${style}/>`;
  const drawAt = ({ x, y }: { x: number; y: number }, content: string) =>
    `<svg x="${toPercent(x)}" y="${y.toFixed(1)}" overflow="visible">${content}</svg>`;
  const kinds = unique(options.map(({ kind }) => kind)).sort();
  return [
    `<svg class="plot" width="100%" height="${bottom + 44}" overflow="visible" fill="currentColor" font-size="12" dominant-baseline="central" role="img" aria-label="Scatter plot of the annual cost and the downtime of each option">`,
    drawText("↑ Downtime per year (log scale)", 0, 8, "start"),
    ...axis.values.map(
      (seconds) =>
        drawLine(0, toY(seconds), NARROW_WIDTH, toY(seconds), 'opacity=".18"') +
        drawText(formatDuration(seconds), 0, toY(seconds) - 8, "start"),
    ),
    ...range(Math.ceil((0.93 * maxCost) / step)).map(
      (i) =>
        drawLine(toX(i * step), bottom, toX(i * step), bottom + 5, 'opacity=".5"') +
        drawText(formatMoneyAmount(i * step, currency), toPercent(toX(i * step)), bottom + 15, i ? "middle" : "start"),
    ),
    drawText("Cost per year, without losses →", "100%", bottom + 35, "end"),
    ...front
      .slice(1)
      .map(({ x, y }, i) => drawLine(front[i].x, front[i].y, x, y, 'stroke-dasharray="4 3" opacity=".6"')),
    // Options with a letter are drawn over the others, and the recommendation over them.
    ...points
      .toSorted((a, b) => Number(a.index >= 0) - Number(b.index >= 0) || b.kind - a.kind)
      .map((point) => {
        const title = escapeXml(`${point.name}: ${formatRoughMoney(point.cost, currency)}, ${point.downtime}`);
        const [opacity, radius] = point.index >= 0 ? [1, 6] : points.length > CROWD_SIZE ? [0.22, 2.5] : [0.5, 4];
        return drawAt(point, `<g opacity="${opacity}"><title>${title}</title>${drawMarker(point.kind, radius)}</g>`);
      }),
    ...labels.map(({ point, text, x, y }) =>
      drawAt(point, drawText(text, (x - point.x).toFixed(1), y - point.y, "middle", "bold")),
    ),
    '</svg><p class="markers">',
    ...kinds.map(
      (kind) =>
        `<span><svg width="14" height="12" viewBox="-7 -7 14 12" aria-hidden="true">${drawMarker(kind, 4)}</svg>&nbsp;${CANDIDATE_KINDS[kind]}</span>`,
    ),
    options.length < all.length
      ? `<span class="muted">Not shown: ${formatCountWithNoun(all.length - options.length, "more expensive option")}</span>`
      : "",
    "</p>",
  ].join("\n");
}
