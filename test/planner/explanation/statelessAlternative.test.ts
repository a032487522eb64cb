// @module-tag deep
import { describe, expect, it } from "vitest";
import { formatPlanAnswer } from "../../../src/report/answer/planAnswer.js";
import { cachedPlan } from "../planHelpers.js";

/** A failover takes longer than this RTO, and a load balancer does not. */
const plan = (before: string, objectives = "rto: 10s") =>
  cachedPlan(`${before}
needs: {objectives: {${objectives}}, constraints: {maxNodes: 2, repairContracts: [four-hour], settings: false}}`);

describe("a plan that fails only because the service is assumed to be stateful", () => {
  it("names the assumption, and what a stateless service would get", () => {
    const assumed = plan("");
    expect(assumed.obstacle!.ifStateless!.to).toBe(plan("state: stateless").recommendation!.candidate.id);
    expect(formatPlanAnswer(assumed, { color: false, width: 160 }).replaceAll(/\s+/g, " ")).toContain(
      "The plan assumes that the service is stateful. If it is stateless (--state stateless), choose",
    );
  });

  it.each([
    ["the state is given", "state: stateful", undefined],
    ["there is an RPO", "", "rto: 10s, rpo: 1h"],
    ["a stateless service would fail too", "", "rto: 10ms"],
  ])("does not if %s", { tags: "release" }, (_, before, objectives) =>
    expect(plan(before, objectives).obstacle).not.toHaveProperty("ifStateless"),
  );
});
