import { expect, test } from "vitest";
import { assessCandidate, conservativeTotalCost } from "../../../src/planner/judgment/assessCandidate.js";
import { chooseCheapestPractices } from "../../../src/planner/judgment/practiceVariants.js";
import { createPlanProblem } from "../../../src/planner/search/planProblem.js";
import { boundTotalUnderThreats, listTunedCandidateVariants } from "../../../src/planner/search/tuneSettings.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

test.each(["$20/h", "$5000/h"])("at %s, no settings beat the bound from data threats", (price) => {
  const { context, space, requirements } = createPlanProblem({
    text: `{ransomware: {}, needs: {downtimeCost: ${price}, constraints: {maxNodes: 1, repairContracts: [four-hour]}}}`,
    fileName: "x.yaml",
    catalog: shippedCatalog,
  });
  const bounded = space.candidates.filter((one) => boundTotalUnderThreats(context, one, requirements) > 0);
  expect(bounded).not.toHaveLength(0);
  for (const cluster of bounded.slice(0, 2))
    for (const tuned of listTunedCandidateVariants(context, cluster, requirements)) {
      const candidate = chooseCheapestPractices(space.evaluator, tuned, requirements);
      const total = conservativeTotalCost(assessCandidate(space.evaluator, candidate, requirements), requirements);
      expect(total, tuned.id).toBeGreaterThanOrEqual(boundTotalUnderThreats(context, cluster, requirements));
    }
});
