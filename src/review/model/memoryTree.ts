import { getOrCompute } from "../../kernel/memoize.js";
import { getFileName, getFolder, joinPath } from "./paths.js";
import type { FileTree, TreeEntry } from "./walkTree.js";

/** Turns a flat list of files into the function that lists a folder. */
export function indexByFolder(
  files: readonly { readonly path: string; readonly kind: TreeEntry["kind"]; readonly size: number }[],
): FileTree["list"] {
  const folders = new Map<string, TreeEntry[]>([[".", []]]);
  const add = (path: string, kind: TreeEntry["kind"], size = 0): void => {
    const siblings = getOrCompute(folders, getFolder(path), (folder) => {
      add(folder, "folder");
      return [];
    });
    siblings.push({ name: getFileName(path), kind, getSize: () => size });
  };
  for (const { path, kind, size } of files) add(path, kind, size);
  return (folder) => folders.get(folder) ?? [];
}

/** Opens texts as a folder. Their names are paths within it. */
export function openMemoryTree(texts: readonly (readonly [name: string, text: string])[]): FileTree {
  const toPath = (name: string): string => joinPath(".", name.replaceAll("\\", "/").replace(/^\/+/, ""));
  const files = new Map(texts.map(([name, text]) => [toPath(name), new TextEncoder().encode(text)]));
  return {
    root: ".",
    list: indexByFolder([...files].map(([path, { length }]) => ({ path, kind: "file", size: length }))),
    readBytes: (path) => files.get(path)!,
    readLink: () => "",
  };
}
