import { describe, expect, it } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { costBudgetObjective } from "../../../src/objectives/costBudget.js";
import { computeClientRerouting } from "../../../src/objectives/reroutingRtoCompliance.js";
import { boundLongOutageRate } from "../../../src/objectives/rtoResult.js";
import { listSiteLossRows } from "../../../src/objectives/siteLoss/judgeSiteLoss.js";
import { listLostPlaces } from "../../../src/objectives/siteLoss/siteLossTargets.js";
import {
  combineVerdicts,
  computeComplianceShare,
  incidentFreeYearProbability,
  judgeAgainstLowerLimit,
  judgeAgainstUpperLimit,
} from "../../../src/objectives/verdict.js";
import { chooseRecommendation } from "../../../src/planner/clusterPlan.js";
import { assessCandidate } from "../../../src/planner/judgment/assessCandidate.js";
import { meetsTargets } from "../../../src/results/assessmentSchema.js";
import { buildStackClusterDesigns } from "../../../src/study/stack/buildStackClusterDesigns.js";
import { judgeStackRpo } from "../../../src/study/stack/stackRpo.js";
import { buildModel } from "../../cluster/membership/quorumScenarios.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { parseValidScenario, shippedCatalog } from "../../scenario/fixtures.js";
import { runDrill } from "../drill/siteLossHelpers.js";

const interval = (low: number, mean: number, high: number) => ({ low, mean, high, level: 0.95 });

it.each([
  [1, "missed", "met"],
  [2, "inconclusive", "met"],
  [3, "inconclusive", "inconclusive"],
  [5, "inconclusive", "inconclusive"],
  [6, "met", "inconclusive"],
  [7, "met", "missed"],
])("4 ± 2 is judged by its bounds: a limit of %d is %s as a maximum, and %s as a minimum", (limit, upper, lower) => {
  const estimate = interval(2, 4, 6);
  expect([judgeAgainstUpperLimit(estimate, limit), judgeAgainstLowerLimit(estimate, limit)]).toEqual([upper, lower]);
});

it("the worst verdict decides, and an inconclusive one is no pass", () => {
  expect(combineVerdicts(["met", "met"])).toBe("met");
  expect(combineVerdicts(["met", "inconclusive"])).toBe("inconclusive");
  expect(combineVerdicts(["inconclusive", "missed", "met"])).toBe("missed");
  const passes = (verdict: string) => meetsTargets({ targets: [{ verdict: "met" }, { verdict }] });
  expect(["met", "inconclusive", "missed"].filter(passes)).toEqual(["met"]);
});

it("a share's lower bound comes from the most violations and the fewest incidents", () => {
  expect(computeComplianceShare(interval(1, 2, 4), interval(8, 16, 32))).toEqual(interval(1 / 2, 7 / 8, 31 / 32));
  const [low, mean, high] = [4, 2, 1].map((rate) => expect.closeTo(Math.exp(-rate), 12));
  expect(incidentFreeYearProbability(interval(1, 2, 4))).toMatchObject({ low, mean, high });
});

it("ten minutes of downtime hold at most five outages of two minutes", () =>
  expect(boundLongOutageRate(600 / YEAR, 120, false)).toBeCloseTo(5, 9));

describe("with a hundred quick restarts for each dead server", () => {
  const judge = (objectives: string) =>
    evaluateLongRun(
      `architecture: single
node: {failures: {hardware: {mtbf: 300d, mttr: 8h}, application: {mtbf: 3d, mttr: 10s}}}
backup: {every: 1d}
objectives: ${objectives}`,
      { method: "crude", replications: 20 },
    );

  it.each([
    ["1h", "missed"],
    ["{application: 1h, node: 1h}", "missed"],
    ["{application: 1s, node: 30d}", "missed"],
    ["{application: 1h}", "met"],
    ["{application: 1h, zone: 1h}", "inconclusive"],
  ])("the worst class decides: an RTO of %s is %s", (rto, verdict) =>
    expect(judge(`{rto: ${rto}}`).rto.verdict).toBe(verdict),
  );
});

describe("the loss of a place", () => {
  const judge = (objectives: object, outcome = { recoveryTime: 100, dataLoss: 10 }) =>
    listSiteLossRows({ ...objectives, lostPlaces: listLostPlaces("site", objectives) }, (lostPlace) => ({
      ...outcome,
      lostPlace,
      share: 0.9,
    })).map(({ verdict }) => verdict);

  it.each([
    [{ rto: 100, rpo: 10 }, ["met", "met"]],
    [{ rto: 99, rpo: 10 }, ["missed", "met"]],
    [{ rto: 100, rpo: 9 }, ["met", "missed"]],
    [{ rto: { node: 1, region: 100 } }, ["met"]],
    [{ rto: { zone: 99 } }, ["missed"]],
    [{ rto: { region: 100, zone: 99 } }, ["met", "missed"]],
  ])("that takes 100s and loses 10s gives %j the verdicts %j", (objectives, verdicts) =>
    expect(judge(objectives)).toEqual(verdicts),
  );

  it.each([{}, { rto: YEAR }, { rpo: YEAR }])("that leaves no copy misses %j", (objectives) =>
    expect(judge(objectives, { recoveryTime: null, dataLoss: null })).toEqual(["missed"]),
  );
});

it("a budget may be spent, but not exceeded", () => {
  const candidate = { infrastructure: 1000, scenario: { prices: { currency: "USD" } }, inputPeriods: {} };
  expect([1000, 999].map((budget) => costBudgetObjective.judge(budget, candidate).verdict)).toEqual(["met", "missed"]);
});

it("a detection that outlasts the RTO misses it at each failure of each active node", () => {
  const model = buildModel("{architecture: active-active, nodes: 6, mtbf: 30y, detection: 2min}");
  expect(computeClientRerouting(model, "node", 60, { compliance: 0.9 })).toEqual({
    onTime: 0,
    latePerYear: expect.closeTo(6 / 30, 9),
  });
});

it("the copies of a managed database meet an RPO for a node and a zone, but not for a region or corruption", () => {
  const scenario = parseValidScenario("stack: {services: {db: {managed: aws-rds-multi-az, backup: {every: 1d}}}}");
  const rpo = { node: 3600, zone: 3600, region: 3600, corruption: 3600 };
  const { rows } = judgeStackRpo(buildStackClusterDesigns(scenario, scenario.stack), 0, { rpo, compliance: 0.9 });
  expect(rows.map(({ verdict }) => verdict)).toEqual(["met", "met", "missed", "missed"]);
});

it("the drill of a lost site holds its time against the RTO, and its data loss against the RPO", () => {
  const { thresholds } = runDrill({
    architecture: "single",
    backup: { every: "1d" },
    recovery: { strategy: "restore", place: "cloud" },
    needs: { survive: "site" },
    objectives: { rto: "30d", rpo: "1h" },
    experiment: { faults: [{ at: "0s", kind: "zoneDown", target: "all", destroys: true }], lasts: "10s", trials: 40 },
  });
  expect(thresholds).toMatchObject([
    { metric: "ttr", passed: true },
    { metric: "dataLoss", passed: false },
  ]);
});

it("a plan adds the patching of a design without a spare to its failures", () => {
  // The server's failures take 0.4% of the time, which leaves 0.6%.
  const text = `{architecture: single, mtbf: 996h, mttr: 4h, environment: none, needs: {objectives: {availability: 99%}}}`;
  const { space, chosen, requirements } = chooseRecommendation({ text, fileName: "x.yaml", catalog: shippedCatalog });
  const isFeasible = (patchingWithoutSpare: number) =>
    assessCandidate(space.evaluator, { ...chosen.candidate, patchingWithoutSpare }, requirements).feasible;
  expect([0.005, 0.007].map(isFeasible)).toEqual([true, false]);
});
