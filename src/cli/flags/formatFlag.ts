import { extname } from "node:path";
import type { Argv } from "yargs";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { createInputError, type InputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { Flags } from "../../jobs/question/flagValues.js";
import { quoteShellWord } from "../../report/format/assumptionsAndProvenance.js";
import { booleanFlag, stringFlag } from "./flagHelpers.js";

/** The output formats of every command that has `--format`, the default first. */
export const OUTPUT_FORMATS: readonly string[] = ["text", "json", "markdown"];

/** The commands whose result opens with `answer`. `merge` runs one of them. */
const ANSWERING_COMMANDS: readonly string[] = ["run", "solve", "compare", "plan", "capacity", "drill", "merge"];

/** @param usage the name of a command, which its arguments may follow. */
export const listOutputFormats = (usage: string): readonly string[] =>
  ANSWERING_COMMANDS.includes(usage.split(" ")[0]!) ? [...OUTPUT_FORMATS, "answer"] : OUTPUT_FORMATS;

const FORMAT_ABBREVIATIONS: ReadonlyMap<string, string> = new Map([
  ["md", "markdown"],
  ["txt", "text"],
]);

/** The definition of `--json`. Every command that has it also gets `--format`. */
export const JSON_FLAG = booleanFlag("Output:", "Short for --format json.");

/** Adds `--format`. Its values are checked by `resolveOutputFormat`, which knows better fixes than yargs. */
export const withFormatFlag = (yargs: Argv): Argv => yargs.option("format", stringFlag("Output:", "Output format."));

/**
 * Reconciles `--format` with `--json`. Afterward, `json` is true for JSON and for the answer alone, and `format` is its full name.
 * @param known the command's flags.
 * @throws InputError if the format is unknown, or contradicts `--json`.
 */
export function resolveOutputFormat(flags: Flags, known: readonly string[], formats: readonly string[]): Flags {
  if (flags.format === undefined) return flags;
  const word = String(flags.format).toLowerCase();
  const format = FORMAT_ABBREVIATIONS.get(word) ?? word;
  if (!formats.includes(format)) throw createUnknownFormatError(String(flags.format), known, formats);
  if (flags.json === true && format !== "json")
    throw createInputError("--format", `"${format}" conflicts with --json; keep one of them`);
  return { ...flags, format, json: format === "json" || format === "answer" };
}

/** The flags that write a file, by its extension. The first one that a command has is suggested. */
const FILE_FLAGS: ReadonlyMap<string, readonly string[]> = new Map([
  ["html", ["report", "chart"]],
  ["csv", ["csv"]],
  ["svg", ["chart"]],
  ["png", ["chart"]],
  ["sarif", ["sarif"]],
  ["xml", ["junit"]],
  ["yaml", ["out"]],
  ["yml", ["out"]],
]);

function createUnknownFormatError(value: string, known: readonly string[], formats: readonly string[]): InputError {
  const isFile = extname(value) !== "";
  const extension = (isFile ? extname(value).slice(1) : value).toLowerCase().replace(/^junit$/, "xml");
  const file = isFile ? quoteShellWord(value) : `result.${extension}`;
  // In a command that can be sharded, --out names the shard's file.
  const flag = FILE_FLAGS.get(extension)?.find(
    (name) => known.includes(name) && !(name === "out" && known.includes("shard")),
  );
  const format = FORMAT_ABBREVIATIONS.get(extension) ?? extension;
  const redirection = OUTPUT_FORMATS.includes(format) ? `-o ${format} > ${file}` : "-o markdown > result.md";
  return createInputError(
    "--format",
    `${quoteValueForMessage(value)} is ${isFile ? "a file name, not" : "not"} an output format (${joinWithAnd(formats, "or")})`,
    flag ? `--${flag} ${file}` : isFile ? redirection : findClosestMatch(value, formats),
  );
}
