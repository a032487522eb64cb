import type { TopLevelSpec } from "vega-lite";
import type { Chart } from "../report/charts/chart.js";
import {
  type Charts,
  chartsOfComparison,
  chartsOfDrill,
  chartsOfFit,
  chartsOfPlan,
  chartsOfResult,
  chartsOfStack,
} from "../report/charts/chartsOf.js";
import { chartSvg } from "../report/charts/style/svg.js";
import { type Theme, themed } from "../report/charts/style/theme.js";
import type { Comparison } from "../results/comparison.js";
import type { DrillResult } from "../results/drill.js";
import type { Fit } from "../results/fit.js";
import type { PlanResult } from "../results/plan.js";
import type { Result } from "../results/result.js";
import type { StackResult } from "../results/stack.js";
import { wrongArgument } from "./given.js";
import { shown } from "./notebook.js";
import { painted } from "./painted.js";

/** A result that has charts: the return value of a library function, or any results wrapped as `{ results }`. */
export type Answer = Result | StackResult | Pick<Comparison, "results"> | PlanResult | DrillResult | Fit;

/** A rendered chart. A notebook displays it when it is the last value of a cell. */
export interface Picture {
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
export function charts(answer: Answer): Readonly<Record<string, Chart>> {
  return Object.fromEntries(chartsOf(answer));
}

function chartsOf(answer: Answer): Charts {
  if ("results" in answer) return chartsOfComparison(answer);
  if ("months" in answer) return chartsOfFit(answer);
  if ("candidates" in answer) return chartsOfPlan(answer);
  if ("platform" in answer) return chartsOfDrill(answer);
  return "services" in answer ? chartsOfStack(answer) : chartsOfResult(answer);
}

/**
 * Renders a chart from `charts`, or one of your own, as SVG. The output is deterministic.
 * @param theme "light" (the default) or "dark".
 * @throws ScenarioError if `chart` is missing or is not a chart.
 * @example
 * const { svg } = await draw(charts(solve({ architecture: "active-passive" })).causes, "dark");
 */
export async function draw(chart: Chart | undefined, theme: Theme = "light"): Promise<Picture> {
  if (!Array.isArray(chart?.title?.text))
    throw wrongArgument("chart", "is none", "draw(charts(answer).causes); Object.keys(charts(answer)) has the names");
  const svg = await chartSvg(chart, theme);
  const picture = { svg, spec: themed(chart, theme) };
  // Prefer PNG, because read-only notebook viewers often mangle SVG.
  const png = await painted(svg);
  return png ? shown(picture, "image/png", Buffer.from(png).toString("base64")) : shown(picture, "image/svg+xml", svg);
}
