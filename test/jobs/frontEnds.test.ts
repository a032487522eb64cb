import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { toAnsweredResult } from "../../src/report/shortAnswer/summarizeOutcome.js";
import { includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import { type Answers, QUESTIONS } from "./frontEnds.js";

includeVariedDefaults();

const REVIVERS = {
  // The commands for runs and comparisons do not print the id and the range of each default.
  assumptions: (all) => all.map(({ preset: _, low: __, high: ___, ...printed }) => printed),
  // The page and the command open the files in different orders.
  columns: (all) => all.toSorted((a, b) => a.file.localeCompare(b.file)),
  // Only the report of a comparison has this, and the page computes its result for that.
  survival: () => undefined,
};

/** Converts a result to JSON, as far as the front ends share it. */
const toJson = (result: object) =>
  JSON.parse(JSON.stringify(result), (key, value) => (Object.hasOwn(REVIVERS, key) ? REVIVERS[key](value) : value));

/** Runs the command, and holds the whole result of each other front end against its JSON. */
async function expectAgreement({ page, library, command = page.command, files }: Answers) {
  const written = Object.fromEntries(page?.files.map(({ name, text }) => [name, text]) ?? []);
  const { code, stdout, stderr } = await runHasim([...command, "--json"], { ...files, ...written });
  expect(code, stderr).toBeLessThan(2);
  const printed = toJson(JSON.parse(stdout));
  if (page) {
    expect(toJson(toAnsweredResult(page.source))).toEqual(printed);
    expect(page.source.areTargetsMet).toBe(code === 0);
  }
  // The library is given parsed tables, so it cannot say which columns were read.
  if (library) expect(toJson(library)).toEqual({ ...printed, columns: undefined });
  return printed;
}

const QUICK_QUESTIONS = ["size an inventory"];

describe("the command, the library and the page give the same result", () => {
  for (const [name, { inputs, ask }] of sampleCases(4, Object.entries(QUESTIONS)))
    it(`when they ${name}`, {
      tags: QUICK_QUESTIONS.includes(name) ? [] : "deep",
      timeout: 600_000,
    }, async () => {
      const agree = fc.asyncProperty(inputs, async (input) => {
        await expectAgreement(await ask(input));
      });
      await fc.assert(agree, { numRuns: 1, unbiased: true, endOnFailure: true });
    });

  it("for a stated SLO", { tags: "deep" }, async () => {
    const answers = await QUESTIONS["run a cluster"].ask("{title: shop, architecture: single, slo: {target: 99%}}");
    expect((await expectAgreement(answers)).slo.errorBudget).toBeCloseTo(0.01 * 30 * 86_400);
    expect(answers.page.tables).toContain("99%");
  });
});
