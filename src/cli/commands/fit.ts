import type { Argv } from "yargs";
import { escapeControlCharsDeep } from "../../input/diagnostics/escapeControlChars.js";
import { createOutageHistoryCharts } from "../../report/charts/chartsByCommand.js";
import { formatOutageHistoryFit } from "../../report/outageHistoryText.js";
import { createJsonFormatter } from "../../results/json.js";
import { outageHistoryFitResultSchema } from "../../results/outageHistoryFitResult.js";
import { fitOutageHistory } from "../../study/history/fitHistory.js";
import { CHART_FILE_EXTENSIONS, parseChartFlags, writeChartFile } from "../chartFile.js";
import { booleanFlag, type Flags, listRepeatedFlagValues, stringFlag } from "../flags/flagHelpers.js";
import { readOutageHistoryFlags, readServiceHoursFlags, withOutageHistoryFlags } from "../flags/outageHistoryFlags.js";
import { withDetailsFlag } from "../flags/outputFlags.js";
import { readThirdPartyFile } from "../inputFiles.js";
import { loadOutageHistoryOrThrow, warnIfHistoryEndsInFuture } from "../outageHistoryLoading.js";
import { formatCommandOutput, writeFilesAndPrint } from "../outputs/writeFilesAndPrint.js";
import { ExitCode } from "../terminal/exitCodes.js";

export const command = "fit <files..>";
export const describe = "from a history of outages: availability by month, and laws of life and repair for a scenario";

export const builder = (yargs: Argv): Argv =>
  withDetailsFlag(withOutageHistoryFlags(yargs))
    .positional("files", {
      type: "string",
      array: true,
      describe: "Statuspage, Upptime, Prometheus, JSON, CSV or Markdown",
    })
    .options({
      forecast: stringFlag(
        "History:",
        "forecast the downtime of the next period, with a 95% prediction interval: 180d",
      ),
      json: booleanFlag("Output:", "print the result as JSON"),
      chart: stringFlag("Output:", `draw the months to this file: ${CHART_FILE_EXTENSIONS.join(", ")} (Vega-Lite)`),
      dark: booleanFlag("Output:", "draw for a dark page; .html suits both"),
    })
    .example("$0 fit outages.csv --since 2024-01-01 --until 2024-12-31", "a year of outages")
    .example("$0 fit outages.csv --forecast 180d", "the downtime to expect in the next 180 days")
    .example("$0 fit outages.csv --hours 08:00-18:00 --days Mon-Fri", "availability in business hours");

export async function handler(flags: Flags): Promise<number> {
  const chart = await parseChartFlags(flags);
  const options = {
    ...readOutageHistoryFlags(flags, flags.service),
    ...readServiceHoursFlags(flags),
    ...(flags.forecast !== undefined && { forecast: String(flags.forecast) }),
  };
  const observed = loadOutageHistoryOrThrow(listRepeatedFlagValues(flags.files).map(readThirdPartyFile), options);
  warnIfHistoryEndsInFuture(observed);
  const fit = fitOutageHistory(observed);
  await writeFilesAndPrint(
    [chart && (() => writeChartFile(chart, createOutageHistoryCharts(escapeControlCharsDeep(fit))))],
    () =>
      formatCommandOutput(flags, fit, createJsonFormatter(outageHistoryFitResultSchema), (result, style) =>
        formatOutageHistoryFit(result, style, flags.details === true),
      ),
  );
  return ExitCode.DONE;
}
