import { describe, expect, it } from "vitest";
import { deriveRngKeyFromSeed } from "../../src/kernel/random/namedStreams.js";
import { StepwiseSimulation } from "../../src/solvers/simulation/stepwiseSimulation.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import { parseValidScenario } from "../scenario/fixtures.js";

describe("a stall of a service that hundreds of nodes share", () => {
  it("takes a few marks for each event, and not one for each node", () => {
    const resolved = buildDesignFromScenario(
      parseValidScenario("architecture: active-active\nnodes: 300\nstate: stateful"),
    );
    if (!("design" in resolved)) throw new Error(JSON.stringify(resolved));
    const simulation = new StepwiseSimulation(resolved.design.model, deriveRngKeyFromSeed("stalls"));
    let marks = 0;
    let stalls = 0;
    simulation.listener = { onMark: () => marks++ };
    simulation.reset(0);
    while (simulation.events < 1000) {
      simulation.step();
      stalls += simulation.world.view("whole", "isStalled")[0]!;
    }
    expect(stalls).toBeGreaterThan(20);
    expect(marks).toBeLessThan(4 * simulation.events);
  });
});
