import { expect, test } from "vitest";
import { computeExactMetrics } from "../../../src/metrics/fromMarkovChain.js";
import { generateCandidates } from "../../../src/planner/designs/generateCandidates.js";
import { createCandidateEvaluator } from "../../../src/planner/evaluation/candidateEvaluator.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

/** Every distribution is exponential, so the Markov chain, though too large for a plan, gives the true value. */
const POOL = `state: stateless
node:
  failures:
    hardware: {mtbf: {exponential: 600d}, detection: {exponential: 10s}, mttr: {exponential: 12h}}
    os: {mtbf: {exponential: 2000d}, detection: {exponential: 10s}, mttr: {exponential: 10min}}
    application: {mtbf: {exponential: 1000d}, detection: {exponential: 10s}, mttr: {exponential: 30s}}
failover: {exponential: 30s}
manualRecovery: {exponential: 1h}
crews: 2
needs: {services: [{demand: 4000/s, capacityPerNode: 1500/s, maxUtilization: 100%}], constraints: {architectures: [active-active], maxNodes: 4}}`;

test("outages too rare for a few thousand simulated years use rare-event simulation, which does not miss the long ones", {
  tags: "deep",
}, () => {
  const context = parsePlanRequest({
    text: POOL,
    fileName: "x.yaml",
    catalog: shippedCatalog,
    overrides: { environment: "none" },
  });
  if ("problems" in context) throw new Error(context.problems[0]?.message);
  const four = generateCandidates(context).candidates.find(({ nodes }) => nodes === 4)!;
  const evaluation = createCandidateEvaluator().evaluate(four);
  const { solver, unavailability } = evaluation.simulate();
  expect(solver).toBe("rare-event");
  const truth = computeExactMetrics(four.design.model, 0, { maxStates: 20_000, insight: false }).perService
    .unavailability.mean!;
  expect(truth).toBeGreaterThan(unavailability.low);
  expect(truth).toBeLessThan(unavailability.high);
  expect(unavailability.high / unavailability.low).toBeLessThan(1.5);
  const solved = evaluation.getMetrics();
  expect(solved.solver).toBe("episodes");
  expect(truth).toBeGreaterThan(solved.unavailability.low);
  expect(truth).toBeLessThan(solved.unavailability.high);
});
