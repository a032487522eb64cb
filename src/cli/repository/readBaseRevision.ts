import { InputError } from "../../api/inputError.js";
import type { ImportedRepository } from "../../importers/repository/importRepository.js";
import type { Flags } from "../flags/flagHelpers.js";
import { openGitTree } from "./gitTree.js";
import { listFolders, readRepository } from "./readRepository.js";

/**
 * Reads the folders among `paths` as they are in a commit, for the same environment as `current`. If the commit lacks
 * that environment, the system has no services, so that it is never compared with another one.
 * @throws InputError
 */
export async function readBaseRevision(
  paths: readonly string[],
  flags: Flags,
  commit: string,
  current: ImportedRepository,
): Promise<ImportedRepository> {
  const trees = new Map(listFolders(paths).map((root) => [root, openGitTree(root, commit)]));
  const read = (env: string | undefined): Promise<ImportedRepository | undefined> =>
    readRepository(paths, { ...flags, env }, (root) => trees.get(root)!, "all").catch((error) => {
      if (error instanceof InputError) return undefined;
      throw error;
    });
  const name = current.repository.environment?.name;
  const same = await read(name);
  if (same) return same;
  // The change may introduce environments to files that had none.
  const undivided = name === undefined ? undefined : await read(undefined);
  if (undivided && undivided.repository.environment === undefined) return undivided;
  const repository = { ...current.repository, unreadable: [] };
  return { ...current, files: [], services: [], unmodeled: [], entryPoints: [], omissions: [], repository };
}
