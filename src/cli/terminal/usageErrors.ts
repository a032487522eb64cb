import { existsSync } from "node:fs";
import { createInputError, type InputError } from "../../api/inputError.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { foldCaseAndSeparators } from "../../input/document/foldCaseAndSeparators.js";
import { quoteShellWord } from "../../report/format/assumptionsAndProvenance.js";
import type { Flags } from "../flags/flagHelpers.js";

/** The commands that take a single scenario, each with the command to suggest for several files. */
const SINGLE_SCENARIO_COMMANDS: Readonly<Record<string, string>> = {
  run: "hasim compare",
  solve: "hasim compare",
  plan: "hasim plan",
  drill: "hasim drill",
  trace: "hasim trace",
  export: "hasim export",
};

/** Converts a yargs parse failure into a helpful error, such as for a misspelled flag or a surplus file. */
export function createUsageError(message: string, argv: readonly string[], flags: readonly string[]): InputError {
  const [command = ""] = argv;
  const help =
    command in SINGLE_SCENARIO_COMMANDS || flags.length > 0
      ? `hasim ${command} --help`.replace("  ", " ")
      : "hasim --help";
  const choice = invalidChoiceError(message);
  if (choice) return choice;
  const unknown = /^Unknown arguments?: (.+)$/.exec(message)?.[1]?.split(", ") ?? [];
  const flag = unknown.find((word) => argv.some((given) => given === `--${word}` || given.startsWith(`--${word}=`)));
  if (flag !== undefined) {
    const closest = findClosestMatch(flag, flags);
    return createInputError(
      `--${flag}`,
      `is no flag of hasim ${command}`,
      closest === undefined ? help : `--${closest}`,
    );
  }
  const [file] = unknown;
  if (file !== undefined && isAfterJson(file, argv)) return jsonFileError(file, argv);
  const setting = suggestFlag(file, flags);
  if (setting) return createInputError(file!, "is no file; a flag begins with two dashes", setting);
  const alternative = SINGLE_SCENARIO_COMMANDS[command];
  if (file !== undefined && alternative !== undefined) {
    const instead =
      alternative === `hasim ${command}`
        ? `hasim ${command} ${file}, in a call of its own`
        : `${alternative} ${joinFileArgs(argv, unknown)}`;
    return createInputError(file, `is one file too many: ${command} takes one scenario`, instead);
  }
  return createInputError("hasim", message, help);
}

/** Suggests `--nodes 3` for the argument `nodes=3`. */
function suggestFlag(word = "", flags: readonly string[]): string | undefined {
  const [, name = "", value = ""] = /^([\w-]+)=(.+)$/.exec(word) ?? [];
  const flag = flags.find((known) => foldCaseAndSeparators(known) === foldCaseAndSeparators(name));
  return flag === undefined ? undefined : `--${flag} ${quoteShellWord(value)}`;
}

const isAfterJson = (file: string, argv: readonly string[]): boolean => argv[argv.indexOf(file) - 1] === "--json";

function jsonFileError(file: string, argv: readonly string[]): InputError {
  const others = argv.filter((word) => word !== file).map(quoteShellWord);
  return createInputError(
    "--json",
    "prints the answer and takes no file",
    `hasim ${others.join(" ")} > ${quoteShellWord(file)}`,
  );
}

/**
 * Rejects `--arch n+1 --json out.json`, where the missing file was meant as output rather than as a scenario.
 * @throws InputError
 */
export function rejectFileAfterJsonFlag({ scenario, arch, platform }: Flags, argv: readonly string[]): void {
  if (typeof scenario !== "string" || (arch ?? platform) === undefined) return;
  if (isAfterJson(scenario, argv) && !existsSync(scenario)) throw jsonFileError(scenario, argv);
}

/** Returns the error for a flag whose value is not among its choices, or undefined for any other message. */
function invalidChoiceError(message: string): InputError | undefined {
  const [, flag, given = "", choices = ""] = /Argument: ([\w-]+), Given: (.*), Choices: (.*)/.exec(message) ?? [];
  if (flag === undefined) return undefined;
  const known = choices.split(", ").map((word) => word.replaceAll('"', ""));
  const word = given.replace(/^"|"$/g, "");
  return createInputError(
    `--${flag}`,
    `${quoteValueForMessage(word)} is not one of ${known.join(", ")}`,
    findClosestMatch(word, known),
  );
}

/** Joins the file arguments, in order. */
function joinFileArgs(argv: readonly string[], unknown: readonly string[]): string {
  const last = argv.indexOf(unknown.at(-1) ?? "");
  return argv
    .slice(1, last + 1)
    .filter((word) => !word.startsWith("-"))
    .join(" ");
}
