// The joint choice against trying every combination, and its expected loss against simulated years.

import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { HOUR, YEAR } from "../../../src/input/units/timeConstants.js";
import { minBy, range, sumBy } from "../../../src/kernel/collections.js";
import { orderSpending } from "../../../src/planner/portfolio/orderSpending.js";
import { findCheapestPlan, planWithinBudget } from "../../../src/planner/portfolio/planWithinBudget.js";
import { measurePlan } from "../../../src/planner/portfolio/portfolio.js";
import { searchPlans } from "../../../src/planner/portfolio/searchPlans.js";
import { type CostRise, priceRises } from "../../../src/scenario/prices/outagePrice.js";
import { sampleCases } from "../../sampling.js";

const SHARED_COSTS = [0, 3000, 9000];

/** Generates a site in which restores queue, and a higher level costs all applications more. */
function generateProblem(seed, count) {
  const random = seedrandom(`portfolio ${seed}`);
  const between = (low, high) => low * (high / low) ** random();
  const applications: { price: number; rises?: CostRise[]; after: number[]; awaited: Set<number> }[] = [];
  for (const i of range(count)) {
    const after = range(i).filter(() => random() < 2 / count);
    const awaited = new Set(after.flatMap((other) => [other, ...applications[other].awaited]));
    applications.push({ price: random() < 0.2 ? 0 : between(50, 30_000) / HOUR, after, awaited });
  }
  const options = applications.map(() => {
    const transfer = between(1, 20) * HOUR;
    return [100 * HOUR, 3 * HOUR + transfer, HOUR].flatMap((meanTime, level) => {
      const recovery = {
        level,
        meanTime,
        requiredTime: 1.3 * meanTime,
        startTime: HOUR / 4,
        transfer: level < 2 ? transfer : 0,
      };
      return [1, 10].map((speedup) => ({
        recovery,
        cost: level * between(300, 3000) + (speedup - 1) * between(200, 2000),
        ownDowntime: between(1, 5) / speedup / 8766,
        commonDowntime: [between(0.2, 1) / 8766, between(0.2, 1) / speedup / 8766],
        dataCost: between(10, 1000) / (1 + level),
      }));
    });
  });
  const listWaits = (plan) =>
    plan.map(({ recovery }, i) => recovery.transfer && sumBy(plan.slice(0, i), (one) => one.recovery.transfer));
  const portfolio = {
    applications,
    commonOutages: [0, 1].map(() => [
      { perYear: 0.5, seconds: HOUR / 2 },
      { perYear: 0.1, seconds: 8 * HOUR },
    ]),
    sitesLostPerYear: 0.02,
    priceShared: (decided, level) => SHARED_COSTS[Math.max(level, ...decided.map((one) => one?.recovery.level ?? 0))],
    estimateWaits: (plan) => Float64Array.from(listWaits(plan), (wait) => wait / 2),
    countSimulated: () => 0,
    recover(plan, deadlines) {
      const meanTimes: number[] = [];
      for (const [i, wait] of listWaits(plan).entries()) {
        const { meanTime, startTime } = plan[i].recovery;
        meanTimes.push(
          Math.max(meanTime + wait, ...applications[i].after.map((other) => meanTimes[other] + startTime)),
        );
      }
      const required = meanTimes.map((time) => 1.3 * time);
      return {
        meanTimes,
        meanRises: meanTimes.map((time, i) => priceRises(applications[i].rises ?? [], time)),
        isExact: true,
        isInTime: required.every((time, i) => time <= (deadlines[i] ?? time)),
        listRequiredTimes: () => required,
      };
    },
  };
  return {
    portfolio,
    options,
    deadlines: applications.map(() => (random() < 0.5 ? undefined : between(4, 200) * HOUR)),
  };
}

const listCombinations = (options) =>
  options.reduce((plans, own) => plans.flatMap((plan) => own.map((one) => [...plan, one])), [[]]);

const measureAll = (problem) =>
  listCombinations(problem.options)
    .map((plan) => measurePlan(problem, plan))
    .filter(({ recovery }) => recovery.isInTime);

const sumTotal = ({ cost, loss }) => cost + loss;

describe("up to five applications", () => {
  it.each(sampleCases(3, range(20)))(
    "the choice equals that of trying every combination, with and without a budget (%d)",
    (seed) => {
      const problem = generateProblem(seed, 1 + (seed % 5));
      const all = measureAll(problem);
      const { cost } = minBy(all, sumTotal);
      for (const budget of [Infinity, 0.9 * cost, 0.6 * cost, 0.3 * cost]) {
        const fitting = all.filter((one) => one.cost <= budget);
        const { best, lowerBound } = searchPlans([problem], { weighsLoss: true, budget });
        expect(best && sumTotal(best)).toBe(fitting[0] && sumTotal(minBy(fitting, sumTotal)));
        expect(lowerBound).toBe(best ? sumTotal(best) : Infinity);
      }
    },
  );

  it.each(range(12))("it does so too if costs rise or fall during an outage (%d)", (seed) => {
    const problem = generateProblem(200 + seed, 1 + (seed % 4));
    const random = seedrandom(`rises ${seed}`);
    for (const application of problem.portfolio.applications.filter(({ price }) => price > 0))
      application.rises = [
        { after: HOUR * (1 + 3 * random()), change: application.price * (4 * random() - 0.5) },
        { after: HOUR * (5 + 50 * random()), change: application.price * (random() - 0.5) },
      ];
    for (const option of problem.options.flat()) {
      const seconds = HOUR * (0.1 + 10 * random());
      const outages = [{ perYear: (option.ownDowntime * YEAR) / seconds, seconds }];
      Object.assign(option, { listOwnOutages: () => outages });
    }
    const { best } = searchPlans([problem], { weighsLoss: true, budget: Infinity });
    expect(sumTotal(best)).toBe(sumTotal(minBy(measureAll(problem), sumTotal)));
  });

  it.each(range(8))("a budget keeps each application's targets in turn, if they still fit (%d)", (seed) => {
    const problem = generateProblem(100 + seed, 4);
    const byPriority = range(4)
      .filter((i) => problem.deadlines[i])
      .sort((a, b) => problem.deadlines[a] - problem.deadlines[b]);
    const pose = (kept) => [
      { ...problem, deadlines: problem.deadlines.map((one, i) => (kept.includes(i) ? one : undefined)) },
    ];
    const cheapest = findCheapestPlan(pose(byPriority));
    const budget = 0.85 * cheapest.cost;
    const listFitting = (kept) => measureAll(pose(kept)[0]).filter(({ cost }) => cost <= budget);
    const expected: number[] = [];
    for (const next of byPriority) if (listFitting([...expected, next])[0]) expected.push(next);
    const { best, kept } = planWithinBudget(pose, byPriority, budget, cheapest);
    expect(kept).toEqual(expected);
    expect(sumTotal(best)).toBe(sumTotal(minBy(listFitting(expected), sumTotal)));
  });
});

it("bounds how much better a plan for many applications could be", { tags: "deep" }, () => {
  const problem = generateProblem(1, 40);
  const { best, lowerBound } = searchPlans([problem], { weighsLoss: true, budget: Infinity });
  const random = seedrandom("neighbors");
  const neighbors = range(300).map(() => {
    const i = Math.floor(40 * random());
    return measurePlan(problem, best.plan.with(i, problem.options[i][Math.floor(6 * random())]));
  });
  expect(Math.min(...neighbors.filter(({ recovery }) => recovery.isInTime).map(sumTotal))).toBeGreaterThanOrEqual(
    lowerBound,
  );
  expect(lowerBound).toBeGreaterThan(0.8 * sumTotal(best));
});

it("spends on dependencies first, in steps that add up to the plan", () => {
  const problem = generateProblem(3, 8);
  const today = measurePlan(
    problem,
    problem.options.map(([cheapest]) => cheapest),
  );
  const { best } = searchPlans([problem], { weighsLoss: true, budget: Infinity });
  const changes = orderSpending(today, today.plan, best, range(8)).flat();
  const turns = changes.map(({ application }) => application);
  expect(turns.toSorted()).toEqual(range(8).filter((i) => best.plan[i] !== today.plan[i]));
  for (const [turn, i] of turns.entries())
    expect(turns.slice(turn).filter((later) => problem.portfolio.applications[i].awaited.has(later))).toEqual([]);
  expect(sumBy(changes, ({ cost }) => cost)).toBeCloseTo(best.cost - today.cost, 6);
  expect(sumBy(changes, ({ avoids }) => avoids)).toBeCloseTo(today.loss - best.loss, 6);
});

it("has the expected loss of simulated years, in which an hour counts once however many causes it has", {
  tags: "deep",
}, () => {
  // The outages are far longer than usual, so that their overlaps matter.
  const applications = [
    { price: 0, after: [], awaited: new Set() },
    { price: 3, after: [0], awaited: new Set([0]) },
    { price: 1, after: [1], awaited: new Set([0, 1]) },
  ];
  const recovery = { level: 0 };
  const plan = [
    [0.1, 0.004],
    [0.2, 0.001],
    [0.05, 0.008],
  ].map(([ownDowntime, common]) => ({ recovery, cost: 0, ownDowntime, commonDowntime: [common], dataCost: 0 }));
  const portfolio = {
    applications,
    sitesLostPerYear: 0,
    priceShared: () => 0,
    recover: () => ({ meanTimes: [0, 0, 0] }),
  };
  const random = seedrandom("years");
  const draw = (mean) => -mean * Math.log(1 - random());
  const YEARS = 400;
  const HOURS = 8766;
  const isDown = plan.map(() => false);
  const next = plan.map(() => 0);
  const years = range(YEARS).map((year) => {
    // One outage of the network a year, from which each application takes its own time to come back.
    const start = Math.floor(random() * (HOURS - 100));
    let loss = 0;
    for (const hour of range(HOURS)) {
      for (const [i, { ownDowntime }] of plan.entries())
        while (next[i] <= year * HOURS + hour) {
          isDown[i] = !isDown[i];
          next[i] += draw(isDown[i] ? 24 : (24 * (1 - ownDowntime)) / ownDowntime);
        }
      const isOut = (i) => isDown[i] || (hour >= start && hour - start + 0.5 < plan[i].commonDowntime[0] * HOURS);
      for (const [i, { price, awaited }] of applications.entries())
        if (price && [i, ...awaited].some(isOut)) loss += price * HOUR;
    }
    return loss;
  });
  const mean = sumBy(years, Number) / YEARS;
  const error = Math.sqrt(sumBy(years, (loss) => (loss - mean) ** 2) / YEARS / (YEARS - 1));
  const { loss } = measurePlan({ portfolio, deadlines: [] }, plan);
  expect(Math.abs(loss - mean)).toBeLessThan(4 * error);
  // Adding up the outages would be far off.
  expect(YEAR * (3 * 0.305 + 0.363) - mean).toBeGreaterThan(8 * error);
});
