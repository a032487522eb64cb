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

/** What has charts: an answer of any function here, or results of your own choice as `{ results }`. */
export type Answer = Result | StackResult | Pick<Comparison, "results"> | PlanResult | DrillResult | Fit;

/** A drawn chart. A notebook shows it where it is the last value of a cell. */
export interface Picture {
  /** A whole document, its letters of fonts that every machine has. */
  readonly svg: string;
  /** The same as a Vega-Lite specification, data included, for other programs to draw. */
  readonly spec: TopLevelSpec;
}

/**
 * The charts of an answer by name, those of `--draw`; the first is what it is mostly about. Each is plain data: a Vega-Lite
 * specification without colours and fonts, which `draw` adds.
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

/** Draws a chart, one of `charts` or of your own; the same chart gives the same bytes. @throws ScenarioError where there is none. */
export async function draw(chart: Chart | undefined, theme: Theme = "light"): Promise<Picture> {
  if (!Array.isArray(chart?.title?.text))
    throw wrongArgument("chart", "is none", "draw(charts(answer).causes); Object.keys(charts(answer)) has the names");
  const svg = await chartSvg(chart, theme);
  const picture = { svg, spec: themed(chart, theme) };
  // Where notebooks are only looked at, SVG is often cut to pieces.
  const png = await painted(svg);
  return png ? shown(picture, "image/png", Buffer.from(png).toString("base64")) : shown(picture, "image/svg+xml", svg);
}
