import { extractInputProblems, InputError } from "../input/diagnostics/inputError.js";
import type { Flags } from "../jobs/question/flagValues.js";
import type { QuestionTables } from "../jobs/question/questionTables.js";
import { NO_TABLES } from "../jobs/question/questionTables.js";
import { withStepListener } from "../kernel/tasks/workSteps.js";
import { type Command, takesOneScenario } from "./command.js";
import { type CommandName, loadCommand } from "./commandRegistry.js";
import { formatFlag, resolveFlagAliases } from "./flags/flagAliases.js";
import { listOutputFormats, resolveOutputFormat } from "./flags/formatFlag.js";
import { interpretFlags } from "./flags/interpretFlags.js";
import { setForcedReplacement } from "./outputs/replacementRules.js";
import { runWithWorkerPool } from "./parallel/runWithWorkerPool.js";
import { type ParsedArguments, parseArguments } from "./parseArguments.js";
import { type OpenQuestion, openQuestion } from "./question/openQuestion.js";
import { sortTableArguments } from "./question/tableArguments.js";
import { convertSloFilesToFlags } from "./sloDefinitionFiles.js";
import { expandDesignShorthand, joinRepeatedFlags, rejectFileAfterJsonFlag } from "./terminal/normalizeArgs.js";
import { printDiagnostic } from "./terminal/printDiagnostic.js";
import { createElapsedLine } from "./terminal/progressLine.js";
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
  askedAs: CommandName = name,
): Promise<number> {
  const command = await loadCommand(name);
  const sorted = await sortTableArguments(command, argv);
  const passed = command.passOn?.(argv, sorted);
  if (passed) return runCommand(passed[0] as CommandName, passed, queue, name);
  const typed = await readFlags(name, command, sorted.argv);
  const other = await command.delegateTo?.(typed.flags);
  if (other) return runCommand(other, [other, ...argv.slice(1)], queue, name);
  if (typed.problems.length === 0) rejectFileAfterJsonFlag(typed.flags, argv);
  const question = { ...(await openQuestion(name, command, typed, sorted)), isPurchase: askedAs === "capacity" };
  try {
    const all = question.args.length > 0 ? await readFlags(name, command, addFlags(sorted.argv, question.args)) : typed;
    const flags = {
      ...all.flags,
      ...question.flags,
      ...(typed.flags.queue ? { queue: queue ?? "" } : {}),
      ...(askedAs !== name && { ordersServers: question.isPurchase, drillsPurchase: askedAs === "drill" }),
    };
    return await runHandler(command, flags, all, question);
  } catch (error) {
    throw error instanceof InputError ? new InputError(await question.explainProblems(error.problems)) : error;
  }
}

const addFlags = (argv: readonly string[], flags: readonly string[]): string[] =>
  argv.toSpliced([...argv, "--"].indexOf("--"), 0, ...flags);

/** Parses the arguments, and gives each flag its one name and meaning. */
export async function readFlags(
  name: CommandName,
  command: Command,
  argv: readonly string[],
): Promise<ParsedArguments> {
  const files = takesOneScenario(command) ? await findCompanionConfigFiles(argv.slice(1)) : [];
  const parsed = await parseArguments(name, command, argv.toSpliced(2, files.length));
  const { flags, known, problems, argv: parsedArgv } = parsed;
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
    (given) => resolveOutputFormat(given, known, listOutputFormats(command.command)),
    (given) => interpretFlags(expandDesignShorthand(given, known), known),
  ];
  const read = { files, ...steps.reduce(attempt, flags) };
  return { ...parsed, flags: (await command.nameTables?.(read)) ?? read, problems: faults };
}

/**
 * Reads the SLO and config files among the arguments, then runs the command or one shard of it.
 * If its arguments have problems, the command only looks for more.
 * @throws InputError with every problem that can be found without running the command.
 */
async function runHandler(
  command: Command,
  given: Flags,
  { known, problems: faults }: ParsedArguments,
  question: OpenQuestion,
): Promise<number> {
  const { scope = "cluster", isLong, handler } = command;
  setForcedReplacement(given.force === true);
  /** The flags and tables, once the files have been read. */
  let read: { flags: Flags; tables: QuestionTables } | undefined;
  try {
    if (faults.length > 0 && !command.parseCommandInputs) throw new InputError([]);
    const { flags: all, notes: sloNotes } = scope
      ? await convertSloFilesToFlags(given, known)
      : { flags: given, notes: [] };
    const savesQuestion = command.job !== undefined && isQuestionFile(command.job, all.save);
    const flags = savesQuestion ? { ...all, save: undefined } : all;
    const isShard = known.includes("shard") && (flags.shard ?? flags.out) !== undefined;
    const isForReaders = !isShard && !flags.json && known.includes("details") && !command.printsNotesToStderr;
    const tables = (await command.readTables?.(flags)) ?? NO_TABLES;
    const notes = [
      ...(scope && !tables.replacesScenario ? await importThirdPartyConfigs(flags, scope) : []),
      ...sloNotes,
    ];
    read = { flags, tables };
    if (faults.length > 0) throw new InputError([]);
    const save =
      savesQuestion &&
      (await (await import("./question/saveQuestion.js")).prepareSaving(command.job, all, question, tables));
    for (const text of notes) (isForReaders ? process.stdout : process.stderr).write(text);
    const runAll = () => handler(flags, tables);
    const work = isShard
      ? async () => (await import("./parallel/runShard.js")).runShardCommand(flags, notes, runAll)
      : runAll;
    const code = await (isLong
      ? withStepListener(createElapsedLine(), () => runWithWorkerPool(flags, { run: work }))
      : work());
    if (save) save();
    if (question.note) printDiagnostic(question.note);
    return code;
  } catch (error) {
    const found = [...faults, ...extractInputProblems(error)];
    const { addRemainingProblems } = await import("./remainingProblems.js");
    throw new InputError(await addRemainingProblems(found, command, read?.flags ?? given, read?.tables));
  }
}

/** A plan also saves its result, to any other file. */
const isQuestionFile = (job: Command["job"], file: unknown): boolean =>
  file !== undefined && (job !== "plan" || /\.ya?ml$/i.test(String(file)));
