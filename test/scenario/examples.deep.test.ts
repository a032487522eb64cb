// @module-tag deep
import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";

/** These folders have tests of their own, and so have the plans in decisions/. Every other `expect:` is verified here. */
const VERIFIED_ELSEWHERE = /^scenarios\/(drills|essay|measured|reference|stack)\/[^/]+$/;

const examples = readdirSync("scenarios", { recursive: true })
  .map((name) => `scenarios/${name}`)
  .filter((file) => /\.ya?ml$/.test(file) && !VERIFIED_ELSEWHERE.test(file))
  .filter((file) => {
    const text = readFileSync(file, "utf8");
    return /^expect:/m.test(text) && !(file.startsWith("scenarios/decisions/") && /^needs:/m.test(text));
  });

it.each(sampleCases(18, examples))("%s meets its expectations", async (file) => {
  // A longer run tightens the check of a value, which must be in the confidence interval, but not that of a range.
  const hasValues = parse(readFileSync(file, "utf8")).expect.some((expectation) => "value" in expectation);
  const { stdout, code } = await runHasim(["verify", resolve(file), ...(hasValues ? [] : ["--max-events", "300000"])]);
  expect(stdout).toMatch(/^PASS: /);
  expect(code).toBe(0);
});
