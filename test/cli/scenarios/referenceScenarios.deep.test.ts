// @module-tag deep
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { SEED } from "../../sampling.js";
import { runHasim } from "../runCli.js";

const folder = fileURLToPath(new URL("../../../scenarios/reference/", import.meta.url));
const files = readdirSync(folder)
  .filter((name) => name.endsWith(".yaml"))
  .map((name) => folder + name);

describe("the reference scenarios", () => {
  it("all verify, exactly and by simulation", { timeout: 300_000 }, async () => {
    const { code, stdout, stderr } = await runHasim([
      "verify",
      ...files,
      "--seeds",
      String(SEED),
      "--max-events",
      "600000",
      "--json",
    ]);
    expect(stderr).toBe("");
    const checks = (
      JSON.parse(stdout).files as {
        file: string;
        checks: { figure: string; reading: string; verdict: string; why: string }[];
      }[]
    ).flatMap(({ file, checks }) => checks.map((check) => ({ file: file.slice(folder.length), ...check })));
    expect(checks.filter((check) => check.verdict === "miss")).toEqual([]);
    // Only deterministic repair times cannot be solved as a Markov chain.
    const skipped = checks
      .filter((check) => check.verdict === "skipped")
      .map((check) => `${check.file} ${check.reading}`);
    expect(skipped).toEqual(["cold-deterministic.yaml exact", "hot-deterministic.yaml exact"]);
    expect(checks.filter((check) => check.reading === "exact" && check.verdict === "pass").length).toBe(88);
    expect(code).toBe(0);
  });
});
