import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { stripNounFromCount } from "../../input/document/coerceScalar.js";
import { foldCaseAndSeparators } from "../../input/document/foldCaseAndSeparators.js";
import { parseAllowingLegacyAmbiguity, type QuantityParseResult } from "../../input/units/quantityParser.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { printInputWarnings } from "../terminal/inputWarnings.js";

/** The parsed flags of a command, by name. */
export type Flags = Readonly<Record<string, unknown>>;

/** The names that help and messages show for some values of flags. Results keep the names on the left. */
const CHOICE_ALIASES: Readonly<Record<string, string>> = {
  crude: "monte-carlo",
  accelerated: "rare-event",
  levers: "sensitivity",
  front: "pareto",
};

/** Returns the name to show for a flag's value. */
export const getPreferredChoiceName = (choice: string): string => CHOICE_ALIASES[choice] ?? choice;

/** Defines a flag that takes one of `choices`, under either of its names and in any spelling. */
export const choiceFlag = <W extends string>(choices: readonly W[]) => ({
  choices,
  coerce: (raw: unknown): unknown =>
    choices.find((word) =>
      [word, getPreferredChoiceName(word)].map(foldCaseAndSeparators).includes(foldCaseAndSeparators(String(raw))),
    ) ?? raw,
});

/** Defines a flag that takes a string, with its group and description in the help. */
export const stringFlag = (group: string, describe: string) =>
  ({ type: "string", requiresArg: true, group, describe }) as const;
/** Defines a boolean flag, with its group and description in the help. */
export const booleanFlag = (group: string, describe: string) => ({ type: "boolean", group, describe }) as const;

/** Defines `--set`, in a group of the help. */
export const setFlag = (group: string) =>
  stringFlag(
    group,
    "Set any key of a scenario or any default, such as recovery.declare=3m, a platform setting, such as heartbeat=200ms, or a key of a stack, such as database.nodes=3. Can be repeated.",
  );

/** Converts any number of `--set name=value` flags to overrides of the settings under `blockPath`. */
export function parseSetFlagOverrides(raw: unknown, blockPath = "platform.settings"): ScenarioOverrides {
  return Object.fromEntries(
    listRepeatedFlagValues(raw).map((setting) => {
      const [, name, value] = NAME_AND_VALUE.exec(setting) ?? [];
      if (value === undefined)
        throw createInputError(
          "--set",
          `${quoteValueForMessage(setting)} is not in the form name=value (such as heartbeat=200ms)`,
        );
      return [`${blockPath}.${name}`, value];
    }),
  );
}

/** Returns the values of a flag that was given zero, one or several times, as a list of strings. */
export const listRepeatedFlagValues = (raw: unknown): string[] => (raw === undefined ? [] : [raw].flat().map(String));

/**
 * Parses a flag's value as an integer of at least `min`.
 * @throws InputError
 */
export function parseIntegerFlag(flag: string, text: unknown, min: number): number {
  const digits = stripNounFromCount(String(text).trim(), [flag.replaceAll("-", "")]);
  if (/^\d{1,15}$/.test(digits) && Number(digits) >= min) return Number(digits);
  throw createInputError(flag, `"${text}" is not a whole number of ${min} or more`);
}

/**
 * Parses the quantity given to a flag, and warns if it is ambiguous.
 * @throws InputError
 */
export function parseQuantityFlag<T>(flag: string, parse: (text: string) => QuantityParseResult<T>, text: unknown): T {
  const parsed = parseAllowingLegacyAmbiguity(parse, String(text));
  if (!("value" in parsed)) throw createInputError(flag, parsed.message, parsed.suggestion);
  if (parsed.warning) printInputWarnings([{ file: flag, path: "", message: parsed.warning }]);
  return parsed.value;
}

/** Lists the flags of the command being parsed. It calls `getOptions`, which yargs' types omit. */
export const listKnownFlags = (cli: unknown): string[] =>
  Object.keys((cli as { getOptions(): { key: object } }).getOptions().key);

export interface FlagKinds {
  /** The flags that take no value. */
  readonly switches: readonly string[];
  /** The flags that have a value even if they are not given. */
  readonly defaulted: readonly string[];
}

/** Sorts the flags of the command being parsed. */
export function listFlagKinds(cli: unknown): FlagKinds {
  const options = (cli as { getOptions(): { boolean: string[]; default: object } }).getOptions();
  return { switches: options.boolean, defaulted: Object.keys(options.default) };
}

/** Converts `host-loss` to `hostLoss`. */
export const camelCase = (word: string): string =>
  word.replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase());

/** Matches `name=value`. The name may begin with that of a service, which can be any text. */
export const NAME_AND_VALUE = /^([\w.-]+|[^=]+\.[^=]+)=(.+)$/;
