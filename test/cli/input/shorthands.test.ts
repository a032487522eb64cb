import { expect, test } from "vitest";
import { parseSweepAxisFlags } from "../../../src/cli/flags/sweepAxisFlags.js";
import { expandDesignShorthand } from "../../../src/cli/terminal/normalizeArgs.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";

test("a design or platform name works without its flag, while files and other names are left alone", () => {
  const read = (scenario: string, others?: string[]) =>
    expandDesignShorthand({ scenario, others }, ["arch", "fault", "platform"]);
  expect(read("N + 1")).toMatchObject({ arch: "N + 1", scenario: undefined });
  expect(read("n+2", ["active-passive"])).toMatchObject({ arch: "n+2,active-passive", others: undefined });
  expect(read("Patroni")).toMatchObject({ arch: "Patroni", scenario: undefined });
  for (const name of ["shop", "package.json", "n+1.yaml"]) expect(read(name)).toMatchObject({ scenario: name });
  expect(expandDesignShorthand({ scenario: "n+1", arch: "single" }, ["arch"])).toMatchObject({
    scenario: "n+1",
  });
});

test("0,97 is ambiguous for a fractional field, but 0,2 is two values for an integer field", () => {
  const parseValues = (text: string) => parseSweepAxisFlags(text)[0]!.values;
  expect(() => parseValues("coverage=0,97")).toThrow(
    expect.objectContaining({
      problems: [expect.objectContaining({ message: expect.stringContaining("can mean 0.97 or 0;97") })],
    }),
  );
  expect(parseValues("coverage=0;97")).toEqual(["0", "97"]);
  expect(parseValues("spares=0,2")).toEqual(["0", "2"]);
  for (const range of ["3..5", "3-5", "3 to 5"]) expect(parseValues(`nodes=${range}`)).toEqual(["3", "4", "5"]);
});

test("decimal and thousands commas within list values are reported", () => {
  const suggesting = (text: string) =>
    expect.objectContaining({ message: expect.stringContaining(`can mean ${text} or`) });
  const lists = { "$5,000/min,$6,000/min": "$5000/min,$6000/min", "97,5%,99,9%": "97.5%,99.9%" };
  for (const [list, suggestion] of Object.entries(lists))
    expect(() => parseSweepAxisFlags(`x=${list}`)).toThrow(
      expect.objectContaining({ problems: [suggesting(suggestion)] }),
    );
});

test("1 among fractions is a fraction, and 1.0 is one everywhere", () => {
  expect(parseSweepAxisFlags("coverage=0.9,1")[0]!.values).toEqual(["0.9", "1.0"]);
  expect(parseSweepAxisFlags("nodes=1,2")[0]!.values).toEqual(["1", "2"]);
  const pair = "architecture: active-passive";
  expect(parseValidScenario(pair, { "objectives.degraded": "1.0" }).objectives.degraded).toBe(1);
  expect(listScenarioProblems(pair, { "objectives.degraded": "1" })).toEqual([expect.stringContaining("100% or 1%")]);
});

test("a dotted key at the top of a file stands for nested blocks, and may not repeat a field", () => {
  const yaml = "architecture: n+1\nobjectives: {rpo: 1h}\nobjectives.rto: 30s\n";
  expect(parseValidScenario(yaml).objectives).toMatchObject({ rto: 30, rpo: 3600 });
  expect(listScenarioProblems(`${yaml}objectives.RPO: 2h\n`)).toEqual([
    expect.stringMatching(/^x\.yaml:4:1 objectives\.RPO: unknown key/),
  ]);
  expect(listScenarioProblems("architecture: n+1\nobjectives.rto: 30\n")).toEqual([
    expect.stringMatching(/^x\.yaml:2:17 objectives\.rto: "30"/),
  ]);
});
