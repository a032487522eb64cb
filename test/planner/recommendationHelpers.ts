import { expect } from "vitest";
import { parse } from "yaml";
import { simulate } from "../../src/index.js";
import { formatInputError } from "../../src/input/diagnostics/inputProblem.js";
import {
  estimateBadYear,
  extractCandidateIdentity,
  summarizeCandidate,
} from "../../src/planner/advice/explanation/candidateResult.js";
import { chooseRecommendation } from "../../src/planner/clusterPlan.js";
import { exportCandidateScenario } from "../../src/planner/designs/exportScenario.js";
import { findDeliveredChoice } from "../../src/planner/designs/haDrChoice.js";
import { formatRecommendedScenario } from "../../src/report/plan/recommendedScenario.js";
import type { CandidateResult } from "../../src/results/planResultSchema.js";
import type { Estimate, RunResult } from "../../src/results/runResult.js";
import { SHARED_SITE_PURCHASES } from "../../src/study/cost/siteCosts.js";
import { shippedCatalog } from "../scenario/fixtures.js";

/** What a plan reports of its recommendation, and the scenario that `--out` writes. */
export interface Recommended extends CandidateResult {
  readonly out: string;
  /** The keys of the plan's `recommendation` that need no explanation. */
  readonly recommendation?: object;
}

/** Finds a plan's recommendation without the search for what would change it, which takes most of the time. Null if there is none. */
export function findRecommendation(text: string): Recommended | null {
  const outcome = chooseRecommendation({ text, fileName: "x.yaml", catalog: shippedCatalog });
  if ("problems" in outcome) throw new Error(outcome.problems.map(formatInputError).join("\n"));
  const { context, space, chosen, requirements } = outcome;
  if (!chosen) return null;
  const { candidate } = chosen;
  const recommendation = {
    candidate: extractCandidateIdentity(candidate),
    choice: findDeliveredChoice(candidate),
    scenario: exportCandidateScenario(context, candidate),
    safeguards: candidate.safeguards,
    takesForGranted: [],
  };
  return {
    recommendation,
    ...summarizeCandidate(space, chosen, chosen, requirements),
    // It takes a simulation, and few tests read it.
    get badYear() {
      return estimateBadYear(space, candidate, requirements);
    },
    out: formatRecommendedScenario({ scenario: "x", recommendation })!,
  };
}

/** Relative error of floating-point sums, for two exact results. */
const ROUNDING = 1e-9;

/** Asserts that two confidence intervals have a value in common. */
function expectOverlap(actual: Estimate | null, other: Estimate | null, what: string): void {
  if (!actual || !other) return expect(actual, what).toBe(other);
  const message = `${what}: ${JSON.stringify(actual)} and ${JSON.stringify(other)}`;
  expect(actual.low, message).toBeLessThanOrEqual(other.high * (1 + ROUNDING));
  expect(other.low, message).toBeLessThanOrEqual(actual.high * (1 + ROUNDING));
}

const SHORT_RUN = { level: 0.99, maxEvents: 80_000, mttfEvents: 1000, exact: { insight: false } };

/** A short run may have seen none of the rare, long outages, and then has too narrow an interval. A longer one settles a doubt. */
function simulateRecommended({ out, downtimePerYear }: Recommended): RunResult {
  const short = simulate(out, { seed: "another" }, SHORT_RUN);
  const { mean, high } = short.perService.downtimePerYear;
  return mean !== null && high >= downtimePerYear.low
    ? short
    : simulate(out, { seed: "another" }, { ...SHORT_RUN, maxEvents: 10 * SHORT_RUN.maxEvents, precision: 0.02 });
}

const runs = new Map<string, RunResult>();

/**
 * Runs the scenario of a recommendation with a different seed, and asserts that it has the plan's downtime and cost.
 */
export function expectRunToMatchPlan(recommended: Recommended): RunResult {
  // Many plans recommend the same cluster, and objectives do not change its downtime.
  const cluster = JSON.stringify({ ...parse(recommended.out), title: null, objectives: null });
  const result = runs.get(cluster) ?? simulateRecommended(recommended);
  runs.set(cluster, result);
  const { perService, cost } = result;
  expect(perService.downtimePerYear.mean).toBeGreaterThan(0);
  expectOverlap(recommended.downtimePerYear, perService.downtimePerYear, "downtime");
  expectOverlap(recommended.outageCost, cost.outage, "cost of outages");
  expectOverlap(recommended.credits, cost.credits, "SLA credits");
  const forSites = cost.lines.filter(({ item }) => SHARED_SITE_PURCHASES.some((name) => item.endsWith(name)));
  const shared = forSites.reduce((sum, { costPerYear }) => sum + costPerYear, 0);
  expect(shared + recommended.copies * (cost.infrastructure - shared)).toBeCloseTo(recommended.infrastructure, 6);
  return result;
}
