import { expect, it } from "vitest";
import { formatRoughMoney } from "../../../src/input/format/numbers.js";
import { findRecommendedResult } from "../../../src/report/plan/decision.js";
import { roundTotalAnnualCost } from "../../../src/report/plan/planCosts.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { summarizeDataSafeguards } from "../../../src/study/design/summarizeSafeguards.js";
import { parseValidScenario } from "../../scenario/fixtures.js";
import { cachedPlan } from "../planHelpers.js";

it.each([
  ["sync", "a sync replica"],
  ["semi-sync", "a semi-sync replica"],
  ["async", "an async replica"],
])("the safeguards name a replica in %s mode", (mode, text) => {
  const scenario = parseValidScenario(`architecture: active-passive\nreplication: {mode: ${mode}}`);
  const built = buildDesignFromScenario(scenario);
  if ("validationErrors" in built) throw new Error("the scenario is invalid");
  expect(summarizeDataSafeguards(scenario, built.design, []).included).toContainEqual(
    expect.objectContaining({ text }),
  );
});

it("the reasons give the difference of the totals as they are shown", { tags: "deep" }, () => {
  const plan = cachedPlan(
    "needs: {downtimeCost: $37/h, constraints: {architectures: [single, active-passive], maxNodes: 2, repairContracts: [four-hour], settings: false}}",
  );
  const pair = plan.candidates.find(({ nodes }) => nodes === 2)!;
  const more = roundTotalAnnualCost(pair) - roundTotalAnnualCost(findRecommendedResult(plan)!);
  const text = `costs ${formatRoughMoney(more, "USD")}/year more`;
  expect(pair.why).toEqual([text]);
  expect(plan.recommendation!.reasons.at(-1)).toContain(text);
});
