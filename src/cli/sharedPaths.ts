// A report, a chart or a page is passed on, so it does not show where on the disk its inputs were.

import { basename, dirname, isAbsolute, relative, resolve, sep } from "node:path";
import { type Flags, listRepeatedFlagValues } from "../jobs/question/flagValues.js";
import { mapStrings } from "../kernel/mapStrings.js";

/** Returns a path relative to a folder if it is inside that, and otherwise only its last name. */
export function shortenPath(path: string, folder = "."): string {
  const inner = relative(folder, resolve(folder, path));
  const isOutside = inner.split(sep)[0] === ".." || isAbsolute(inner);
  return isOutside ? basename(resolve(folder, path)) : inner.replaceAll(sep, "/") || ".";
}

/** Replaces some paths wherever they stand in the texts of some data. */
export function replacePaths<Data>(data: Data, paths: readonly string[], rename: (path: string) => string): Data {
  const changed = paths.filter((path) => rename(path) !== path).sort((a, b) => b.length - a.length);
  if (changed.length === 0) return data;
  const pattern = new RegExp(changed.map((path) => path.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|"), "g");
  return mapStrings(data, (text) => text.replace(pattern, (path) => rename(path)));
}

/** Lists the absolute paths among the values of some flags. One at the top of the disk, or a device, gives nothing away. */
export const listAbsolutePaths = (flags: Flags): string[] =>
  Object.values(flags)
    .flatMap((value) => (typeof value === "string" || Array.isArray(value) ? listRepeatedFlagValues(value) : []))
    .filter((path) => isAbsolute(path) && !path.startsWith("/dev/"))
    .map((path) => path.replace(/[\\/]+$/, ""))
    .filter((path) => dirname(dirname(path)) !== dirname(path));

/** Shortens some absolute paths wherever they stand in the texts of some data. Files of one name keep the folders that tell them apart. */
export function hideFolders<Data>(data: Data, paths: readonly string[]): Data {
  return replacePaths(data, paths, (path) => {
    const short = shortenPath(path);
    const namesakes = paths.filter((other) => other !== path && shortenPath(other) === short);
    if (namesakes.length === 0) return short;
    const names = path.split(sep);
    const ends = names.map((_, i) => names.slice(-1 - i).join(sep));
    return ends.find((end) => !namesakes.some((other) => other.endsWith(sep + end))) ?? path;
  });
}
