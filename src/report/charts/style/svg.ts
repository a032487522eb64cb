import { printable } from "../../../input/diagnostics/printable.js";
import { escaped } from "../../format/layout.js";
import type { Chart } from "../chart.js";
import { textWidth } from "./textWidth.js";
import { type Theme, themed } from "./theme.js";

/** Vega's text measurement hook, which its type definitions omit. */
interface TextMetrics {
  width(item: { fontSize?: number; fontWeight?: string | number }, text: string): number;
}

/**
 * ARIA attributes of individual marks. They are removed so that a screen reader announces one labeled image, not
 * hundreds of marks.
 */
const MARKS_TOLD = / (role="graphics-[a-z-]+"|aria-[a-z]+="[^"]*")/g;

/**
 * Renders a chart as SVG, deterministically. Vega takes about a third of a second to load, so it is imported only when
 * this is called.
 */
export async function chartSvg(chart: Chart, theme: Theme = "light"): Promise<string> {
  const [vega, { compile }] = await Promise.all([import("vega"), import("vega-lite")]);
  const metrics = (vega as unknown as { textMetrics: TextMetrics }).textMetrics;
  // Makes text widths independent of the installed fonts.
  metrics.width = ({ fontSize = 11, fontWeight }, text) => textWidth(String(text), fontSize, fontWeight === "bold");
  const view = new vega.View(vega.parse(compile(themed(chart, theme)).spec), { renderer: "none" });
  const svg = printable(await view.toSVG());
  view.finalize();
  const { text, subtitle = [] } = chart.title;
  const label = escaped([...text, ...subtitle].join(" "));
  return `${svg.replace(MARKS_TOLD, "").replace("<svg ", () => `<svg role="img" aria-label="${label}" `)}\n`;
}
