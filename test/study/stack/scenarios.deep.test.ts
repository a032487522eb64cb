// @module-tag deep
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";
import { SEED } from "../../sampling.js";

const folder = fileURLToPath(new URL("../../../scenarios/stack/", import.meta.url));

it.each(readdirSync(folder))("%s meets its expectations", async (name) => {
  const { stdout, code } = await runHasim(["verify", `${folder}${name}`, "--seeds", String(SEED)]);
  expect(stdout).toMatch(/^PASS: /);
  expect(code).toBe(0);
});
