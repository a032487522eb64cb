import { expect, test } from "vitest";
import { computeMonteCarloMetrics } from "../../../src/metrics/fromMonteCarlo.js";
import { generateCandidates } from "../../../src/planner/designs/generateCandidates.js";
import { createCandidateEvaluator } from "../../../src/planner/evaluation/candidateEvaluator.js";
import { type ParsedPlanRequest, parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { SEED } from "../../sampling.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

test.each([SEED + 1])(
  "the simulated downtime of a pair in two sites allows for the loss of both, with seed %i",
  (seed) => {
    const text = `{seed: ${seed}, prices: cloud, state: stateless, sites: [{name: a, nodes: 1}, {name: b, nodes: 1}], needs: {constraints: {architectures: [active-passive], maxNodes: 2}}}`;
    const context = parsePlanRequest({ text, fileName: "x.yaml", catalog: shippedCatalog }) as ParsedPlanRequest;
    const pair = generateCandidates(context).candidates.find(({ id }) => id.includes("in-2-sites"))!;
    const { life, repair } = pair.scenario.spec.sites![0]!.fails!;
    const bothLost = (repair.mean / (life.mean + repair.mean)) ** 2;
    const sample = createCandidateEvaluator().evaluate(pair).getYears("downtime").sample();
    const { mean, high } = computeMonteCarloMetrics(pair.design.model, sample, null, 0.99).unavailability;
    expect(high).toBeGreaterThan(mean! + bothLost);
  },
);
