import type { Argv } from "yargs";
import { createInputError } from "../../api/inputError.js";
import { STATUSPAGE_IMPACT_LEVELS } from "../../importers/outages/historyTypes.js";
import { OUTAGE_COLUMN_ROLES, type OutageHistoryOptions } from "../../importers/outages/options.js";
import { parseSeverityThreshold } from "../../importers/outages/severity.js";
import { DATE_ORDERS } from "../../input/dates/parseDateTime.js";
import { booleanFlag, camelCase, choiceFlag, type Flags, stringFlag } from "./flagHelpers.js";

const GROUP = "History:";
const FLAGS = {
  since: stringFlag(GROUP, "first day that the history covers: 2024-01-01 (default: its first entry)"),
  until: stringFlag(GROUP, "last day that the history covers (default: its last entry)"),
  impact: {
    ...stringFlag(GROUP, "lowest severity that counts as an outage (default: minor)"),
    choices: STATUSPAGE_IMPACT_LEVELS,
    coerce: (raw: unknown) => choiceFlag(STATUSPAGE_IMPACT_LEVELS).coerce(parseSeverityThreshold(String(raw))),
  },
  planned: booleanFlag(GROUP, "count planned work as an outage"),
  dates: { ...stringFlag(GROUP, "how 01/02/2024 is meant, where no date settles it"), ...choiceFlag(DATE_ORDERS) },
  columns: stringFlag(GROUP, `which column is what (${OUTAGE_COLUMN_ROLES.join(", ")}): start=Seen,minutes=3`),
  severities: stringFlag(GROUP, "map the history's own severity labels to impact levels: red=critical,amber=minor"),
  timezone: stringFlag(
    GROUP,
    "time zone of service hours, months and times without a zone: Europe/Berlin (default: UTC)",
  ),
  "skip-incomplete": booleanFlag(GROUP, "read the history even if most rows lack a date or an end"),
};
/** With a scenario, these two flags belong to its objectives and apply to the history too. */
const SERVICE_HOURS_FLAGS = {
  hours: stringFlag(GROUP, "count only these service hours: 08:00-20:00"),
  days: stringFlag(GROUP, "count only these days of the week: Mon-Fri"),
};
const SERVICE_FLAG = stringFlag(GROUP, "of the services in the history, only this one");

/** Adds the flags that control how an outage history is read. */
export const withOutageHistoryFlags = (yargs: Argv): Argv =>
  yargs.options({ service: SERVICE_FLAG, ...FLAGS, ...SERVICE_HOURS_FLAGS });

/**
 * The history flags of a command that also takes a scenario, where `--service` already refers to the cluster's config
 * files.
 */
export const MODEL_VS_HISTORY_FLAGS = {
  history: stringFlag(GROUP, "hold the model against the outages in this file; see hasim fit"),
  "history-service": SERVICE_FLAG,
  ...FLAGS,
};

/** Adds the flags for comparing the model with a recorded outage history. */
export const withModelVsHistoryFlags = (yargs: Argv): Argv => yargs.options(MODEL_VS_HISTORY_FLAGS);

export const readOutageHistoryFlags = (flags: Flags, service: unknown): OutageHistoryOptions =>
  Object.fromEntries([["service", service], ...Object.keys(FLAGS).map((flag) => [camelCase(flag), flags[flag]])]);

export const readServiceHoursFlags = (flags: Flags): OutageHistoryOptions =>
  Object.fromEntries(Object.keys(SERVICE_HOURS_FLAGS).map((flag) => [flag, flags[flag]]));

/**
 * Returns the outage history file to compare the model with, if any.
 * @throws InputError if history flags are given without one.
 */
export function readOutageHistoryFileFlag(flags: Flags): string | undefined {
  if (flags.history !== undefined) return String(flags.history);
  const unused = ["history-service", ...Object.keys(FLAGS)].find((flag) => flags[flag] !== undefined);
  if (unused)
    throw createInputError(`--${unused}`, "is about a history of outages, and none is given: add --history FILE");
  return undefined;
}
