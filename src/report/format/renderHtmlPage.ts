import { escapeXml } from "./escapeXml.js";

/**
 * CSS for `figure` elements: shows the light or dark version of a chart to match the screen, and prints the light one.
 * On a phone, a chart scrolls sideways instead of shrinking until it is unreadable.
 */
const FIGURE_CSS = `figure { margin: 2rem 0; overflow-x: auto; }
figure svg { max-width: 100%; height: auto; }
@media screen { figure svg { min-width: 540px; } }
.dark { display: none; }
@media screen and (prefers-color-scheme: dark) { .light { display: none; } .dark { display: block; } }`;

/** Wraps content in a self-contained HTML page for light and dark screens. */
export function renderHtmlPage(title: string, content: string, extraCss = ""): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<link rel="icon" href="data:,">
<title>${escapeXml(title)}</title>
<style>
body { margin: 2rem auto; padding: 0 1rem; max-width: 720px; font-family: "Helvetica Neue", Arial, "Liberation Sans", sans-serif; background: #fff; color: #1f2328; }
@media screen and (prefers-color-scheme: dark) { body { background: #1b1e23; color: #e6e8eb; } }
${FIGURE_CSS}${extraCss}
</style>
</head>
<body>
<main>
${content}
</main>
</body>
</html>
`;
}
