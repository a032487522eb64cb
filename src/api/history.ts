import type { HistoryOptions } from "../importers/outages/options.js";
import { findFixedZone } from "../input/dates/timeZone.js";
import { sourceOf } from "../input/source/source.js";
import type { ServiceHours } from "../objectives/availability.js";
import type { AgainstHistory, Fit } from "../results/fit.js";
import type { Result } from "../results/result.js";
import type { StackResult } from "../results/stack.js";
import { addHistory } from "../study/history/against.js";
import { fitOf } from "../study/history/fit.js";
import { type Observed, observedIn } from "../study/history/observed.js";
import type { Ask } from "../study/method/ask.js";
import { simulate, stack } from "./answers.js";
import type { Files } from "./files.js";
import { type Given, listFiles, requireAccepted, understood, wrongArgument } from "./given.js";

const OPTIONS = [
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
export function fit(history: string | Files, options: HistoryOptions = {}): Fit {
  return fitOf(observe(history, options));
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
  scenario: Given,
  history: string | Files,
  options: Omit<HistoryOptions, "forecast"> = {},
  ask: Partial<Ask> = {},
): (Result | StackResult) & { readonly history: AgainstHistory } {
  // Problems in the history are reported before the simulation runs.
  observe(history, options);
  const read = understood(scenario, {}).scenario;
  const result = read.stack ? stack(scenario, {}, ask) : simulate(scenario, {}, ask);
  return addHistory(result, read, options, (chosen, hours) => observe(history, chosen, hours));
}

function observe(history: string | Files, options: HistoryOptions, serviceHours?: ServiceHours): Observed {
  const hint = 'give its text, or that of each file by its name (such as { "outages.csv": text })';
  const files = listFiles(typeof history === "string" ? { history } : history, "history", hint);
  if (options === null || Object.keys(options).some((key) => !OPTIONS.includes(key)))
    throw wrongArgument("options", `can be ${OPTIONS.join(", ")}`);
  const sources = files.map(([file, text]) => sourceOf(file, text));
  return requireAccepted(observedIn(sources, options, { findTimeZone: findFixedZone, serviceHours }));
}
