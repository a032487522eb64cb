import { describe, expect, test } from "vitest";
import { YEAR } from "../../../src/input/units/time.js";
import { candidatesFor } from "../../../src/planner/candidates/candidates.js";
import { newGauge } from "../../../src/planner/evaluation/measure.js";
import { readQuestion } from "../../../src/planner/question.js";
import { answer } from "../../../src/study/answer.js";
import { DEFAULT_ASK } from "../../../src/study/method/ask.js";
import { catalogue } from "../../scenario/catalogue.js";

function candidateOf(text: string, id: string) {
  const asked = readQuestion({ text, fileName: "x.yaml", catalogue, overrides: { environment: "none" } });
  if ("problems" in asked) throw new Error(asked.problems[0]?.message);
  const found = candidatesFor(asked).candidates.find((candidate) => candidate.id === id);
  if (!found) throw new Error(`no ${id}`);
  return found;
}

const PAIR = candidateOf("needs: {constraints: {repairContracts: [four-hour]}}", "active-passive/2/four-hour");
const SINGLE = candidateOf(
  "state: stateless\ncrews: unlimited\ndetection: 0s\nrepair: {deterministic: 1h}\nnode: {failures: {hardware: {life: 5y}}}\nneeds: {}",
  "single/1",
);

/** Ten-hour outages at $60 an hour. Their number per year is Poisson with mean 1. */
const TEN_HOURS = (count: number) =>
  candidateOf(
    `state: stateless
crews: unlimited
detection: immediate
takeover: immediate
coverage: 100%
repair: {deterministic: 10h}
node: {failures: {hardware: {life: {exponential: 8756h}}}}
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
    const { down, cost, years } = newGauge().badYear(TEN_HOURS(count), 1)!;
    expect(years).toBe(3000);
    expect(down.mean! / 3600).toBeCloseTo((10 * times) / count, 1);
    expect(cost.mean!).toBeCloseTo((600 * times) / count, 0);
    expect(down.low).toBeLessThanOrEqual(down.mean!);
    expect(down.high).toBeGreaterThanOrEqual(down.mean!);
  });

  test("matches that of an ordinary run", () => {
    const candidate = TEN_HOURS(1);
    const ask = { ...DEFAULT_ASK, method: "crude" as const, replications: 30, level: 0.99, mttfEvents: 0 };
    const { yearlyDowntime, cost } = answer(candidate.scenario, candidate.design, ask);
    const seen = newGauge().badYear(candidate, 0)!;
    expect(seen.down).toEqual(yearlyDowntime!.quantiles!.p95);
    expect(seen.cost.mean! + cost.infrastructure).toBeCloseTo(cost.total95!.mean!, 9);
  });
});

const IN_YEARS = { years: 0.9 };

describe("a candidate's simulated years", () => {
  test("give the same RTO compliance as an ordinary run", () => {
    const gauge = newGauge();
    for (const rto of [20, 45, 90]) {
      const objectives = { ...PAIR.scenario.objectives, rto };
      // The 300 years of the first stage are 30 replications of ten years.
      const ask = { ...DEFAULT_ASK, method: "crude" as const, replications: 30, level: 0.99, mttfEvents: 0 };
      const { rto: run } = answer({ ...PAIR.scenario, objectives }, PAIR.design, ask);
      expect(gauge.kept(PAIR, { seconds: rto }, 0, IN_YEARS)).toEqual(run?.yearWithout);
    }
  });

  test("give the same compliance per disruption class as an ordinary run", () => {
    const objectives = { ...PAIR.scenario.objectives, rto: { application: 9, node: 45 } };
    const ask = { ...DEFAULT_ASK, method: "crude" as const, replications: 30, level: 0.99, mttfEvents: 0 };
    const { rto: run } = answer({ ...PAIR.scenario, objectives }, PAIR.design, ask);
    const gauge = newGauge();
    expect(gauge.kept(PAIR, { of: "application", seconds: 9 }, 0, IN_YEARS)).toEqual(
      run!.byClass!.application!.yearWithout,
    );
    expect(gauge.kept(PAIR, { of: "node", seconds: 45 }, 0, IN_YEARS)).toEqual(run!.byClass!.node!.yearWithout);
    // Compliance by disruptions matches too, except within the histogram bin that contains the RTO.
    for (const [of, seconds] of [
      ["application", 9],
      ["node", 45],
    ] as const) {
      const [kept, asked] = [gauge.kept(PAIR, { of, seconds }, 0, 0.9)!, run!.byClass![of]!.kept];
      expect(Math.abs(kept.low - asked.low)).toBeLessThan(0.005);
    }
  });

  test("a server that fails every five years complies in e^-0.2 of years with any RTO shorter than its repair", () => {
    const gauge = newGauge();
    const kept = gauge.kept(SINGLE, { seconds: 1800 }, 2, IN_YEARS);
    const exact = 0.818730753; // e^-0.2; the hour spent in repair per failure changes it by 1e-6
    expect(kept?.low).toBeLessThan(exact);
    expect(kept?.high).toBeGreaterThan(exact);
    expect((kept?.high ?? 1) - (kept?.low ?? 0)).toBeLessThan(0.03);
    expect(gauge.kept(SINGLE, { seconds: 1800 }, 4, IN_YEARS)).toBeNull();
  });

  test("compliance is monotone in the RTO and independent of the order of queries", { tags: "deep" }, () => {
    const times = [10, 20, 30, 45, 60, 90, 600];
    const upwards = newGauge();
    const downwards = newGauge();
    const up = times.map((rto) => upwards.kept(PAIR, { seconds: rto }, 1, IN_YEARS));
    const down = [...times].reverse().map((rto) => downwards.kept(PAIR, { seconds: rto }, 1, IN_YEARS));
    expect(down.reverse()).toEqual(up);
    const lows = up.map((kept) => kept?.low ?? 0);
    expect([...lows].sort((a, b) => a - b)).toEqual(lows);
  });

  test("downtime gives an upper bound on the years with a violation", () => {
    // An hour of repair and a few minutes every five years: half an hour is exceeded in at most slightly over 0.4 of
    // the years.
    const { unavailability } = newGauge().measure(SINGLE);
    const most = (unavailability.high * YEAR) / 1800;
    expect(most).toBeGreaterThan(0.4);
    expect(most).toBeLessThan(0.45);
    expect(1 - (newGauge().kept(SINGLE, { seconds: 1800 }, 2, IN_YEARS)?.mean ?? 0)).toBeLessThan(most);
  });
});
