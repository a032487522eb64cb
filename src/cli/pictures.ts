import { printableAnswer } from "../input/diagnostics/printable.js";
import { hashOf } from "../parallel/order.js";
import type { Charts } from "../report/charts/chartsOf.js";
import { quoted } from "../report/format/groundsText.js";
import type { Made, Report } from "../report/html/report.js";
import { type ChartFile, chartAsked, writeChart } from "./chartFile.js";
import { readText } from "./files.js";
import { writeEach } from "./outputs/conclude.js";
import { fileToWrite } from "./outputs/fileToWrite.js";
import { writeWhole } from "./outputs/write.js";
import { wordsOfCall } from "./parallel/call.js";
import type { REPORTS } from "./reports.js";
import { version } from "./version.js";

/** The chart file and HTML report to write for a result. */
export interface Pictures {
  readonly chart: ChartFile | undefined;
  readonly report: string | undefined;
}

/**
 * Returns the chart and report that the flags request.
 * @throws InputError if one could not be written, so that this is known before a long run.
 */
export const picturesAsked = async (flags: Readonly<Record<string, unknown>>): Promise<Pictures> => ({
  chart: await chartAsked(flags),
  report: fileToWrite(flags, "report", [".html"]),
});

/** The inputs of a result: its scenario files, and the flags that reproduce it whatever time budget it first had. */
interface Origin {
  readonly scenarios: readonly (string | undefined)[];
  readonly replay?: readonly string[];
}

type Reports = typeof REPORTS;

/** Writes the chart and the HTML report of a result, if they were requested. */
export async function writePictures<Kind extends keyof Reports>(
  { chart, report }: Pictures,
  kind: Kind,
  answer: Parameters<Reports[Kind]["report"]>[0],
  origin: Origin,
): Promise<void> {
  if (!chart && !report) return;
  const [{ REPORTS }, { reportHtml }] = await Promise.all([
    import("./reports.js"),
    import("../report/html/reportHtml.js"),
  ]);
  const way = REPORTS[kind] as Way<typeof answer>;
  const shown = printableAnswer(answer);
  const charts = way.charts(shown);
  await writeEach([
    chart && (() => writeChart(chart, charts)),
    report && (async () => writeWhole(report, await reportHtml(way.report(shown), charts, madeFrom(origin)))),
  ]);
}

interface Way<Answer> {
  charts(answer: Answer): Charts;
  report(answer: Answer): Report;
}

/** Collects the scenario files of a result and the command that reproduces it. */
function madeFrom({ scenarios, replay = [] }: Origin): Made {
  const files = scenarios.flatMap((name) => {
    if (name === undefined) return [];
    const text = readText(name);
    return [{ name, text, sha256: hashOf(text) }];
  });
  const words = wordsOfCall();
  const missing = replay.filter((flag) => !words.some((word) => word === flag.split(" ")[0]));
  return { version: version(), command: ["hasim", ...words.map(quoted), ...missing].join(" "), files };
}
