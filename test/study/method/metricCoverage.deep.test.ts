// @module-tag deep

import { describe, expect, it } from "vitest";
import { clopperPearsonInterval } from "../../../src/kernel/statistics/proportions/clopperPearson.js";
import { sampleCases } from "../../sampling.js";
import { COVERAGE_MODELS, computeReferenceValues, measureIntervalCoverage } from "./intervalCoverage.js";

/*
 * Checks part of the table that `npm run bench -- coverage` prints (bench/coverage.md): 95% intervals contain the known
 * value in 92.6 to 97.5% of runs. An interval that always does is too wide, which is as wrong as one that seldom does.
 */
const MIN = 0.926;
const MAX = 0.975;
/** The event budgets of a run. */
const WORK = { maxEvents: 15_000, mttfEvents: 5_000 };
/** Coverage counts as outside the band only if chance would explain that at most once in five hundred. */
const LEVEL = 0.998;

const frequent = Object.entries(COVERAGE_MODELS).filter(([name]) => /^(one server|n\+1)/.test(name));

describe("every metric's confidence intervals have the nominal coverage over 100 runs", () => {
  it.each(sampleCases(2, frequent))("%s, by plain Monte Carlo", (_, text) => {
    const { cells } = measureIntervalCoverage(text, "crude", 100, computeReferenceValues(text, 1_000_000), WORK);
    const judged = cells.filter(({ runs }) => runs >= 50);
    expect(judged.map(({ figure }) => figure)).toContain("mission.downtime");
    expect(judged.length).toBeGreaterThan(20);
    const outside = judged.filter(({ held, runs }) => {
      const { low, high } = clopperPearsonInterval(held, runs, LEVEL);
      return high < MIN || low > MAX;
    });
    expect(outside).toEqual([]);
  });
});

it("a requested rare-event simulation falls back, and says so, if outages are frequent", () => {
  const text = COVERAGE_MODELS["3 of 5, 50 h / 10 h, 2 crews"]!;
  expect(measureIntervalCoverage(text, "accelerated", 1, new Map(), WORK).fellBack).toBe(1);
});
