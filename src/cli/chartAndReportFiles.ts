import { lstatSync } from "node:fs";
import { escapeControlCharsDeep } from "../input/diagnostics/escapeControlChars.js";
import { createInputError, runStepsCollectingProblemsAsync } from "../input/diagnostics/inputError.js";
import { parseReportHeading } from "../jobs/requests/reportHeading.js";
import { undefinedIfThrows } from "../kernel/undefinedIfThrows.js";
import { sha256Hex } from "../parallel/serializedTask.js";
import type { CHART_AND_REPORT_BUILDERS } from "../report/chartAndReportBuilders.js";
import { quoteShellWord } from "../report/format/assumptionsAndProvenance.js";
import type { ReportHeading, ReportProvenance } from "../report/html/reportDocument.js";
import { type ChartFileRequest, parseChartFlags, writeChartFile } from "./chartFile.js";
import { isFlagGiven } from "./flags/flagAliases.js";
import { readInputText } from "./inputFiles.js";
import { attemptAllFileWrites, writeOutputFile } from "./outputs/outputFiles.js";
import { validateOutputPathFlag } from "./outputs/outputPathValidation.js";
import { getReproductionArgs } from "./parallel/reproductionArgs.js";
import { hideFolders, listAbsolutePaths } from "./sharedPaths.js";
import { readSharedScenario } from "./sharedScenario.js";
import { readPackageVersion } from "./version.js";

/** The chart file and HTML report to write for a result. */
export interface ChartAndReportRequest {
  readonly chart: ChartFileRequest | undefined;
  readonly report: string | undefined;
  /** The PDF that was asked for, if `report` is the page to print it from. */
  readonly pdf?: string | undefined;
  readonly heading?: ReportHeading;
  /** The absolute paths on the command line, whose folders neither file shows. */
  readonly paths?: readonly string[];
}

/**
 * Returns the chart and report that the flags request.
 * @throws InputError if one could not be written, so that this is known before a long run.
 */
export const parseChartAndReportFlags = async (
  flags: Readonly<Record<string, unknown>>,
): Promise<ChartAndReportRequest> => {
  const pdf = typeof flags.report === "string" && PDF.test(flags.report) ? flags.report : undefined;
  const named = pdf === undefined ? flags : { ...flags, report: nameHtmlFile(pdf, flags.chart) };
  const [chart, report, heading] = await runStepsCollectingProblemsAsync(
    () => parseChartFlags(named),
    () => validateOutputPathFlag(named, "report", [".html"]),
    () => parseHeadingFlags(flags),
  );
  return { chart, report, pdf, heading, paths: listAbsolutePaths(flags) };
};

function parseHeadingFlags(flags: Readonly<Record<string, unknown>>): ReportHeading {
  const unused = flags.report === undefined && ["title", "date"].find((flag) => flags[flag] !== undefined);
  if (unused) throw createInputError(`--${unused}`, "applies only with --report", "--report report.html");
  return escapeControlCharsDeep(parseReportHeading(flags, "--"));
}

const PDF = /\.pdf$/i;

/** Names the page to print a PDF from. The user did not choose that name, so it is one that no file has. */
function nameHtmlFile(pdf: string, chart: unknown): string {
  const isTaken = (file: string) => file === chart || undefinedIfThrows(() => lstatSync(file)) !== undefined;
  let file = pdf.replace(PDF, ".html");
  for (let i = 2; isTaken(file); i++) file = pdf.replace(PDF, `-${i}.html`);
  return file;
}

/** The inputs of a result: its scenario files, and the flags that reproduce it whatever time budget it first had. */
interface ResultOrigin {
  readonly scenarios: readonly (string | undefined)[];
  readonly replay?: readonly string[];
}

type Reports = typeof CHART_AND_REPORT_BUILDERS;

/** Writes the chart and the HTML report of a result, if they were requested. */
export async function writeChartAndReportFiles<Kind extends keyof Reports>(
  { chart, report, pdf, heading, paths = chart?.paths ?? [] }: ChartAndReportRequest,
  kind: Kind,
  result: Parameters<Reports[Kind]["report"]>[0],
  origin: ResultOrigin,
): Promise<void> {
  if (!chart && !report) return;
  const [{ getChartAndReportBuilders }, { renderReportHtml }] = await Promise.all([
    import("../report/chartAndReportBuilders.js"),
    import("../report/html/reportHtml.js"),
  ]);
  const presenter = getChartAndReportBuilders<typeof result>(kind);
  const escaped = escapeControlCharsDeep(hideFolders(result, paths));
  await attemptAllFileWrites([
    chart && (() => writeChartFile(chart, presenter.charts(escaped))),
    report &&
      (async () =>
        writeOutputFile(
          report,
          await renderReportHtml(
            presenter.report(escaped, heading),
            presenter.reportCharts(escaped),
            createProvenance(origin, paths),
          ),
          pdf && `Wrote ${report}. To get ${pdf}, open it in a browser and choose Print, then Save as PDF.`,
        )),
  ]);
}

/** Collects the scenario files of a result and the command that reproduces it. */
function createProvenance({ scenarios, replay = [] }: ResultOrigin, paths: readonly string[]): ReportProvenance {
  const files = scenarios.flatMap((name) =>
    name === undefined ? [] : { name, text: readSharedScenario(name), sha256: sha256Hex(readInputText(name)) },
  );
  const argv = hideFolders(getReproductionArgs(), paths);
  const missing = replay.filter((flag) => !isFlagGiven(flag.split(" ")[0]!, argv));
  return {
    version: readPackageVersion(),
    command: ["hasim", ...argv.map(quoteShellWord), ...missing].join(" "),
    files: hideFolders(files, paths),
  };
}
