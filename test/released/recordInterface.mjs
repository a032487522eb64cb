// Replaces the flags, exports and JSON keys in interface/ with those of a release.
// Usage: node test/released/recordInterface.mjs [the release's built checkout, this one by default]
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describeFlags, describeJsonKeys, listExports } from "./describeInterface.mjs";
import { INTERFACE_FOLDER } from "./releaseFolders.mjs";

const checkout = process.argv[2] ?? ".";

const print = (args) =>
  execFileSync(process.execPath, [join(checkout, "bin/hasim.js"), ...args], { encoding: "utf8", maxBuffer: 1 << 26 });

function writeRecord(file, comment, lines) {
  writeFileSync(join(INTERFACE_FOLDER, file), `# ${comment}\n${lines.join("\n")}\n`);
}

writeRecord(
  "flags.txt",
  "Each flag, choice or argument, and the commands that have it.",
  [...(await describeFlags(print))].map(([flag, commands]) => `${flag}  ${commands.join(" ")}`).sort(),
);

writeRecord(
  "exports.txt",
  "The exports of the library.",
  listExports(readFileSync(join(checkout, "src/index.ts"), "utf8")).sort(),
);

/** The first path of each distinct object, by its keys. Many results share their parts, such as an estimate. */
const firstPaths = new Map();
for (const [path, typesByKey] of await describeJsonKeys(print)) {
  const keys = [...typesByKey].map(([key, types]) => `${key}:${types.join("|")}`).join(" ");
  if (!firstPaths.has(keys)) firstPaths.set(keys, path);
}
writeRecord(
  "json-keys.txt",
  "Each object in the output of --json, and its keys with their types. An object that recurs is listed at its first path.",
  [...firstPaths].map(([keys, path]) => `${path}  ${keys}`),
);
