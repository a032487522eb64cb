import { escaped } from "../../format/layout.js";
import type { Chart } from "../chart.js";
import type { Charts } from "../chartsOf.js";
import { chartSvg } from "./svg.js";
import type { Theme } from "./theme.js";

/**
 * CSS for `figure` elements: shows the light or dark version of a chart to match the screen, and prints the light one.
 */
const FIGURES = `figure { margin: 2rem 0; }
figure svg { max-width: 100%; height: auto; }
.dark { display: none; }
@media screen and (prefers-color-scheme: dark) { .light { display: none; } .dark { display: block; } }`;

/** Renders a chart as an HTML figure with a light and a dark version. */
async function figure(name: string, chart: Chart): Promise<string> {
  const drawn = async (theme: Theme) => `<div class="${theme}">${(await chartSvg(chart, theme)).trim()}</div>`;
  return `<figure id="${name}">\n${await drawn("light")}\n${await drawn("dark")}\n</figure>`;
}

/** Renders charts as a self-contained HTML page. */
export async function chartsPage(title: string, charts: Charts): Promise<string> {
  return page(title, await figures(charts));
}

/**
 * Renders charts as HTML figures, each with a light and a dark version.
 * @public used by the gallery, which puts several sets on one page.
 */
export async function figures(charts: Charts): Promise<string> {
  const drawn: string[] = [];
  for (const [name, chart] of charts) drawn.push(await figure(name, chart));
  return drawn.join("\n");
}

/**
 * Wraps content in a self-contained HTML page for light and dark screens.
 * @public used by the gallery.
 */
export function page(title: string, content: string, looks = ""): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<link rel="icon" href="data:,">
<title>${escaped(title)}</title>
<style>
body { margin: 2rem auto; padding: 0 1rem; max-width: 720px; font-family: Verdana, Arial, sans-serif; background: #fff; color: #1f2328; }
@media screen and (prefers-color-scheme: dark) { body { background: #1b1e23; color: #e6e8eb; } }
${FIGURES}${looks}
</style>
</head>
<body>
<main>
<h1>${escaped(title)}</h1>
${content}
</main>
</body>
</html>
`;
}
