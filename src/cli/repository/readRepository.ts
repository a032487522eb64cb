import { dirname } from "node:path";
import { loadHclParser } from "../../api/hclParser.js";
import { createInputError, InputError } from "../../api/inputError.js";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import type { ImportedRepository } from "../../importers/repository/importRepository.js";
import { listProjectFormats } from "../../importers/repository/projectFormats.js";
import {
  importRepositoryWithSettings,
  readRepositorySettings,
  type SettingsTolerance,
} from "../../importers/repository/repositorySettings.js";
import { type FileTree, openRepository, RepositoryLimitError } from "../../importers/repository/walkTree.js";
import { isTerraformSourceFile } from "../../importers/terraform/source/terraformFormat.js";
import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { quoteShellWord } from "../../report/format/assumptionsAndProvenance.js";
import type { Flags } from "../flags/flagHelpers.js";
import { decodeLeniently, isFolder, readThirdPartyFile } from "../inputFiles.js";
import { openDiskTree } from "./diskTree.js";
import { renderWithHelm } from "./helmRenderer.js";

/** Matches the files that stand for the folder that they are in. */
const FOLDER_MARKER = /(^|[\\/])(kustomization\.ya?ml|Chart\.yaml)$/;

/** Returns the folders among a command's paths. */
export const listFolders = (paths: readonly string[]): string[] =>
  paths.flatMap((path) =>
    isFolder(path) ? path : paths.length === 1 && FOLDER_MARKER.test(path) ? dirname(path) : [],
  );

/**
 * Reads the system in the folders among `paths`, together with the other files. It may have no services.
 * @param open opens a folder. Default: as it is on disk.
 * @param tolerance which errors in hasim.yaml to go past.
 * @throws InputError
 */
export async function readRepository(
  paths: readonly string[],
  flags: Flags,
  open: (root: string) => FileTree = openDiskTree,
  tolerance: SettingsTolerance = "none",
): Promise<ImportedRepository> {
  const folders = listFolders(paths);
  try {
    const trees = folders.map(open);
    const parsed = readRepositorySettings(trees, decodeLeniently);
    if (parsed && "problems" in parsed && tolerance !== "all") throw new InputError(parsed.problems);
    const settings = parsed && "problems" in parsed ? undefined : parsed;
    const repository = openRepository(trees, decodeLeniently, settings?.values.ignore);
    const hclParser = repository.files.paths.some(isTerraformSourceFile) ? await loadHclParser() : undefined;
    const options = {
      settings,
      formats: listProjectFormats({ hclParser, helmRenderer: flags.render ? renderWithHelm : undefined }),
      environment: flags.env === undefined ? undefined : { name: String(flags.env), by: "--env" },
      otherFiles: paths.filter((path) => listFolders([path]).length === 0).map(readThirdPartyFile),
    };
    const imported = importRepositoryWithSettings(repository, loadPresetCatalog(), options, tolerance);
    if ("problems" in imported) throw new InputError(imported.problems);
    if (!("message" in imported)) return imported;
    const { message, suggestion } = imported;
    throw createInputError(folders.join(", "), message, suggestion && `--env ${quoteShellWord(suggestion)}`);
  } catch (error) {
    if (error instanceof RepositoryLimitError) throw createInputError(error.root, error.message);
    throw error instanceof UnparsableFileError ? new InputError([error.problem]) : error;
  }
}

/** The maximum number of files that an error lists. */
const MAX_LISTED_FILES = 5;

/** Creates the error for a repository without any service, which says what it holds instead. */
export function createEmptyRepositoryError({ repository, files, omissions }: ImportedRepository): InputError {
  const { roots, scenarios, unsupported, unreadable, environment } = repository;
  const folder = roots.join(", ");
  if (scenarios[0] && files.length === 0)
    return createInputError(folder, "is a folder of scenarios; pass one of them", scenarios[0]);
  const causes = [
    ...unreadable,
    ...new Map(unsupported.map(({ file, reason }) => [reason, { file, path: "", message: reason }])).values(),
    ...omissions.map(({ at, text }) => ({ ...at, path: "", message: `not modeled: ${text}` })),
  ].slice(0, MAX_LISTED_FILES);
  const where = environment?.others[0] ? ` in the environment ${environment.name}` : "";
  const message =
    causes.length + files.length > 0
      ? `has no service that hasim can model${where}`
      : "has no Terraform, Kubernetes, CloudFormation, Compose or cluster config files";
  const suggestion = environment?.others[0] && `--env ${quoteShellWord(environment.others[0])}`;
  return new InputError([{ file: folder, path: "", message, suggestion }, ...causes]);
}
