// `--save FILE.yaml`: writes the scenario and the flags of a command as one scenario.

import { existsSync, statSync } from "node:fs";
import { dirname, isAbsolute, relative, resolve, sep } from "node:path";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { findSubjectKind } from "../../api/readQuestionTables.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { parseYaml } from "../../input/yaml/parseYaml.js";
import { createDrillRequest } from "../../jobs/question/drillRequest.js";
import { type Flags, listRepeatedFlagValues } from "../../jobs/question/flagValues.js";
import type { QuestionTables } from "../../jobs/question/questionTables.js";
import { drillsAllFaults } from "../../jobs/question/survivalSubject.js";
import { groupBy, omitUndefined } from "../../kernel/collections.js";
import { filterOverrides, type ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import { findKeyOfFlag, isOfOneJob } from "../../scenario/question/flagsOfKeys.js";
import { namesTables } from "../../scenario/question/keysAsFlags.js";
import type { Job } from "../../scenario/question/keyUses.js";
import { writeQuestion } from "../../scenario/question/writeQuestion.js";
import { withUsualDesign } from "../../scenario/safeguards/namedDesign.js";
import { listFlagNames } from "../flags/flagAliases.js";
import { readOverridesWithHost } from "../flags/hostFlag.js";
import { omitPlanRequirementFlags, readPlanRequirementFlags } from "../flags/planRequirementFlags.js";
import { listFlagsUnusedOnPlatform } from "../flags/scenarioFlags.js";
import { yearsToYaml } from "../flags/yearsFlag.js";
import { isSubstituted, readInputText, STDIN_PATH } from "../inputFiles.js";
import { writeOutputFile } from "../outputs/outputFiles.js";
import { validateOutputPathFlag } from "../outputs/outputPathValidation.js";
import { requireReplaceable } from "../outputs/replacementRules.js";
import { openScenario, peekDocument } from "../scenarioLoading.js";
import { TABLE_FILES } from "../tableFiles.js";
import type { CommandInput } from "./commandInput.js";
import { resolveTablePath } from "./tablePaths.js";

/**
 * Composes the file, and returns the function that writes it.
 * @param flags all flags of the command, once its files have been read.
 * @throws InputError if the file cannot be written, or cannot hold the question.
 */
export async function prepareSaving(
  job: Job,
  flags: Flags,
  question: CommandInput,
  tables: QuestionTables,
): Promise<() => void> {
  // Only `drill` writes its history.
  const named = job === "drill" ? flags : { ...flags, history: undefined, others: flags.history };
  const target = validateOutputPathFlag(named, "save", [".yaml", ".yml"])!;
  if (listRepeatedFlagValues(flags.others).length > 0)
    throw createInputError("--save", "writes one scenario, but several are compared; keep their files, and remove it");
  const files = [flags.scenario, flags.files].flatMap(listRepeatedFlagValues);
  const table = tables.history ? "load" : tables.inventory ? "inventory" : await findImportedTable(files);
  const text = composeQuestion(job, flags, question, table, target);
  requireReplaceable(target, { content: text });
  return () => writeOutputFile(target, text);
}

/**
 * Writes the scenario and the flags of a command as one scenario.
 * @param table what the command's files hold, if they are tables.
 * @param target the file that the paths of its tables are relative to.
 * @throws InputError
 */
export function composeQuestion(
  job: Job,
  flags: Flags,
  { scenario, typed, unusedTables = [], isPurchase }: CommandInput,
  table: "inventory" | "load" | undefined,
  target: string,
): string {
  const files = [flags.scenario, flags.files].flatMap(listRepeatedFlagValues);
  const [file] = files;
  const isImported = file !== undefined && !table && isSubstituted(file);
  const base = file === undefined || table ? {} : Object(peekDocument(file));
  const subject: Subject = table ?? ("stack" in base ? "stack" : "cluster");
  const stated = listStatedFlags(typed, flags);
  const toPath = (path: string): string => toRelativePath(path, target);
  const keys = scenario ? moveKeys(scenario, toPath, isImported) : {};
  if (table && !scenario?.split.flagged.some(({ path }) => path === `tables.${table}`))
    keys[`tables.${table}`] = unwrap(files.map(toPath));
  for (const [flag, ofKind] of groupBy(unusedTables, (unused) => unused.flag)) {
    const paths = ofKind.map((unused) => toPath(unused.file));
    keys[findKeyOfFlag("tables", flag)!] = flag === "quotes" ? unwrap(paths) : paths.at(-1);
  }
  const others: Record<string, unknown> = {};
  for (const [flag, value] of Object.entries(stated)) {
    // Under `purchase`, these make `capacity` pass a training job on to `plan` again.
    const leadsToPlan = isPurchase && job === "plan" && (flag === "budget" || flag === "growth");
    // A key in the job's own section would override the new value anywhere else.
    const ofJob = scenario?.split.flagged.find((key) => isOfOneJob(key.path) && key.flag === flag)?.path;
    const path = ofJob ?? (leadsToPlan ? findKeyOfFlag("purchase", flag) : findKey(flag, stated, job, subject));
    if (path === undefined) others[flag] = value;
    else keys[path] = toValue(path, value, toPath);
  }
  const text = isImported ? readInputText(file) : scenario?.text;
  const overrides = readOverrides(job === "drill" ? keepValidDrillFlags(others, flags, text) : others, job);
  if (scenario?.split.subject === "sections" && job !== "compare") {
    const design = writeQuestion({ text: scenario.split.sections[0], overrides, keys: {} }, loadPresetCatalog());
    const run = parseYaml(design, "").data;
    return writeQuestion({ text, overrides: {}, keys: { ...keys, run } }, loadPresetCatalog());
  }
  return writeQuestion(
    {
      text,
      overrides: file === undefined || table === "load" ? { ...overrides, ...listImpliedKeys(flags, job) } : overrides,
      keys,
      isForPlanning: job === "plan" || job === "capacity",
    },
    loadPresetCatalog(),
  );
}

/** Returns what `--arch` brings without a file. A file has only what it states, so it must state these keys. */
function listImpliedKeys(flags: Flags, job: Job): ScenarioOverrides {
  if (job === "plan") return {};
  const stated = readOverrides(flags, job);
  return filterOverrides(withUsualDesign(stated, loadPresetCatalog()), (path) => !(path in stated));
}

/**
 * The drill of a platform ignores most flags of a design. They are saved for other jobs, except those that would make the
 * drill of the file invalid, or give it another cluster.
 */
function keepValidDrillFlags(saved: Flags, flags: Flags, text = ""): Flags {
  if (drillsAllFaults(flags)) return saved;
  const scenario = openScenario(flags.scenario as string | undefined);
  const request = createDrillRequest({ scenario, flags, readOverrides: () => readOverridesWithHost(saved) });
  if (request.onCluster) return saved;
  const omit = (names: readonly string[]): Flags =>
    Object.fromEntries(Object.entries(saved).filter(([flag]) => !names.includes(flag)));
  const describeCluster = (some: Flags): string | undefined => {
    const parsed = parseScenario(text, "", loadPresetCatalog(), {
      ...readOverridesWithHost(some),
      ...request.overrides,
    });
    return "problems" in parsed ? undefined : `${parsed.scenario.architecture}/${parsed.scenario.spec.nodes}`;
  };
  const ignored = listFlagsUnusedOnPlatform(saved);
  const drilled = describeCluster(omit(ignored));
  if (drilled === undefined || describeCluster(saved) === drilled) return saved;
  const keepIfHarmless = (left: string[], flag: string): string[] => {
    const others = left.filter((other) => other !== flag);
    return describeCluster(omit(others)) === drilled ? others : left;
  };
  return omit(ignored.reduce(keepIfHarmless, ignored));
}

/** Returns the flags that the user gave, with those that files of SLOs stand for. */
function listStatedFlags({ years, ...typed }: Flags, { sloFiles, slo, window, availability }: Flags): Flags {
  return omitUndefined({
    ...typed,
    ...(sloFiles !== undefined && { slo, window, availability }),
    ...(years !== undefined && { horizon: yearsToYaml(String(years)) }),
  });
}

/**
 * Returns the keys of a scenario that change in its copy: the paths of its tables, and the keys that flags replace.
 * @param isRewritten true if the copy is not made from its text, and so needs all keys of the question.
 */
function moveKeys(
  { file, split }: NonNullable<CommandInput["scenario"]>,
  toPath: (file: string) => string,
  isRewritten: boolean,
): Record<string, unknown> {
  const move = (path: string): string => (isAbsolute(path) ? path : toPath(resolveTablePath(file, path)));
  return Object.fromEntries(
    split.keys.flatMap((key): [string, unknown][] => {
      if (split.replaced.includes(key)) return [[key.path, undefined]];
      if (namesTables(key)) return [[key.path, unwrap(key.values.map(move))]];
      return isRewritten && key.isOfQuestion ? [[key.path, unwrap(key.values)]] : [];
    }),
  );
}

type Subject = "inventory" | "load" | "stack" | "cluster";

const findImportedTable = async (files: readonly string[]): Promise<"inventory" | undefined> =>
  files[0] !== undefined &&
  isSubstituted(files[0]) &&
  (await findSubjectKind(TABLE_FILES, files, { onlyMachines: true })) === "inventory"
    ? "inventory"
    : undefined;

/** For the nodes of a load, these flags set keys that the other jobs read too. */
const FLAGS_OF_SERVICE = ["growth", "horizon", "spares", "max-utilization", "zones", "platform", "storage", "witness"];

/** Finds the key of a question that a flag is saved as. Returns undefined for a flag that is an override, or that has no key. */
function findKey(flag: string, flags: Flags, job: Job, subject: Subject): string | undefined {
  const find = (section: string): string | undefined =>
    listFlagNames(flag)
      .map((name) => findKeyOfFlag(section, name))
      .find(Boolean);
  if (flag === "columns" && job === "run" && flags.history !== undefined) return find("history");
  if (flag === "service" || (flag === "history" && job !== "run")) return undefined;
  const ofPurchase =
    flag === "from" || (subject === "inventory" ? flag !== "budget" || job === "capacity" : job === "capacity");
  const staysOutside =
    subject === "stack"
      ? ["platform", "witness"].includes(flag)
      : subject !== "inventory" && FLAGS_OF_SERVICE.includes(flag);
  const isList = String(flags[flag]).includes(",") || ["services", "nodes", "spares", "peak"].includes(flag);
  // At the top of a file, these describe a design, which a plan replaces.
  const limitsPlan = subject === "cluster" && ["arch", "nodes"].includes(flag);
  const own = {
    run: find("simulation") ?? (flag === "columns" ? undefined : find("history")),
    compare: find("simulation") ?? (isList ? find("compare") : undefined),
    drill: flag === "columns" && flags.measured === undefined ? undefined : find("drill"),
    plan: limitsPlan ? find("plan") : ofPurchase && !staysOutside ? find("purchase") : undefined,
    capacity: ofPurchase && !staysOutside ? find("purchase") : undefined,
    check: undefined,
  };
  return own[job] ?? find("tables");
}

function readOverrides(flags: Flags, job: Job): ScenarioOverrides {
  if (job !== "plan" && job !== "capacity") return readOverridesWithHost(flags);
  const ofNeeds = job === "plan" ? flags : { ...flags, "backup-every": undefined, "backup-takes": undefined };
  return {
    ...readOverridesWithHost(job === "plan" ? omitPlanRequirementFlags(flags) : flags),
    ...readPlanRequirementFlags(ofNeeds),
    ...(flags.thorough === true && { "needs.thorough": "true" }),
  };
}

const unwrap = <Item>(items: readonly Item[]): Item | readonly Item[] => (items.length === 1 ? items[0]! : items);

/** Converts the value of a flag to that of its key. */
function toValue(path: string, value: unknown, toPath: (file: string) => string): unknown {
  if (typeof value === "boolean") return value;
  const texts = listRepeatedFlagValues(value);
  if (namesTables({ path })) return unwrap(texts.map(toPath));
  const items = path.startsWith("compare.") ? texts.flatMap((text) => text.split(/,\s*(?!\d{3})/)) : texts;
  return unwrap(items.map((text) => (text !== "" && String(Number(text)) === text ? Number(text) : text)));
}

/** @throws InputError for a pipe, which no file can name. */
function toRelativePath(file: string, target: string): string {
  const stats = existsSync(file) ? statSync(file) : undefined;
  if (file === STDIN_PATH || (stats && !stats.isFile() && !stats.isDirectory()))
    throw createInputError("--save", "cannot name a table that comes from a pipe; write the table to a file first");
  return relative(dirname(resolve(target)), resolve(file)).replaceAll(sep, "/") || ".";
}
