// Runs a release's commands with its own build, and records the keys and types of each result in outputs.jsonl.
// Usage: node test/released/recordOutputs.mjs FOLDER [the release's bin/hasim.js, this build's by default]
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { toShape } from "./outputShapes.mjs";
import { readCommands } from "./releaseFolders.mjs";

const [folder, program = "dist/bin/hasim.js"] = process.argv.slice(2);

const lines = readCommands(folder).flatMap(({ exit, schema, words, typed }) => {
  const cwd = mkdtempSync(join(tmpdir(), "hasim-release-"));
  cpSync(join(folder, "files"), cwd, { recursive: true });
  const options = { cwd, encoding: "utf8", maxBuffer: 1 << 26 };
  const { status, stdout, stderr } = spawnSync(process.execPath, [resolve(program), ...words], options);
  rmSync(cwd, { recursive: true });
  if (status !== exit) {
    console.error(`hasim ${typed}: exit code ${status} instead of ${exit}\n${stderr}`);
    process.exitCode = 1;
  }
  // The schemas have their own record.
  if (status !== exit || schema === "-" || words[0] === "schema") return [];
  return `${JSON.stringify([typed, toShape(JSON.parse(stdout))])}\n`;
});
writeFileSync(join(folder, "outputs.jsonl"), lines.join(""));
