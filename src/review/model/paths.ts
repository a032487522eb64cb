/** Paths with forward slashes, on any system and in a browser. The top folder is ".". */

export const getFileName = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

export const getFolder = (path: string): string =>
  path.includes("/") ? path.slice(0, path.lastIndexOf("/")) || "/" : ".";

/** Lists the folders that contain a file or folder, the nearest first. */
export function listOuterFolders(path: string): string[] {
  const folder = getFolder(path);
  return folder === path ? [] : [folder, ...listOuterFolders(folder)];
}

/** Lists a folder and those above it, the nearest first. */
export const listAncestors = (folder: string): string[] => [folder, ...listOuterFolders(folder)];

/** Resolves a path against a folder. The result may lie outside the repository, where it names no file. */
export function joinPath(folder: string, path: string): string {
  const whole = path.startsWith("/") ? path : `${folder}/${path}`;
  const parts: string[] = [];
  for (const part of whole.split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return (whole.startsWith("/") ? "/" : "") + parts.join("/") || ".";
}

export const isInFolder = (path: string, folder: string): boolean => folder === "." || path.startsWith(`${folder}/`);

/** Counts the leading parts that two paths share. */
export function countSharedParts(a: string, b: string): number {
  const parts = a.split("/");
  const others = b.split("/");
  const different = parts.findIndex((part, i) => part !== others[i]);
  return different < 0 ? parts.length : different;
}

/** Finds the deepest folder that holds all of these sorted paths. */
export function findTopFolder(paths: readonly string[]): string {
  const aboveLast = new Set(listOuterFolders(paths.at(-1) ?? ""));
  return listOuterFolders(paths[0] ?? "").find((folder) => aboveLast.has(folder)) ?? ".";
}

/** Returns the path that leads from one folder to another. */
export function getRelativePath(from: string, to: string): string {
  const [source, target] = [from, to].map((path) => (path === "." ? [] : path.split("/"))) as [string[], string[]];
  const shared = from === "." || to === "." ? 0 : countSharedParts(from, to);
  return [...source.slice(shared).map(() => ".."), ...target.slice(shared)].join("/") || ".";
}
