import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { isDeepStrictEqual } from "node:util";
import type { Argv } from "yargs";
import { loadPresetCatalog, packageRootDir } from "../../api/presetCatalog.js";
import { readMachineFiles } from "../../api/readQuestionTables.js";
import { reviewForPage } from "../../api/reviewForPage.js";
import { escapeControlChars } from "../../input/diagnostics/escapeControlChars.js";
import { catchInputProblems, createInputError, InputError } from "../../input/diagnostics/inputError.js";
import { parseDuration } from "../../input/units/duration.js";
import { type Flags, listRepeatedFlagValues } from "../../jobs/question/flagValues.js";
import type { QuestionTables } from "../../jobs/question/questionTables.js";
import { NO_TABLES } from "../../jobs/question/questionTables.js";
import { resolveDesignOrThrow, resolveStackDesignsOrThrow } from "../../jobs/requests/resolveScenarioDesigns.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { withDefaultScope } from "../../review/study/systemScope.js";
import { omitUnreadText } from "../../scenario/omitUnreadText.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import { findMalformedOverrides, parseAndCompleteScenario } from "../../scenario/parseScenario.js";
import { applyQuestion, isOptionOfRun } from "../../scenario/question/applyQuestion.js";
import { splitQuestion } from "../../scenario/question/splitQuestion.js";
import { withUsualDesign } from "../../scenario/safeguards/namedDesign.js";
import { serializeScenario } from "../../scenario/serializeScenario.js";
import { stringFlag } from "../flags/flagHelpers.js";
import { withPlanRequirementFlags } from "../flags/planRequirementFlags.js";
import { LOAD_UNIT_FLAG, withPurchaseFlags } from "../flags/purchaseFlags.js";
import { RECOVERY_TABLE_FLAGS } from "../flags/recoveryFlags.js";
import { readScenarioOverrides, withScenarioFlags } from "../flags/scenarioFlags.js";
import { readScopeFlags } from "../flags/scopeFlag.js";
import { applyOverridesToSystem } from "../importOverrides.js";
import { getImportedSystem, getStatedOverrides, readInputText, selectPartOfScenario } from "../inputFiles.js";
import { writeOutputFile } from "../outputs/outputFiles.js";
import { validateOutputPathFlag } from "../outputs/outputPathValidation.js";
import { composePageQuestion, findGivenTable } from "../question/pageQuestion.js";
import { loadScenarioAndClusterDesign, readScenarioWithFlags } from "../scenarioLoading.js";
import { hideFolders, listAbsolutePaths } from "../sharedPaths.js";
import { TABLE_FILES } from "../tableFiles.js";
import { ExitCode } from "../terminal/exitCodes.js";
import { listScenarios } from "../thirdPartyConfigDetection.js";

export const command = "explore [scenario]";
export const scope = "stack";
export const readsWholeQuestion = true;

const DEFAULT_FILE = "hasim.html";
/** The tag in the page that holds its initial state. */
const INITIAL_STATE_TAG = '<script type="application/json" id="given">';

export const builder = (yargs: Argv): Argv =>
  withPurchaseFlags(withPlanRequirementFlags(withScenarioFlags(yargs)), PURCHASE_FLAGS)
    .options(RECOVERY_TABLE_FLAGS)
    .options(LOAD_UNIT_FLAG)
    .option("out", stringFlag("Output:", `Write the page to this .html file. Default: ${DEFAULT_FILE}.`));

const PURCHASE_FLAGS = ["quotes", "model", "host", "owned", "overcommit", "host-overhead", "array-price", "delivery"];

/** An inventory or a history of load is opened as a table. Any other file is imported as usual. */
export async function readTables(flags: Flags): Promise<QuestionTables> {
  for (const file of await listScenarios(flags)) {
    const text = readInputText(file);
    const { subject } = splitQuestion(text, file, { job: "run", flags: {} });
    const design = applyQuestion(text, file, subject === "inventory" ? "check" : "run", {}, isOptionOfRun);
    const hasDesign =
      /^["']?(architecture|stack|platform|gpus|drill)\b/m.test(design.text) || "architecture" in design.overrides;
    selectPartOfScenario(file, hasDesign ? design : applyQuestion(text, file, "check"));
  }
  const isTable = listRepeatedFlagValues(flags.subject).length === 0 && (await findGivenTable(flags));
  return { ...NO_TABLES, replacesScenario: Boolean(isTable) };
}

/** Writes the page and prints its URL. */
export async function handler(flags: Flags, { replacesScenario }: QuestionTables): Promise<number> {
  const out = validateOutputPathFlag({ ...flags, out: flags.out ?? DEFAULT_FILE }, "out", [".html"])!;
  if (flags.out === undefined && !flags.force && isFile(out) && !readFileSync(out, "utf8").includes(INITIAL_STATE_TAG))
    throw createInputError(
      out,
      "already exists and was not written by hasim explore, so it is not overwritten",
      "--out another.html",
    );
  const scenario = replacesScenario ? undefined : readDesignText(flags);
  const { question, holdings = [] } = (await composePageQuestion(flags)) ?? {};
  const played = scenario ?? (replacesScenario ? await convertInventory(flags) : undefined);
  const initial = played === undefined ? undefined : buildInitialState(played, flags, replacesScenario);
  const given = hideFolders({ ...initial, question }, listAbsolutePaths(flags));
  const state = JSON.stringify(question || played ? given : null).replaceAll("<", "\\u003c");
  const template = readFileSync(join(packageRootDir, "dist/page/hasim.html"), "utf8");
  writeOutputFile(
    out,
    template.replace(`${INITIAL_STATE_TAG}null`, () => INITIAL_STATE_TAG + state),
  );
  // Nothing may follow a page that is written to a pipe.
  if (out.endsWith(".html"))
    process.stdout.write(
      `Wrote the page.${describeHoldings(Boolean(question ?? played), initial?.review !== undefined, holdings)}Open it in a browser:\n\n  ${pathToFileURL(out)}\n`,
    );
  return ExitCode.DONE;
}

/** Says what a page holds of the user's input, before it is passed on. */
function describeHoldings(hasScenario: boolean, isReviewed: boolean, tables: readonly string[]): string {
  const ofTables = tables.map((line) => `  ${escapeControlChars(line.replace(/\s+/g, " "))}\n`).join("");
  const ofScenario = isReviewed
    ? "the settings that were read from your config files, and the findings"
    : "your scenario and flags, without comments";
  if (ofTables) return ` It holds ${ofScenario}.\nOf your tables, it holds only what was used:\n\n${ofTables}\n`;
  return hasScenario ? ` It holds ${ofScenario}.\n` : " ";
}

/**
 * Returns the scenario to play and, if it comes from a folder or config files, their review.
 * @param isOfInventory true if hasim wrote the scenario for an inventory.
 */
function buildInitialState(scenario: string, flags: Flags, isOfInventory: boolean | undefined) {
  const read = flags.scenario === undefined ? undefined : getImportedSystem(String(flags.scenario));
  if (!read) return { setting: { scenario: isOfInventory ? scenario : omitUnreadText(scenario) } };
  const { scope, environment, ...design } = normalizeScenario(scenario);
  const given = readScopeFlags({ scope: flags.scope && scope, environment: flags.environment && environment });
  // This command accepts values of `--nodes`, `--set` and `--rto` that `check` does not. They change only the scenario.
  const system = undefinedIfThrows(() => applyOverridesToSystem(read, flags)) ?? read;
  const rto = parseDuration(String(flags.rto));
  const review = reviewForPage(withDefaultScope(system, given), "value" in rto ? rto.value : undefined);
  const isReviewed = isDeepStrictEqual(
    { ...normalizeScenario(review.scenario), scope, environment },
    { ...design, scope, environment },
  );
  return { setting: { scenario: isReviewed ? review.scenario : scenario }, review };
}

const normalizeScenario = (text: string) =>
  parseAndNormalizeScenario(text, "", loadPresetCatalog()).data as Record<string, unknown>;

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

/** Returns the scenario of an inventory that is small enough to simulate. */
async function convertInventory(flags: Flags): Promise<string | undefined> {
  const file = String(flags.scenario);
  const inventory = await readMachineFiles(TABLE_FILES, [file, ...listRepeatedFlagValues(flags.files)], flags);
  const { importInventoryAsScenario } = await import("../inventoryImport.js");
  const read = inventory && catchInputProblems(() => ({ note: importInventoryAsScenario(file, inventory, flags) }));
  const converted = read && "note" in read && catchInputProblems(() => ({ text: readDesignText(flags) }));
  return converted && "text" in converted ? converted.text : undefined;
}

/**
 * Returns the scenario file and flags merged into one text, or undefined if they describe no design.
 * @throws InputError
 */
function readDesignText(flags: Flags): string | undefined {
  const file = flags.scenario as string | undefined;
  const typed = readScenarioOverrides(flags);
  const overrides =
    file === undefined ? withUsualDesign(typed, loadPresetCatalog()) : { ...getStatedOverrides(file), ...typed };
  if (file !== undefined) {
    const parsed = readScenarioWithFlags(file, file, overrides);
    if (parsed.isForPlan) return undefined;
    if (!resolveStackDesignsOrThrow(parsed) && !parsed.scenario.drill?.alone) resolveDesignOrThrow(parsed);
  } else if (["architecture", "platform.name", "gpus"].some((path) => path in typed))
    loadScenarioAndClusterDesign(file, overrides);
  else {
    const problems = findMalformedOverrides(typed, loadPresetCatalog());
    if (problems.length > 0) throw new InputError(problems);
    return undefined;
  }
  const text = file === undefined ? "{}" : readInputText(file);
  return Object.keys(overrides).length > 0
    ? serializeScenario(parseAndCompleteScenario(text, "", loadPresetCatalog(), overrides).data, text)
    : text;
}
