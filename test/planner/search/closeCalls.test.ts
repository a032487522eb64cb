// @module-tag deep
// @module-tag release
import { expect, test } from "vitest";
import { plan } from "../../../src/index.js";
import { formatPlanDetails } from "../../../src/report/plan/planDetailsText.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { findRecommendation } from "../recommendationHelpers.js";

const STYLE = { color: false, width: 160 };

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

test("a plan leads with the restore that lies at the RTO", () => {
  const constraints = { architectures: ["backup-and-restore", "active-passive"] };
  const result = plan({
    backup: { success: "95%" },
    needs: { objectives: { rto: "8h", rpo: "1h", availability: "99.8%" }, survive: "none", constraints },
  });
  const { nearMiss, scenario } = result.recommendation;
  expect(nearMiss).toMatchObject({
    id: expect.stringMatching(/^backup-and-restore/),
    objective: "rto",
    measure: expect.stringContaining("restore time"),
  });
  expect(formatPlanDetails(result, STYLE)).toMatch(/^[^$]*\nIt costs about .*\nA cheaper option/);
  expect(scenario).toMatchObject({ replication: { mode: "sync" } });
  expect(formatPlanDetails(result, STYLE)).not.toMatch(/but\s+\./);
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

test("a limit on nodes is named as the obstacle if only a much larger cluster survives common causes", () => {
  const { obstacle } = plan(`environment: none
state: stateless
commonCause: {every: 4d, perNode: 1%, mttr: {exponential: 100d}, crew: false}
node: {failures: {machine: {mtbf: 100000y, mttr: 1h, crew: false}}}
needs:
  objectives: {availability: 99.9%}
  constraints: {architectures: [active-active], repairContracts: [four-hour], maxNodes: 3}`);
  // Each node is down a fifth of the time, and 0.2^4 > 0.1% > 0.2^5.
  expect(obstacle.relaxations).toContainEqual(expect.objectContaining({ objective: "constraints.maxNodes", value: 5 }));
});

test("a share just above its target is confirmed at a finer resolution, and a long simulation agrees", () => {
  const { nodes, kept, out } = findRecommendation("needs: {objectives: {rto: 30s}}");
  expect(nodes).toBe(3);
  expect(kept.low).toBeGreaterThan(0.9);
  const { rto } = evaluateLongRun(out, { method: "crude", replications: 1000 });
  expect(rto.kept.low).toBeLessThan(kept.high);
  expect(rto.kept.high).toBeGreaterThan(kept.low);
});

test("a finer resolution does not confirm a share that overlapping failures put below its target", () => {
  const { nodes, out } = findRecommendation(
    "needs: {objectives: {rto: 30s}, downtimeCost: $50000/h, constraints: {settings: false}}",
  );
  // The cheaper pairs in two zones recover in time from 88% to 89.8% of their node failures.
  expect(nodes).toBe(3);
  expect(evaluateLongRun(out, { method: "episodes" }).rto.kept.mean).toBeGreaterThan(0.9);
});
