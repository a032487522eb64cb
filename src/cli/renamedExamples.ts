import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { packageRootDir } from "../api/presetCatalog.js";

/**
 * Returns the current path of a missing file if it is an example that an earlier release shipped under another name, in
 * any copy of `scenarios/`. Any other path is returned unchanged.
 */
export function followRenamedExample(file: string): string {
  if (existsSync(file)) return file;
  const table = readFileSync(join(packageRootDir, "scenarios/renamed.json"), "utf8");
  const names: Record<string, string> = JSON.parse(table);
  const name = names[`${basename(dirname(resolve(file)))}/${basename(file)}`];
  return name !== undefined && existsSync(join(dirname(file), name)) ? join(dirname(file), name) : file;
}
