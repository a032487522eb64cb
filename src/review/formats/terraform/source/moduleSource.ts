import { groupBy } from "../../../../kernel/collections.js";
import { getFileName, getFolder, joinPath, listAncestors } from "../../../model/paths.js";

const MODULE_FILE = /\.(tf|tofu)(\.json)?$/;

export const isModuleFile = (path: string): boolean => MODULE_FILE.test(path) && !/^[.#]/.test(getFileName(path));

/** The source files of each folder that has any. */
export type ModuleFolders = ReadonlyMap<string, readonly string[]>;

/** Groups source files by folder. As in OpenTofu, `x.tofu` replaces `x.tf`. */
export function indexModuleFolders(paths: readonly string[]): ModuleFolders {
  const files = new Set(paths.filter(isModuleFile));
  const isReplaced = (path: string): boolean =>
    /\.tf(\.json)?$/.test(path) && files.has(path.replace(/\.tf(?=(\.json)?$)/, ".tofu"));
  return groupBy(
    [...files].filter((path) => !isReplaced(path)),
    getFolder,
  );
}

export const isLocalSource = (source: string): boolean => /^\.\.?([/\\]|$)/.test(source);

/**
 * Finds the folder of a module's `source`. A git address with a subfolder (`//modules/vpc`) is taken to point into this
 * repository if that has such a folder.
 */
export function findModuleFolder(folders: ModuleFolders, caller: string, source: string): string | undefined {
  const subfolder = /^(git::|git@|github\.com\/|bitbucket\.org\/)/.test(source)
    ? /[^:/]\/\/([^?]+)/.exec(source)?.[1]
    : undefined;
  const candidates = isLocalSource(source)
    ? [joinPath(caller, source.replaceAll("\\", "/"))]
    : subfolder
      ? listAncestors(caller).map((folder) => joinPath(folder, subfolder))
      : [];
  return candidates.find((folder) => folders.has(folder) && folder !== caller);
}

/** States the assumption that `findModuleFolder` made for a source, if it made one. */
export const describeSourceAssumption = (source: string): string[] =>
  isLocalSource(source)
    ? []
    : [
        "modules with a git address are read from the folders of the same name in this repository, whatever their `ref`",
      ];
