import type { Argv } from "yargs";
import { inputProblem } from "../../api/inputProblems.js";
import { IMPACTS } from "../../importers/outages/history.js";
import { type HistoryOptions, ROLES } from "../../importers/outages/options.js";
import { parseThreshold } from "../../importers/outages/severity.js";
import { DATE_ORDERS } from "../../input/dates/moment.js";
import { camelCase, type Flags, oneOf, text, yesNo } from "./given.js";

const GROUP = "History:";
const FLAGS = {
  since: text(GROUP, "first day that the history covers: 2024-01-01 (default: its first entry)"),
  until: text(GROUP, "last day that the history covers (default: its last entry)"),
  impact: {
    ...text(GROUP, "lowest severity that counts as an outage (default: minor)"),
    choices: IMPACTS,
    coerce: (given: unknown) => oneOf(IMPACTS).coerce(parseThreshold(String(given))),
  },
  planned: yesNo(GROUP, "count planned work as an outage"),
  dates: { ...text(GROUP, "how 01/02/2024 is meant, where no date settles it"), ...oneOf(DATE_ORDERS) },
  columns: text(GROUP, `which column is what (${ROLES.join(", ")}): start=Seen,minutes=3`),
  severities: text(GROUP, "map the history's own severity labels to impact levels: red=critical,amber=minor"),
  timezone: text(GROUP, "time zone of service hours, months and times without a zone: Europe/Berlin (default: UTC)"),
  "skip-incomplete": yesNo(GROUP, "read the history even if most rows lack a date or an end"),
};
/** With a scenario, these two flags belong to its objectives and apply to the history too. */
const SERVICE_HOURS = {
  hours: text(GROUP, "count only these service hours: 08:00-20:00"),
  days: text(GROUP, "count only these days of the week: Mon-Fri"),
};
const SERVICE = text(GROUP, "of the services in the history, only this one");

/** Adds the flags that control how an outage history is read. */
export const withHistoryFlags = (yargs: Argv): Argv => yargs.options({ service: SERVICE, ...FLAGS, ...SERVICE_HOURS });

/**
 * The history flags of a command that also takes a scenario, where `--service` already refers to the cluster's config
 * files.
 */
export const HISTORY_BESIDE = {
  history: text(GROUP, "hold the model against the outages in this file; see hasim fit"),
  "history-service": SERVICE,
  ...FLAGS,
};

/** Adds the flags for comparing the model with a recorded outage history. */
export const withHistoryBeside = (yargs: Argv): Argv => yargs.options(HISTORY_BESIDE);

export const historyOptionsOf = (flags: Flags, service: unknown): HistoryOptions =>
  Object.fromEntries([["service", service], ...Object.keys(FLAGS).map((flag) => [camelCase(flag), flags[flag]])]);

export const readServiceHoursFlags = (flags: Flags): HistoryOptions =>
  Object.fromEntries(Object.keys(SERVICE_HOURS).map((flag) => [flag, flags[flag]]));

/**
 * Returns the outage history file to compare the model with, if any.
 * @throws InputError if history flags are given without one.
 */
export function historyNamed(flags: Flags): string | undefined {
  if (flags.history !== undefined) return String(flags.history);
  const idle = ["history-service", ...Object.keys(FLAGS)].find((flag) => flags[flag] !== undefined);
  if (idle) throw inputProblem(`--${idle}`, "is about a history of outages, and none is given: add --history FILE");
  return undefined;
}
