import { inputProblem } from "../api/inputProblems.js";
import { painted, painter } from "../api/painted.js";
import type { Charts } from "../report/charts/chartsOf.js";
import type { Theme } from "../report/charts/style/theme.js";
import { fileToWrite } from "./outputs/fileToWrite.js";
import { writeWhole } from "./outputs/write.js";

/** What a chart can be written as. */
export const CHART_ENDINGS = [".svg", ".png", ".html", ".vl.json"] as const;

/** The chart that flags ask for. */
export interface ChartFile {
  readonly file: string;
  /** Undefined: the first one; in a page all of them. */
  readonly name: string | undefined;
  readonly theme: Theme;
}

/** The chart asked for, if any. @throws InputProblems before long work when it could not be written at its end. */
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

/** Draws the chart that is asked for; in a page all of them. */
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

/** @throws InputProblems where the optional package that paints is not installed. */
function needsPainter(): never {
  throw inputProblem(
    "--chart",
    "needs @resvg/resvg-js for .png, which is not installed",
    "npm install @resvg/resvg-js, or .svg",
  );
}
