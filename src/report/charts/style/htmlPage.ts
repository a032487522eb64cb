import { escapeXml } from "../../format/escapeXml.js";
import { renderHtmlPage } from "../../format/renderHtmlPage.js";
import type { ChartsByName } from "../chartsByCommand.js";
import type { Chart } from "../vegaLitePrimitives.js";
import { renderChartSvg } from "./svg.js";
import type { ChartTheme } from "./theme.js";

/** Renders a chart as an HTML figure with a light and a dark version. */
async function renderFigure(name: string, chart: Chart): Promise<string> {
  const render = async (theme: ChartTheme) =>
    `<div class="${theme}">${(await renderChartSvg(chart, theme)).trim()}</div>`;
  return `<figure id="${name}" tabindex="0">\n${await render("light")}\n${await render("dark")}\n</figure>`;
}

/** Renders charts as a self-contained HTML page. */
export async function renderChartsPage(title: string, charts: ChartsByName): Promise<string> {
  return renderHtmlPage(title, `<h1>${escapeXml(title)}</h1>\n${await renderChartFigures(charts)}`);
}

/**
 * Renders charts as HTML figures, each with a light and a dark version.
 * @public used by the gallery, which puts several sets on one page.
 */
export async function renderChartFigures(charts: ChartsByName): Promise<string> {
  const rendered: string[] = [];
  for (const [name, chart] of charts) rendered.push(await renderFigure(name, chart));
  return rendered.join("\n");
}
