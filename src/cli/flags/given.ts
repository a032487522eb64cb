import { inputProblem } from "../../api/inputProblems.js";
import { quote } from "../../input/diagnostics/problem.js";
import { alike } from "../../input/document/keys.js";
import { stripCountedNoun } from "../../input/document/scalars.js";
import { type Parsed, resolveAmbiguity } from "../../input/units/quantity.js";
import type { Overrides } from "../../scenario/overrides.js";
import { printInputWarnings } from "../terminal/warn.js";

/** The parsed flags of a command, by name. */
export type Flags = Readonly<Record<string, unknown>>;

/** Defines a flag that takes one of `choices`, in any spelling. */
export const oneOf = <W extends string>(choices: readonly W[]) => ({
  choices,
  coerce: (given: unknown): unknown => choices.find((word) => alike(word) === alike(String(given))) ?? given,
});

/** Defines a flag that takes a string, with its group and description in the help. */
export const text = (group: string, describe: string) =>
  ({ type: "string", requiresArg: true, group, describe }) as const;
/** Defines a boolean flag, with its group and description in the help. */
export const yesNo = (group: string, describe: string) => ({ type: "boolean", group, describe }) as const;

/** Converts any number of `--set name=value` flags to overrides of the settings under `blockPath`. */
export function settingOverrides(given: unknown, of: string): Overrides {
  return Object.fromEntries(
    textsOf(given).map((setting) => {
      const [, name, value] = /^([\w.-]+)=(.+)$/.exec(setting) ?? [];
      if (value === undefined)
        throw inputProblem("--set", `${quote(setting)} is not name=value (such as heartbeat=200ms)`);
      return [`${of}.${name}`, value];
    }),
  );
}

/** Returns the values of a flag that was given zero, one or several times, as a list of strings. */
export const textsOf = (given: unknown): string[] => (given === undefined ? [] : [given].flat().map(String));

/**
 * Parses a flag's value as an integer of at least `min`.
 * @throws InputError
 */
export function whole(flag: string, text: unknown, least: number): number {
  const digits = stripCountedNoun(String(text).trim(), [flag.replaceAll("-", "")]);
  if (/^\d{1,15}$/.test(digits) && Number(digits) >= least) return Number(digits);
  throw inputProblem(flag, `"${text}" is not a whole number of ${least} or more`);
}

/**
 * Parses the quantity given to a flag, and warns if it is ambiguous.
 * @throws InputError
 */
export function parseFlag<T>(flag: string, parse: (text: string) => Parsed<T>, text: unknown): T {
  const parsed = resolveAmbiguity(parse, String(text));
  if (!("value" in parsed)) throw inputProblem(flag, parsed.message, parsed.suggestion);
  if (parsed.warning) printInputWarnings([{ file: flag, path: "", message: parsed.warning }]);
  return parsed.value;
}

/** Lists the flags of the command being parsed. It calls `getOptions`, which yargs' types omit. */
export const knownFlags = (cli: unknown): string[] =>
  Object.keys((cli as { getOptions(): { key: object } }).getOptions().key);

/** Converts `host-loss` to `hostLoss`. */
export const camelCase = (word: string): string =>
  word.replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase());
