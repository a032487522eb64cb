import { describe, expect, test } from "vitest";
import { overridesBy } from "../../../src/cli/flags/scenarioFlags.js";
import { flagsMeant, withShortDashes } from "../../../src/cli/terminal/meant.js";
import { notUnderstood } from "../../../src/cli/terminal/notUnderstood.js";
import { check, simulate } from "../../../src/index.js";
import { formatProblem } from "../../../src/input/diagnostics/problem.js";
import { problems } from "../../scenario/catalogue.js";

const flags = ["arch", "downtime-cost", "json", "nodes", "repair-contract", "rto"];

describe("alternative spellings of flags", () => {
  test("typographic dashes become hyphens, except before numbers", () => {
    const typed = ["run", "–rto", "30s", "—json", "–-arch", "-–seed", "–5", "-5"];
    expect(withShortDashes(typed)).toEqual(["run", "--rto", "30s", "--json", "--arch", "--seed", "–5", "-5"]);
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
  ])("normalizes %j", (words, meant) => expect(flagsMeant(words, flags)).toEqual(meant));

  test("an unknown flag is left unchanged", () =>
    expect(flagsMeant(["run", "--colour", "--json"], flags)).toBeUndefined());

  test("a varied name matches a flag in any letter case", () =>
    expect(overridesBy("Nodes", "3")).toEqual({ nodes: "3" }));
});

describe("a usage error names its cause", () => {
  const said = (message: string, words: string[]) => notUnderstood(message, words, flags).problems.map(formatProblem);

  test("a file after --json", () => {
    expect(said("Unknown argument: out.json", ["run", "s.yaml", "--json", "out.json"])).toEqual([
      '--json: prints the answer and takes no file; try "hasim run s.yaml --json > out.json"',
    ]);
  });

  test("a flag without its dashes", () => {
    expect(said("Unknown argument: downtimeCost=$5/h", ["run", "s.yaml", "downtimeCost=$5/h"])).toEqual([
      "downtimeCost=$5/h: is no file; a flag begins with two dashes; try \"--downtime-cost '$5/h'\"",
    ]);
  });

  test("a value that is not among the choices", () => {
    const message = 'Invalid values:\n  Argument: method, Given: "exac", Choices: "auto", "exact"';
    expect(said(message, ["run"])).toEqual(['--method: "exac" is not one of auto, exact; try "exact"']);
  });

  test("an amount of money that the shell has expanded", () => {
    const text = problems("architecture: n+1\nnodes: 3", { downtimeCost: "000/min" });
    expect(text[0]).toContain("write --downtime-cost '$5000/min' in single quotes");
  });
});

test("a scenario with only needs is not simulated as a single server", () => {
  const needs = { needs: { objectives: { rto: "48h" }, downtimeCost: "$20/h" } };
  expect(check(needs)).toEqual([]);
  expect(() => simulate(needs)).toThrow("architecture: is missing: this is a question for hasim plan");
});
