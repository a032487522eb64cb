import { existsSync } from "node:fs";
import { InputProblems } from "../../api/inputProblems.js";
import { OTHER_NAMES } from "../../architectures/registry.js";
import { alike } from "../../input/document/keys.js";
import { type OtherNames, writingsOfWords } from "../../input/document/synonyms.js";
import { OTHER_NAMES as PLATFORM_NAMES } from "../../platforms/registry.js";
import { sparesIn } from "../../scenario/sparesNamed.js";
import type { Flags } from "../flags/given.js";

/** The long dashes that web pages and word processors make of one or two short ones, or of one of the two. */
const LONG_DASH = /^-?[\u2010-\u2015\u2212][-\u2010-\u2015\u2212]*(?=\p{L})/u;

/** What a scenario calls otherwise than the flag for it. */
const FLAGS_OF_FIELDS: Readonly<Record<string, string>> = { architecture: "arch", design: "arch", mttr: "repair" };

/** The words of a call with two short dashes before each flag. */
export const withShortDashes = (words: readonly string[]): readonly string[] =>
  words.map((word) => word.replace(LONG_DASH, "--"));

/** The same words with flags that are only spelt otherwise as they are known; undefined where there are none. */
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

/** Thrown to read a call again, in other words. */
export class InOtherWords extends Error {
  constructor(readonly words: readonly string[]) {
    super("the call is spelt otherwise");
  }
}

/** Words that may be given several times. */
const REPEATABLE = new Set(["_", "scenarios", "others", "files", "set", "threshold", "phases", "fault", "vary"]);

/** A flag given twice says two things, of which one would be taken silently. @throws InputProblems naming each such flag. */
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

/** `hasim run n+1` and `hasim drill patroni`: what is the name of no file, and of a design or a platform, is what the flag for it says. */
export function withDesignNamed(flags: Flags, known: readonly string[]): Flags {
  const words = [flags.scenario, flags.others].flat().filter((word) => word !== undefined && word !== null);
  const names = words.map(String);
  const flag = names.every(isDesign) ? "arch" : known.includes("fault") && names.every(isPlatform) ? "platform" : "";
  if (names.length === 0 || !known.includes(flag) || flags[flag] !== undefined || names.some(existsSync)) return flags;
  return { ...flags, scenario: undefined, others: undefined, [flag]: names.join(",") };
}
