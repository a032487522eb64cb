import { groupBy } from "../../../kernel/collections.js";
import { getFileName, getFolder, joinPath } from "../../repository/paths.js";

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

/** Lists a folder and those above it, nearest first. */
export function listAncestors(folder: string): string[] {
  const folders = [folder];
  for (let last = folder; getFolder(last) !== last; last = getFolder(last)) folders.push(getFolder(last));
  return folders;
}

/** Finds the deepest folder that holds all of these sorted paths. */
export function findTopFolder(paths: readonly string[]): string {
  const aboveLast = new Set(listAncestors(getFolder(paths.at(-1) ?? "")));
  return listAncestors(getFolder(paths[0] ?? "")).find((folder) => aboveLast.has(folder)) ?? ".";
}

export function getRelativePath(from: string, to: string): string {
  const [source, target] = [from, to].map((path) => (path === "." ? [] : path.split("/"))) as [string[], string[]];
  let shared = 0;
  while (shared < source.length && source[shared] === target[shared]) shared++;
  return [...source.slice(shared).map(() => ".."), ...target.slice(shared)].join("/") || ".";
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
