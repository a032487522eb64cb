import { expect, it } from "vitest";
import { BddTooLargeError } from "../../src/kernel/decisionDiagram/binaryDecisionDiagram.js";
import { attemptComputation, computeIfFeasible } from "../../src/review/study/attemptComputation.js";

const throwing = (error: Error) => () => {
  throw error;
};

it("a computation that is too large gives its reason instead of a figure", () => {
  const compute = throwing(new BddTooLargeError());
  expect(attemptComputation(compute)).toEqual({ failure: expect.stringContaining("too complex to evaluate") });
  expect(computeIfFeasible(compute)).toBeUndefined();
  expect(computeIfFeasible(() => 0)).toBe(0);
});

it("a programming error is not hidden", () => {
  expect(() => computeIfFeasible(throwing(new TypeError("bug")))).toThrow(TypeError);
});
