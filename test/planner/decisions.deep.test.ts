// @module-tag deep
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { plan } from "../../src/index.js";
import { findRecommendedResult } from "../../src/report/plan/decision.js";
import { formatRecommendedScenario } from "../../src/report/plan/recommendedScenario.js";
import { checkExpectedMetricValues } from "../../src/study/verify/checkExpectations.js";
import { sampleCases } from "../sampling.js";
import { parseValidScenario } from "../scenario/fixtures.js";
import { expectRunToMatchPlan, findRecommendation, type Recommended } from "./recommendationHelpers.js";
import { expectOneWriter, expectSafeguards, listExportedCandidates } from "./safeguardHelpers.js";

const folder = new URL("../../scenarios/decisions/", import.meta.url);
const readText = (name: string) => readFileSync(new URL(name, folder), "utf8");
/** The decisions that a plan for one cluster answers. */
const clusterPlans = readdirSync(folder).filter((name) => {
  const { needs, stack } = parse(readText(name));
  return needs !== undefined && stack === undefined;
});

/** The figures that are known once the recommendation is chosen. The others need the whole plan, which takes longer. */
const CHOICE_FIGURE = /^recommendation\.(candidate|choice|scenario|safeguards)\b/;

/** Computes as much of a plan as its expected values need, and checks them. */
function verifyPlan(text: string): Recommended | null {
  const expectations = parseValidScenario(text).expect;
  const { recommended, result } = expectations.every(({ figure }) => CHOICE_FIGURE.test(figure))
    ? chooseOnly(text)
    : planInFull(text);
  const checks = checkExpectedMetricValues(expectations, result, null);
  expect(checks.length).toBeGreaterThan(0);
  expect(checks.filter(({ verdict }) => verdict !== "pass")).toEqual([]);
  return recommended;
}

function chooseOnly(text: string) {
  const recommended = findRecommendation(text);
  return { recommended, result: { recommendation: recommended?.recommendation } };
}

function planInFull(text: string) {
  const result = plan(text);
  const found = findRecommendedResult(result);
  return { recommended: found ? { ...found, out: formatRecommendedScenario(result)! } : null, result };
}

describe("a shipped decision is as expected and safe to build, and running its scenario gives the plan's downtime and cost", () => {
  it.each(sampleCases(90, clusterPlans))("%s", (name) => {
    const text = readText(name);
    const recommended = verifyPlan(text);
    if (recommended) expectRunToMatchPlan(recommended);

    // Every candidate must have its safeguards, even if `environment: none` waives them by default.
    const { candidates } = listExportedCandidates(text, { "needs.safeguards.required": "true" });
    const stateful = candidates.filter(({ scenario }) => scenario.state === "stateful");
    for (const candidate of stateful) expectSafeguards(candidate);
    const chosen = stateful.find(
      ({ architecture, nodes }) => architecture === recommended?.architecture && nodes === recommended.nodes,
    );
    const isAsRecommended = recommended?.safeguards?.required === true;
    if (chosen) expectOneWriter(isAsRecommended ? { ...chosen, out: parse(recommended.out) } : chosen);
  });
});
