import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

export const RELEASES = readdirSync(import.meta.dirname)
  .filter((name) => /^\d+\.\d+\.\d+$/.test(name))
  .sort((a, b) => a.localeCompare(b, "en", { numeric: true }));

/** The folder that records what programs for the latest release rely on. */
export const INTERFACE_FOLDER = join(import.meta.dirname, "interface");

/** The commands whose shards a release stores as NAME-part-N.json. Its `keep/` has the tasks of the sweep. */
export const SHARDED_COMMANDS = {
  sweep: "sweep known.yaml --vary crews=1,2 --method monte-carlo --runs 20",
  drill: "drill drill.yaml",
};

/** Reads the lines of a file without its comments. */
export const readLines = (file) =>
  readFileSync(file, "utf8")
    .split("\n")
    .filter((line) => line !== "" && !line.startsWith("#"));

/** Reads the commands in a folder, each with its exit code and the schema of its output. */
export const readCommands = (folder) =>
  readLines(join(folder, "commands.txt"))
    .map((line) => line.split(/ +/))
    .map(([exit, schema, ...words]) => ({ exit: Number(exit), schema, words, typed: words.join(" ") }));

/** Reads the files directly in a release's `files/`, by name. */
export const readFiles = (folder) =>
  Object.fromEntries(
    readdirSync(join(folder, "files"), { withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ name }) => [name, readFileSync(join(folder, "files", name), "utf8")]),
  );

/**
 * Returns a text that is equal for two releases if these paths in their `files/` have the same content. That includes the
 * files in a folder, and the tables that a saved question names. Words that name no stored file add nothing.
 */
export function fingerprintFiles(folder, paths) {
  const readContent = (path) => {
    const file = join(folder, "files", path);
    if (!existsSync(file)) return [];
    if (statSync(file).isDirectory()) return readdirSync(file).flatMap((name) => readContent(`${path}/${name}`));
    const text = readFileSync(file, "latin1");
    const tables = path.endsWith(".yaml") ? (text.match(/[\w-]+\.(?:csv|xlsx|yml)\b/g) ?? []) : [];
    return [path, text, ...tables.flatMap(readContent)];
  };
  return JSON.stringify(paths.flatMap(readContent));
}
