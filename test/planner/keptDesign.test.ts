import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { createDesignCache, createPlanJudge } from "../../src/jobs/plan/planJudge.js";

describe("a plan beside today's design", () => {
  it.each([
    [
      "state: stateless\nneeds: {today: active-passive, objectives: {rto: 5m}, constraints: {maxNodes: 2, settings: false}}",
      true,
    ],
    // It meets the targets, but a single server costs less.
    ["needs: {today: active-passive, objectives: {rto: 7d}, constraints: {maxNodes: 2, settings: false}}", false],
    ["needs: {today: single, objectives: {rto: 5m}, constraints: {maxNodes: 2, settings: false}}", false],
  ])("says whether it recommends that design for %j", { tags: "deep" }, (text, isToday) => {
    const judge = createPlanJudge({ text, fileName: "q.yaml", catalog: loadPresetCatalog() }, createDesignCache());
    expect(judge({})!.isToday).toBe(isToday);
  });
});
