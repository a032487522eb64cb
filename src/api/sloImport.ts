import { createImportedTextFile, UnparsableFileError } from "../input/configFiles/configFileText.js";
import { parseSloFile } from "../review/slo/parseDefinitions.js";
import { type ImportedSlo, selectStrictestSlo } from "../review/slo/selectStrictestSlo.js";
import {
  createArgumentError,
  ScenarioError,
  unwrapOrThrowScenarioError,
  validateFileTextsArgument,
} from "./argumentValidation.js";
import type { FileTextsByName } from "./importConfigFiles.js";

/**
 * Reads an availability SLO from Sloth, Pyrra or OpenSLO files.
 * @param name an SLO, a service, or `service/slo`. Default: the strictest SLO.
 * @throws ScenarioError if a file is invalid, or no availability SLO matches.
 * @example
 * const { slo } = importSlo({ "sloth.yml": readFileSync("sloth.yml", "utf8") });
 * const result = simulate({ architecture: "active-passive", slo });
 */
export function importSlo(files: FileTextsByName, name?: string): ImportedSlo {
  const entries = validateFileTextsArgument(
    files,
    "files",
    'must be an object that maps file names to their contents (such as { "sloth.yml": text })',
  );
  const definitions = entries.flatMap(([file, text]) => {
    try {
      const found = parseSloFile(createImportedTextFile(file, text));
      if (found) return found.definitions;
    } catch (error) {
      throw error instanceof UnparsableFileError ? new ScenarioError([error.problem]) : error;
    }
    throw createArgumentError(file, "is not a Sloth, Pyrra or OpenSLO file");
  });
  const selection = unwrapOrThrowScenarioError(
    selectStrictestSlo(definitions, name === undefined ? undefined : String(name), "name"),
  );
  if ("none" in selection) throw createArgumentError(Object.keys(files).join(", "), selection.none);
  return selection;
}
