import { describe, expect, it, test } from "vitest";
import * as library from "../../src/index.js";

const { check, compare, drill, plan, ScenarioError, simulate, solve, verify } = library;

const PAIR = [
  "architecture: active-passive",
  "node: {failures: {hardware: {mtbf: 100h, mttr: {exponential: 1h}, detection: immediate}}}",
  "failover: immediate",
  "coverage: 100%",
].join("\n");
const EXACT = { method: "exact" } as const;
const any = (value: unknown) => value as never;

describe("invalid input throws a ScenarioError that names it", () => {
  const circular: Record<string, unknown> = {};
  circular.self = circular;
  test.each<[string, () => unknown, RegExp]>([
    ["no scenario", () => simulate(any(undefined)), /^scenario: must be a string or an object, not nothing/],
    ["a number as the scenario", () => solve(any(6)), /^scenario: must be a string or an object, not 6/],
    ["a circular object", () => simulate(circular), /^scenario: cannot be serialized as JSON/],
    [
      "an unknown method",
      () => simulate(PAIR, {}, any({ method: "foo" })),
      /^options method: must be one of auto, .*"foo"/,
    ],
    [
      "a replication",
      () => simulate(PAIR, {}, { replications: 1 }),
      /^options replications: must be "auto" or a whole number of 2/,
    ],
    ["a precision of 5", () => simulate(PAIR, {}, { precision: 5 }), /^options precision: .* between 0 and 1, not 5/],
    [
      "an unknown option",
      () => simulate(PAIR, {}, any({ seeds: 1 })),
      /^options seeds: unknown option; valid options are/,
    ],
    [
      "a number as an override",
      () => simulate(PAIR, any({ nodes: 6 })),
      /^overrides nodes: must be a string .*, not 6/,
    ],
    ["an unknown field", () => solve({ architecture: "n+1", noodles: 6 }), /^scenario:1:\d+ noodles: unknown key/],
    ["an invalid design", () => solve({ architecture: "n+1", nodes: 1 }), /nodes: 1 is too few/],
    [
      "a drill passed to simulate",
      () => simulate({ drill: { platform: "etcd", fault: "kill" } }),
      /architecture: is missing/,
    ],
    ["one scenario to compare", () => compare([PAIR]), /^scenarios: must be a list of two/],
    ["no drill", () => drill(PAIR), /^scenario: has no drill/],
    ["nothing to verify", () => verify(PAIR), /^scenario: has no expect section/],
    ["unknown needs", () => plan({ needs: { places: 2 } }), /needs\.places: unknown key/],
  ])("%s", (_, call, message) => {
    expect(call).toThrow(ScenarioError);
    expect(call).toThrow(message);
  });
});

describe("the library functions", () => {
  // For a hot standby pair with one crew and x = MTTR / MTBF, the probabilities of zero, one and two nodes down are in
  // the ratio 1 : 2x : 2x².
  const x = 1 / 100;
  const both = (2 * x * x) / (1 + 2 * x + 2 * x * x);

  it("solve and compare give the same metrics, and compare gives their difference", () => {
    const single = PAIR.replace("active-passive", "single");
    const pair = PAIR;
    const { results, differences } = compare([single, pair], {}, EXACT);
    expect(results.map(({ unavailability }) => unavailability)).toEqual(
      [single, pair].map((scenario) => solve(scenario).unavailability),
    );
    expect(results[1]!.unavailability.mean).toBeCloseTo(both, 12);
    expect(differences[0]!.downtimePerYear.mean).toBeLessThan(0);
  });

  it("check returns every problem, and none for a valid scenario", () => {
    expect(check(PAIR)).toEqual([]);
    expect(check({ drill: { platform: "etcd", fault: "kill" } })).toEqual([]);
    expect(check({ architecture: "n+1", nodes: 1 }).map(({ path }) => path)).toEqual(["nodes"]);
    expect(check({ architecture: "n+1", failover: "x", coverage: "y" })).toHaveLength(2);
  });

  it("verify passes a correct expected value and fails a wrong one", { tags: "deep" }, () => {
    const expecting = (value: number) =>
      `${PAIR}\nhorizon: 1y\nexpect: [{figure: unavailability, value: ${value}, within: {relative: 1e-9}}]`;
    const options = { replications: 1000, mttfEvents: 1000 };
    const verdict = (value: number) =>
      verify(expecting(value), ["1"], options).map((scenario) => [scenario.reading, scenario.verdict]);
    expect(verdict(both)).toEqual([
      ["exact", "pass"],
      ["simulated", "pass"],
    ]);
    expect(verdict(both / 2)).toEqual([
      ["exact", "miss"],
      ["simulated", "miss"],
    ]);
  });

  it("plan returns a recommendation", { tags: "deep" }, () => {
    const few = { constraints: { repairContracts: ["next-business-day"], architectures: ["single"] } };
    expect(plan({ needs: few }).recommendation?.candidate.architecture).toBe("single");
  });
});
