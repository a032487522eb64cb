import type { Inventory } from "../../importers/inventory/inventoryTypes.js";
import type { TimeZone } from "../../input/dates/timeZone.js";
import { catchInputProblems, InputError } from "../../input/diagnostics/inputError.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { parseYesOrNo } from "../../input/document/coerceScalar.js";
import type { ScenarioSource } from "../../jobs/compare/alternativeBuilder.js";
import type { Flags } from "../../jobs/question/flagValues.js";
import { parseSetFlagOverrides } from "../../jobs/question/flagValues.js";
import type { StatedScenario } from "../../jobs/question/statedScenario.js";
import { findProduct } from "../../platforms/products.js";
import { buildImportSummaryAndScenario } from "../../review/study/systemToScenario.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { findFieldOfFlag } from "../../scenario/overrides/flaggedFields.js";
import { flagValueToYaml } from "../../scenario/overrides/flagNotation.js";
import { findOverrideOfKey } from "../../scenario/question/applyQuestion.js";
import { isWithin } from "../../scenario/question/flagsOfKeys.js";
import {
  findFlagForJob,
  isSubjectTable,
  namesOtherTables,
  namesTables,
  toSetting,
} from "../../scenario/question/keysAsFlags.js";
import type { Job } from "../../scenario/question/keyUses.js";
import type { SplitQuestion } from "../../scenario/question/splitQuestion.js";
import { splitQuestion } from "../../scenario/question/splitQuestion.js";
import type { StatedKey } from "../../scenario/question/statedKeys.js";
import { convertInventory } from "../convertInventory.js";
import { loadPresetCatalog } from "../presetCatalog.js";
import type { TableStore } from "../readQuestionTables.js";
import { findSubjectKind } from "../readQuestionTables.js";

/** What messages call a question, and the title of one that has none. */
export const QUESTION_NAME = "scenario";

/** What `simulation.maxTime` and `history.timezone` need from the machine, which this layer does not read. */
export interface Machine {
  /** Returns the milliseconds since the question was asked. */
  readonly readClockMs: () => number;
  readonly findTimeZone: (name: string) => TimeZone | undefined;
}

/** A saved question, in the form in which a job takes the flags and files of a command. */
export interface DividedQuestion {
  readonly job: Job;
  readonly split: SplitQuestion;
  /** The keys that the job takes as flags. */
  readonly taken: readonly StatedKey[];
  /** Their values. `scenario` and `files` hold the inventory or the history of load, if that is the subject. */
  readonly flags: Flags;
  readonly unused: readonly string[];
}

/** A question with the tables that it names. */
export interface AskedQuestion extends DividedQuestion {
  readonly store: TableStore;
  readonly machine: Machine;
}

/**
 * Divides a question for one job.
 * @param name what messages call it.
 * @throws InputError if a key is unknown.
 */
export function divideQuestion(text: string, job: Job, name = QUESTION_NAME): DividedQuestion {
  const split = splitQuestion(text, name, { job, flags: {} });
  // A drill prices nothing.
  const idle = split.flagged.filter(({ path }) => job === "drill" && isWithin(path, "purchase"));
  const taken = split.flagged.filter((key) => !idle.includes(key));
  const [scenario = name, ...files] = taken.find(isSubjectTable)?.values ?? [];
  const stated = taken.flatMap((key) => {
    const flag = findFlagForJob(key, job);
    return flag === undefined ? [] : [[flag, toFlagValue(key)]];
  });
  const flags: Flags = {
    ...Object.fromEntries(stated),
    scenario,
    files,
    set: taken.flatMap((key) => (key.flag === undefined && toSetting(key, job)) || []),
    unjudgedTargets: split.unjudgedTargets,
    hasOtherTables: namesOtherTables(split.keys, taken),
  };
  return { job, split, taken, flags, unused: [...split.unused, ...idle.map(({ path }) => path)] };
}

const SWITCH = /^(measured-use|planned|skip-incomplete|thorough)$/;
const REPEATABLE = /^(columns|sheet|threshold|phases|fault|host|quotes)$/;

function toFlagValue({ flag = "", values, yaml }: StatedKey): unknown {
  if (SWITCH.test(flag)) return parseYesOrNo(yaml) || undefined;
  if (flag === "platform") return findProduct(values.join())?.name ?? values.join();
  return REPEATABLE.test(flag) && values.length > 1 ? values : values.join();
}

/** @throws InputError if a table that the job needs is missing, or holds something else. */
export async function checkTables({ taken, split, job, store }: AskedQuestion): Promise<void> {
  const keys = taken.filter(namesTables);
  const missing = keys.flatMap((key) =>
    key.values.flatMap((path) => {
      const file = catchInputProblems(
        () => (key.path === "tables.inventory" && store.listFolder(path)) || store.readFile(path),
      );
      return "problems" in file ? file.problems.map((problem) => split.locate(key, problem)) : [];
    }),
  );
  if (missing.length > 0) throw new InputError(missing);
  const subject = keys.find(isSubjectTable);
  const expected = split.subject === "load" ? "load" : "inventory";
  if (
    !subject ||
    (await findSubjectKind(store, subject.values, { fallback: expected, onlyMachines: job !== "capacity" })) ===
      expected
  )
    return;
  const wanted =
    expected === "load" ? "a table of times and loads" : "a table of VMs, or a folder with RVTools_tabvInfo.csv";
  throw new InputError([
    split.locate(subject, {
      message: `${subject.values.join(", ")} is not a table that hasim can read here; pass ${wanted}`,
    }),
  ]);
}

/** The keys of a question that also set a field of the scenario. */
const SETS_FIELD =
  /^(zones|regions|sites|(compare|plan|capacity)\.(?!services)\w+|purchase\.(host|license|powerPrice|budget|growth|horizon|spares|maxUtilization|zones|platform|witness))$/;

/** Finds the field of the scenario that the flag of a key sets. */
function findField(key: StatedKey, job: Job): string | undefined {
  const flag = findFlagForJob(key, job);
  if (flag === undefined || (key.isOfQuestion && !SETS_FIELD.test(key.path))) return undefined;
  // Two fields share each of these flags.
  if (flag === "server-price" || flag === "safeguards") return key.isOfQuestion ? flag : key.path;
  const field = findFieldOfFlag(flag);
  return job === "plan" && field?.startsWith("backup.") ? `needs.${field}` : field;
}

/**
 * Converts the keys that a job takes as flags to overrides of its scenario.
 * @param terms the flags that the job takes only as terms of a purchase.
 */
export function listOverrides(
  { job, taken, flags }: DividedQuestion,
  terms: readonly string[] = [],
): ScenarioOverrides {
  const entries = taken.flatMap((key) => {
    const field = findField(key, job);
    if (field === undefined || terms.includes(key.flag!)) return [];
    const text = flagValueToYaml(
      field,
      key.isOfQuestion || key.flag === "platform" ? String(toFlagValue(key)) : key.yaml,
    );
    if (key.flag === "power-price") return [[field, text.replace(/\s*\/\s*kWh$/i, "")]];
    return [[field, key.flag === "host" || key.flag === "license" ? JSON.stringify(text) : text]];
  });
  return { ...Object.fromEntries(entries), ...parseSetFlagOverrides(flags.set) };
}

/** Moves a problem of a flag to the key that stands for that flag. */
export function locateProblem(problem: Problem, { job, taken, split }: DividedQuestion): Problem {
  const toName = (path: string): string => path.replace(/^(defaults|platform\.settings)\.|\\/g, "");
  const isCause = (key: StatedKey): boolean =>
    key.flag === undefined
      ? problem.file.startsWith("--") && toName(problem.path).startsWith(toName(findOverrideOfKey(key) ?? key.path))
      : problem.file === `--${findFlagForJob(key, job)}`;
  const key = taken.find(isCause);
  return key ? split.locate(key, problem) : problem;
}

/** Returns the scenario of an inventory, in which each VM is a service of a stack. */
export const describeAsStack = (inventory: Inventory, flags: Flags): string =>
  buildImportSummaryAndScenario(convertInventory(inventory, flags)).scenario;

/** Returns a scenario of a question with some overrides, in the form that the jobs parse. */
export const createSource = (
  { flags }: DividedQuestion,
  text: string,
  overrides: ScenarioOverrides,
): ScenarioSource => ({
  text,
  fileName: String(flags.scenario),
  catalog: loadPresetCatalog(),
  overrides,
});

/** Returns a scenario of a question, for a job that parses it with several overrides. */
export const toStatedScenario = (question: DividedQuestion, text: string): StatedScenario => ({
  file: String(question.flags.scenario),
  read: (_, overrides) => createSource(question, text, overrides),
});
