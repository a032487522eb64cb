import type { TopLevelSpec } from "vega-lite";
import { migrateResult } from "../jobs/migration/migrateResult.js";
import { getChartAndReportBuilders } from "../report/chartAndReportBuilders.js";
import { type ChartsByName, createOutageHistoryCharts } from "../report/charts/chartsByCommand.js";
import { renderChartSvg } from "../report/charts/style/svg.js";
import { applyChartTheme, type ChartTheme } from "../report/charts/style/theme.js";
import type { Chart } from "../report/charts/vegaLitePrimitives.js";
import type { StackComparisonResult } from "../results/comparisonResultSchema.js";
import type { OutageHistoryFitResult } from "../results/outageHistoryFitResult.js";
import { createArgumentError } from "./argumentValidation.js";
import { identifyResult, type ReportableResult } from "./identifyResult.js";
import { withNotebookDisplay } from "./notebookDisplay.js";
import { renderPng } from "./pngRenderer.js";

/** A result that has charts: the return value of a library function, or any results wrapped as `{ results }`. */
export type ChartableResult = ReportableResult | Pick<StackComparisonResult, "results"> | OutageHistoryFitResult;

/** A rendered chart. A notebook displays it when it is the last value of a cell. */
export interface RenderedChart {
  /** A complete SVG document, using fonts that every machine has. */
  readonly svg: string;
  /** The chart as a Vega-Lite specification with its data, for other programs to render. */
  readonly spec: TopLevelSpec;
}

/**
 * Returns all charts of a result, by the names that `--draw` accepts. The first is the main one. Each is plain data: a
 * Vega-Lite specification without colors and fonts, which `draw` adds.
 * @example
 * const { causes, levers } = charts(solve({ architecture: "active-passive" }));
 */
export function charts(result: ChartableResult): Readonly<Record<string, Chart>> {
  return Object.fromEntries(createCharts(result));
}

function createCharts(result: ChartableResult): ChartsByName {
  const kind = identifyResult(result);
  if (kind !== undefined) return getChartAndReportBuilders<ChartableResult>(kind).charts(migrateResult(kind, result));
  if ("months" in Object(result)) return createOutageHistoryCharts(result as OutageHistoryFitResult);
  throw createArgumentError("result", "has no charts; pass the result of a function such as simulate or compare");
}

/**
 * Renders a chart from `charts`, or one of your own, as SVG. The output is deterministic.
 * @param theme "light" (the default) or "dark".
 * @throws ScenarioError if `chart` is missing or is not a chart.
 * @example
 * const { svg } = await draw(charts(solve({ architecture: "active-passive" })).causes, "dark");
 */
export async function draw(chart: Chart | undefined, theme: ChartTheme = "light"): Promise<RenderedChart> {
  if (!Array.isArray(chart?.title?.text))
    throw createArgumentError(
      "chart",
      "is not a chart; Object.keys(charts(result)) lists a result's charts",
      "draw(charts(result).causes)",
    );
  const svg = await renderChartSvg(chart, theme);
  const picture = { svg, spec: applyChartTheme(chart, theme) };
  // Prefer PNG, because read-only notebook viewers often mangle SVG.
  const png = await renderPng(svg);
  return png
    ? withNotebookDisplay(picture, "image/png", Buffer.from(png).toString("base64"))
    : withNotebookDisplay(picture, "image/svg+xml", svg);
}
