import { describe, expect, it } from "vitest";
import { enumerate, TooManyStates } from "../../../../src/solvers/markov/stateSpace/enumerate.js";
import { isSurelyLarger } from "../../../../src/solvers/markov/stateSpace/stroll.js";
import { modelOf as modelIn } from "../../../cluster/membership/designed.js";

const modelOf = (architecture, nodes) => modelIn(`architecture: ${architecture}\nnodes: ${nodes}`);

describe("the early check for a chain that is too large", () => {
  it.each([
    ["n+1", 4],
    ["active-active", 4],
    ["quorum", 3],
    ["orchestrated", 3],
    ["training", 3],
  ])("has no false positive, and detects a limit of a tenth of the size: %s of %d", (architecture, nodes) => {
    const model = modelOf(architecture, nodes);
    const { states } = enumerate(model);
    expect(isSurelyLarger(model, {}, states)).toBe(false);
    expect(isSurelyLarger(model, {}, Math.floor(states / 10))).toBe(true);
  });

  it("succeeds long before visiting as many states as the limit", () => {
    const model = modelOf("active-active", 8);
    let asked = 0;
    const goOn = () => ++asked * 500 < 100_000;
    expect(isSurelyLarger(model, { goOn }, 300_000)).toBe(true);
  });

  it("stops generation long before the limit is reached", () => {
    let followed = 0;
    const progress = (done) => {
      followed = done;
    };
    expect(() => enumerate(modelOf("n+1", 12), { progress, maxStates: 100_000 })).toThrow(TooManyStates);
    expect(followed).toBeLessThan(5_000);
  });
});
