// The question that `hasim explore` writes into its page, with the tables that it names.

import { basename } from "node:path";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { findSubjectKind, openFiles } from "../../api/readQuestionTables.js";
import { decodeText } from "../../input/configFiles/decodeText.js";
import { InputError } from "../../input/diagnostics/inputError.js";
import { type Flags, listRepeatedFlagValues } from "../../jobs/question/flagValues.js";
import { findMalformedOverrides } from "../../scenario/parseScenario.js";
import { splitQuestion } from "../../scenario/question/splitQuestion.js";
import { omitPlanRequirementFlags, readPlanRequirementFlags } from "../flags/planRequirementFlags.js";
import { isFolder, readInputBytes, TABLE_FILE } from "../inputFiles.js";
import { TABLE_FILES } from "../tableFiles.js";
import { listScenarios } from "../thirdPartyConfigDetection.js";
import { composeQuestion } from "./saveQuestion.js";
import { describeNonTable, findNamedTables, isTable, resolveTablePath } from "./tablePaths.js";

export interface PageQuestion {
  readonly text: string;
  readonly files: readonly { readonly name: string; readonly kind: string; readonly base64: string }[];
}

/** The keys of the tables that the page opens, with what each holds. */
const KINDS: Readonly<Record<string, string>> = {
  "tables.inventory": "subject",
  "tables.load": "subject",
  "tables.quotes": "quotes",
  "tables.tiers": "tiers",
  "tables.restores": "restores",
};

/** Returns the inventory or the history of load on the command line. Kubernetes objects are config files here. */
export async function findGivenTable(
  flags: Flags,
): Promise<{ kind: "inventory" | "load"; paths: string[] } | undefined> {
  const beside = listRepeatedFlagValues(flags.subject);
  const paths = beside.length > 0 ? beside : [flags.scenario, flags.files].flatMap(listRepeatedFlagValues);
  const onlyMachines = beside.length === 0 && !paths.every((path) => TABLE_FILE.test(path));
  const kind = paths.length > 0 ? await findSubjectKind(TABLE_FILES, paths, { onlyMachines }) : undefined;
  return kind && { kind, paths };
}

/**
 * Composes the question, as `--save` would. Returns undefined if the command line states nothing.
 * @throws InputError
 */
export async function composePageQuestion(flags: Flags): Promise<PageQuestion | undefined> {
  const { out: _, ...typed } = flags.typed as Flags;
  const [file] = await listScenarios(flags);
  const table = await findGivenTable(flags);
  const original = file === undefined ? undefined : decodeText(readInputBytes(file));
  const split = file === undefined ? undefined : splitQuestion(original!, file, { job: "check", flags: {} });
  const scenario = split && { file: file!, text: original!, split };
  const named = scenario
    ? findNamedTables(
        scenario.file,
        scenario.split.keys.filter(({ path }) => path in KINDS),
        scenario.split,
      )
    : [];
  for (const { key, file: path } of named) {
    const isSubject = KINDS[key.path] === "subject" && (await findSubjectKind(TABLE_FILES, [path], { fallback: null }));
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
  const files = keys
    .filter(({ path }) => path in KINDS)
    .flatMap(({ path, values }) =>
      values
        .map((value) => resolveTablePath(target, value))
        .flatMap((name) =>
          isFolder(name) ? (openFiles(TABLE_FILES, [name]) ?? []) : { name, bytes: readInputBytes(name) },
        )
        .map(({ name, bytes }) => ({
          name: basename(name),
          kind: KINDS[path]!,
          base64: Buffer.from(bytes).toString("base64"),
        })),
    );
  return { text, files };
}
