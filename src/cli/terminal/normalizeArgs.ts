import { existsSync } from "node:fs";
import { mapArchitectureSpellings } from "../../architectures/registry.js";
import { createInputError, InputError } from "../../input/diagnostics/inputError.js";
import { foldCaseAndSeparators } from "../../input/document/foldCaseAndSeparators.js";
import type { Flags } from "../../jobs/question/flagValues.js";
import { findProduct } from "../../platforms/products.js";
import { quoteShellWord } from "../../report/format/assumptionsAndProvenance.js";
import { parseSparesShorthand } from "../../scenario/sparesShorthand.js";
import { formatFlag } from "../flags/flagAliases.js";
import { mapSynonymsToFlags } from "../flags/flagSynonyms.js";

/** Matches the long dashes that web pages and word processors substitute for one or both hyphens of a flag. */
const LONG_DASH = /^-?[\u2010-\u2015\u2212][-\u2010-\u2015\u2212]*(?=\p{L})/u;

/** Replaces typographic dashes before flags with two hyphens, and separates the value in `-ojson`. */
export const normalizeFlagDashes = (argv: readonly string[]): readonly string[] =>
  argv.map((arg) => arg.replace(LONG_DASH, "--").replace(/^-o(json|text|markdown|md)$/, "-o=$1"));

/** Rewrites alternative spellings and synonyms of flags to the known ones. Returns undefined if there are none. */
export function normalizeFlagSpellings(
  argv: readonly string[],
  flags: readonly string[],
): readonly string[] | undefined {
  const names = [...mapSynonymsToFlags(flags), ...flags.map((flag) => [flag, flag] as const)];
  const known = new Map(names.map(([name, flag]) => [foldCaseAndSeparators(name), flag]));
  const normalized = argv.map((arg) => {
    const [, name = "", value = ""] = /^--?(\p{L}[\p{L}\d_-]+)(=.*)?$/su.exec(arg) ?? [];
    if (name === "" || (flags.includes(name) && arg.startsWith("--"))) return arg;
    const flag = known.get(foldCaseAndSeparators(name));
    return flag === undefined ? arg : `--${flag}${value}`;
  });
  return normalized.some((arg, i) => arg !== argv[i]) ? normalized : undefined;
}

/** The arguments that may be given several times. */
export const REPEATABLE = new Set([
  "_",
  "scenarios",
  "others",
  "quotes",
  "files",
  "set",
  "columns",
  "sheet",
  "threshold",
  "phases",
  "fault",
  "vary",
  "host",
]);

/** The flags that take a list in every command. */
const COMMON_LISTS = ["survive"];

/** Semicolons separate the entries of these, since a price may have commas. */
const PRICE_LISTS = ["license", "extra-cost"];

/**
 * Joins the values of repeated flags that take a list. Rejects other flags given more than once, since one of the values
 * would be ignored silently.
 * @throws InputError naming each such flag.
 */
export function joinRepeatedFlags(given: Flags, lists: readonly string[] = []): Flags {
  const joined = [...COMMON_LISTS, ...lists].flatMap((flag) =>
    Array.isArray(given[flag]) ? [[flag, given[flag].join(",")]] : [],
  );
  for (const flag of PRICE_LISTS) if (Array.isArray(given[flag])) joined.push([flag, given[flag].join("; ")]);
  const flags: Flags = { ...given, ...Object.fromEntries(joined) };
  const problems = Object.entries(flags).flatMap(([flag, raw]) => {
    if (!Array.isArray(raw) || REPEATABLE.has(flag) || typeof raw[0] === "boolean") return [];
    const values = raw.map((value) => JSON.stringify(value)).join(" and ");
    return [
      { file: formatFlag(flag), path: "", message: `is given ${raw.length} times (${values}); keep one of them` },
    ];
  });
  if (problems.length > 0) throw new InputError(problems);
  return flags;
}

/**
 * Returns the arguments without these flags and their values. Returns undefined if that removes nothing, or a file that
 * may be the scenario.
 */
export function removeFlags(argv: readonly string[], flags: readonly string[]): readonly string[] | undefined {
  const isRemoved = (arg = "") => arg.startsWith("-") && flags.includes(arg.split("=")[0]!);
  const isValue = (arg: string, i: number) =>
    isRemoved(argv[i - 1]) && !argv[i - 1]!.includes("=") && !/^--?\p{L}/u.test(arg);
  const rest = argv.filter((arg, i) => !isRemoved(arg) && !isValue(arg, i));
  return rest.length === argv.length || argv.filter(isValue).some(existsSync) ? undefined : rest;
}

export const isAfterJsonFlag = (file: string, argv: readonly string[]): boolean =>
  argv[argv.indexOf(file) - 1] === "--json";

export function createFileAfterJsonError(file: string, argv: readonly string[]): InputError {
  const others = argv.filter((word) => word !== file).map(quoteShellWord);
  return createInputError(
    "--json",
    "prints to standard output and does not take a file name",
    `hasim ${others.join(" ")} > ${quoteShellWord(file)}`,
  );
}

/**
 * Rejects `--arch n+1 --json out.json`, where the missing file was meant as output rather than as a scenario.
 * @throws InputError
 */
export function rejectFileAfterJsonFlag({ scenario, arch, platform }: Flags, argv: readonly string[]): void {
  if (typeof scenario !== "string" || (arch ?? platform) === undefined) return;
  if (isAfterJsonFlag(scenario, argv) && !existsSync(scenario)) throw createFileAfterJsonError(scenario, argv);
}

const ARCHITECTURE_SPELLINGS = mapArchitectureSpellings();

/** Whether a word names an architecture, a platform or a product. */
const isDesign = (word: string): boolean =>
  ARCHITECTURE_SPELLINGS.has(foldCaseAndSeparators(word)) ||
  (parseSparesShorthand(word) ?? findProduct(word)) !== undefined;

/**
 * Supports `hasim run n+1`, `hasim drill patroni` and `hasim compare n+1 vs quorum`: arguments that name designs, and not
 * files, become `--arch`.
 */
export function expandDesignShorthand(flags: Flags, known: readonly string[]): Flags {
  const argv = [flags.scenario, flags.others].flat().filter((arg) => arg !== undefined && arg !== null);
  const words = argv.map(String).filter((word, i) => i === 0 || !/^(vs\.?|versus)$/i.test(word) || existsSync(word));
  const names = words.flatMap((word) => word.split(","));
  if (words.length === 0 || !known.includes("arch")) return flags;
  if (!names.every(isDesign) || words.some(existsSync))
    return words.length < argv.length ? { ...flags, others: words.slice(1) } : flags;
  const flag = flags.arch !== undefined && names.every(findProduct) ? "platform" : "arch";
  return flags[flag] === undefined
    ? { ...flags, scenario: undefined, others: undefined, [flag]: names.join(",") }
    : flags;
}
