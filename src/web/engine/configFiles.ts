import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { type DisplayedReview, reviewForPage } from "../../api/reviewForPage.js";
import { createImportedTextFile, type ImportedTextFile } from "../../input/configFiles/configFileText.js";
import { decodeText } from "../../input/configFiles/decodeText.js";
import { createInputError, unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import { formatInputError, type Problem } from "../../input/diagnostics/inputProblem.js";
import { parseDuration } from "../../input/units/duration.js";
import { recognizeUnsupportedFile } from "../../review/formats/recognized/unsupportedFiles.js";
import { detectImporter, importSystemFromFiles } from "../../review/repository/importSystem.js";
import { buildImportSummaryAndScenario } from "../../review/study/systemToScenario.js";
import { resemblesScenario, textHasScenarioMarkerKey } from "../../scenario/recognizeScenario.js";

/** A file that the user opened or pasted. It may hold secrets, so it must never enter the page's shared state. */
export interface OpenedFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** What could be read of some files. */
export interface ConfigFilesImport {
  /** The names of the config files that were read. */
  readonly read: readonly string[];
  /** Why the others were not. */
  readonly problems: readonly string[];
  /** The scenario derived from the files, as `hasim explore` derives it. Absent if none was read. */
  readonly scenario?: string;
  /** Set if the only file is itself the scenario. */
  readonly isScenarioFile?: true;
}

const toSource = ({ name, bytes }: OpenedFile): ImportedTextFile => createImportedTextFile(name, decodeText(bytes));

const isTerraformSource = ({ file, text }: ImportedTextFile): boolean =>
  /\.(tf|tofu|tfvars)(\.json)?$|^terragrunt\.hcl$/.test(file) ||
  /^(resource "[\w-]+"|module|provider|variable) "[\w-]+" *\{/m.test(text);

const isScenario = (source: ImportedTextFile): boolean =>
  textHasScenarioMarkerKey(source.text) ||
  (/^\w+:/m.test(source.text) &&
    !detectImporter(source) &&
    resemblesScenario(source.text, source.file, loadPresetCatalog()));

/** Returns the text of a file, if it is a scenario. */
export function readScenarioFile(file: OpenedFile): string | undefined {
  const source = toSource(file);
  return !isTerraformSource(source) && isScenario(source) ? decodeText(file.bytes) : undefined;
}

/** Finds the first text that is another program's file, and so does not belong in the scenario editor. */
export const findConfigText = (texts: readonly string[]): string | undefined =>
  texts.find((text) => {
    const source = createImportedTextFile("", text);
    if (!/^[ \t]*[^\s#]/m.test(text) || isScenario(source)) return false;
    return isTerraformSource(source) || detectImporter(source) || recognizeUnsupportedFile(source);
  });

/** Reports a file that the command line reads, but the page does not read as a config file. */
function rejectFile(source: ImportedTextFile): Problem[] {
  const message = isTerraformSource(source)
    ? "is Terraform source, which the page does not read; run `hasim explore DIR` on its folder instead"
    : isScenario(source) && "is a scenario, not a config file; open it by itself";
  return message ? [{ file: source.file, path: "", message }] : [];
}

/** Imports files as one system, leaving out those that have problems. */
export function importConfigFiles(files: readonly OpenedFile[]): ConfigFilesImport {
  let sources = files.map(toSource);
  const scenario = files.length === 1 ? readScenarioFile(files[0]!) : undefined;
  if (scenario !== undefined) return { read: [], problems: [], scenario, isScenarioFile: true };
  const problems = sources.flatMap(rejectFile);
  const isWithoutProblems = ({ file }: ImportedTextFile) => problems.every((problem) => problem.file !== file);
  for (sources = sources.filter(isWithoutProblems); sources.length > 0; sources = sources.filter(isWithoutProblems)) {
    const system = importSystemFromFiles(sources, loadPresetCatalog());
    if (!("problems" in system)) {
      const read = sources.map(({ file }) => file);
      return {
        read,
        problems: problems.map(formatInputError),
        scenario: buildImportSummaryAndScenario(system).scenario,
      };
    }
    problems.push(...system.problems);
    if (sources.every(isWithoutProblems)) break;
  }
  return { read: [], problems: problems.map(formatInputError) };
}

/**
 * Reviews config files.
 * @param rto the recovery time objective, or an empty text.
 * @throws InputError
 */
export function reviewConfigFiles(files: readonly OpenedFile[], rto: string): DisplayedReview {
  const limit = rto.trim() === "" ? { value: undefined } : parseDuration(rto);
  if (!("value" in limit)) throw createInputError("RTO", limit.message, limit.suggestion);
  const system = unwrapOrThrowInputError(importSystemFromFiles(files.map(toSource), loadPresetCatalog()));
  return reviewForPage(system, limit.value);
}
