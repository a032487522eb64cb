import type { Argv } from "yargs";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { type Problem, quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { foldCaseAndSeparators } from "../../input/document/foldCaseAndSeparators.js";
import { getCliFlagForField } from "../../scenario/cliFlagForField.js";
import { FLAG_SYNONYMS } from "./flagSynonyms.js";

type FlagValues = Readonly<Record<string, unknown>>;

/** The flags that have several names. The first is the one that handlers use, and that help and messages show. */
const FLAG_ALIASES: readonly (readonly string[])[] = [
  ["arch", "architecture", "design"],
  ["trials", "runs"],
  ["seeds", "seed"],
  ["format", "o"],
];

/** Lists all names of a flag, the preferred one first. */
export const listFlagNames = (flag: string): readonly string[] => FLAG_ALIASES.find(([own]) => own === flag) ?? [flag];

/** Lists all names of the flag that `name` is one of. */
const listSynonyms = (name: string): readonly string[] => FLAG_ALIASES.find((names) => names.includes(name)) ?? [name];

/** Checks whether two names, without dashes, are those of one flag. */
export const isSameFlag = (name: string, other: string): boolean => listSynonyms(name).includes(other);

/** Puts one or two dashes before a flag's name. */
export const formatFlag = (name: string): string => (name.length === 1 ? `-${name}` : `--${name}`);

/** Checks whether the arguments contain a flag under this name, in any spelling. */
const isTyped = (name: string, argv: readonly string[]): boolean =>
  argv.some((arg) => foldCaseAndSeparators(/^--?([^=]+)/.exec(arg)?.[1] ?? "") === foldCaseAndSeparators(name));

/** Checks whether the arguments contain a flag, such as `--runs`, under any of its names. */
export const isFlagGiven = (flag: string, argv: readonly string[]): boolean =>
  listSynonyms(flag.slice(2)).some((name) => isTyped(name, argv));

/**
 * Renames the flag of a problem to the name that the user typed. A scenario key that only repeats one of the flag's
 * names is dropped.
 */
export function withFlagAsTyped(problem: Problem, argv: readonly string[]): Problem {
  const name = problem.file.slice(2);
  const names = listSynonyms(name);
  if (!problem.file.startsWith("--")) return problem;
  const synonyms = names.flatMap((other) => (Object.hasOwn(FLAG_SYNONYMS, other) ? FLAG_SYNONYMS[other]! : []));
  const typed = [name, ...names, ...synonyms].find((other) => isTyped(other, argv)) ?? name;
  const isRepetition =
    names.map(foldCaseAndSeparators).includes(foldCaseAndSeparators(problem.path)) ||
    getCliFlagForField(problem.path.replace(/\[\d+\]$/, "")) === problem.file;
  // --set takes many settings, so the message must say which one is wrong.
  const path = name === "set" ? problem.path.replace(/^\w+\.settings\.?/, "") : isRepetition ? "" : problem.path;
  return { ...problem, file: typed === name ? problem.file : formatFlag(typed), path };
}

/**
 * Adds the other names of a parser's flags. They are separate flags, not yargs aliases, so that `resolveFlagAliases`
 * can tell which names were given.
 */
export function withFlagAliases(parser: Argv, own: readonly string[]): Argv {
  for (const flag of own)
    for (const name of listFlagNames(flag))
      if (name !== flag) parser.option(name, { type: "string", requiresArg: true });
  return parser;
}

/**
 * Moves the value of each alias to the flag that it stands for.
 * @param own the command's flags, without their aliases.
 * @throws InputError if two names of one flag have different values.
 */
export function resolveFlagAliases(flags: FlagValues, own: readonly string[], argv: readonly string[]): FlagValues {
  const resolved = { ...flags };
  for (const flag of own) {
    const names = listFlagNames(flag);
    // A flag with a default has a value even if it was not typed.
    const [first, ...others] = names.filter((name) => flags[name] !== undefined && isTyped(name, argv));
    const conflict = others.find((name) => flags[name] !== flags[first!]);
    if (conflict !== undefined) {
      const values = [first!, conflict].map((name) => quoteValueForMessage(flags[name])).join(" and ");
      throw createInputError(
        formatFlag(conflict),
        `is another name for ${formatFlag(first!)}, and the two have different values (${values}); keep one of them`,
      );
    }
    for (const name of names) if (name !== flag) delete resolved[name];
    if (first !== undefined) resolved[flag] = flags[first];
  }
  return resolved;
}
