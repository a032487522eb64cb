// Reads the keys of a scenario that a command takes as flags, and sets aside those for other jobs.

import { findSubjectKind } from "../../api/readQuestionTables.js";
import { InputError } from "../../input/diagnostics/inputError.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { parseYesOrNo } from "../../input/document/coerceScalar.js";
import { foldCaseAndSeparators as fold } from "../../input/document/foldCaseAndSeparators.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { type Flags, listRepeatedFlagValues } from "../../jobs/question/flagValues.js";
import { findFieldOfFlag } from "../../scenario/overrides/flaggedFields.js";
import { applyQuestion, findOverrideOfKey, isOptionOfRun } from "../../scenario/question/applyQuestion.js";
import { isWithin } from "../../scenario/question/flagsOfKeys.js";
import {
  findFlagForJob,
  isSubjectTable,
  namesOtherTables,
  namesTables,
  toSetting,
} from "../../scenario/question/keysAsFlags.js";
import type { Job } from "../../scenario/question/keyUses.js";
import { splitQuestion } from "../../scenario/question/splitQuestion.js";
import type { StatedKey } from "../../scenario/question/statedKeys.js";
import { TIERS_FIELD, type UnjudgedTarget } from "../../scenario/question/unjudgedTargets.js";
import { type Command, takesOneScenario } from "../command.js";
import { isFlagGiven, isSameFlag } from "../flags/flagAliases.js";
import { readInputText, selectPartOfScenario } from "../inputFiles.js";
import type { ParsedArguments } from "../parseArguments.js";
import { TABLE_FILES } from "../tableFiles.js";
import { REPEATABLE } from "../terminal/normalizeArgs.js";
import { listScenarios } from "../thirdPartyConfigDetection.js";
import type { CommandInput, SortedArguments } from "./commandInput.js";
import { describeNonTable, findNamedTables, hideOtherFiles, resolveTablePath } from "./tablePaths.js";

/** What a scenario adds to a command line. */
export interface OpenQuestion extends CommandInput {
  /** The keys of the scenario that are flags of the command. */
  readonly args: readonly string[];
  /** The files, if they are not those on the command line, and the targets that `capacity` leaves to `plan`. */
  readonly flags: Flags;
  /** One line that names what the command does not use. */
  readonly note?: string | undefined;
  /** Moves the problems of `args` to their keys. */
  explainProblems(problems: readonly Problem[]): Promise<readonly Problem[]>;
}

/** @throws InputError */
export async function openQuestion(
  name: string,
  command: Command,
  parsed: ParsedArguments,
  { subject, unused: unusedTables }: SortedArguments,
): Promise<OpenQuestion> {
  const typed = selectTypedFlags(parsed);
  const job = command.job ?? "run";
  const describeUnused = (keys: readonly string[]): string | undefined => {
    const unused = [...keys, ...unusedTables.map(({ file }) => file)];
    return unused.length > 0 ? `Not used by hasim ${name}: ${joinWithAnd(unused)}.` : undefined;
  };
  const unusedTiers = unusedTables
    .filter(({ flag }) => flag === "tiers")
    .map(({ file }): UnjudgedTarget => ({ field: TIERS_FIELD, name: file }));
  const passTargets = (stated: readonly UnjudgedTarget[]): Flags =>
    job === "capacity" ? { unjudgedTargets: [...stated, ...unusedTiers] } : {};
  const empty = {
    typed,
    unusedTables,
    args: [],
    flags: passTargets([]),
    note: describeUnused([]),
    explainProblems: keepProblems,
  };
  if (command.readsWholeQuestion) return { ...empty, flags: { subject, typed } };
  const files = takesOneScenario(command) || job === "compare" ? await listScenarios(typed) : [];
  if (files.length === 0) return empty;
  if (listRepeatedFlagValues(typed.others).length > 0) {
    // The designs of a comparison share one method.
    for (const file of files)
      selectPartOfScenario(file, applyQuestion(readInputText(file), file, "run", {}, isOptionOfRun));
    return empty;
  }
  const file = files[0]!;
  const text = readInputText(file);
  const findKind = (paths: readonly string[], isLoad: boolean) =>
    findSubjectKind(TABLE_FILES, paths, { fallback: isLoad ? "load" : "inventory", onlyMachines: job !== "capacity" });
  const isLoad = (typed["capacity-per-node"] ?? typed["load-unit"]) !== undefined;
  const table = subject.length > 0 ? ((await findKind(subject, isLoad)) ?? "inventory") : undefined;
  const texts = Object.entries(typed).map(([flag, value]) => [flag, String(value)]);
  const split = splitQuestion(text, file, { job, flags: Object.fromEntries(texts), table });
  selectPartOfScenario(file, { text: split.text, overrides: {} });
  const open = split.flagged.filter((key) => !isOverridden(key, typed));
  const resolve = (key: StatedKey) =>
    key.values.map((path) => (namesTables(key) ? resolveTablePath(file, path) : path));
  const converted = open.map((key) => ({ key, args: toArguments(key, resolve(key), job, parsed) }));
  const taken = converted.filter(({ key, args }) => args !== undefined || isSubjectTable(key)).map(({ key }) => key);
  const tables = findNamedTables(file, taken, split);
  const own = tables.filter(({ key }) => isSubjectTable(key));
  if (
    own[0] &&
    (await findKind(
      own.map((one) => one.file),
      split.subject === "load",
    )) !== split.subject
  )
    throw new InputError([split.locate(own[0].key, { message: describeNonTable(own[0].file) })]);
  const [first, ...others] = [...subject, ...own.map((one) => one.file)];
  const unused = [...split.unused, ...open.filter((key) => !taken.includes(key)).map(({ path }) => path)];
  return {
    scenario: { file, text, split },
    typed,
    unusedTables,
    args: converted.flatMap(({ args }) => args ?? []),
    flags: {
      ...(first !== undefined && { scenario: first, files: others }),
      ...passTargets(split.unjudgedTargets),
      ...(job === "compare" && split.sections.length > 0 && { sections: split.sections }),
      questionFiles: [file, ...split.keys.filter(namesTables).flatMap(resolve)],
      ...(namesOtherTables(split.keys, taken) && { hasOtherTables: true }),
    },
    note: text.trim() === "" ? `${file} is empty.` : describeUnused(unused),
    explainProblems: async (problems) =>
      (await hideOtherFiles(problems, tables, split)).map((problem) => {
        const key = converted.find((one) => isProblemOf(problem, one.key, one.args?.[0]))?.key;
        return key ? split.locate(key, problem) : problem;
      }),
  };
}

const keepProblems = async (problems: readonly Problem[]): Promise<readonly Problem[]> => problems;

/** Returns the flags that the user gave. `--force` is no part of a question. */
const selectTypedFlags = ({ flags, defaulted, argv }: ParsedArguments): Flags =>
  Object.fromEntries(
    Object.entries(flags).filter(
      ([name, value]) =>
        name !== "force" &&
        listRepeatedFlagValues(value ?? undefined).length > 0 &&
        (!defaulted.includes(name) || name === "others" || isFlagGiven(`--${name}`, argv)),
    ),
  );

/** The flags that set the same as another. */
const SAME_FLAGS: Readonly<Record<string, string>> = { years: "horizon", heartbeat: "detection" };

/** Whether the command line sets a key, a block around it, or a key inside it. */
function isOverridden(key: StatedKey, typed: Flags): boolean {
  const flags = Object.keys(typed).map((flag) => SAME_FLAGS[flag] ?? flag);
  if (key.flag !== undefined && flags.some((flag) => isSameFlag(flag, key.flag!))) return true;
  const names = listRepeatedFlagValues(typed.set).map((setting) => setting.split("=")[0]!);
  const own = [key.path, findOverrideOfKey(key) ?? key.path].map(toSetName).map(fold);
  return [...names, ...flags.flatMap((flag) => findFieldOfFlag(flag) ?? [])]
    .map(toSetName)
    .map(fold)
    .some((path) => own.some((other) => other === path || (path !== "prices" && isWithin(other, path))));
}

const toSetName = (path: string): string => path.replace(/^(defaults|platform\.settings)\.|\\/g, "");

/** Returns the arguments that state a key, or undefined if the command has none for it. */
function toArguments(
  key: StatedKey,
  values: readonly string[],
  job: Job,
  { known, switches }: ParsedArguments,
): string[] | undefined {
  const wanted = findFlagForJob(key, job);
  const flag = known.find((name) => name === wanted) ?? known.find((name) => wanted && isSameFlag(name, wanted));
  if (flag !== undefined && switches.includes(flag)) return parseYesOrNo(key.yaml) ? [`--${flag}`] : [];
  if (flag !== undefined) return (REPEATABLE.has(flag) ? values : [values.join()]).map((value) => `--${flag}=${value}`);
  const setting = known.includes("set") ? toSetting(key, job) : undefined;
  return setting === undefined ? undefined : [`--set=${setting}`];
}

function isProblemOf({ file, path }: Problem, key: StatedKey, argument = ""): boolean {
  const [flag = "", name = ""] = argument.split("=");
  if (flag !== "--set") return file.startsWith("--") && isSameFlag(flag.slice(2), file.slice(2));
  return (
    file.startsWith("--") && [name, key.path].some((own) => fold(toSetName(path)).startsWith(fold(toSetName(own))))
  );
}
