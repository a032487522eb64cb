import { sumBy } from "../../../kernel/collections.js";
import { createComparisonOverviewChart } from "../../../report/charts/comparisonOverviewChart.js";
import { wrapToPixels } from "../../../report/charts/style/textWidth.js";
import {
  type Chart,
  MAX_CHART_WIDTH,
  measureWidestLabel,
  SMALL_FONT_SIZE,
} from "../../../report/charts/vegaLitePrimitives.js";
import { hasPortfolio } from "../../../report/portfolio/portfolioSentences.js";
import { createSpendingChart } from "../../../report/portfolio/spendingChart.js";
import type { KindedResult } from "../jobs/jobAnswer.js";

/** A part of a Vega-Lite specification. */
// biome-ignore lint/suspicious/noExplicitAny: Vega-Lite validates it.
type Spec = Record<string, any>;

/** The pixels that an entry of a legend takes besides its label. */
const LEGEND_SYMBOL_WIDTH = 44;

/** Wraps the title of a layer's horizontal axis to a width, and lists its legend downward if that is too wide. */
function wrapGuides(layer: Spec, width: number): Spec {
  const { x, color } = layer.encoding ?? {};
  const names: string[] = color?.legend && !color.legend.orient ? (color.scale?.domain ?? []) : [];
  const isLegendTooWide = sumBy(names, (name) => measureWidestLabel([name]) + LEGEND_SYMBOL_WIDTH) > width;
  const encoding = {
    ...layer.encoding,
    ...(typeof x?.title === "string" && { x: { ...x, title: wrapToPixels(x.title, width, SMALL_FONT_SIZE) } }),
    ...(isLegendTooWide && { color: { ...color, legend: { ...color.legend, columns: 1 } } }),
  };
  return { ...layer, encoding };
}

/** Stretches a view, and moves along the marks that it places in pixels. */
function resizeView(view: Spec, width: number): Spec {
  const move = (layer: Spec): Spec => {
    const x = layer.encoding?.x?.value;
    if (typeof x !== "number") return layer;
    // What lies beside the plot keeps its distance.
    const value = x > view.width ? x - view.width + width : (x * width) / view.width;
    return { ...layer, encoding: { ...layer.encoding, x: { value } } };
  };
  return {
    ...view,
    width,
    ...(view.layer && { layer: view.layer.map((layer: Spec) => wrapGuides(move(layer), width)) }),
  };
}

/** Gives a panel the names of its rows, which only the first of several side by side has. */
function withRowNames(panel: Spec): Spec {
  const name = ({ encoding: { y, ...channels }, ...layer }: Spec): Spec => {
    const { axis, ...named } = y ?? {};
    return { ...layer, encoding: { ...channels, ...(y && { y: y.type === "nominal" ? named : y }) } };
  };
  return { ...panel, layer: panel.layer.map(name) };
}

/** Plots are at least this many pixels wide. */
const MIN_PLOT_WIDTH = 120;
/** Plots are at most this much wider than on paper. */
const MAX_STRETCH = 1.35;
/** Below this width in pixels, panels are stacked. */
const MIN_WIDTH_FOR_PANELS = 560;
/** The height of a plot that is drawn flat to save paper. */
const MIN_PLOT_HEIGHT = 210;

/** The pixels around a chart. */
const MARGINS = 24;

/** Lays out anew a chart that places its own text, which would collide if it were only moved. Returns undefined for any other. */
function layOutAnew({ kind, result }: KindedResult, name: string, width: number): Chart | undefined {
  if (kind === "comparison" && name === "overview") return createComparisonOverviewChart(result, width);
  if (kind === "recoveryPlan" && name === "spending" && hasPortfolio(result.disasterRecovery))
    return createSpendingChart(result.disasterRecovery, true, width);
  return undefined;
}

/** Fits a result's chart that was laid out for paper to a width in pixels, so that its text keeps its size. */
export function fitChart(source: KindedResult, name: string, chart: Chart, available: number): Chart {
  const width = available - MARGINS;
  return (width < MAX_CHART_WIDTH && layOutAnew(source, name, width)) || resizeChart(chart, available);
}

function resizeChart(chart: Chart, available: number): Chart {
  const spec: Spec = chart;
  const extra = Math.min(available - MARGINS, MAX_STRETCH * MAX_CHART_WIDTH) - MAX_CHART_WIDTH;
  const widen = (view: Spec, pixels: number) => resizeView(view, Math.max(MIN_PLOT_WIDTH, view.width + pixels));
  if (typeof spec.width === "number") {
    const height = typeof spec.height === "number" ? Math.max(MIN_PLOT_HEIGHT, spec.height) : spec.height;
    const move = (layer: Spec): Spec => {
      const y = layer.encoding?.y?.value;
      return y > 0 ? { ...layer, encoding: { ...layer.encoding, y: { value: (y * height) / spec.height } } } : layer;
    };
    const taller = typeof height === "number" ? { ...spec, height, layer: spec.layer?.map(move) } : spec;
    return widen(taller, extra) as Chart;
  }
  if (!spec.hconcat) return chart;
  const { hconcat: panels, ...rest } = spec;
  if (available >= MIN_WIDTH_FOR_PANELS)
    return { ...chart, hconcat: panels.map((panel: Spec) => resizeView(panel, panel.width + extra / panels.length)) };
  const others = (panels.length - 1) * (panels[0].width + (spec.spacing ?? 0));
  return { ...(rest as Chart), vconcat: panels.map((panel: Spec) => widen(withRowNames(panel), extra + others)) };
}
