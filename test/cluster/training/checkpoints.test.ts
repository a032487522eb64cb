import { describe, expect, it } from "vitest";
import {
  countCompletedCheckpoints,
  dalyCheckpointInterval,
  meanWorkSavedPerInterruption,
  optimalCheckpointInterval,
  youngCheckpointInterval,
} from "../../../src/cluster/training/checkpointFormulas.js";
import { checkpointAgeAtInterruption } from "../../../src/study/workload/checkpoints/lostWork.js";

const MIN = 60;
const DAY = 1440 * MIN;

describe("the optimal interval for 5 min checkpoints with one failure a day", () => {
  const best = optimalCheckpointInterval(5 * MIN, DAY);

  it("is 116.690073327 min, which Young's formula gives to first order (120 min) and Daly's to third", () => {
    expect(youngCheckpointInterval(5 * MIN, DAY) / MIN).toBeCloseTo(120, 12);
    expect(Math.abs(dalyCheckpointInterval(5 * MIN, DAY) - best)).toBeLessThan(0.001 * MIN);
    expect(best / MIN).toBeCloseTo(116.690073327, 8);
  });

  it("gives 91.2605631379% effective time with a 10 min restart", () => {
    const cycle = DAY * Math.exp(10 / 1440);
    expect(meanWorkSavedPerInterruption({ every: best, stall: 5 * MIN, lag: 0 }, DAY) / cycle).toBeCloseTo(
      0.912605631379,
      12,
    );
  });
});

it.each([
  [1, 1e6],
  [300, 7000],
  [300, 300],
  [3000, 300],
])(
  "no interval saves more work than the optimal one, for %d s checkpoints and failures %d s apart",
  (stall, between) => {
    const saved = (every: number) => meanWorkSavedPerInterruption({ every, stall, lag: 0 }, between);
    const best = optimalCheckpointInterval(stall, between);
    for (const factor of [0.5, 0.9, 0.99, 1.01, 1.1, 2]) expect(saved(factor * best)).toBeLessThan(saved(best));
  },
);

it.each([
  { every: 3600, stall: 300, lag: 0 },
  { every: 600, stall: 0, lag: 60 },
  { every: 600, stall: 5, lag: 900 },
])("the mean saved work matches numerical integration over run lengths: %o", (plan) => {
  const between = 5000;
  const step = 0.5;
  let sum = 0;
  for (let run = step / 2; run < 60 * between; run += step)
    sum += ((countCompletedCheckpoints(plan, run) * plan.every * step) / between) * Math.exp(-run / between);
  expect(meanWorkSavedPerInterruption(plan, between) / sum).toBeCloseTo(1, 4);
});

it.each([
  { every: 3600, stall: 300, lag: 0 },
  { every: 600, stall: 5, lag: 900 },
])("the work lost at an interruption matches numerical integration over run lengths: %o", (plan) => {
  const between = 5000;
  const age = checkpointAgeAtInterruption(plan, between);
  const step = 0.5;
  const segment = plan.every + plan.stall;
  let mean = 0;
  let half = 0;
  let longest = 0;
  for (let run = step / 2; run < 60 * between; run += step) {
    const lost = run - countCompletedCheckpoints(plan, run) * segment;
    const chance = (step / between) * Math.exp(-run / between);
    longest = Math.max(longest, lost);
    mean += lost * chance;
    if (lost > segment / 2) half += chance;
  }
  expect(age.longest / longest).toBeCloseTo(1, 2);
  expect(age.mean / mean).toBeCloseTo(1, 4);
  expect(age.survival(segment / 2)).toBeCloseTo(half, 3);
  for (const share of [0.01, 0.3, 0.9]) expect(1 - age.survival(age.quantile(share))).toBeCloseTo(share, 10);
});
