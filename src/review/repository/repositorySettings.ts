import { decodeText } from "../../input/configFiles/decodeText.js";
import {
  compareBySourcePosition,
  type InvalidInputResult,
  MAX_REPORTED_INPUT_ERRORS,
} from "../../input/diagnostics/inputProblem.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import type { EnvironmentError } from "../catalog/environments.js";
import { joinPath } from "../model/paths.js";
import type { FileTree, Repository } from "../model/walkTree.js";
import { parseRepositorySettings, type RepositorySettings } from "../settings/parseSettings.js";
import { applyVariables, checkVariablesAreUsed } from "./deploymentVariables.js";
import { isSettingsFile } from "./findDeployables.js";
import { type ImportedRepository, importRepository, type RepositoryImportOptions } from "./importRepository.js";

/**
 * Which errors in hasim.yaml an import goes past. `names`: names that no service has, as when a pull request removes a
 * service. `all`: any, as in a revision that can no longer be changed.
 */
export type SettingsTolerance = "none" | "names" | "all";

const MAX_SETTINGS_BYTES = 1024 * 1024;
/** The most other environments that are searched for a name that the selected one lacks. */
const MAX_SEARCHED_ENVIRONMENTS = 10;

/** Imports a repository as `options.settings` corrects it, or returns the problems of those settings. */
export function importRepositoryWithSettings(
  repository: Repository,
  catalog: PresetCatalog,
  options: RepositoryImportOptions,
  tolerance: SettingsTolerance = "none",
): ImportedRepository | EnvironmentError | InvalidInputResult {
  const { settings } = options;
  const env = settings?.values.env;
  const unused = settings && tolerance === "none" ? checkVariablesAreUsed(repository, settings) : [];
  if (unused.length > 0) return { problems: unused.slice(0, MAX_REPORTED_INPUT_ERRORS) };
  const resolved = settings ? applyVariables(repository, settings) : repository;
  const importEnvironment = (environment: RepositoryImportOptions["environment"]) =>
    importRepository(resolved, catalog, { ...options, environment });
  const system = importEnvironment(
    options.environment ?? (env === undefined ? undefined : { name: env, by: "env in hasim.yaml" }),
  );
  if (!settings) return system;
  if ("message" in system)
    return options.environment || env === undefined
      ? system
      : { problems: [settings.toProblem({ ...system, path: ["env"], message: `the repository ${system.message}` })] };

  let unknown = tolerance === "none" ? system.unknownNames : [];
  for (const name of system.repository.environment?.others.slice(0, MAX_SEARCHED_ENVIRONMENTS) ?? []) {
    const other = unknown.length > 0 && importEnvironment({ name, by: "" });
    const missing = other && "unknownNames" in other && new Set(other.unknownNames.map((item) => item.name));
    if (missing) unknown = unknown.filter((item) => missing.has(item.name));
  }
  const invalid = tolerance === "all" ? [] : system.repository.unreadable.filter(({ file }) => file === settings.file);
  const problems = [...unknown.map(({ problem }) => problem), ...invalid];
  // A name may be unknown only because the file that defines it cannot be read.
  const causes = unknown.length > 0 ? system.repository.unreadable.filter(({ file }) => file !== settings.file) : [];
  if (problems.length > 0)
    return { problems: [...causes.slice(0, MAX_REPORTED_INPUT_ERRORS), ...problems.sort(compareBySourcePosition)] };
  const skipped = system.unknownNames.map(({ name, problem: { file, line = 1 } }) => ({
    at: { file, line },
    text: `What this line says about ${name}, which is not a service of this environment or revision.`,
  }));
  return {
    ...system,
    files: [...system.files, { file: settings.file, format: "hasim settings" }],
    omissions: [...system.omissions, ...skipped],
  };
}

/** Parses the hasim.yaml at the top of the first folder that has one. @throws UnparsableFileError */
export function readRepositorySettings(
  trees: readonly FileTree[],
): RepositorySettings | InvalidInputResult | undefined {
  for (const tree of trees) {
    const [entry] = tree
      .list(".")
      .filter(({ name }) => isSettingsFile(name))
      .sort((a, b) => b.name.length - a.name.length);
    if (!entry) continue;
    const file = joinPath(tree.root, entry.name);
    const reject = (message: string): InvalidInputResult => ({ problems: [{ file, path: "", message }] });
    if (entry.kind !== "file") return reject("is not a regular file; replace it with one");
    if (entry.getSize() > MAX_SETTINGS_BYTES) return reject("is larger than the limit of 1 MiB");
    return parseRepositorySettings({ file, text: decodeText(tree.readBytes(entry.name)) });
  }
  return undefined;
}
