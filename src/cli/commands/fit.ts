import type { Argv } from "yargs";
import { escapeControlChars, escapeControlCharsDeep } from "../../input/diagnostics/escapeControlChars.js";
import { catchInputProblems, InputError } from "../../input/diagnostics/inputError.js";
import { formatInputError } from "../../input/diagnostics/inputProblem.js";
import { type Flags, listRepeatedFlagValues } from "../../jobs/question/flagValues.js";
import { createOutageHistoryCharts } from "../../report/charts/chartsByCommand.js";
import { formatOutageHistoryFit } from "../../report/fitText.js";
import { createJsonFormatter } from "../../results/json.js";
import { outageHistoryFitResultSchema } from "../../results/outageHistoryFitResult.js";
import { fitOutageHistory } from "../../study/history/fitHistory.js";
import { CHART_FILE_EXTENSIONS, parseChartFlags, writeChartFile } from "../chartFile.js";
import { booleanFlag, stringFlag } from "../flags/flagHelpers.js";
import { JSON_FLAG } from "../flags/formatFlag.js";
import { readOutageHistoryFlags, readServiceHoursFlags, withOutageHistoryFlags } from "../flags/outageHistoryFlags.js";
import { withDetailsFlag } from "../flags/outputFlags.js";
import { readDataFile } from "../inputFiles.js";
import { adviseOnLoadTestLog } from "../loadTestLogFile.js";
import { loadOutageHistoryOrThrow, warnIfHistoryEndsInFuture } from "../outageHistoryLoading.js";
import { formatCommandOutput, writeFilesAndPrint } from "../outputs/writeFilesAndPrint.js";
import { hideFolders } from "../sharedPaths.js";
import { ExitCode } from "../terminal/exitCodes.js";

export const command = "fit <files..>";

export const builder = (yargs: Argv): Argv =>
  withDetailsFlag(withOutageHistoryFlags(yargs))
    .positional("files", {
      type: "string",
      array: true,
      describe: "Outage records from Statuspage, Upptime or Prometheus, or in JSON, CSV or Markdown.",
    })
    .options({
      forecast: stringFlag(
        "Outage history:",
        "Forecast the downtime of a coming period, such as 180d, with a 95% prediction interval.",
      ),
      json: JSON_FLAG,
      chart: stringFlag(
        "Output:",
        `Write a chart by month to this file: ${CHART_FILE_EXTENSIONS.join(", ")} (Vega-Lite).`,
      ),
      dark: booleanFlag("Output:", "Draw the chart for a dark background. An .html chart adapts by itself."),
    });

export async function handler(flags: Flags): Promise<number> {
  const chart = await parseChartFlags(flags);
  const options = {
    ...readOutageHistoryFlags(flags, flags.service),
    ...readServiceHoursFlags(flags),
    ...(flags.forecast !== undefined && { forecast: String(flags.forecast) }),
  };
  const files = listRepeatedFlagValues(flags.files);
  const observed = catchInputProblems(() => loadOutageHistoryOrThrow(files.map(readDataFile), options));
  const advice = await adviseOnLoadTestLog(files[0]!);
  if ("problems" in observed) throw new InputError(advice ? [advice] : observed.problems);
  if (advice) process.stderr.write(escapeControlChars(`warning: ${formatInputError(advice)}\n`));
  warnIfHistoryEndsInFuture(observed);
  const fit = fitOutageHistory(observed);
  await writeFilesAndPrint(
    [
      chart &&
        (() => writeChartFile(chart, createOutageHistoryCharts(escapeControlCharsDeep(hideFolders(fit, chart.paths))))),
    ],
    () =>
      formatCommandOutput(flags, fit, createJsonFormatter(outageHistoryFitResultSchema), (result, style) =>
        formatOutageHistoryFit(result, style, flags.details === true),
      ),
  );
  return ExitCode.DONE;
}
