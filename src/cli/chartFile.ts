import { inputProblem } from "../api/inputProblems.js";
import { painted, painter } from "../api/painted.js";
import type { Charts } from "../report/charts/chartsOf.js";
import type { Theme } from "../report/charts/style/theme.js";
import { fileToWrite } from "./outputs/fileToWrite.js";
import { writeWhole } from "./outputs/write.js";

/** The file extensions that a chart can be written with. */
export const CHART_ENDINGS = [".svg", ".png", ".html", ".vl.json"] as const;

/** The chart file that the flags request. */
export interface ChartFile {
  readonly file: string;
  /** The chart's name. Undefined means the first chart or, in an HTML page, all of them. */
  readonly name: string | undefined;
  readonly theme: Theme;
}

/**
 * Returns the chart that the flags request, if any.
 * @throws InputError if it could not be written, so that this is known before a long run.
 */
export async function chartAsked(flags: Readonly<Record<string, unknown>>): Promise<ChartFile | undefined> {
  const file = fileToWrite(flags, "chart", CHART_ENDINGS);
  if (file === undefined) {
    const idle = ["draw", "dark"].find((flag) => flags[flag] !== undefined);
    if (idle === undefined) return undefined;
    throw inputProblem(`--${idle}`, "is about a chart, and none is asked for", "--chart picture.svg");
  }
  if (file.endsWith(".png") && !(await painter())) needsPainter();
  return { file, name: flags.draw as string | undefined, theme: flags.dark ? "dark" : "light" };
}

/** Renders the requested chart and writes it to its file. An HTML page gets all charts unless one is named. */
export async function writeChart(asked: ChartFile, charts: Charts): Promise<void> {
  writeWhole(asked.file, await drawn(asked, charts));
}

async function drawn({ file, name, theme }: ChartFile, charts: Charts): Promise<string | Uint8Array> {
  const chart = charts.get(name ?? [...charts.keys()][0]!);
  if (!chart) throw inputProblem("--draw", `this answer has nothing for "${name}"`, [...charts.keys()].join(" or "));
  if (file.endsWith(".html")) {
    const { chartsPage } = await import("../report/charts/style/page.js");
    return chartsPage(chart.title.text.join(" "), name === undefined ? charts : new Map([[name, chart]]));
  }
  if (file.endsWith(".json")) {
    const { themed } = await import("../report/charts/style/theme.js");
    return `${JSON.stringify(themed(chart, theme), null, 2)}\n`;
  }
  const { chartSvg } = await import("../report/charts/style/svg.js");
  const svg = await chartSvg(chart, theme);
  return file.endsWith(".png") ? ((await painted(svg)) ?? needsPainter()) : svg;
}

/**
 * Reports that the optional PNG renderer is not installed.
 * @throws InputError always.
 */
function needsPainter(): never {
  throw inputProblem(
    "--chart",
    "needs @resvg/resvg-js for .png, which is not installed",
    "npm install @resvg/resvg-js, or .svg",
  );
}
