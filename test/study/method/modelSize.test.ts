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

it("no chain has fewer states than its estimate", () => {
  const isCheckable = (text: string): boolean => {
    if (check(text).length > 0) return false;
    const states = estimateMinChainStates(buildModel(text));
    return states > 8 && states < 300;
  };
  const clusters = randomCluster(ANY_DISTRIBUTIONS, 5, ["patroni", "kubernetes"]).filter(isCheckable);
  const property = fc.property(clusters, (text) => {
    const model = buildModel(text);
    expect(() => generateMarkovChain(model, { maxStates: estimateMinChainStates(model) - 1 })).toThrow(
      TooManyStatesError,
    );
  });
  fc.assert(property, { numRuns: 3, endOnFailure: true });
});
