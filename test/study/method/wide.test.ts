import fc from "fast-check";
import { expect, it } from "vitest";
import { questionFrom } from "../../../src/api/given.js";
import { check } from "../../../src/index.js";
import { enumerate, TooManyStates } from "../../../src/solvers/markov/stateSpace/enumerate.js";
import { fewestStates, worthTrying } from "../../../src/study/method/wide.js";
import { OF_ANY_KIND, randomCluster } from "../../solvers/randomClusters.js";

const modelOf = (text: string) => questionFrom(text, {}).design.model;

it("six nodes that fail in three ways have 12 over 6 states at least", () => {
  expect(fewestStates(modelOf("{architecture: n+1, nodes: 6}"))).toBe(924);
});

it("a chain is not worth a try where it has too many for sure", () => {
  const model = modelOf("{architecture: n+1, nodes: 6}");
  expect(worthTrying(model, 924)).toBe(924);
  expect(worthTrying(model, 923)).toBeLessThan(8);
});

/** Asserts that `fewestStates` is a lower bound for random clusters, and returns how many of them were small enough to check. */
function checkLowerBound(numRuns: number): number {
  const models = fc
    .sample(randomCluster(OF_ANY_KIND, 5, ["patroni", "kubernetes"]), { seed: 8, numRuns })
    .filter((text) => check(text).length === 0)
    .map((text) => [text, modelOf(text)] as const)
    .filter(([, model]) => fewestStates(model) > 8 && fewestStates(model) < 300);
  for (const [text, model] of models)
    expect(() => enumerate(model, { maxStates: fewestStates(model) - 1 }), text).toThrow(TooManyStates);
  return models.length;
}

it("the estimated number of states is a lower bound for a few random clusters", () => {
  expect(checkLowerBound(20)).toBeGreaterThan(1);
});

it("no chain has fewer states than is said of it", { tags: "deep" }, () => {
  expect(checkLowerBound(120)).toBeGreaterThan(10);
});
