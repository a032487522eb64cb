import { inputProblem } from "../../api/inputProblems.js";
import { quote } from "../../input/diagnostics/problem.js";
import { alike } from "../../input/document/keys.js";
import { stripCountedNoun } from "../../input/document/scalars.js";
import { type Parsed, resolveAmbiguity } from "../../input/units/quantity.js";
import type { Overrides } from "../../scenario/overrides.js";
import { printInputWarnings } from "../terminal/warn.js";

/** The parsed flags of a command, by name. */
export type Flags = Readonly<Record<string, unknown>>;

/** A flag that takes one of some words, in any letters. */
export const oneOf = <W extends string>(choices: readonly W[]) => ({
  choices,
  coerce: (given: unknown): unknown => choices.find((word) => alike(word) === alike(String(given))) ?? given,
});

/** A flag that takes a text, and one that is there or not, in their group of the help. */
export const text = (group: string, describe: string) =>
  ({ type: "string", requiresArg: true, group, describe }) as const;
export const yesNo = (group: string, describe: string) => ({ type: "boolean", group, describe }) as const;

/** What `--set name=value`, given never, once or several times, says of the settings in the block `of`. */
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

/** A flag given never, once or several times. */
export const textsOf = (given: unknown): string[] => (given === undefined ? [] : [given].flat().map(String));

/** A whole number given to a flag. @throws InputProblems */
export function whole(flag: string, text: unknown, least: number): number {
  const digits = stripCountedNoun(String(text).trim(), [flag.replaceAll("-", "")]);
  if (/^\d{1,15}$/.test(digits) && Number(digits) >= least) return Number(digits);
  throw inputProblem(flag, `"${text}" is not a whole number of ${least} or more`);
}

/** Parses the quantity given to a flag, and warns if it is ambiguous. @throws InputProblems */
export function parseFlag<T>(flag: string, parse: (text: string) => Parsed<T>, text: unknown): T {
  const parsed = resolveAmbiguity(parse, String(text));
  if (!("value" in parsed)) throw inputProblem(flag, parsed.message, parsed.suggestion);
  if (parsed.warning) printInputWarnings([{ file: flag, path: "", message: parsed.warning }]);
  return parsed.value;
}

/** The flags of the command that is being read; the types of yargs leave out that it tells them. */
export const knownFlags = (cli: unknown): string[] =>
  Object.keys((cli as { getOptions(): { key: object } }).getOptions().key);

/** Converts `host-loss` to `hostLoss`. */
export const camelCase = (word: string): string =>
  word.replace(/-([a-z])/g, (_, letter: string) => letter.toUpperCase());
