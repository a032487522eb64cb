// @module-tag deep
import { describe, expect, it } from "vitest";
import { generateMarkovChain, TooManyStatesError } from "../../../../src/solvers/markov/stateSpace/generateChain.js";
import { probeExceedsStateLimit } from "../../../../src/solvers/markov/stateSpace/stateLimitProbe.js";
import { buildModel as modelIn } from "../../../cluster/membership/longRun.js";
import { sampleCases } from "../../../sampling.js";

const buildModel = (architecture, nodes) => modelIn(`architecture: ${architecture}\nnodes: ${nodes}`);

describe("the early check for a chain that is too large", () => {
  it.each(
    sampleCases(
      5,
      [
        ["n+1", 4],
        ["active-active", 4],
        ["quorum", 3],
        ["orchestrated", 3],
        ["training", 3],
      ],
      2,
    ),
  )("has no false positive, and detects a limit of a tenth of the size: %s of %d", (architecture, nodes) => {
    const model = buildModel(architecture, nodes);
    const { states } = generateMarkovChain(model);
    expect(probeExceedsStateLimit(model, {}, states)).toBe(false);
    expect(probeExceedsStateLimit(model, {}, Math.floor(states / 10))).toBe(true);
  });

  it("succeeds long before visiting as many states as the limit", () => {
    const model = buildModel("active-active", 8);
    let polls = 0;
    const goOn = () => ++polls * 500 < 100_000;
    expect(probeExceedsStateLimit(model, { goOn }, 300_000)).toBe(true);
  });

  it("stops generation long before the limit is reached", () => {
    let followed = 0;
    const progress = (done) => {
      followed = done;
    };
    expect(() => generateMarkovChain(buildModel("n+1", 12), { progress, maxStates: 100_000 })).toThrow(
      TooManyStatesError,
    );
    expect(followed).toBeLessThan(5_000);
  });
});
