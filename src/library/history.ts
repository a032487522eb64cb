import type { Fit } from "../answers/fit.js";
import type { HistoryOptions } from "../imports/outages/options.js";
import { findFixedZone } from "../notation/dates/timeZone.js";
import { sourceOf } from "../notation/source/source.js";
import { fitOf } from "../study/history/fit.js";
import { observedIn } from "../study/history/observed.js";
import type { Files } from "./files.js";
import { ScenarioError, wrongArgument } from "./given.js";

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
 * Availability by month and the laws of life and repair, from a history of outages. With `forecast: "180d"`, also a prediction
 * interval for the downtime of the next period.
 * @param history its text, or the texts of several files by their names. @throws ScenarioError naming every problem.
 */
export function fit(history: string | Files, options: HistoryOptions = {}): Fit {
  const files = Object.entries(typeof history === "string" ? { history } : (history ?? {}));
  if (files.length === 0 || files.some(([, text]) => typeof text !== "string"))
    throw wrongArgument("history", 'give its text, or that of each file by its name (such as { "outages.csv": text })');
  if (options === null || Object.keys(options).some((key) => !OPTIONS.includes(key)))
    throw wrongArgument("options", `can be ${OPTIONS.join(", ")}`);
  const observed = observedIn(
    files.map(([file, text]) => sourceOf(file, text)),
    options,
    { findTimeZone: findFixedZone },
  );
  if ("problems" in observed) throw new ScenarioError(observed.problems);
  return fitOf(observed);
}
