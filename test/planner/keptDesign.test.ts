import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { createDesignCache, createPlanJudge } from "../../src/jobs/plan/planJudge.js";
import { runHasim } from "../cli/runCli.js";

describe("a plan beside today's design", () => {
  it.each([
    ["state: stateless\nneeds: {today: active-passive, objectives: {rto: 5m}}", true, "met"],
    // As stated, the pair can split.
    ["needs: {today: active-passive, objectives: {rto: 1h}}", true, "missed"],
    // It meets the targets, but a single server costs less.
    ["needs: {today: active-passive, objectives: {rto: 7d}}", false, "met"],
    ["needs: {today: single, objectives: {rto: 5m}}", false, "missed"],
  ])("says whether it recommends that design for %j", async (text, isToday, verdict) => {
    const { stdout } = await runHasim(["plan", "q.yaml"], { "q.yaml": text });
    const [opening] = stdout.split(":");
    expect([/you run today/.test(opening!), /safeguards/.test(opening!)]).toEqual([
      isToday,
      isToday && verdict !== "met",
    ]);
    const judge = createPlanJudge({ text, fileName: "q.yaml", catalog: loadPresetCatalog() }, createDesignCache());
    expect(judge({})!.isToday).toBe(isToday);
  });
});
