import { existsSync, readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { inputProblem } from "../../api/inputProblems.js";

export interface PartFile {
  readonly file: string;
  /** Only its folder was named, which may hold other things too. */
  readonly isInFolder: boolean;
}

/**
 * The files that a word of `merge` stands for: itself, what a pattern fits that no shell has expanded, as on Windows, and of a folder
 * the .json files, or else those one deeper, where CI systems unpack artifacts. @throws InputProblems where there is none.
 */
export function filesOf(word: string): PartFile[] {
  const files = fitting(word).flatMap((path): PartFile[] => {
    if (!namesIn(path)) return [{ file: path, isInFolder: false }];
    const own = within(path, "*.json");
    const found = own.length > 0 ? own : within(path, "*").flatMap((folder) => within(folder, "*.json"));
    return found.map((file) => ({ file, isInFolder: true }));
  });
  if (files.length === 0) throw inputProblem(word, NONE);
  return files;
}

export const NONE = "there is no part; name the files that --shard wrote, or their folder";

const fitting = (path: string): string[] =>
  !/[*?]/.test(path) || existsSync(path) || dirname(path) === path
    ? [path]
    : fitting(dirname(path)).flatMap((folder) => within(folder, basename(path)));

/** As in a shell, hidden files fit no pattern. */
function within(folder: string, pattern: string): string[] {
  const source = pattern.replace(/\*+|\W/g, (sign) => (sign[0] === "*" ? ".*" : sign === "?" ? "." : `\\${sign}`));
  const fits = new RegExp(`^(?!\\.)${source}$`);
  return (namesIn(folder) ?? []).filter((name) => fits.test(name)).map((name) => join(folder, name));
}

function namesIn(folder: string): string[] | undefined {
  try {
    return readdirSync(folder).sort();
  } catch {
    return undefined;
  }
}
