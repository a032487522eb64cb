import { describe, expect, it } from "vitest";
import { buildClusterDesign } from "../../../src/architectures/registry.js";
import { exactEstimate, UNKNOWN_ESTIMATE } from "../../../src/kernel/statistics/estimateArithmetic.js";
import { computeRpoResult } from "../../../src/objectives/dataLoss/rpoResult.js";
import type { MetricsWithRtoRpoResults } from "../../../src/objectives/objectiveDefinition.js";
import { rtoObjective } from "../../../src/objectives/rto.js";
import type { Estimate } from "../../../src/results/runResult.js";
import type { Scenario } from "../../../src/scenario/resolvedScenarioTypes.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

const pairWithRpo = (rpo: string, more = ""): Scenario =>
  parseValidScenario(`architecture: active-passive\nnodes: 2\nobjectives: {rpo: ${rpo}}\n${more}`);
/** Four disruptions a year. */
const incidents = () => exactEstimate(4);
const never = {
  incidents,
  dataLosses: () => exactEstimate(0),
  splitBrains: UNKNOWN_ESTIMATE,
  splitBrainSeconds: UNKNOWN_ESTIMATE,
};
const twiceAYear = {
  ...never,
  splitBrains: { mean: 2, low: 1.5, high: 2.6, level: 0.95 },
};

function judgeRpo(scenario, recoveryPoint, rates) {
  const design = { ...buildClusterDesign(scenario.architecture, scenario.spec), recoveryPoint };
  return computeRpoResult({ scenario, design }, scenario.objectives, rates);
}

describe("the RPO", () => {
  it("of zero on shared storage is violated by every split brain, leaving e⁻² of the years without one", () => {
    const result = judgeRpo(pairWithRpo("0s"), "shared", twiceAYear)!;
    expect(result.violationsPerYear).toEqual(twiceAYear.splitBrains);
    expect(result.yearWithout.mean).toBeCloseTo(0.1353352832, 9);
    expect(result.verdict).toBe("missed");
  });

  it("of a lagging replica is violated by both lag and split brains", () => {
    const network = "network: {partitions: [{kind: one, mtbf: 6mo, mttr: {fixed: 10m}}]}";
    const copy = pairWithRpo("60s", `replication: {mode: async, lag: {exponential: 60s}}\n${network}`);
    const rates = { ...twiceAYear, splitBrainSeconds: exactEstimate(1200), dataLosses: () => exactEstimate(3) };
    const both = judgeRpo(copy, "copy", rates)!;
    expect(both.violationsPerYear.mean).toBeCloseTo(3 * Math.exp(-1) + 2, 9);
    expect(both.violationsPerYear.low).toBeCloseTo(3 * Math.exp(-1) + 1.5, 9);
    expect(
      judgeRpo(copy, "copy", { ...never, dataLosses: () => exactEstimate(3) })!.violationsPerYear.mean,
    ).toBeCloseTo(3 * Math.exp(-1), 9);
  });

  it("that allows some loss treats split brains of unknown length as an upper bound, so it cannot be called missed", () => {
    const result = judgeRpo(pairWithRpo("1h"), "shared", twiceAYear)!;
    expect(result.violationsPerYear).toMatchObject({ mean: null, low: 0, high: 2.6 });
    expect(result.yearWithout).toMatchObject({ mean: null, high: 1 });
    expect(result.verdict).toBe("inconclusive");
    const rare = { ...twiceAYear, splitBrains: { mean: 0.01, low: 0.005, high: 0.02, level: 0.95 } };
    expect(judgeRpo(pairWithRpo("1h"), "shared", rare)!.verdict).toBe("met");
  });

  it("of zero is missed by replicas that have two writers", () => {
    expect(judgeRpo(pairWithRpo("0s"), "replicas", twiceAYear)!.verdict).toBe("missed");
  });

  it("is met if replicas never have two writers, or if the nodes cannot be partitioned", () => {
    for (const result of [
      judgeRpo(pairWithRpo("0s"), "replicas", { ...never, splitBrains: { mean: 0, low: 0, high: 0.1, level: 0.95 } }),
      judgeRpo(pairWithRpo("0s"), "shared", never),
    ]) {
      expect(result).toMatchObject({ verdict: "met", violationsPerYear: exactEstimate(0) });
    }
  });

  it("of 14 h is missed half the time by a daily backup that takes 2 h", () => {
    const daily = pairWithRpo("14h", "backup: {every: 24h, takes: 2h}\n");
    const result = judgeRpo(daily, "backup", { ...never, dataLosses: () => exactEstimate(3) })!;
    expect(result.violationsPerYear.mean).toBeCloseTo(1.5, 12);
    expect(result.lossPerIncident!.mean.mean).toBe(14 * 3600);
  });

  it("is not judged if none is stated, but the backup age is still reported", () => {
    const withoutRpo = parseValidScenario("architecture: active-passive\nnodes: 2\n");
    for (const point of ["shared", "replicas", "none"] as const) expect(judgeRpo(withoutRpo, point, never)).toBeNull();
    expect(judgeRpo(withoutRpo, "backup", never)).toMatchObject({
      objective: null,
      verdict: "inconclusive",
    });
    expect(judgeRpo(withoutRpo, "backup", never)!.lossPerIncident!.max).toBeGreaterThan(0);
  });

  it("does not apply to a stateless service", () => {
    expect(judgeRpo(pairWithRpo("1h", "state: stateless\n"), "shared", twiceAYear)).toBeNull();
  });
});

describe("compliance is never reported as exactly 100% or 0%", () => {
  const { objectives } = pairWithRpo("1h, compliance: {years: 90%}");
  const got = (yearWithout: Estimate) => {
    const result = { objective: 60, from: "disruption" as const, at: null, violationsPerYear: UNKNOWN_ESTIMATE };
    const outcome = { ...result, withinShare: null, kept: yearWithout, yearWithout, verdict: "inconclusive" as const };
    return rtoObjective.rows(60, { rto: outcome } as MetricsWithRtoRpoResults, objectives)[0]!.got;
  };
  it.each([
    [{ mean: null, low: 0.9991, high: 1, level: 0.95 }, "met in at least 99.91% of years"],
    [{ mean: null, low: 0, high: 0.002, level: 0.95 }, "met in at most 0.2% of years"],
    [{ mean: 0.9, low: 0.85, high: 0.95, level: 0.95 }, "met in 90% of years (95% CI 85% to 95%)"],
  ])("%j", (estimate, text) => expect(got(estimate)).toBe(text));
  it("is reported as unknown if outages were not tracked", () => {
    expect(got({ mean: null, low: 0, high: 1, level: 1 })).toMatch(/^needs a simulation/);
  });
});
