import { existsSync } from "node:fs";
import { loadPresetCatalog } from "../api/presetCatalog.js";
import { readMachineFiles } from "../api/readQuestionTables.js";
import { escapeControlChars } from "../input/diagnostics/escapeControlChars.js";
import { createInputError, InputError } from "../input/diagnostics/inputError.js";
import { type Flags, listRepeatedFlagValues } from "../jobs/question/flagValues.js";
import {
  holdsOnlyComments,
  recognizeUnsupportedFile,
  resemblesHelmValues,
} from "../review/formats/recognized/unsupportedFiles.js";
import { mentionsSloFormat } from "../review/slo/detectSloFormat.js";
import { resemblesScenario, textHasScenarioMarkerKey } from "../scenario/recognizeScenario.js";
import type { ImportedScenarioKind } from "./configImport.js";
import { rejectFolderFlags } from "./flags/scenarioFlags.js";
import { warnOfUnusedFlags } from "./flags/unusedFlags.js";
import { isFolder, readInputText, readThirdPartyFile, substituteScenarioForFile, TABLE_FILE } from "./inputFiles.js";
import { readSloFile } from "./sloDefinitionFiles.js";
import { TABLE_FILES } from "./tableFiles.js";

/**
 * Checks whether a path is a folder or another program's file, known or not, rather than a scenario. The importers are
 * loaded only when in doubt.
 * @throws InputError if the file cannot be read.
 */
export async function isThirdPartyConfigFile(file: string): Promise<boolean> {
  if (isFolder(file)) return true;
  const source = readThirdPartyFile(file);
  if (recognizeUnsupportedFile(source)) return true;
  if (textHasScenarioMarkerKey(source.text)) return false;
  if (mentionsSloFormat(source.text) || resemblesHelmValues(source) || /\.(tf|tofu|tfvars)(\.json)?$/.test(file))
    return true;
  const { detectImporter } = await import("../review/repository/importSystem.js");
  return detectImporter(source) !== undefined || !resemblesScenario(source.text, file, loadPresetCatalog());
}

/** Without a key that marks it, a longer text is taken for another program's. */
const MAX_UNMARKED_LENGTH = 100_000;

/** A Markdown file may hold a scenario in a code fence. */
const hasNameOfTable = (file: string): boolean => TABLE_FILE.test(file) && !file.endsWith(".md");

/** Checks whether a path is a scenario that can be read. */
export async function isScenarioFile(file: string): Promise<boolean> {
  if (isFolder(file) || hasNameOfTable(file)) return false;
  try {
    const { text } = readThirdPartyFile(file);
    readInputText(file);
    return (
      (text.length < MAX_UNMARKED_LENGTH || textHasScenarioMarkerKey(text)) && !(await isThirdPartyConfigFile(file))
    );
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}

/** Lists the scenarios among the files of a command. */
export async function listScenarios({ scenario, files, others }: Flags): Promise<string[]> {
  const named = [scenario, files, others].flatMap(listRepeatedFlagValues);
  const areScenarios = await Promise.all(named.map(isScenarioFile));
  return named.filter((_, i) => areScenarios[i]);
}

/**
 * Returns the files after the first, if a command that takes one scenario is given several config files instead, or SLO
 * files next to it.
 */
export async function findCompanionConfigFiles(argv: readonly string[]): Promise<string[]> {
  const files = argv.slice(
    0,
    [...argv, "-"].findIndex((arg) => arg.startsWith("-")),
  );
  if (files.length < 2 || !files.every(existsSync)) return [];
  const slos = await Promise.all(files.map(readSloFile));
  const others = files.filter((_, i) => !slos[i]?.holdsOnlySlos);
  return others.length < 2 || (await Promise.all(others.map(isThirdPartyConfigFile))).every(Boolean)
    ? files.slice(1)
    : [];
}

/**
 * Imports the other programs' files on the command line, so that they read as scenarios. With `--service`, a stack reads
 * as that one service.
 * @returns a description of each import.
 * @throws InputError
 */
export async function importThirdPartyConfigs(flags: Flags, scope: ImportedScenarioKind): Promise<string[]> {
  const descriptions: string[] = [];
  const scenarios = [...listRepeatedFlagValues(flags.scenario), ...listRepeatedFlagValues(flags.others)];
  let hasInventory = false;
  let hasRepository = false;
  for (const file of scenarios) {
    const inventory = await readMachineFiles(TABLE_FILES, [file, ...listRepeatedFlagValues(flags.files)], flags);
    if (inventory) {
      const { importInventoryAsScenario } = await import("./inventoryImport.js");
      descriptions.push(`${importInventoryAsScenario(file, inventory, flags)}\n`);
      hasInventory = true;
      continue;
    }
    if (hasNameOfTable(file) && !isFolder(file) && readThirdPartyFile(file).text.trim() === "")
      throw createInputError(file, "is empty; fill it in, or leave it out");
    // A file of only comments is an empty scenario, which flags may fill.
    if (
      !(await isThirdPartyConfigFile(file)) ||
      (!isFolder(file) && holdsOnlyComments(readThirdPartyFile(file).text))
    ) {
      if (flags.service !== undefined) descriptions.push(...(await useStackService(file, String(flags.service))));
      continue;
    }
    hasRepository ||= isFolder(file);
    const { importAsScenario } = await import("./configImport.js");
    descriptions.push(`${await importAsScenario([file, ...listRepeatedFlagValues(flags.files)], flags, scope)}\n`);
  }
  const readsItself = listRepeatedFlagValues(flags.files).length > 0 || flags.scenarios !== undefined;
  if (flags.cluster !== undefined && !hasInventory && !readsItself)
    throw createInputError("--cluster", "selects a cluster from an inventory, but none was given; remove the flag");
  const hasTable = hasInventory || readsItself || (flags.quotes ?? flags.tiers ?? flags.restores) !== undefined;
  if (flags.columns !== undefined && !hasTable && (flags.history ?? flags.measured) === undefined)
    throw createInputError("--columns", "applies to a table, but none was given; remove the flag");
  if (flags.sheet !== undefined && !hasTable)
    throw createInputError("--sheet", "applies to a workbook, but none was given; remove the flag");
  if (!readsItself && descriptions.length === 0) rejectFolderFlags(flags);
  if (!readsItself && !hasRepository)
    warnOfUnusedFlags(["--env", "--render"], "it applies to the folder of a repository");
  if (flags.service !== undefined && descriptions.length === 0 && !readsItself)
    throw createInputError(
      "--service",
      "selects a service from a stack or from config files, but neither was given; remove the flag",
    );
  return descriptions;
}

/** Makes a file with a stack read as one of its clusters, and returns a line that says so. Other scenarios stay. */
async function useStackService(file: string, name: string): Promise<string[]> {
  const { selectStackService } = await import("../api/selectStackService.js");
  const scenario = selectStackService(readInputText(file), file, name, "--service");
  if (scenario === undefined) return [];
  substituteScenarioForFile(file, scenario);
  return [escapeControlChars(`${file}: the service ${name} on its own, without its dependencies.\n\n`)];
}
