import { createInputError, type InputError } from "../../input/diagnostics/inputError.js";
import { MAX_REPORTED_INPUT_ERRORS, type Problem, quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { suggestNames, withSuggestions } from "../../input/diagnostics/suggestNames.js";
import { maxBy, unique } from "../../kernel/collections.js";
import { quoteShellWord } from "../../report/format/assumptionsAndProvenance.js";
import { COMMAND_NAMES, type CommandName, loadCommand } from "../commandRegistry.js";
import { formatFlag } from "../flags/flagAliases.js";
import { mapSynonymsToFlags } from "../flags/flagSynonyms.js";
import { describeCommandFlags, type FlagDescription } from "./flagCatalog.js";
import { RELATED_COMMANDS, RELATED_FLAGS } from "./relatedTerms.js";

/** Explains a first argument that is not a command. */
export function createUnknownCommandError(word: string, argv: readonly string[]): InputError {
  if (word.startsWith("-")) {
    const isForRun = argv.some((arg) => /^--arch\b/.test(arg));
    const fix = isForRun ? `hasim run ${argv.map(quoteShellWord).join(" ")}` : "hasim --help";
    return createInputError("hasim", "no command given", fix);
  }
  const isFile = /\.(ya?ml|json|conf|cfg|cnf|xml|csv)$/i.test(word);
  const fixes = isFile
    ? (/\.csv$/i.test(word) ? ["fit"] : ["run", "check"]).map((name) => `${name} ${quoteShellWord(word)}`)
    : suggestNames(word, [...COMMAND_NAMES, "help", "version"], RELATED_COMMANDS);
  const { message, suggestion } = withSuggestions(
    `unknown command ${quoteValueForMessage(word)}`,
    (fixes.length > 0 ? fixes : ["--help"]).map((fix) => `hasim ${fix}`),
  );
  return createInputError("hasim", message, suggestion);
}

const listNames = (flags: readonly FlagDescription[]): string[] =>
  flags.flatMap(({ names, isPositional }) => (isPositional ? [] : names));

/** Returns a problem for each flag that the command lacks, with similar flags and the commands that have it. */
export async function listUnknownFlagProblems(
  command: CommandName,
  flags: readonly FlagDescription[],
  argv: readonly string[],
): Promise<Problem[]> {
  const accepted = flags.flatMap(({ names }) => names);
  const unknown = unique(argv.flatMap((arg) => /^--?\p{L}[\p{L}\d_.-]*/u.exec(arg)?.[0] ?? []))
    .filter((flag) => !accepted.includes(flag.replace(/^--?(no-)?/, "")))
    .slice(0, MAX_REPORTED_INPUT_ERRORS);
  if (unknown.length === 0) return [];
  const flagsByCommand = await Promise.all(
    COMMAND_NAMES.map(async (name) => ({ name, names: listNames(describeCommandFlags(await loadCommand(name))) })),
  );
  return unknown.map((flag) => {
    const word = flag.replace(/^-+/, "");
    const ofFlag = flagsByCommand.filter(({ names }) => names.includes(word));
    // The page takes the flags of the jobs, but is no answer to them.
    const owners = ofFlag.map(({ name }) => name).filter((name) => name !== "explore");
    const other = ofFlag.length > 0 && JOBS.includes(command) && rewriteForOtherJob(argv, ofFlag, flags);
    const fixes = other ? [other] : suggestFlags(word, flags);
    const message = `unknown flag for hasim ${command}${describeOwners(owners)}`;
    return {
      file: flag,
      path: "",
      ...withSuggestions(message, fixes.length > 0 ? fixes : [`hasim ${command} --help-all`]),
    };
  });
}

/** The commands that take each other's arguments, in the order in which they are suggested. */
const JOBS: readonly string[] = ["run", "plan", "capacity", "compare", "drill", "sweep"];

/** Rewrites a command line for the job that takes most of its flags, without the others. */
function rewriteForOtherJob(
  [, ...args]: readonly string[],
  owners: readonly { readonly name: string; readonly names: readonly string[] }[],
  own: readonly FlagDescription[],
): string | undefined {
  const rewritten = JOBS.flatMap((job) => owners.filter(({ name }) => name === job)).map(({ name, names }) => {
    const accepted = [...names, ...mapSynonymsToFlags(names).keys()];
    const isForeign = (arg = ""): boolean => /^--\p{L}/u.test(arg) && !accepted.includes(arg.slice(2).split("=")[0]!);
    const takesValue = (arg: string): boolean =>
      !arg.includes("=") && !own.some((flag) => !flag.takesValue && flag.names.includes(arg.slice(2)));
    const isValue = (i: number): boolean =>
      isForeign(args[i - 1]) && takesValue(args[i - 1]!) && !args[i]!.startsWith("--");
    return ["hasim", name, ...args.filter((arg, i) => !isForeign(arg) && !isValue(i)).map(quoteShellWord)];
  });
  return rewritten.length > 0 ? maxBy(rewritten, (words) => words.length).join(" ") : undefined;
}

/** Suggests flags under their preferred names. A scenario key such as `objectives.rto` counts by its last part. */
function suggestFlags(word: string, flags: readonly FlagDescription[]): string[] {
  const similar = suggestNames(word.split(".").at(-1)!, [...listNames(flags), "help", "version"], RELATED_FLAGS);
  return unique(similar.map((name) => formatFlag(flags.find(({ names }) => names.includes(name))?.names[0] ?? name)));
}

/** With more commands than this, a flag is a general one, and naming them all would not help. */
const MAX_NAMED_OWNERS = 4;

function describeOwners(owners: readonly string[]): string {
  if (owners.length === 0) return "";
  const names =
    owners.length > MAX_NAMED_OWNERS ? [...owners.slice(0, MAX_NAMED_OWNERS - 1), "other commands"] : [...owners];
  const last = names.pop();
  return ` (it belongs to hasim ${names.length > 0 ? `${names.join(", ")} and ` : ""}${last})`;
}
