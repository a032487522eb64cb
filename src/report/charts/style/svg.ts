import { escapeControlChars } from "../../../input/diagnostics/escapeControlChars.js";
import { escapeXml } from "../../format/escapeXml.js";
import type { Chart } from "../vegaLitePrimitives.js";
import { estimateTextWidth } from "./textWidth.js";
import { applyChartTheme, type ChartTheme } from "./theme.js";

/** Vega's text measurement hook, which its type definitions omit. */
interface TextMetrics {
  width(item: { fontSize?: number; fontWeight?: string | number }, text: string): number;
}

/**
 * ARIA attributes of individual marks. They are removed so that a screen reader announces one labeled image, not
 * hundreds of marks.
 */
const MARK_ARIA_ATTRIBUTES = / (role="graphics-[a-z-]+"|aria-[a-z]+="[^"]*")/g;

/**
 * Renders a chart as SVG, deterministically. Vega is slow to load, so it is imported only when
 * this is called.
 */
export async function renderChartSvg(chart: Chart, theme: ChartTheme = "light"): Promise<string> {
  const [vega, { compile }] = await Promise.all([import("vega"), import("vega-lite")]);
  const metrics = (vega as unknown as { textMetrics: TextMetrics }).textMetrics;
  // Makes text widths independent of the installed fonts.
  metrics.width = ({ fontSize = 11, fontWeight }, text) =>
    estimateTextWidth(String(text), fontSize, fontWeight === "bold");
  const view = new vega.View(vega.parse(compile(applyChartTheme(chart, theme)).spec), { renderer: "none" });
  const svg = escapeControlChars(await view.toSVG());
  view.finalize();
  const { text, subtitle = [] } = chart.title;
  const label = escapeXml([...text, ...subtitle].join(" "));
  return `${svg.replace(MARK_ARIA_ATTRIBUTES, "").replace("<svg ", () => `<svg role="img" aria-label="${label}" `)}\n`;
}
