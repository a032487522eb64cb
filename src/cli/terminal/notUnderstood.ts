import { existsSync } from "node:fs";
import { type InputProblems, inputProblem } from "../../api/inputProblems.js";
import { nearest } from "../../input/diagnostics/nearest.js";
import { quote } from "../../input/diagnostics/problem.js";
import { alike } from "../../input/document/keys.js";
import { quoted } from "../../report/format/groundsText.js";
import type { Flags } from "../flags/given.js";

/** The commands that take a single scenario, each with the command to suggest for several files. */
const ONE_AT_A_TIME: Readonly<Record<string, string>> = {
  run: "hasim compare",
  solve: "hasim compare",
  plan: "hasim plan",
  drill: "hasim drill",
  trace: "hasim trace",
  export: "hasim export",
};

/** Converts a yargs parse failure into a helpful error, such as for a misspelled flag or a surplus file. */
export function notUnderstood(message: string, words: readonly string[], flags: readonly string[]): InputProblems {
  const [command = ""] = words;
  const help =
    command in ONE_AT_A_TIME || flags.length > 0 ? `hasim ${command} --help`.replace("  ", " ") : "hasim --help";
  const choice = notAChoice(message);
  if (choice) return choice;
  const unknown = /^Unknown arguments?: (.+)$/.exec(message)?.[1]?.split(", ") ?? [];
  const flag = unknown.find((word) => words.some((given) => given === `--${word}` || given.startsWith(`--${word}=`)));
  if (flag !== undefined) {
    const meant = nearest(flag, flags);
    return inputProblem(`--${flag}`, `is no flag of hasim ${command}`, meant === undefined ? help : `--${meant}`);
  }
  const [file] = unknown;
  if (file !== undefined && isAfterJson(file, words)) return jsonTakesNoFile(file, words);
  const setting = flagMeant(file, flags);
  if (setting) return inputProblem(file!, "is no file; a flag begins with two dashes", setting);
  const several = ONE_AT_A_TIME[command];
  if (file !== undefined && several !== undefined) {
    const instead =
      several === `hasim ${command}`
        ? `hasim ${command} ${file}, in a call of its own`
        : `${several} ${files(words, unknown)}`;
    return inputProblem(file, `is one file too many: ${command} takes one scenario`, instead);
  }
  return inputProblem("hasim", message, help);
}

/** Suggests `--nodes 3` for the argument `nodes=3`. */
function flagMeant(word = "", flags: readonly string[]): string | undefined {
  const [, name = "", value = ""] = /^([\w-]+)=(.+)$/.exec(word) ?? [];
  const flag = flags.find((known) => alike(known) === alike(name));
  return flag === undefined ? undefined : `--${flag} ${quoted(value)}`;
}

const isAfterJson = (file: string, words: readonly string[]): boolean => words[words.indexOf(file) - 1] === "--json";

function jsonTakesNoFile(file: string, words: readonly string[]): InputProblems {
  const others = words.filter((word) => word !== file).map(quoted);
  return inputProblem("--json", "prints the answer and takes no file", `hasim ${others.join(" ")} > ${quoted(file)}`);
}

/**
 * Rejects `--arch n+1 --json out.json`, where the missing file was meant as output rather than as a scenario.
 * @throws InputError
 */
export function requireNoFileForJson({ scenario, arch, platform }: Flags, words: readonly string[]): void {
  if (typeof scenario !== "string" || (arch ?? platform) === undefined) return;
  if (isAfterJson(scenario, words) && !existsSync(scenario)) throw jsonTakesNoFile(scenario, words);
}

/** Returns the error for a flag whose value is not among its choices, or undefined for any other message. */
function notAChoice(message: string): InputProblems | undefined {
  const [, flag, given = "", choices = ""] = /Argument: ([\w-]+), Given: (.*), Choices: (.*)/.exec(message) ?? [];
  if (flag === undefined) return undefined;
  const known = choices.split(", ").map((word) => word.replaceAll('"', ""));
  const word = given.replace(/^"|"$/g, "");
  return inputProblem(`--${flag}`, `${quote(word)} is not one of ${known.join(", ")}`, nearest(word, known));
}

/** Joins the file arguments, in order. */
function files(words: readonly string[], unknown: readonly string[]): string {
  const last = words.indexOf(unknown.at(-1) ?? "");
  return words
    .slice(1, last + 1)
    .filter((word) => !word.startsWith("-"))
    .join(" ");
}
