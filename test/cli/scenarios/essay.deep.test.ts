// @module-tag deep
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { sampleCases } from "../../sampling.js";
import { runHasim } from "../runCli.js";

const folder = fileURLToPath(new URL("../../../scenarios/essay/", import.meta.url));
const claims = readdirSync(folder).filter((name) => name.endsWith(".yaml"));

it.concurrent.each(sampleCases(45, claims))("%s gives its expected values", async (name) => {
  const { stdout, code } = await runHasim(["verify", `${folder}${name}`, "--max-events", "200000"]);
  expect(stdout).toMatch(/^PASS: /);
  expect(code).toBe(0);
});
