import { dirname } from "node:path";
import { type FileTreeImportOptions, importFileTrees } from "../../api/importFileTrees.js";
import { unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import type { Flags } from "../../jobs/question/flagValues.js";
import { quoteShellWord } from "../../report/format/assumptionsAndProvenance.js";
import type { FileTree } from "../../review/model/walkTree.js";
import type { ImportedRepository } from "../../review/repository/importRepository.js";
import type { SettingsTolerance } from "../../review/repository/repositorySettings.js";
import { isFolder, recordReadFile } from "../inputFiles.js";
import { readFilesBesideFolders } from "../terraformSourceFiles.js";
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
  replaceSettings?: FileTreeImportOptions["replaceSettings"],
): Promise<ImportedRepository> {
  const imported = await importFileTrees(listFolders(paths).map(open), {
    tolerance,
    replaceSettings,
    helmRenderer: flags.render ? renderWithHelm : undefined,
    environment: flags.env === undefined ? undefined : { name: String(flags.env), by: "--env" },
    otherFiles: await readFilesBesideFolders(
      paths.filter((path) => listFolders([path]).length === 0),
      listFolders(paths),
    ),
    formatEnvironmentOption: (name) => `--env ${quoteShellWord(name)}`,
  });
  const repository = unwrapOrThrowInputError(imported);
  for (const { file } of repository.files) recordReadFile(file);
  return repository;
}
