import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const RELEASES = readdirSync(import.meta.dirname)
  .filter((name) => /^\d+\.\d+\.\d+$/.test(name))
  .sort((a, b) => a.localeCompare(b, "en", { numeric: true }));

/** Reads the lines of a file without its comments. A missing file has none. */
export const readLines = (file) =>
  existsSync(file)
    ? readFileSync(file, "utf8")
        .split("\n")
        .filter((line) => line !== "" && !line.startsWith("#"))
    : [];

/** Reads the commands of a release, each with its exit code and the schema of its output. */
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
