// The question that `hasim explore` writes into its page, with what it uses of the tables that it names.

import { basename, dirname } from "node:path";
import { listNamedTables } from "../../api/namedTables.js";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { findSubjectKind, openFiles } from "../../api/readQuestionTables.js";
import type { PageQuestion } from "../../api/tableContents.js";
import type { Inventory, LoadHistory } from "../../importers/inventory/inventoryTypes.js";
import { decodeText } from "../../input/configFiles/decodeText.js";
import { InputError } from "../../input/diagnostics/inputError.js";
import { say, toTypedText } from "../../input/format/messages/message.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { type Flags, listRepeatedFlagValues } from "../../jobs/question/flagValues.js";
import { omitUnreadText } from "../../scenario/omitUnreadText.js";
import { findMalformedOverrides } from "../../scenario/parseScenario.js";
import { isSubjectTable, namesTables } from "../../scenario/question/keysAsFlags.js";
import { splitQuestion } from "../../scenario/question/splitQuestion.js";
import type { StatedKey } from "../../scenario/question/statedKeys.js";
import { writeQuestion } from "../../scenario/question/writeQuestion.js";
import { omitPlanRequirementFlags, readPlanRequirementFlags } from "../flags/planRequirementFlags.js";
import { isFolder, readInputBytes, TABLE_FILE } from "../inputFiles.js";
import { replacePaths, shortenPath } from "../sharedPaths.js";
import { TABLE_FILES } from "../tableFiles.js";
import { printWarning } from "../terminal/inputWarnings.js";
import { listScenarios } from "../thirdPartyConfigDetection.js";
import { composeQuestion } from "./saveQuestion.js";
import { describeNonTable, findNamedTables, isTable, resolveTablePath } from "./tablePaths.js";

/** A question for the page, and a line on what the page holds of each table. */
export interface ComposedQuestion {
  readonly question: PageQuestion;
  readonly holdings: readonly string[];
}

const isOpenedByPage = (key: StatedKey): boolean => listNamedTables([key]).length > 0;

/** Returns the inventory or the history of load on the command line. Kubernetes objects are config files here. */
export async function findGivenTable(
  flags: Flags,
): Promise<{ kind: "inventory" | "load"; paths: string[] } | undefined> {
  const beside = listRepeatedFlagValues(flags.subject);
  const paths = beside.length > 0 ? beside : [flags.scenario, flags.files].flatMap(listRepeatedFlagValues);
  const onlyMachines = beside.length === 0 && !paths.every((path) => TABLE_FILE.test(path));
  const fallback = flags["load-unit"] === undefined ? "inventory" : "load";
  const kind = paths.length > 0 ? await findSubjectKind(TABLE_FILES, paths, { onlyMachines, fallback }) : undefined;
  return kind && { kind, paths };
}

/**
 * Composes the question, as `--save` would. Returns undefined if the command line states nothing.
 * @throws InputError
 */
export async function composePageQuestion(flags: Flags): Promise<ComposedQuestion | undefined> {
  const { out: _, ...typed } = flags.typed as Flags;
  const [file] = await listScenarios(flags);
  const table = await findGivenTable(flags);
  const original = file === undefined ? undefined : decodeText(readInputBytes(file));
  const split = file === undefined ? undefined : splitQuestion(original!, file, { job: "check", flags: {} });
  const scenario = split && { file: file!, text: original!, split };
  const named = scenario
    ? findNamedTables(scenario.file, scenario.split.keys.filter(isOpenedByPage), scenario.split)
    : [];
  for (const { key, file: path } of named) {
    const isSubject = isSubjectTable(key) && (await findSubjectKind(TABLE_FILES, [path], { fallback: null }));
    if (!isSubject && !(await isTable(path)))
      throw new InputError([split!.locate(key, { message: describeNonTable(path) })]);
  }
  const problems = findMalformedOverrides(readPlanRequirementFlags(typed), loadPresetCatalog());
  if (problems.length > 0) throw new InputError(problems);
  const isForPlan = Object.keys(omitPlanRequirementFlags(typed)).length < Object.keys(typed).length;
  const isForPurchase =
    table?.kind === "load" || (!table && !isForPlan && (typed.owned ?? typed.delivery) !== undefined);
  const job = isForPurchase ? "capacity" : table || isForPlan ? "plan" : "run";
  const given = table ? { ...flags, scenario: table.paths[0], files: table.paths.slice(1) } : flags;
  const target = file ?? "question.yaml";
  const text = composeQuestion(job, given, { ...(scenario && { scenario }), typed }, table?.kind, target);
  const { keys } = splitQuestion(text, target, { job: "check", flags: {} });
  if (keys.length === 0) return undefined;
  const paths = keys.filter(namesTables).flatMap(({ path, values }): [string, unknown][] => {
    const short = values.map((value) => shortenPath(value, dirname(target)));
    return short.every((one, i) => one === values[i]) ? [] : [[path, short.length === 1 ? short[0] : short]];
  });
  const shared = omitUnreadText(
    paths.length > 0
      ? writeQuestion({ text, overrides: {}, keys: Object.fromEntries(paths) }, loadPresetCatalog())
      : text,
  );
  if (!keys.some(isOpenedByPage)) return { question: { text: shared, files: [] }, holdings: [] };
  const { holdings, ...tables } = await readPageTables(keys, target);
  return { question: { text: shared, ...tables }, holdings };
}

/**
 * Reads the tables that the keys of a question name.
 * @param target the file that their paths are relative to.
 * @throws InputError
 */
async function readPageTables(
  keys: readonly StatedKey[],
  target: string,
): Promise<Omit<PageQuestion, "text"> & Pick<ComposedQuestion, "holdings">> {
  const [{ holdTables }, { stringify }] = await Promise.all([import("../../api/holdTables.js"), import("devalue")]);
  const getValues = (path: string): readonly string[] => keys.find((key) => key.path === path)?.values ?? [];
  const given = listNamedTables(keys).map(({ role, paths }) => ({
    role,
    files: paths
      .map((value) => resolveTablePath(target, value))
      .flatMap((name) => (isFolder(name) ? (openFiles(TABLE_FILES, [name]) ?? []) : TABLE_FILES.readFile(name))),
  }));
  const options = {
    columns: getValues("tables.columns").join(),
    sheet: getValues("tables.sheet"),
    loadUnit: getValues("tables.loadUnit")[0],
  };
  const hasOtherTables = keys.some((key) => namesTables(key) && !isOpenedByPage(key));
  const held = await holdTables(given, options, hasOtherTables);
  for (const { contents } of held) if (contents.kind === "subject") warnOfOpenDoubts(contents.subject);
  const paths = given.map(({ files }) => files.map(({ name }) => name));
  const names = paths.map((some) => some.map((path) => basename(path)));
  return {
    files: names.flatMap((some, table) => some.map((name) => ({ name, table }))),
    tables: stringify(replacePaths(held, paths.flat(), basename)),
    holdings: held.map(({ headers }, i) => `${joinWithAnd(names[i]!)}: ${headers.join(", ") || "names and sizes"}`),
  };
}

/** Warns of the doubts that a page cannot judge, because it does not hold their columns. */
function warnOfOpenDoubts(subject: Inventory | LoadHistory): void {
  const doubts = subject.kind === "inventory" ? (subject.otherReading?.doubts ?? []) : [];
  for (const { condition, remedy } of doubts.filter(({ isOfUnusedColumn }) => isOfUnusedColumn))
    printWarning({
      code: "check-input",
      ...toTypedText(say`The page is inconclusive, because its answers may not hold if ${condition}${remedy}.`),
    });
}
