// @module-tag deep
import { expect, test } from "vitest";
import { plan } from "../../../src/index.js";

/** A server that is down for 1 hour in 1,000. */
const server = (needs, life = "999h") => ({
  environment: "none",
  state: "stateless",
  detection: "immediate",
  failover: "immediate",
  node: { failures: { machine: { mtbf: life, mttr: "1h", crew: false } } },
  needs: {
    ...needs,
    constraints: { architectures: ["single", "active-active"], repairContracts: ["four-hour"], maxNodes: 2 },
  },
});

test.each([
  ["99.89%", 1, undefined],
  ["99.905%", 2, "single/1/four-hour"],
  ["99.92%", 2, undefined],
])("a server with 99.9%% is a near miss only just short of the target: %s", (availability, nodes, id) => {
  const { recommendation } = plan(server({ objectives: { availability } }));
  expect([recommendation.candidate.nodes, recommendation.nearMiss?.id]).toEqual([nodes, id]);
});

test("a thorough plan simulates its recommendation, and both methods give the closed form", () => {
  const { crossCheck } = plan(server({ objectives: { availability: "99%" }, thorough: true })).recommendation;
  expect(crossCheck.agrees).toBe(true);
  for (const { low, high } of [crossCheck.solvedDowntimePerYear, crossCheck.simulatedDowntimePerYear]) {
    expect(low).toBeLessThan(31_557.61);
    expect(high).toBeGreaterThan(31_557.59);
  }
});

test("a design whose parts age is simulated, and the plan says why", () => {
  const { candidates, notes } = plan(
    server({ objectives: { availability: "99%" } }, { weibull: { shape: 3, mean: "999h" } }),
  );
  expect(candidates[0]).toMatchObject({ solver: "monte-carlo", fallback: "aging" });
  expect(notes.join()).toContain("depend on the seed");
});
