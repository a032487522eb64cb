import type { Argv } from "yargs";
import { printableAnswer } from "../../input/diagnostics/printable.js";
import { chartsOfFit } from "../../report/charts/chartsOf.js";
import { fitText } from "../../report/history.js";
import { fitSchema } from "../../results/fit.js";
import { inJson } from "../../results/json.js";
import { fitOf } from "../../study/history/fit.js";
import { CHART_ENDINGS, chartAsked, writeChart } from "../chartFile.js";
import { readSource } from "../files.js";
import { type Flags, text, textsOf, yesNo } from "../flags/given.js";
import { historyOptionsOf, readServiceHoursFlags, withHistoryFlags } from "../flags/historyFlags.js";
import { withDetailsFlag } from "../flags/outputFlags.js";
import { observedOf, warnOfFuture } from "../history.js";
import { conclude, told } from "../outputs/conclude.js";
import { Exit } from "../terminal/exit.js";

export const command = "fit <files..>";
export const describe = "from a history of outages: availability by month, and laws of life and repair for a scenario";

export const builder = (yargs: Argv): Argv =>
  withDetailsFlag(withHistoryFlags(yargs))
    .positional("files", {
      type: "string",
      array: true,
      describe: "Statuspage, Upptime, Prometheus, JSON, CSV or Markdown",
    })
    .options({
      forecast: text("History:", "forecast the downtime of the next period, with a 95% prediction interval: 180d"),
      json: yesNo("Output:", "print the result as JSON"),
      chart: text("Output:", `draw the months to this file: ${CHART_ENDINGS.join(", ")} (Vega-Lite)`),
      dark: yesNo("Output:", "draw for a dark page; .html suits both"),
    })
    .example("$0 fit outages.csv --since 2024-01-01 --until 2024-12-31", "a year of outages")
    .example("$0 fit outages.csv --forecast 180d", "the downtime to expect in the next 180 days")
    .example("$0 fit outages.csv --hours 08:00-18:00 --days Mon-Fri", "availability in business hours");

export async function handler(flags: Flags): Promise<number> {
  const chart = await chartAsked(flags);
  const options = {
    ...historyOptionsOf(flags, flags.service),
    ...readServiceHoursFlags(flags),
    ...(flags.forecast !== undefined && { forecast: String(flags.forecast) }),
  };
  const observed = observedOf(textsOf(flags.files).map(readSource), options);
  warnOfFuture(observed);
  const fit = fitOf(observed);
  await conclude([chart && (() => writeChart(chart, chartsOfFit(printableAnswer(fit))))], () =>
    told(flags, fit, inJson(fitSchema), (answer, style) => fitText(answer, style, flags.details === true)),
  );
  return Exit.DONE;
}
