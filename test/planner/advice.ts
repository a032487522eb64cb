import { expect } from "vitest";
import { parse } from "yaml";
import { simulate } from "../../src/index.js";
import { formatProblem } from "../../src/input/diagnostics/problem.js";
import { judgedOf } from "../../src/planner/explanation/judged.js";
import { chooseAdvice } from "../../src/planner/plan.js";
import { scenarioOf } from "../../src/planner/purchase/scenarioOf.js";
import { scenarioText } from "../../src/report/plan/scenarioText.js";
import type { Judged } from "../../src/results/plan.js";
import type { Estimate, Result } from "../../src/results/result.js";
import { catalogue } from "../scenario/catalogue.js";

/** What a plan reports of its recommendation, and the scenario that `--out` writes. */
export interface Advice extends Judged {
  readonly out: string;
}

/** Finds a plan's recommendation without the search for what would change it, which takes most of the time. Null if there is none. */
export function findAdvice(text: string): Advice | null {
  const choice = chooseAdvice({ text, fileName: "x.yaml", catalogue });
  if ("problems" in choice) throw new Error(choice.problems.map(formatProblem).join("\n"));
  const { asked, bought, chosen, terms } = choice;
  if (!chosen) return null;
  const { candidate } = chosen;
  const recommendation = { candidate, scenario: scenarioOf(asked, candidate), takesForGranted: [] };
  return { ...judgedOf(bought, chosen, chosen, terms), out: scenarioText({ scenario: "x", recommendation })! };
}

/** Relative error of floating-point sums, for two exact results. */
const ROUNDING = 1e-9;

/** Asserts that two confidence intervals have a value in common. */
function expectOverlap(one: Estimate | null, other: Estimate | null, what: string): void {
  if (!one || !other) return expect(one, what).toBe(other);
  const message = `${what}: ${JSON.stringify(one)} and ${JSON.stringify(other)}`;
  expect(one.low, message).toBeLessThanOrEqual(other.high * (1 + ROUNDING));
  expect(other.low, message).toBeLessThanOrEqual(one.high * (1 + ROUNDING));
}

const SHORT_RUN = { level: 0.99, maxEvents: 80_000, mttfEvents: 1000, exact: { insight: false } };
const runs = new Map<string, Result>();

/**
 * Runs the scenario of a recommendation with a different seed, and asserts that it has the plan's downtime and cost.
 */
export function expectRunToAgree(advice: Advice): Result {
  // Many plans recommend the same cluster, and objectives do not change its downtime.
  const cluster = JSON.stringify({ ...parse(advice.out), title: null, objectives: null });
  const result = runs.get(cluster) ?? simulate(advice.out, { seed: "another" }, SHORT_RUN);
  runs.set(cluster, result);
  const { perService, cost } = result;
  expect(perService.downtimePerYear.mean).toBeGreaterThan(0);
  expectOverlap(advice.downtimePerYear, perService.downtimePerYear, "downtime");
  expectOverlap(advice.outageCost, cost.outage, "cost of outages");
  expectOverlap(advice.credits, cost.credits, "SLA credits");
  expect(advice.copies * cost.infrastructure).toBeCloseTo(advice.infrastructure, 6);
  return result;
}
