import { describe, expect, test } from "vitest";
import { createScenarioOverride } from "../../../src/cli/flags/scenarioFlags.js";
import { normalizeFlagDashes, normalizeFlagSpellings } from "../../../src/cli/terminal/normalizeArgs.js";
import { check, simulate } from "../../../src/index.js";
import { runHasim } from "../runCli.js";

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
  test.each([
    [
      "run single --json out.json",
      '--json: prints to standard output and does not take a file name; try "hasim run single --json > out.json"',
    ],
    [
      "run s.yaml downtimeCost=$5/h",
      "downtimeCost=$5/h: unexpected argument; a flag begins with two dashes; try \"--downtime-cost '$5/h'\"",
    ],
    [
      "run single --method exac",
      '--method: "exac" is not one of auto, monte-carlo, rare-event, exact, episodes; try "exact"',
    ],
    ["export single", "--to: is required (one of prism, prism-explicit, json)"],
    ["fit", 'hasim fit: needs at least one file; try "hasim fit outages.csv --since 2024-01-01 --until 2024-12-31"'],
    ["nines 99 98", '98: unexpected argument for hasim nines; try "hasim nines --help"'],
  ])("hasim %s", async (args, message) =>
    expect(await runHasim(args.split(" "))).toMatchObject({ code: 2, stderr: `${message}\n` }),
  );
});

test("a scenario with only needs is not simulated as a single server", () => {
  const needs = { needs: { objectives: { rto: "48h" }, downtimeCost: "$20/h" } };
  expect(check(needs)).toEqual([]);
  expect(() => simulate(needs)).toThrow(
    "architecture: is missing; this scenario lists only requirements, so use hasim plan",
  );
});
