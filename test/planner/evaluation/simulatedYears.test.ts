import { describe, expect, test } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { generateCandidates } from "../../../src/planner/designs/generateCandidates.js";
import { createCandidateEvaluator } from "../../../src/planner/evaluation/candidateEvaluator.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { SimulatedYears } from "../../../src/study/clusterEvaluation/simulatedYears.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

function findCandidate(text: string, id: string) {
  const expected = parsePlanRequest({
    text,
    fileName: "x.yaml",
    catalog: shippedCatalog,
    overrides: { environment: "none" },
  });
  if ("problems" in expected) throw new Error(expected.problems[0]?.message);
  const match = generateCandidates(expected).candidates.find((candidate) => candidate.id === id);
  if (!match) throw new Error(`no ${id}`);
  return match;
}

const PAIR = findCandidate("needs: {constraints: {repairContracts: [four-hour]}}", "active-passive/2/four-hour");
const SINGLE = findCandidate(
  "state: stateless\ncrews: unlimited\ndetection: 0s\nmttr: {deterministic: 1h}\nnode: {failures: {hardware: {mtbf: 5y}}}\nneeds: {}",
  "single/1",
);

/** Ten-hour outages at $60 an hour. Their number per year is Poisson with mean 1. */
const TEN_HOURS = (count: number) =>
  findCandidate(
    `state: stateless
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
mttr: {deterministic: 10h}
node: {failures: {hardware: {mtbf: {exponential: 8756h}}}}
needs: {services: [{kind: stateless, count: ${count}}], downtimeCost: $60/h, constraints: {architectures: [single]}}`,
    count === 1 ? "single/1" : `${count}x-single/1`,
  );

describe("the 95th-percentile year", () => {
  // A Poisson count with mean 1 is at most 2 with probability 92.0% and at most 3 with 98.1%. With mean 5, it is at
  // most 8 with 93.2% and at most 9 with 96.8%.
  test.each([
    [1, 3],
    [5, 9],
  ])("%d servers have %d outages in it, averaged over the servers", (count, times) => {
    const { down, cost, years } = createCandidateEvaluator().badYear(TEN_HOURS(count))!;
    expect(years).toBe(3000);
    expect(down.mean! / 3600).toBeCloseTo((10 * times) / count, 1);
    expect(cost.mean!).toBeCloseTo((600 * times) / count, 0);
    expect(down.low).toBeLessThanOrEqual(down.mean!);
    expect(down.high).toBeGreaterThanOrEqual(down.mean!);
  });

  test("matches that of an ordinary run", () => {
    const candidate = TEN_HOURS(1);
    const options = { ...DEFAULT_RUN_OPTIONS, method: "crude" as const, replications: 300, level: 0.99, mttfEvents: 0 };
    const { yearlyDowntime, cost } = evaluateDesign(candidate.scenario, candidate.design, options);
    const badYear = createCandidateEvaluator().badYear(candidate)!;
    expect(badYear.down).toEqual(yearlyDowntime!.quantiles!.p95);
    expect(badYear.cost.mean! + cost.infrastructure).toBeCloseTo(cost.total95!.mean!, 9);
  });
});

const years = new SimulatedYears(PAIR, "downtime");
const IN_YEARS = { years: 0.9 };

describe("a candidate's simulated years", () => {
  test("give the same RTO compliance as an ordinary run", () => {
    for (const rto of [20, 45, 90]) {
      const objectives = { ...PAIR.scenario.objectives, rto };
      // The 3,000 years are 300 replications of ten years.
      const options = {
        ...DEFAULT_RUN_OPTIONS,
        method: "crude" as const,
        replications: 300,
        level: 0.99,
        mttfEvents: 0,
      };
      const { rto: run } = evaluateDesign({ ...PAIR.scenario, objectives }, PAIR.design, options);
      expect(years.complianceByYears({ seconds: rto })).toEqual(run?.yearWithout);
    }
  });

  test("give the same compliance per disruption class as an ordinary run", () => {
    const objectives = { ...PAIR.scenario.objectives, rto: { application: 9, node: 45 } };
    const options = { ...DEFAULT_RUN_OPTIONS, method: "crude" as const, replications: 300, level: 0.99, mttfEvents: 0 };
    const { rto: run } = evaluateDesign({ ...PAIR.scenario, objectives }, PAIR.design, options);
    const evaluator = createCandidateEvaluator();
    expect(years.complianceByYears({ of: "application", seconds: 9 })).toEqual(run!.byClass!.application!.yearWithout);
    expect(years.complianceByYears({ of: "node", seconds: 45 })).toEqual(run!.byClass!.node!.yearWithout);
    // Compliance by disruptions matches too, except within the histogram bin that contains the RTO.
    const kept = (of, seconds) => evaluator.rtoCompliance(PAIR, { of, seconds }, 0.9, "simulated");
    expect(Math.abs(kept("application", 9).low - run!.byClass!.application!.kept.low)).toBeLessThan(0.005);
    // A plan judges the rare node failures on more years, which narrows the run's interval.
    expect(kept("node", 45).low).toBeGreaterThanOrEqual(run!.byClass!.node!.kept.low);
    expect(kept("node", 45).high).toBeLessThanOrEqual(run!.byClass!.node!.kept.high);
  });

  test("a server that fails every five years complies in e^-0.2 of years with any RTO shorter than its repair", () => {
    const evaluator = createCandidateEvaluator();
    const kept = evaluator.rtoCompliance(SINGLE, { seconds: 1800 }, IN_YEARS, "simulated");
    const exact = 0.818730753; // e^-0.2; the hour spent in repair per failure changes it by 1e-6
    expect(kept?.low).toBeLessThan(exact);
    expect(kept?.high).toBeGreaterThan(exact);
    expect((kept?.high ?? 1) - (kept?.low ?? 0)).toBeLessThan(0.03);
    const solved = evaluator.rtoCompliance(SINGLE, { seconds: 1800 }, IN_YEARS, "first");
    expect(solved.mean).toBeCloseTo(exact, 4);
  });

  test("compliance is monotone in the RTO and independent of the order of queries", { tags: "deep" }, () => {
    const times = [10, 20, 30, 45, 60, 90, 600];
    const upwards = createCandidateEvaluator();
    const downwards = createCandidateEvaluator();
    const up = times.map((rto) => upwards.rtoCompliance(PAIR, { seconds: rto }, IN_YEARS, "simulated"));
    const down = [...times]
      .reverse()
      .map((rto) => downwards.rtoCompliance(PAIR, { seconds: rto }, IN_YEARS, "simulated"));
    expect(down.reverse()).toEqual(up);
    const lows = up.map((kept) => kept?.low ?? 0);
    expect([...lows].sort((a, b) => a - b)).toEqual(lows);
  });

  test("downtime gives an upper bound on the years with a violation", () => {
    // An hour of repair and a few minutes every five years: half an hour is exceeded in at most slightly over 0.4 of
    // the years.
    const { unavailability } = createCandidateEvaluator().measure(SINGLE);
    const max = (unavailability.high * YEAR) / 1800;
    expect(max).toBeGreaterThan(0.4);
    expect(max).toBeLessThan(0.45);
    expect(
      1 - (createCandidateEvaluator().rtoCompliance(SINGLE, { seconds: 1800 }, IN_YEARS, "simulated")?.mean ?? 0),
    ).toBeLessThan(max);
  });
});
