import { describe, expect, it } from "vitest";
import { enumerate, TooManyStates } from "../../../../src/solvers/markov/stateSpace/enumerate.js";
import { isSurelyLarger } from "../../../../src/solvers/markov/stateSpace/stroll.js";
import { modelOf as modelIn } from "../../../cluster/membership/designed.js";

const modelOf = (architecture, nodes) => modelIn(`architecture: ${architecture}\nnodes: ${nodes}`);

describe("a chain that is too large", () => {
  it.each([
    ["n+1", 4],
    ["active-active", 4],
    ["quorum", 3],
    ["orchestrated", 3],
    ["training", 3],
  ])("is never said to be one where it is not: %s of %d", (architecture, nodes) => {
    const model = modelOf(architecture, nodes);
    const { states } = enumerate(model);
    expect(isSurelyLarger(model, {}, states)).toBe(false);
    expect(isSurelyLarger(model, {}, Math.floor(states / 10))).toBe(true);
  });

  it("is known for one long before as many states were met as are allowed", () => {
    const model = modelOf("active-active", 8);
    let asked = 0;
    const goOn = () => ++asked * 500 < 100_000;
    expect(isSurelyLarger(model, { goOn }, 300_000)).toBe(true);
  });

  it("is refused long before all that is allowed was followed", () => {
    let followed = 0;
    const progress = (done) => {
      followed = done;
    };
    expect(() => enumerate(modelOf("n+1", 12), { progress, maxStates: 100_000 })).toThrow(TooManyStates);
    expect(followed).toBeLessThan(5_000);
  });
});
