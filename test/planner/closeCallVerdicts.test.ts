// A single server with exponential repairs of 20h is back within -20h · ln(1 - share) in that share of its failures.
import { expect, it } from "vitest";
import { migrateResult } from "../../src/jobs/migration/migrateResult.js";
import { summarizePlanJob } from "../../src/jobs/plan.js";
import { chooseRecommendation } from "../../src/planner/clusterPlan.js";
import { readStoredPlan } from "../report/storedPlans.js";
import { shippedCatalog } from "../scenario/fixtures.js";

const askForShare = (share: number, architectures = "single") => ({
  fileName: "x.yaml",
  catalog: shippedCatalog,
  text: `
environment: none
state: stateless
mttr: {exponential: 20h}
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
needs:
  objectives: {rto: ${(-20 * Math.log(1 - share)).toFixed(3)}h}
  constraints: {architectures: [${architectures}], settings: false, maxNodes: 2}`,
});

const CLOSE_CALL = 0.9015;

it("a close call is recommended, and every verdict on it is inconclusive", () => {
  const { summary, areTargetsMet } = summarizePlanJob(askForShare(CLOSE_CALL));
  const isChosen = ({ id }) => id === summary.recommendation.candidate.id;
  expect(summary.candidates.find(isChosen)).toMatchObject({ verdict: "inconclusive" });
  expect(summary.comparison.rows.find(isChosen)).toMatchObject({
    verdict: "inconclusive",
    verdicts: { rto: "inconclusive" },
    serverFailure: { verdict: "inconclusive" },
  });
  expect(areTargetsMet).toBe(false);
});

it("a dearer option that is sure to meet the targets wins against a close call", () => {
  const { chosen } = chooseRecommendation(askForShare(CLOSE_CALL, "single, active-passive"));
  expect(chosen).toMatchObject({ verdict: "met", candidate: { architecture: "active-passive" } });
});

it("a plan that was stored without verdicts gets them, and its close call is no pass", () => {
  const stored = readStoredPlan("pair");
  const restore = (recommendation) =>
    migrateResult("plan", {
      ...stored,
      recommendation,
      candidates: [
        { feasible: true, unclear: false },
        { feasible: false, unclear: true },
        { feasible: false, unclear: false },
      ],
    }).candidates.map(({ verdict }) => verdict);
  expect(restore(stored.recommendation)).toEqual(["met", "inconclusive", "missed"]);
  expect(restore({ ...stored.recommendation, closeCall: { verdict: "undecided" } })).toEqual([
    "inconclusive",
    "inconclusive",
    "missed",
  ]);
});
