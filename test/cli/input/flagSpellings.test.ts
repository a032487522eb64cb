import { describe, expect, test } from "vitest";
import { createScenarioOverride } from "../../../src/cli/flags/scenarioFlags.js";
import { normalizeFlagDashes, normalizeFlagSpellings } from "../../../src/cli/terminal/normalizeArgs.js";
import { createUsageError } from "../../../src/cli/terminal/usageErrors.js";
import { check, simulate } from "../../../src/index.js";
import { formatInputError } from "../../../src/input/diagnostics/inputProblem.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";

const flags = ["arch", "downtime-cost", "json", "nodes", "repair-contract", "rto"];

describe("alternative spellings of flags", () => {
  test("typographic dashes become hyphens, except before numbers", () => {
    const typed = ["run", "–rto", "30s", "—json", "–-arch", "-–seed", "–5", "-5"];
    expect(normalizeFlagDashes(typed)).toEqual(["run", "--rto", "30s", "--json", "--arch", "--seed", "–5", "-5"]);
  });

  test.each([
    [
      ["--Nodes", "3"],
      ["--nodes", "3"],
    ],
    [["--downtimeCost=$5/h"], ["--downtime-cost=$5/h"]],
    [
      ["-rto", "30s"],
      ["--rto", "30s"],
    ],
    [
      ["--architecture", "n+1"],
      ["--arch", "n+1"],
    ],
    [
      ["--repair_contract", "NBD"],
      ["--repair-contract", "NBD"],
    ],
  ])("normalizes %j", (args, expected) => expect(normalizeFlagSpellings(args, flags)).toEqual(expected));

  test("an unknown flag is left unchanged", () =>
    expect(normalizeFlagSpellings(["run", "--colour", "--json"], flags)).toBeUndefined());

  test("a varied name matches a flag in any letter case", () =>
    expect(createScenarioOverride("Nodes", "3")).toEqual({ nodes: "3" }));
});

describe("a usage error names its cause", () => {
  const errors = (message: string, args: string[]) =>
    createUsageError(message, args, flags).problems.map(formatInputError);

  test("a file after --json", () => {
    expect(errors("Unknown argument: out.json", ["run", "s.yaml", "--json", "out.json"])).toEqual([
      '--json: prints the answer and takes no file; try "hasim run s.yaml --json > out.json"',
    ]);
  });

  test("a flag without its dashes", () => {
    expect(errors("Unknown argument: downtimeCost=$5/h", ["run", "s.yaml", "downtimeCost=$5/h"])).toEqual([
      "downtimeCost=$5/h: is no file; a flag begins with two dashes; try \"--downtime-cost '$5/h'\"",
    ]);
  });

  test("a value that is not among the choices", () => {
    const message = 'Invalid values:\n  Argument: method, Given: "exac", Choices: "auto", "exact"';
    expect(errors(message, ["run"])).toEqual(['--method: "exac" is not one of auto, exact; try "exact"']);
  });

  test("an amount of money that the shell has expanded", () => {
    const text = listScenarioProblems("architecture: n+1\nnodes: 3", { downtimeCost: "000/min" });
    expect(text[0]).toContain("write --downtime-cost '$5000/min' in single quotes");
  });
});

test("a scenario with only needs is not simulated as a single server", () => {
  const needs = { needs: { objectives: { rto: "48h" }, downtimeCost: "$20/h" } };
  expect(check(needs)).toEqual([]);
  expect(() => simulate(needs)).toThrow("architecture: is missing: this is a question for hasim plan");
});
