import { existsSync } from "node:fs";
import { InputProblems } from "../../api/inputProblems.js";
import { OTHER_NAMES } from "../../architectures/registry.js";
import { alike } from "../../input/document/keys.js";
import { type OtherNames, writingsOfWords } from "../../input/document/synonyms.js";
import { OTHER_NAMES as PLATFORM_NAMES } from "../../platforms/registry.js";
import { sparesIn } from "../../scenario/sparesNamed.js";
import type { Flags } from "../flags/given.js";

/** Matches the long dashes that web pages and word processors substitute for one or both hyphens of a flag. */
const LONG_DASH = /^-?[\u2010-\u2015\u2212][-\u2010-\u2015\u2212]*(?=\p{L})/u;

/** Scenario field names that are accepted for a flag with a different name. */
const FLAGS_OF_FIELDS: Readonly<Record<string, string>> = { architecture: "arch", design: "arch", mttr: "repair" };

/** Replaces typographic dashes before flags with two hyphens. */
export const withShortDashes = (words: readonly string[]): readonly string[] =>
  words.map((word) => word.replace(LONG_DASH, "--"));

/** Rewrites alternative spellings of flags to the known ones. Returns undefined if there are none. */
export function flagsMeant(words: readonly string[], flags: readonly string[]): readonly string[] | undefined {
  const known = new Map(flags.map((flag) => [alike(flag), flag]));
  const meant = words.map((word) => {
    const [, name = "", value = ""] = /^--?(\p{L}[\p{L}\d_-]+)(=.*)?$/su.exec(word) ?? [];
    if (name === "" || (flags.includes(name) && word.startsWith("--"))) return word;
    const flag = known.get(alike(FLAGS_OF_FIELDS[alike(name)] ?? name));
    return flag === undefined ? word : `--${flag}${value}`;
  });
  return meant.some((word, i) => word !== words[i]) ? meant : undefined;
}

/** Thrown to parse the command line again with its flags respelled. */
export class InOtherWords extends Error {
  constructor(readonly words: readonly string[]) {
    super("the call is spelt otherwise");
  }
}

/** The arguments that may be given several times. */
const REPEATABLE = new Set(["_", "scenarios", "others", "files", "set", "threshold", "phases", "fault", "vary"]);

/**
 * Rejects flags given more than once, since one of the values would be ignored silently.
 * @throws InputError naming each such flag.
 */
export function requireOnce(flags: Flags): void {
  const problems = Object.entries(flags).flatMap(([flag, given]) => {
    if (!Array.isArray(given) || REPEATABLE.has(flag) || typeof given[0] === "boolean") return [];
    const values = given.map((value) => JSON.stringify(value)).join(" and ");
    return [{ file: `--${flag}`, path: "", message: `is given ${given.length} times, ${values}; keep one of them` }];
  });
  if (problems.length > 0) throw new InputProblems(problems);
}

const isOneOf = (names: readonly string[], others: OtherNames) => {
  const writings = writingsOfWords(names, others);
  return (word: string): boolean => writings.has(alike(word));
};
const isArchitecture = isOneOf(Object.keys(OTHER_NAMES), OTHER_NAMES);
const isDesign = (word: string): boolean => sparesIn(word) !== undefined || isArchitecture(word);
const isPlatform = isOneOf(Object.keys(PLATFORM_NAMES), PLATFORM_NAMES);

/**
 * Supports `hasim run n+1` and `hasim drill patroni`: arguments that name a design or platform, and not a file, become
 * `--arch` or `--platform`.
 */
export function withDesignNamed(flags: Flags, known: readonly string[]): Flags {
  const words = [flags.scenario, flags.others].flat().filter((word) => word !== undefined && word !== null);
  const names = words.map(String);
  const flag = names.every(isDesign) ? "arch" : known.includes("fault") && names.every(isPlatform) ? "platform" : "";
  if (names.length === 0 || !known.includes(flag) || flags[flag] !== undefined || names.some(existsSync)) return flags;
  return { ...flags, scenario: undefined, others: undefined, [flag]: names.join(",") };
}
