// @module-tag deep

import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { sampleCases } from "../sampling.js";

const entry = fileURLToPath(new URL("../../dist/bin/hasim.js", import.meta.url));

// Each of these commands reads its scenario more than once, but a pipe can be read only once.
it.concurrent.each(
  sampleCases(3, [
    ["compare - /dev/stdin --runs 2 --json", "active-passive"],
    ["run - --runs 2 --json", "active-passive"],
    ["drill - --json", "etcd"],
  ]),
)("hasim %s reads a scenario from standard input", async (args, pattern) => {
  const scenario = args.startsWith("drill") ? "drill: {platform: etcd, fault: kill}" : "architecture: active-passive";
  const shell = `echo '${scenario}' | "${process.execPath}" "${entry}" ${args}`;
  const { stdout, stderr } = await promisify(execFile)("sh", ["-c", shell], { maxBuffer: 1 << 26 });
  expect(stderr).toBe("");
  expect(stdout).toContain(pattern);
});
