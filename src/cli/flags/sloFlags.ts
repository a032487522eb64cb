import type { Argv } from "yargs";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { type Flags, stringFlag } from "./flagHelpers.js";

/** The keys of `slo:`, by the flag that sets each. */
const KEYS = { slo: "slo.target", window: "slo.window", "longer-than": "slo.longerThan" } as const;

/** The help text of each SLO flag. */
export const SLO_FLAG_HELP = {
  slo: "can this SLO be kept? A target such as 99.9%, or a Sloth, Pyrra or OpenSLO file",
  window: "the SLO's window: 7d, 28d, month, quarter (default: 30d)",
  "longer-than": "also the chance of an outage longer than this in a window: 15min",
  "slo-name": "which of the SLOs in the files to use (default: the strictest)",
} as const;

/** Adds the flags that ask whether an SLO can be met. */
export const withSloFlags = <T>(yargs: Argv<T>): Argv<T> =>
  yargs.options(
    Object.fromEntries(Object.entries(SLO_FLAG_HELP).map(([flag, help]) => [flag, stringFlag("SLO:", help)])),
  ) as Argv<T>;

/** Converts the SLO flags of a call into overrides of the scenario. */
export const readSloFlags = (flags: Flags): ScenarioOverrides =>
  Object.fromEntries(
    Object.entries(KEYS).flatMap(([flag, key]) => (flags[flag] === undefined ? [] : [[key, String(flags[flag])]])),
  );
