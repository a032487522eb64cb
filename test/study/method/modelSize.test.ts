// @module-tag deep
import fc from "fast-check";
import { expect, it } from "vitest";
import { parseScenarioWithDesign } from "../../../src/api/argumentValidation.js";
import { check } from "../../../src/index.js";
import { generateMarkovChain, TooManyStatesError } from "../../../src/solvers/markov/stateSpace/generateChain.js";
import { chooseMarkovStateLimit, estimateMinChainStates } from "../../../src/study/method/stateSpaceSize.js";
import { ANY_DISTRIBUTIONS, randomCluster } from "../../solvers/randomClusters.js";

const buildModel = (text: string) => parseScenarioWithDesign(text, {}).design.model;

it("six nodes with three failure modes have at least C(12, 6) states", () => {
  expect(estimateMinChainStates(buildModel("{architecture: n+1, nodes: 6}"))).toBe(924);
});

it("a chain is hardly attempted if it is certain to exceed the state limit", () => {
  const model = buildModel("{architecture: n+1, nodes: 6}");
  expect(chooseMarkovStateLimit(model, 924)).toBe(924);
  expect(chooseMarkovStateLimit(model, 923)).toBeLessThan(8);
});

/**
 * Asserts that `estimateMinChainStates` is a lower bound for random clusters, and returns how many of them were small
 * enough to check.
 */
function checkLowerBound(numRuns: number): number {
  const models = fc
    .sample(randomCluster(ANY_DISTRIBUTIONS, 5, ["patroni", "kubernetes"]), { seed: 8, numRuns })
    .filter((text) => check(text).length === 0)
    .map((text) => [text, buildModel(text)] as const)
    .filter(([, model]) => estimateMinChainStates(model) > 8 && estimateMinChainStates(model) < 300);
  for (const [text, model] of models)
    expect(() => generateMarkovChain(model, { maxStates: estimateMinChainStates(model) - 1 }), text).toThrow(
      TooManyStatesError,
    );
  return models.length;
}

it("the estimated number of states is a lower bound for a few random clusters", { tags: "release" }, () => {
  expect(checkLowerBound(20)).toBeGreaterThan(1);
});

it("no chain has fewer states than its lower bound", { tags: "release" }, () => {
  expect(checkLowerBound(120)).toBeGreaterThan(10);
});
