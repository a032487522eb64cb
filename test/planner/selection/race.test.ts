import { describe, expect, test } from "vitest";
import { normalQuantile } from "../../../src/kernel/math/special/distributions.js";
import { Stream } from "../../../src/kernel/random/stream.js";
import { anytimeMargin } from "../../../src/kernel/statistics/means/anytime.js";
import type { Contender } from "../../../src/planner/selection/field.js";
import { race, toAll } from "../../../src/planner/selection/race.js";
import { briefPlan } from "../../../src/report/plan/planText.js";
import { planSchema } from "../../../src/results/plan.js";
import { freshPlanOf } from "../ask.js";

function streamOf(seed: number): Stream {
  const stream = new Stream();
  stream.seed(seed, 7, 1, 1);
  return stream;
}

test("a confidence sequence keeps its error rate when checked after every value", () => {
  const PATHS = 400;
  let wrong = 0;
  for (let path = 0; path < PATHS; path++) {
    const stream = streamOf(path);
    let sum = 0;
    const misses = Array.from({ length: 1000 }, (_, i) => {
      sum += normalQuantile(stream.uniform());
      return i >= 9 && Math.abs(sum / (i + 1)) > anytimeMargin(i + 1, 1, 0.1);
    });
    if (misses.includes(true)) wrong++;
  }
  // With 400 paths and a probability of 0.1, 61 errors occur once in a thousand times.
  expect(wrong).toBeLessThan(61);
  expect(wrong).toBeGreaterThan(0);
});

/** Contenders with a mean cost of 100 + i and exponential noise, which meet the limit from index `firstFeasible` on. */
function contenders(trial: number, count: number, keeps: number): Contender[] {
  return Array.from({ length: count }, (_, i) => {
    const stream = streamOf(1000 * trial + i);
    return {
      floor: 90,
      unseen: [1, 0.01],
      draw: () => [90 + (10 + i) * stream.exponential(), (i < keeps ? 0.2 : -0.2) + 0.1 * (stream.uniform() - 0.5)],
    };
  });
}

describe("a race", () => {
  const ask = { alpha: 0.05, zones: [0.02, 0.01], most: 200_000 };

  test("finds the cheapest feasible contender, within the indifference zone, as often as promised", () => {
    const TRIALS = 60;
    const won = Array.from({ length: TRIALS }, (_, trial) => race(contenders(trial, 20, 3), ask).left[0]!);
    // Number 3 is the best, and 4 and 5 are within the zone. At a success rate of 95%, only 50 of 60 would occur once
    // in a thousand times.
    expect(won.filter((one) => one >= 3 && one <= 5).length).toBeGreaterThan(50);
    expect(won.filter((one) => one < 3)).toEqual([]);
  });

  test("needs at most a tenth of the replications of equal allocation for the same decision", () => {
    const fair = contenders(1, 150, 0);
    const raced = race(fair, ask);
    const equal = race(contenders(1, 150, 0), { ...ask, most: Number.POSITIVE_INFINITY }, toAll);
    expect([raced, equal].map(({ left }) => left[0]! <= 2)).toEqual([true, true]);
    expect(Math.max(...equal.each) * equal.each.length).toBeGreaterThan(10 * raced.draws);
    expect(raced.each.reduce((sum, own) => sum + own, 0)).toBe(raced.draws);
  });

  test("never simulates a contender whose lower bound exceeds the best cost", () => {
    const dear = { floor: 1000, unseen: [1], draw: () => expect.fail("was drawn") };
    const cheap = Array.from({ length: 10 }, (_, i) => ({ floor: i, unseen: [0], draw: () => [i] }));
    expect(race([dear, ...cheap], { alpha: 0.05, zones: [0.1], most: 1000 })).toMatchObject({
      ending: "decided",
      left: [1],
    });
  });

  test("reports when none is feasible, and when two are tied", () => {
    expect(race(contenders(1, 5, 5), ask)).toMatchObject({ ending: "none", left: [] });
    const same = () => ({ floor: 0, unseen: [0], draw: () => [5] });
    expect(race([same(), same()], { alpha: 0.05, zones: [0.1], most: 1000 })).toMatchObject({
      ending: "tie",
      left: [0, 1],
    });
  });

  test("stops when its budget is spent, and returns the survivors", () => {
    const { ending, left, draws } = race(contenders(1, 30, 0), { ...ask, zones: [1e-9, 1e-9], most: 1000 });
    expect(ending).toBe("spent");
    expect(left).toContain(0);
    expect(draws).toBeLessThan(1500);
  });
});

test("a plan with many candidates states its confidence, and that its metrics come from fresh seeds", {
  tags: "deep",
}, () => {
  const racks = [1, 2, 3, 4, 5, 6, 7, 8].map(
    (i) => `{name: r${i}, kind: rack, nodes: ${i === 1 ? 1 : 0}, life: ${9 - i}y, repair: {exponential: ${i * i}h}}`,
  );
  const plan = freshPlanOf(`
state: stateless
node: {failures: {hardware: {life: {exponential: 1y}}}}
repair: {exponential: 6h}
sites: [${racks.join(", ")}]
needs: {downtimeCost: $1/min, constraints: {architectures: [single, active-passive], maxNodes: 2}}`);
  const { search, recommendation, candidates, notes } = planSchema.parse(plan);
  expect(search).toMatchObject({ candidates: 44, confidence: 0.99 });
  expect(search!.excluded + search!.untold + candidates.length).toBe(44);
  expect(recommendation!.ties.length).toBeGreaterThan(0);
  const told = briefPlan(plan, { colour: false, width: 100 });
  expect(told).toContain(
    `A tie of ${recommendation!.ties.length + search!.untold + 1}, the best of 44 candidates with 99 % confidence; figures come from fresh seeds.`,
  );
  expect(notes.join()).toContain("simulated with fresh seeds");
});
