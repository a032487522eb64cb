import { loadPngRenderer, renderPng } from "../api/pngRenderer.js";
import { createInputError } from "../input/diagnostics/inputError.js";
import type { ChartsByName } from "../report/charts/chartsByCommand.js";
import type { ChartTheme } from "../report/charts/style/theme.js";
import { writeOutputFile } from "./outputs/outputFiles.js";
import { validateOutputPathFlag } from "./outputs/outputPathValidation.js";
import { listAbsolutePaths } from "./sharedPaths.js";

/** The file extensions that a chart can be written with. */
export const CHART_FILE_EXTENSIONS = [".svg", ".png", ".html", ".vl.json"] as const;

/** The values of `--draw` for the charts that the library names otherwise. */
const DRAW_NAMES: Readonly<Record<string, string>> = { levers: "sensitivity", front: "pareto" };

/** The chart file that the flags request. */
export interface ChartFileRequest {
  readonly file: string;
  /** The value of `--draw`. Undefined means the first chart or, in an HTML page, all of them. */
  readonly name: string | undefined;
  readonly theme: ChartTheme;
  /** The absolute paths on the command line, whose folders the chart does not show. */
  readonly paths: readonly string[];
}

/**
 * Returns the chart that the flags request, if any.
 * @throws InputError if it could not be written, so that this is known before a long run.
 */
export async function parseChartFlags(flags: Readonly<Record<string, unknown>>): Promise<ChartFileRequest | undefined> {
  const format = String(flags.chart).endsWith(".json") ? "vega-lite" : undefined;
  const file = validateOutputPathFlag(flags, "chart", CHART_FILE_EXTENSIONS, format);
  if (file === undefined) {
    const unused = ["draw", "dark"].find((flag) => flags[flag] !== undefined);
    if (unused === undefined) return undefined;
    throw createInputError(`--${unused}`, "applies only with --chart", "--chart picture.svg");
  }
  if (file.endsWith(".png") && !(await loadPngRenderer())) throwMissingRenderer();
  return {
    file,
    name: flags.draw as string | undefined,
    theme: flags.dark ? "dark" : "light",
    paths: listAbsolutePaths(flags),
  };
}

/** Renders the requested chart and writes it to its file. An HTML page gets all charts unless one is named. */
export async function writeChartFile(request: ChartFileRequest, charts: ChartsByName): Promise<void> {
  writeOutputFile(request.file, await renderChart(request, charts));
}

async function renderChart(
  { file, name, theme }: ChartFileRequest,
  ofLibrary: ChartsByName,
): Promise<string | Uint8Array> {
  const charts = new Map([...ofLibrary].map(([key, chart]) => [DRAW_NAMES[key] ?? key, chart]));
  if (charts.size === 0) throw createInputError("--chart", "this result has nothing to draw; remove the flag");
  const chart = charts.get(name ?? [...charts.keys()][0]!);
  if (!chart)
    throw createInputError(
      "--draw",
      `this result has no data for the "${name}" chart`,
      [...charts.keys()].join(" or "),
    );
  if (file.endsWith(".html")) {
    const { renderChartsPage } = await import("../report/charts/style/htmlPage.js");
    return renderChartsPage(chart.title.text.join(" "), name === undefined ? charts : new Map([[name, chart]]));
  }
  if (file.endsWith(".json")) {
    const { applyChartTheme } = await import("../report/charts/style/theme.js");
    return `${JSON.stringify(applyChartTheme(chart, theme), null, 2)}\n`;
  }
  const { renderChartSvg } = await import("../report/charts/style/svg.js");
  const svg = await renderChartSvg(chart, theme);
  return file.endsWith(".png") ? ((await renderPng(svg)) ?? throwMissingRenderer()) : svg;
}

/**
 * Reports that the optional PNG renderer is not installed.
 * @throws InputError always.
 */
function throwMissingRenderer(): never {
  throw createInputError(
    "--chart",
    "PNG output needs the optional package @resvg/resvg-js; write an .svg file or install the package",
    "npm install @resvg/resvg-js",
  );
}
