import { afterEach, describe, expect, it, vi } from "vitest";
import { detectTerminalStyle } from "../../src/cli/terminal/terminalStyle.js";
import { planJob, summarizePlanJob } from "../../src/jobs/plan.js";
import { ClusterProbe } from "../../src/planner/advice/sensitivity/assumptions/clusterProbe.js";
import { selectCaveats } from "../../src/report/answer/answer.js";
import { buildPlanAnswer, formatPlanAnswer, stagePlanAnswer } from "../../src/report/answer/planAnswer.js";
import { renderStagedAnswer } from "../../src/report/answer/stagedAnswer.js";
import { answerService, findServiceCaveats, planService } from "../../src/web/engine/jobs/decide.js";
import { displayAnswer, listNamedFields } from "../../src/web/engine/jobs/jobAnswer.js";
import { runHasim } from "../cli/runCli.js";
import { shippedCatalog } from "../scenario/fixtures.js";
import { fillView } from "../web/askPage.js";

afterEach(() => vi.restoreAllMocks());

const toRequest = (scenario: object) => ({
  text: JSON.stringify(scenario),
  fileName: "plan.yaml",
  catalog: shippedCatalog,
});

function expectSameScreen(request) {
  const brief = summarizePlanJob(request);
  const parts = [false, true].map((markdown) => [
    ...renderStagedAnswer(stagePlanAnswer(brief), { ...detectTerminalStyle(), markdown }),
  ]);
  const { result, areTargetsMet } = planJob({ kind: "plan", scenario: request });
  for (const [i, markdown] of [false, true].entries())
    expect(parts[i].join("")).toBe(formatPlanAnswer(result, { ...detectTerminalStyle(), markdown }));
  expect(brief.areTargetsMet).toBe(areTargetsMet);
  // A lookup agrees with the result even if this screen has no room for it.
  expect(brief.lookups.findFirstDecisiveDefault()).toEqual(result.recommendation?.robustness.decisive[0]);
  expect(brief.lookups.findFirstBreakEven()).toEqual(result.recommendation?.wouldChangeIf[0]);
  return result;
}

const PAIR = { architectures: ["single", "active-passive"], maxNodes: 2 };

describe("the screen from a plan's summary is that from its whole result", () => {
  it("on the page", { tags: "deep" }, () => {
    const question = fillView(
      "service",
      { rto: "5m" },
      JSON.stringify({ state: "stateless", needs: { constraints: PAIR } }),
    );
    const opening = answerService(question);
    const { caveats } = findServiceCaveats(question);
    const { source, conclusion, tables, ...whole } = displayAnswer(planService(question), listNamedFields("service"));
    expect(opening).toMatchObject({ conclusion, tables });
    expect(caveats).toEqual(whole.caveats);
    expect(caveats).toHaveLength(selectCaveats(buildPlanAnswer(source.result).caveats).length);
  });

  it("with a current setup, a budget and a growing demand", { tags: "deep" }, () => {
    const services = [{ demand: "700/s", capacityPerNode: "1000/s", growth: "20%" }];
    const needs = {
      services,
      today: { architecture: "active-active", nodes: 4 },
      objectives: { availability: "99.9%" },
      constraints: { architectures: ["active-active"] },
      budget: "$40k/y",
    };
    expect(expectSameScreen(toRequest({ state: "stateless", needs })).recommendation.growing).toBeTruthy();
  });
});

it("prints its table before a later step fails, and then says that the answer is incomplete", {
  tags: "deep",
}, async () => {
  vi.spyOn(ClusterProbe.prototype, "compareCompliance").mockImplementation(() => {
    throw new Error("a fault");
  });
  const { code, stdout, stderr } = await runHasim("plan --arch active-passive --nodes 2 --rto 2m".split(" "));
  expect(stdout).toMatch(/→ HA .*✓ 51s/);
  expect(stdout).not.toContain("--details");
  expect(stderr).toMatch(/the answer above is incomplete.*internal error: a fault/s);
  expect(code).toBe(3);
});
