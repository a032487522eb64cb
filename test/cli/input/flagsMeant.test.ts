import { describe, expect, test } from "vitest";
import { overridesBy } from "../../../src/cli/flags/scenarioFlags.js";
import { flagsMeant, withShortDashes } from "../../../src/cli/terminal/meant.js";
import { notUnderstood } from "../../../src/cli/terminal/notUnderstood.js";
import { check, simulate } from "../../../src/index.js";
import { formatProblem } from "../../../src/input/diagnostics/problem.js";
import { problems } from "../../scenario/catalogue.js";

const flags = ["arch", "downtime-cost", "json", "nodes", "repair-contract", "rto"];

describe("flags spelt otherwise", () => {
  test("long dashes of a web page are short ones, but not before numbers", () => {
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
  ])("%j", (words, meant) => expect(flagsMeant(words, flags)).toEqual(meant));

  test("what is no flag stays", () => expect(flagsMeant(["run", "--colour", "--json"], flags)).toBeUndefined());

  test("a name to vary is a flag in any letters", () => expect(overridesBy("Nodes", "3")).toEqual({ nodes: "3" }));
});

describe("what cannot be understood names its cause", () => {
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

  test("a word that is no choice", () => {
    const message = 'Invalid values:\n  Argument: method, Given: "exac", Choices: "auto", "exact"';
    expect(said(message, ["run"])).toEqual(['--method: "exac" is not one of auto, exact; try "exact"']);
  });

  test("money that the shell has cut", () => {
    const text = problems("architecture: n+1\nnodes: 3", { downtimeCost: "000/min" });
    expect(text[0]).toContain("write --downtime-cost '$5000/min' in single quotes");
  });
});

test("a question for a plan is not answered for a single server", () => {
  const needs = { needs: { objectives: { rto: "48h" }, downtimeCost: "$20/h" } };
  expect(check(needs)).toEqual([]);
  expect(() => simulate(needs)).toThrow("architecture: is missing: this is a question for hasim plan");
});
