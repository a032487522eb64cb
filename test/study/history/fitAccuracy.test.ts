// @module-tag deep

import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { fit as fitted, simulate, solve } from "../../../src/index.js";
import { fitDistributions } from "../../../src/kernel/statistics/durations/maximumLikelihood.js";
import { samplePeriodDowntimes } from "../../../src/study/history/samplePeriodDowntimes.js";
import { readExampleFile } from "../../review/importHelpers.js";
import { sampleCases } from "../../sampling.js";

type Random = () => number;
const exponential = (random: Random) => -Math.log(random());
const normal = (random: Random) => Math.sqrt(2 * exponential(random)) * Math.cos(2 * Math.PI * random());
const many = <One>(length: number, one: () => One): One[] => Array.from({ length }, one);
const standardError = (share: number, trials: number) => Math.sqrt((share * (1 - share)) / trials);

/**
 * Samplers with mean 1, independent of the program's own distributions. `spread` bounds the standard error of ln(mean)
 * times √n.
 */
const DISTRIBUTIONS = [
  { kind: "exponential", shape: 1, spread: 1, draw: exponential },
  { kind: "weibull", shape: 0.5, spread: 2.5, draw: (random: Random) => exponential(random) ** 2 / 2 },
  { kind: "lognormal", shape: 1, spread: 1.3, draw: (random: Random) => Math.exp(normal(random) - 0.5) },
];

describe.each(DISTRIBUTIONS)("a known $kind distribution", ({ kind, shape, spread, draw }) => {
  it.each([Number.POSITIVE_INFINITY, 1.5])("is recovered from durations censored at %d", (cut) => {
    const random = seedrandom(kind);
    const all = many(2000, () => draw(random));
    const ended = all.filter((x) => x < cut);
    const [best] = fitDistributions(
      ended,
      many(all.length - ended.length, () => cut),
      1e-9,
    );
    expect(best.kind).toBe(kind);
    expect(Math.abs(Math.log(best.mean))).toBeLessThan((3 * spread) / Math.sqrt(ended.length));
    expect(Math.abs(best.shape / shape - 1)).toBeLessThan(3 / Math.sqrt(ended.length));
  });

  it("is rejected one time in twenty", () => {
    const random = seedrandom(kind);
    const fits = many(
      300,
      () =>
        fitDistributions(
          many(40, () => draw(random)),
          [],
          1e-9,
        ).find((distribution) => distribution.kind === kind)!.fits,
    );
    const rejected = fits.filter((one) => !one).length / 300;
    expect(Math.abs(rejected - 0.05)).toBeLessThan(3 * standardError(0.05, 300));
  });
});

it("finds that no distribution fits a mixture of restarts and repairs", () => {
  const random = seedrandom("mixed");
  const lengths = many(100, () => (random() < 0.5 ? 60 : 20_000) * (1 + random()));
  expect(fitDistributions(lengths, [], 1).map(({ fits }) => fits)).toEqual([false, false, false]);
});

it("gives confidence intervals with the nominal coverage", () => {
  const trials = 60;
  const random = seedrandom("cover");
  const since = 1704067200;
  const until = 1735689600;
  const life = 15 * 86400;
  const repair = 3600;
  const fits = many(trials, () => {
    const rows = ["start,end"];
    for (let at = since + life * exponential(random); at < until; at += life * exponential(random)) {
      const from = at;
      at += repair * DISTRIBUTIONS[2].draw(random);
      rows.push(`${from},${at}`);
    }
    return fitted(rows.join("\n"), { since: String(since), until: String(until) });
  });
  const truth = life / (life + repair);
  for (const all of [fits, fits.flatMap(({ months }) => months)]) {
    const covered = all.filter(({ availability: { low, high } }) => low <= truth && truth <= high).length / all.length;
    expect(covered).toBeGreaterThan(0.95 - 3 * standardError(0.95, all.length));
  }
});

it("writes a scenario with the history's downtime, to the three digits of its means", () => {
  const { scenario, downtimePerYear } = fitted(readExampleFile("outages.csv"));
  expect(solve(`architecture: single\n${scenario}`).downtimePerYear.mean! / downtimePerYear.mean!).toBeCloseTo(1, 2);
});

it.each([3, 5000])("draws periods with the mean and variance of %d exponential outages", (outages) => {
  const scores = samplePeriodDowntimes(outages, 1, null).map((total) => (total - outages) / Math.sqrt(2 * outages));
  const n = scores.length;
  expect(Math.abs(scores.reduce((sum, z) => sum + z, 0) / n)).toBeLessThan(3 / Math.sqrt(n));
  expect(Math.abs(scores.reduce((sum, z) => sum + z * z, 0) / n - 1)).toBeLessThan(
    3 * Math.sqrt((2 + 6 / outages) / n),
  );
});

it.for(
  sampleCases(4, [
    "architecture: single",
    "architecture: active-passive",
    "{architecture: active-passive, disruptions: [{kind: release}]}",
    "{architecture: active-passive, coverage: 80%}",
  ]),
)("draws years within a factor of two of the simulated ones for %s", (scenario) => {
  const { perService, outageDuration, yearlyDowntime } = simulate(scenario);
  const outages = perService.outagesPerYear.mean!;
  const years = samplePeriodDowntimes(outages, perService.downtimePerYear.mean! / outages, outageDuration);
  for (const [quantile, beyond] of [
    ["p50", 0.5],
    ["p95", 0.05],
    ["p99", 0.01],
  ] as const) {
    const share = years.filter((year) => year > yearlyDowntime!.quantiles![quantile].mean!).length / years.length;
    expect.soft(Math.abs(Math.log2(share / beyond))).toBeLessThan(1);
  }
});
