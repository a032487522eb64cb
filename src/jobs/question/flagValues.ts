import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { stripNounFromCount } from "../../input/document/coerceScalar.js";
import { foldCaseAndSeparators } from "../../input/document/foldCaseAndSeparators.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";

/** The inputs of a job, by the names of their flags. The keys of a question have the same notation. */
export type Flags = Readonly<Record<string, unknown>>;

/** Finds the choice that a value stands for, in any spelling. */
export const findChoice = <Choice extends string>(choices: readonly Choice[], raw: unknown): Choice | undefined =>
  choices.find((word) => foldCaseAndSeparators(word) === foldCaseAndSeparators(String(raw)));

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

/** Converts `host-loss` to `hostLoss`. */
export const camelCase = (word: string): string =>
  word.replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase());

/** Matches `name=value`. The name may begin with that of a service, which can be any text. */
export const NAME_AND_VALUE = /^([\w.-]+|[^=]+\.[^=]+)=(.+)$/;
