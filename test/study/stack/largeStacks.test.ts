import { describe, expect, it } from "vitest";
import { DEPENDENCY_SHAPES, EXPONENTIAL_SERVERS, generateList, stackScenario } from "../../../bench/sizes.js";
import { exactEstimate } from "../../../src/kernel/statistics/estimateArithmetic.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { StackReliabilityDiagram } from "../../../src/study/stack/bddAvailabilityEvaluator.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { buildStackStructureFunction } from "../../../src/study/stack/structureFunction.js";
import { sampleCases } from "../../sampling.js";
import { parseStackQuery } from "./parseStack.js";

const solved = (text: string) => evaluateStack(parseStackQuery(text), { ...DEFAULT_RUN_OPTIONS, method: "exact" });

describe("a thousand services", { tags: "deep" }, () => {
  it("in layers of clusters are up when three of every five are", () => {
    const { availability } = solved(
      stackScenario(1000, DEPENDENCY_SHAPES.layers, () => "architecture: single") + EXPONENTIAL_SERVERS,
    );
    const a = 0.999;
    const u = 0.001;
    expect(availability.mean).toBeCloseTo(a ** 5 * (a ** 5 + 5 * a ** 4 * u + 10 * a ** 3 * u ** 2) ** 199, 11);
  });

  it("of which a hundred share a room count its outage once", () => {
    const own = (s: number) => (s % 10 === 0 ? "architecture: single, in: [a]" : "availability: 99.999%, outage: 5h");
    const room =
      "name: a, kind: room, mtbf: {exponential: 4950h}, mttr: {exponential: 50h}, detection: immediate, restart: immediate";
    const text = `${stackScenario(1000, DEPENDENCY_SHAPES.chain, own)}  sites: [{${room}}]\n${EXPONENTIAL_SERVERS.replace("9990h", "999990h")}`;
    const { availability, solver } = evaluateStack(parseStackQuery(text), {
      ...DEFAULT_RUN_OPTIONS,
      maxEvents: 100_000,
      mttfEvents: 1,
      level: 0.999,
    });
    expect(solver).toBe("combined");
    // The room is one event of the fault tree, so nothing is left to sampling.
    for (const end of [availability.low, availability.high]) expect(end).toBeCloseTo(0.99 * 0.99999 ** 1000, 12);
  });

  it.each(sampleCases(4, ["chain", "star", "hub", "layers"] as const, 3))(
    "need only a few diagram steps each: %s",
    (shape) => {
      const share = exactEstimate(0.001);
      const { bdd } = buildStackStructureFunction({
        graph: parseStackQuery(stackScenario(1000, DEPENDENCY_SHAPES[shape])).stack,
        own: generateList(1000, () => ({
          unavailability: share,
          outagesPerYear: share,
          degraded: share,
          listKinds: () => [],
        })),
        shared: { causes: [], jointLosses: [] },
      });
      expect(bdd.steps).toBeLessThan(100 * 1000);
    },
  );

  it("that are too entangled are rejected", () => {
    expect(() => solved(stackScenario(1000, DEPENDENCY_SHAPES.tangle))).toThrow("too complex to evaluate");
  });
});

it.each([50, 150])("the errors of %i services in a chain propagate by the derivatives of n f (1 − u)ⁿ⁻¹", (n) => {
  const own = {
    unavailability: { mean: 0.002, low: 0.001, high: 0.003, level: 0.95 },
    outagesPerYear: exactEstimate(3),
    degraded: exactEstimate(0),
    listKinds: () => [],
  };
  const diagram = new StackReliabilityDiagram(
    parseStackQuery(stackScenario(n, DEPENDENCY_SHAPES.chain)).stack,
    generateList(n, () => ({ ...own })),
  );
  const { mean, high } = diagram.perYear(diagram.whole.down);
  expect(mean).toBeCloseTo(n * 3 * 0.998 ** (n - 1), 9);
  expect(high - mean!).toBeCloseTo(Math.sqrt(n) * 0.001 * (n - 1) * 3 * 0.998 ** (n - 2), 4);
});
