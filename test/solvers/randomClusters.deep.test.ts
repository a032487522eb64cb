// @module-tag deep

import fc, { type Arbitrary } from "fast-check";
import { describe, expect, it } from "vitest";
import type { ClusterDesign } from "../../src/architectures/architecture.js";
import { computeRareEventMetrics } from "../../src/metrics/fromRareEventSample.js";
import type { ModelMetrics } from "../../src/metrics/solverMetricsResult.js";
import type { Estimate } from "../../src/results/runResult.js";
import type { Scenario } from "../../src/scenario/resolvedScenarioTypes.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import { evaluateDesign } from "../../src/study/evaluateDesign.js";
import { buildMeasurementSpec } from "../../src/study/method/buildMeasurementSpec.js";
import { ImportanceSamplingRun } from "../../src/study/method/rareEventRun.js";
import { DEFAULT_RUN_OPTIONS } from "../../src/study/method/solverRunOptions.js";
import { isExactlySolvable } from "../../src/study/method/solverSelectionMetrics.js";
import { listScenarioProblems, parseValidScenario } from "../scenario/fixtures.js";
import { ANY_DISTRIBUTIONS, EXPONENTIAL_ONLY, randomCluster } from "./randomClusters.js";

const CLUSTERS = 2;
const PLATFORMS = ["kubernetes", "vsphere", "patroni", "aws-alb", "pacemaker", "etcd", "sentinel"];
const METRICS = ["unavailability", "outagesPerYear", "degraded"] as const;
/** One interval in 100,000 misses, so with other seeds one run of these tests in a thousand would fail by chance. */
const OPTIONS = {
  ...DEFAULT_RUN_OPTIONS,
  level: 0.99999,
  precision: 0.01,
  maxEvents: 2e5,
  mttfEvents: 0,
  exact: { insight: false },
};

type Result = Pick<ModelMetrics, (typeof METRICS)[number]>;
interface Cluster {
  readonly scenario: Scenario;
  readonly design: ClusterDesign;
}

const byMonteCarlo = ({ scenario, design }: Cluster): Result =>
  evaluateDesign(scenario, design, { ...OPTIONS, method: "crude" });

/** Returns null if the chain is too large or needs approximations. */
const byMarkovChain = ({ scenario, design }: Cluster): Result | null =>
  isExactlySolvable(design.model, scenario.seed, OPTIONS)
    ? evaluateDesign({ ...scenario, horizon: 1 }, design, { ...OPTIONS, method: "exact" })
    : null;

/**
 * Runs even where outages are so frequent that users would get plain Monte Carlo. Returns null if the run is refused or
 * has other diagnostics.
 */
function byRareEvent({ scenario, design }: Cluster): Result | null {
  const sample = new ImportanceSamplingRun(design.model, buildMeasurementSpec(scenario), "others").runUntil(OPTIONS);
  if ("refused" in sample || sample.diagnostics.some((doubt) => !doubt.startsWith("outages are frequent"))) return null;
  return computeRareEventMetrics(design.model, sample, scenario.horizon, OPTIONS.level);
}

/**
 * Returns the distance between two estimates as a fraction of their combined margin. An unobserved estimate contributes
 * only its bound.
 */
function normalizedDistance(one: Estimate, other: Estimate): number {
  const [less, more] = (one.mean ?? 0) < (other.mean ?? 0) ? [one, other] : [other, one];
  const low = less.mean ?? 0;
  const high = more.mean ?? 0;
  return high === low ? 0 : (high - low) / Math.hypot(less.high - low, high - more.low);
}

/** Compares a solver with plain Monte Carlo on the first generated clusters that it can solve. */
function expectMatchesMonteCarlo(clusters: Arbitrary<string>, solver: (of: Cluster) => Result | null): void {
  let compared = 0;
  for (const text of fc.sample(clusters, { numRuns: 20 * CLUSTERS })) {
    if (compared === CLUSTERS) return;
    const found = listScenarioProblems(text).length > 0 ? null : buildDesignFromScenario(parseValidScenario(text));
    const result = found && "design" in found ? solver(found) : null;
    if (result === null) continue;
    compared++;
    const simulated = byMonteCarlo(found as Cluster);
    for (const metric of METRICS) {
      const message = `${metric}: ${result[metric].mean}, and simulated ${simulated[metric].mean}, of\n${text}`;
      expect(normalizedDistance(result[metric], simulated[metric]), message).toBeLessThan(1);
    }
  }
  expect(compared).toBe(CLUSTERS);
}

describe("small random clusters with assorted features", () => {
  it("give the same results by simulation as by the exact solver", () => {
    expectMatchesMonteCarlo(randomCluster(EXPONENTIAL_ONLY, 2), byMarkovChain);
  });

  it("give the same results by rare-event simulation as by plain Monte Carlo", () => {
    expectMatchesMonteCarlo(randomCluster(ANY_DISTRIBUTIONS, 3, PLATFORMS), byRareEvent);
  });
});
