import yargs, { type Argv } from "yargs";
import { extractInputProblems, InputError } from "../input/diagnostics/inputError.js";
import type { Problem } from "../input/diagnostics/inputProblem.js";
import type { CommandTables } from "./capacityFiles.js";
import { NO_TABLES } from "./capacityFiles.js";
import { type Command, type CommandName, loadCommand, withCommandFlags } from "./commandRegistry.js";
import { formatFlag, resolveFlagAliases, withFlagAliases } from "./flags/flagAliases.js";
import { type Flags, listKnownFlags } from "./flags/flagHelpers.js";
import { resolveOutputFormat } from "./flags/formatFlag.js";
import { interpretFlags } from "./flags/interpretFlags.js";
import { STDIN_PATH } from "./inputFiles.js";
import { runWithWorkerPool } from "./parallel/runWithWorkerPool.js";
import { convertSloFilesToFlags } from "./sloDefinitionFiles.js";
import {
  expandDesignShorthand,
  joinRepeatedFlags,
  normalizeFlagSpellings,
  rejectFileAfterJsonFlag,
  removeFlags,
} from "./terminal/normalizeArgs.js";
import { findCompanionConfigFiles, importThirdPartyConfigs } from "./thirdPartyConfigDetection.js";

/**
 * Parses a command's arguments, runs it and returns its exit code.
 * @param argv the arguments, beginning with the command's name.
 * @param queue the value of `--queue`, which is redacted in `argv`.
 * @throws InputError
 */
export async function runCommand(
  name: CommandName,
  argv: readonly string[],
  queue: string | undefined,
): Promise<number> {
  const command = await loadCommand(name);
  const takesOneScenario = command.scope !== null && /[[<]scenario[\]>]$/.test(command.command);
  const files = takesOneScenario ? await findCompanionConfigFiles(argv.slice(1)) : [];
  const {
    flags,
    known,
    problems,
    argv: parsedArgv,
  } = await parseArguments(name, command, argv.toSpliced(2, files.length));
  const other = command.delegateTo?.(flags);
  if (other) return runCommand(other, [other, ...argv.slice(1)], queue);
  const faults = [...problems];
  /** Applies a step to the flags. If it rejects some, it notes why and continues without them. */
  const attempt = (given: Flags, step: (flags: Flags) => Flags): Flags => {
    try {
      return step(given);
    } catch (error) {
      const rejected = extractInputProblems(error);
      faults.push(...rejected);
      const rest = Object.entries(given).filter(([key]) => !rejected.some(({ file }) => file === formatFlag(key)));
      return rest.length < Object.keys(given).length ? attempt(Object.fromEntries(rest), step) : given;
    }
  };
  const steps: ((flags: Flags) => Flags)[] = [
    (given) => joinRepeatedFlags(given, command.listFlags),
    (given) => resolveFlagAliases(given, known, parsedArgv),
    (given) => resolveOutputFormat(given, known),
    (given) => interpretFlags(expandDesignShorthand(given, known), known),
  ];
  const resolved = steps.reduce(attempt, flags);
  if (faults.length === 0) rejectFileAfterJsonFlag(resolved, argv);
  return runHandler(command, { files, ...resolved, ...(flags.queue ? { queue: queue ?? "" } : {}) }, known, faults);
}

/** A command's parsed flags, and the names of all flags that it defines, without their aliases. */
export interface ParsedArguments {
  readonly flags: Flags;
  readonly known: readonly string[];
  /** The arguments that were parsed: respelled, and without the rejected flags. */
  readonly argv: readonly string[];
  /** Why flags were rejected. */
  readonly problems: readonly Problem[];
}

/** Ends parsing when yargs rejects the arguments. */
class RejectedArguments extends Error {}

/**
 * Parses the arguments. If yargs rejects them and some flags are spelled differently (`--maxEvents`), it respells those
 * and tries again. It also tries again without the flags that it rejects, so that all errors can be reported at once.
 * @throws InputError if the rest cannot be parsed either.
 */
export async function parseArguments(
  name: CommandName,
  command: Command,
  argv: readonly string[],
): Promise<ParsedArguments> {
  let known: readonly string[] = [];
  let accepted: readonly string[] = [];
  let parsed: Flags = {};
  const addFlags = (parser: Argv): void => {
    known = listKnownFlags(withCommandFlags(parser, command));
    accepted = listKnownFlags(withFlagAliases(parser, known));
    // Yargs lays out its own help for every command that it runs, which takes time. Nobody sees that help.
    for (const flag of accepted) parser.hide(flag);
  };
  try {
    // Yargs would parse the dash that stands for standard input as an empty argument.
    await yargs(argv.map((arg) => (arg === "-" ? STDIN_PATH : arg)))
      .scriptName("hasim")
      .locale("en")
      .help(false)
      .version(false)
      .strict()
      .parserConfiguration({ "camel-case-expansion": false, "parse-numbers": false, "parse-positional-numbers": false })
      .exitProcess(false)
      .fail((message, error) => {
        throw error && error.name !== "YError" ? error : new RejectedArguments(message);
      })
      .command(command.command, false, addFlags, (flags) => {
        parsed = flags;
      })
      .parseAsync();
  } catch (error) {
    if (!(error instanceof RejectedArguments)) throw error;
    const respelled = normalizeFlagSpellings(argv, accepted);
    if (respelled) return parseArguments(name, command, respelled);
    const { problems } = await (await import("./help/usageErrors.js")).createUsageError(name, error.message, argv);
    const rest = removeFlags(
      argv,
      problems.map(({ file }) => file),
    );
    if (!rest) throw new InputError(problems);
    const others = await parseArguments(name, command, rest).catch((next: unknown) => {
      // Any other argument that is missing or left over may belong to a removed flag.
      throw new InputError([...problems, ...extractInputProblems(next).filter(({ file }) => file.startsWith("-"))]);
    });
    return { ...others, problems: [...problems, ...others.problems] };
  }
  return { flags: parsed, known, argv, problems: [] };
}

/**
 * Reads the SLO and config files among the arguments, then runs the command or one shard of it.
 * @param faults the problems in its arguments. If there are any, the command only looks for more.
 * @throws InputError with every problem that can be found without running the command.
 */
async function runHandler(
  command: Command,
  given: Flags,
  known: readonly string[],
  faults: readonly Problem[],
): Promise<number> {
  const { scope = "cluster", isLong, handler } = command;
  /** The flags and tables, once the files have been read. */
  let read: { flags: Flags; tables: CommandTables } | undefined;
  try {
    if (faults.length > 0 && !command.parseCommandInputs) throw new InputError([]);
    const { flags, notes: sloNotes } = scope ? await convertSloFilesToFlags(given, known) : { flags: given, notes: [] };
    const isShard = known.includes("shard") && (flags.shard ?? flags.out) !== undefined;
    const isForReaders = !isShard && !flags.json && known.includes("details") && !command.printsNotesToStderr;
    const tables = (await command.readTables?.(flags)) ?? NO_TABLES;
    const notes = [
      ...(scope && !tables.replacesScenario ? await importThirdPartyConfigs(flags, scope) : []),
      ...sloNotes,
    ];
    read = { flags, tables };
    if (faults.length > 0) throw new InputError([]);
    for (const text of notes) (isForReaders ? process.stdout : process.stderr).write(text);
    const runAll = () => handler(flags, tables);
    const work = isShard
      ? async () => (await import("./parallel/runShard.js")).runShardCommand(flags, notes, runAll)
      : runAll;
    return await (isLong ? runWithWorkerPool(flags, { run: work }) : work());
  } catch (error) {
    const found = [...faults, ...extractInputProblems(error)];
    const { addRemainingProblems } = await import("./remainingProblems.js");
    throw new InputError(await addRemainingProblems(found, command, read?.flags ?? given, read?.tables));
  }
}
