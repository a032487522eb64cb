import type { OutageHistoryOptions } from "../importers/outages/options.js";
import { createDataFile } from "../input/configFiles/configFileText.js";
import { findFixedOffsetZone } from "../input/dates/timeZone.js";
import type { ServiceHours } from "../objectives/availability.js";
import type { ModelVsHistoryComparison, OutageHistoryFitResult } from "../results/outageHistoryFitResult.js";
import { addOutageHistoryComparison } from "../study/history/compareWithModel.js";
import { fitOutageHistory } from "../study/history/fitHistory.js";
import { type FilteredOutageHistory, parseOutageHistorySources } from "../study/history/parseOutageHistorySources.js";
import type { SolverRunOptions } from "../study/method/solverRunOptions.js";
import type { RunResult, StackResult } from "./answeredResults.js";
import {
  createArgumentError,
  parseScenarioInput,
  type ScenarioInput,
  unwrapOrThrowScenarioError,
  validateFileTextsArgument,
} from "./argumentValidation.js";
import type { FileTextsByName } from "./importConfigFiles.js";
import { simulate, stack } from "./libraryCommands.js";

const OPTION_NAMES = [
  "since",
  "until",
  "service",
  "dates",
  "columns",
  "impact",
  "planned",
  "severities",
  "skipIncomplete",
  "hours",
  "days",
  "timezone",
  "forecast",
];

/**
 * Estimates availability by month, and fits distributions of time to failure and repair time, from a history of
 * outages, as `hasim fit` does.
 * @param history the text of one file, or the texts of several by file name.
 * @param options by default, the period runs from the first entry to the last, times are UTC, and neither planned work
 * nor incidents without impact count. `forecast: "180d"` adds a prediction interval for the next period's downtime.
 * @throws ScenarioError listing every problem.
 * @example
 * const csv = readFileSync("outages.csv", "utf8");
 * const { availability } = fit(csv, { since: "2024-01-01", until: "2024-12-31" });
 */
export function fit(history: string | FileTextsByName, options: OutageHistoryOptions = {}): OutageHistoryFitResult {
  return fitOutageHistory(parseHistory(history, options));
}

/**
 * Simulates a scenario and compares it with a history of outages, as `hasim run --history` does. The comparison is the
 * result's `history`.
 * @param options the same defaults as for `fit`.
 * @param runOptions the same defaults as for `simulate`.
 * @throws ScenarioError listing every problem.
 * @example
 * const csv = readFileSync("outages.csv", "utf8");
 * const { verdict } = compareWithHistory({ architecture: "active-passive" }, csv).history.had;
 */
export function compareWithHistory(
  scenario: ScenarioInput,
  history: string | FileTextsByName,
  options: Omit<OutageHistoryOptions, "forecast"> = {},
  runOptions: Partial<SolverRunOptions> = {},
): (RunResult | StackResult) & { readonly history: ModelVsHistoryComparison } {
  // Problems in the history are reported before the simulation runs.
  parseHistory(history, options);
  const parsed = parseScenarioInput(scenario, {}).scenario;
  const result = parsed.stack ? stack(scenario, {}, runOptions) : simulate(scenario, {}, runOptions);
  return addOutageHistoryComparison(result, parsed, options, (chosen, hours) => parseHistory(history, chosen, hours));
}

function parseHistory(
  history: string | FileTextsByName,
  options: OutageHistoryOptions,
  serviceHours?: ServiceHours,
): FilteredOutageHistory {
  const hint =
    'must be a string, or an object that maps file names to their contents (such as { "outages.csv": text })';
  const files = validateFileTextsArgument(typeof history === "string" ? { history } : history, "history", hint);
  if (options === null || Object.keys(options).some((key) => !OPTION_NAMES.includes(key)))
    throw createArgumentError("options", `may have only the keys ${OPTION_NAMES.join(", ")}`);
  const sources = files.map(([file, text]) => createDataFile(file, text));
  return unwrapOrThrowScenarioError(
    parseOutageHistorySources(sources, options, { findTimeZone: findFixedOffsetZone, serviceHours }),
  );
}
