import { printable } from "../../../input/diagnostics/printable.js";
import { escaped } from "../../format/layout.js";
import type { Chart } from "../chart.js";
import { textWidth } from "./textWidth.js";
import { type Theme, themed } from "./theme.js";

/** Of Vega, missing from its types: how wide it takes a text to be. */
interface TextMetrics {
  width(item: { fontSize?: number; fontWeight?: string | number }, text: string): number;
}

/** To those who do not see it a chart is one picture with a name, not hundreds of marks. */
const MARKS_TOLD = / (role="graphics-[a-z-]+"|aria-[a-z]+="[^"]*")/g;

/** A chart drawn as SVG; the same chart gives the same bytes. Loads Vega, a third of a second, only when called. */
export async function chartSvg(chart: Chart, theme: Theme = "light"): Promise<string> {
  const [vega, { compile }] = await Promise.all([import("vega"), import("vega-lite")]);
  const metrics = (vega as unknown as { textMetrics: TextMetrics }).textMetrics;
  // Not measured with whatever fonts are installed.
  metrics.width = ({ fontSize = 11, fontWeight }, text) => textWidth(String(text), fontSize, fontWeight === "bold");
  const view = new vega.View(vega.parse(compile(themed(chart, theme)).spec), { renderer: "none" });
  const svg = printable(await view.toSVG());
  view.finalize();
  const { text, subtitle = [] } = chart.title;
  const label = escaped([...text, ...subtitle].join(" "));
  return `${svg.replace(MARKS_TOLD, "").replace("<svg ", () => `<svg role="img" aria-label="${label}" `)}\n`;
}
