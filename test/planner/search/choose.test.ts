// @module-tag deep
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { assessCandidate, conservativeTotalCost } from "../../../src/planner/judgment/assessCandidate.js";
import { choose } from "../../../src/planner/search/choose.js";
import { createPlanProblem } from "../../../src/planner/search/planProblem.js";
import { clearlyMissesRto } from "../../../src/planner/search/screenByRto.js";
import { listTunedCandidateVariants } from "../../../src/planner/search/tuneSettings.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

const toRequest = (text) => ({ text, fileName: "x.yaml", catalog: shippedCatalog });
const SMALL = "needs: {objectives: {rto: 1h}, constraints: {maxNodes: 3, repairContracts: [next-business-day]}}";

const targets = fc.record({
  rto: fc.constantFrom(20, 35, 50, 56, 60, 300, 14_400, 172_800),
  availability: fc.constantFrom(0.99, 0.9999, 0.99999),
  compliance: fc.constantFrom(0.5, 0.9, 0.98),
  downtimeCost: fc.constantFrom(0, 0.1, 3, 100),
});
const withTargets = ({ requirements }, { downtimeCost, ...objectives }) => ({
  ...requirements,
  downtimeCost,
  objectives: { ...requirements.objectives, ...objectives },
});

describe("the search", () => {
  test("costs what the best of all clusters and settings does, up to a tie", () => {
    const problem = createPlanProblem(toRequest(SMALL));
    const { context, space } = problem;
    const matchesBruteForce = (stated) => {
      const requirements = withTargets(problem, stated);
      const { chosen, considered } = choose(space, requirements);
      const totals = considered
        .flatMap((cluster) => [cluster, ...listTunedCandidateVariants(context, cluster, requirements)])
        .map((candidate) => assessCandidate(space.evaluator, candidate, requirements))
        .filter(({ feasible }) => feasible)
        .map((assessment) => conservativeTotalCost(assessment, requirements));
      expect(chosen === null).toBe(totals.length === 0);
      if (chosen) expect(conservativeTotalCost(chosen, requirements)).toBeLessThanOrEqual(1.01 * Math.min(...totals));
    };
    fc.assert(fc.property(targets, matchesBruteForce), { numRuns: 10 });
  });

  test("does not depend on what was asked before", () => {
    const questions = fc.sample(targets, { numRuns: 4 });
    const answerAll = (list) => {
      const problem = createPlanProblem(toRequest(SMALL));
      return list.map((stated) => {
        const { chosen } = choose(problem.space, withTargets(problem, stated));
        return chosen && [chosen.candidate.id, chosen.metrics.unavailability, chosen.byObjective.rto.kept];
      });
    };
    expect(answerAll(questions.toReversed()).toReversed()).toEqual(answerAll(questions));
  });

  test("skips clusters whose sketch misses the RTO, and their full solution misses it too", () => {
    const { space, requirements } = createPlanProblem(toRequest(SMALL.replace("1h", "20s")));
    const screened = space.candidates.filter((cluster) => clearlyMissesRto(space.evaluator, cluster, requirements));
    expect(screened.length).toBeGreaterThan(0);
    const evaluated = choose(space, requirements).listEvaluated();
    for (const cluster of screened) {
      expect(evaluated).not.toContain(cluster);
      expect(assessCandidate(space.evaluator, cluster, requirements).byObjective.rto.verdict).toBe("missed");
    }
  });
});
