import { unwrapOrThrowInputError } from "../../api/inputError.js";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { recognizeUnsupportedFile } from "../../importers/formats/recognized/unsupportedFiles.js";
import type { FindingBeforeAfterSpec, ImportedService } from "../../importers/model/importedService.js";
import { detectImporter, type ImportedSystem, importSystemFromFiles } from "../../importers/repository/importSystem.js";
import { formatServicesAsScenario, patchImportedService } from "../../importers/scenario/toScenario.js";
import { createImportedTextFile, type ImportedTextFile } from "../../input/configFiles/configFileText.js";
import { decodeLeniently } from "../../input/configFiles/decodeText.js";
import { formatInputError, type Problem } from "../../input/diagnostics/inputProblem.js";
import { resemblesScenario, textHasScenarioMarkerKey } from "../../scenario/recognizeScenario.js";
import { buildImportSummaryAndScenario } from "../../study/configReview/systemToScenario.js";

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

/** The fix of a finding, as a change to each service that has the finding. */
export interface ScenarioFix {
  /** The finding's rule, for a comment in the scenario. */
  readonly code: string;
  /** The fixed service, if the system's scenario leaves it out, as it does the DCS that a Patroni file names. */
  readonly standalone: string | undefined;
  readonly changes: readonly (Pick<FindingBeforeAfterSpec, "conditions" | "fixed"> & { readonly service: string })[];
}

const toSource = ({ name, bytes }: OpenedFile): ImportedTextFile =>
  createImportedTextFile(name, decodeLeniently(bytes));

const isTerraformSource = ({ file, text }: ImportedTextFile): boolean =>
  /\.(tf|tofu|tfvars)(\.json)?$|^terragrunt\.hcl$/.test(file) ||
  /^(resource "[\w-]+"|module|provider|variable) "[\w-]+" *\{/m.test(text);

const isScenario = (source: ImportedTextFile): boolean =>
  textHasScenarioMarkerKey(source.text) ||
  (/^\w+:/m.test(source.text) &&
    !detectImporter(source) &&
    resemblesScenario(source.text, source.file, loadPresetCatalog()));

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
  if (sources.length === 1 && !isTerraformSource(sources[0]!) && isScenario(sources[0]!))
    return { read: [], problems: [], scenario: decodeLeniently(files[0]!.bytes), isScenarioFile: true };
  const problems = sources.flatMap(rejectFile);
  const isWithoutProblems = ({ file }: ImportedTextFile) => problems.every((problem) => problem.file !== file);
  for (sources = sources.filter(isWithoutProblems); sources.length > 0; sources = sources.filter(isWithoutProblems)) {
    const system = importSystemFromFiles(sources, loadPresetCatalog());
    if (!("problems" in system)) {
      const read = sources.map(({ file }) => file);
      return { read, problems: problems.map(formatInputError), scenario: formatScenario(system, system.services) };
    }
    problems.push(...system.problems);
    if (sources.every(isWithoutProblems)) break;
  }
  return { read: [], problems: problems.map(formatInputError) };
}

/** @throws InputError if a file has problems. */
export const importSystem = (files: readonly OpenedFile[]): ImportedSystem =>
  unwrapOrThrowInputError(importSystemFromFiles(files.map(toSource), loadPresetCatalog()));

const formatScenario = (system: ImportedSystem, services: readonly ImportedService[]): string =>
  buildImportSummaryAndScenario({ ...system, services }).scenario;

/** The scenarios that show some fixes. */
export interface FixedScenarios {
  /** The system with all the fixes. */
  readonly system: string;
  /** What the last fix changes: the system or, if its scenario leaves out the fixed service, that service by itself. */
  readonly after: string;
  /** `after` without the last fix, but with the conditions under which it matters, such as network partitions. */
  readonly before: string;
}

/** Applies fixes in order. */
export function buildFixedScenario(files: readonly OpenedFile[], fixes: readonly ScenarioFix[]): FixedScenarios {
  const system = importSystem(files);
  const applyFixes = (applied: readonly ScenarioFix[], standalone?: string): string => {
    const patches = fixes.flatMap((fix) =>
      fix.changes.flatMap(({ service, conditions, fixed }) =>
        [conditions, applied.includes(fix) ? fixed : undefined].map((patch) => ({ service, patch })),
      ),
    );
    const applyPatches = (original: ImportedService): ImportedService =>
      patches
        .filter(({ service, patch }) => patch && service === original.name)
        .reduce((service, { patch }) => patchImportedService(service, patch), original);
    const comments = applied.flatMap((fix) =>
      fix.standalone === standalone ? `# With the fix for ${fix.code}.\n` : [],
    );
    const alone = system.unmodeled.filter(({ name }) => name === standalone).map(applyPatches);
    return (
      comments.join("") +
      (standalone === undefined
        ? formatScenario(system, system.services.map(applyPatches))
        : formatServicesAsScenario(alone, standalone))
    );
  };
  const standalone = fixes.at(-1)?.standalone;
  return {
    system: applyFixes(fixes),
    after: applyFixes(fixes, standalone),
    before: applyFixes(fixes.slice(0, -1), standalone),
  };
}
