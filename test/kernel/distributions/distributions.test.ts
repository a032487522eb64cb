// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { mixture } from "../../../src/kernel/distributions/composite/mixture.js";
import { scaleDistribution } from "../../../src/kernel/distributions/composite/scaled.js";
import { shiftDistribution } from "../../../src/kernel/distributions/composite/shifted.js";
import { deterministic } from "../../../src/kernel/distributions/deterministic.js";
import type { Distribution } from "../../../src/kernel/distributions/distribution.js";
import { empirical } from "../../../src/kernel/distributions/empirical.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { erlang, gamma } from "../../../src/kernel/distributions/gamma.js";
import { hyperexponential, hyperexponentialFromMoments } from "../../../src/kernel/distributions/hyperexponential.js";
import { immediate } from "../../../src/kernel/distributions/immediate.js";
import {
  lognormal,
  lognormalFromMoments,
  lognormalFromQuantiles,
} from "../../../src/kernel/distributions/lognormal.js";
import { uniform } from "../../../src/kernel/distributions/uniform.js";
import { weibull } from "../../../src/kernel/distributions/weibull.js";
import { RandomStream } from "../../../src/kernel/random/randomStream.js";
import { kolmogorovDistance, momentsFromSurvival } from "./numericalMoments.js";

const HOUR = 3600;

function seededStream(seed: number): RandomStream {
  const stream = new RandomStream();
  stream.seed(seed, 2, 3, 4);
  return stream;
}

const survival = (distribution: Distribution, age: number): number => Math.exp(-distribution.cumulativeHazard(age));

describe("examples of distributions", () => {
  it("a 30 s timeout has 20 s left after 10 s and nothing left after a minute", () => {
    const timeout = deterministic({ value: 30 });
    expect(timeout.residual(10, seededStream(1))).toBe(20);
    expect(timeout.residual(60, seededStream(1))).toBe(0);
    expect(timeout.sample(seededStream(1))).toBe(30);
    expect([timeout.cumulativeHazard(29.9), timeout.cumulativeHazard(30)]).toEqual([0, Number.POSITIVE_INFINITY]);
  });

  it("an immediate distribution takes no time", () => {
    expect(immediate().sample(seededStream(1))).toBe(0);
    expect(immediate().residual(0, seededStream(1))).toBe(0);
    expect([immediate().mean, immediate().cumulativeHazard(0), immediate().inverseHazard(9)]).toEqual([
      0,
      Number.POSITIVE_INFINITY,
      0,
    ]);
  });

  it("an exponential with infinite mean never fires", () => {
    const never = exponential({ mean: Number.POSITIVE_INFINITY });
    expect(never.sample(seededStream(1))).toBe(Number.POSITIVE_INFINITY);
    expect(never.cumulativeHazard(1e12)).toBe(0);
    expect(never.inverseHazard(0)).toBe(Number.POSITIVE_INFINITY);
  });

  it("a lognormal built from a 30 s median and a 2 min p95 has those percentiles", () => {
    const distribution = lognormalFromQuantiles({ p50: 30, p95: 120 });
    expect(survival(distribution, 30)).toBeCloseTo(0.5, 13);
    expect(survival(distribution, 120)).toBeCloseTo(0.05, 13);
    expect(survival(lognormalFromQuantiles({ p50: 30, p99: 120 }), 120)).toBeCloseTo(0.01, 13);
  });

  it("a mixture that has outlasted its fast component continues with the slow one", () => {
    const failover = mixture({
      parts: [
        { weight: 95, distribution: deterministic({ value: 20 }) },
        { weight: 5, distribution: deterministic({ value: 3600 }) },
      ],
    });
    expect(failover.residual(60, seededStream(3))).toBe(3540);
    expect(failover.inverseHazard(0.01)).toBe(20);
    expect(failover.inverseHazard(4)).toBe(3600);
    expect(failover.residual(3600, seededStream(3))).toBe(0);
  });

  it("an empirical distribution reproduces the observed values", () => {
    const distribution = empirical({ values: [40, 10, 20, 10] });
    expect(distribution.values).toEqual([10, 10, 20, 40]);
    expect([distribution.mean, distribution.variance]).toEqual([20, 150]);
    expect(distribution.residual(20, seededStream(1))).toBe(20);
    expect(distribution.residual(40, seededStream(1))).toBe(0);
    expect(survival(distribution, 10)).toBeCloseTo(0.5, 14);
    expect(survival(distribution, 20)).toBeCloseTo(0.25, 14);
    expect(survival(distribution, 40)).toBe(0);
    expect([0, 0.69, 0.7, 1.38, 1.39, 50].map(distribution.inverseHazard)).toEqual([10, 10, 20, 20, 40, 40]);
    expect([10, 20].map((age) => distribution.inverseHazard(distribution.cumulativeHazard(age)))).toEqual([20, 40]);
  });

  it.each<[string, () => Distribution, RegExp]>([
    ["exponential", () => exponential({ mean: 0 }), /exponential: mean must be above zero seconds, not 0/],
    [
      "deterministic",
      () => deterministic({ value: -1 }),
      /value must be a finite number of seconds, zero or more, not -1/,
    ],
    ["uniform", () => uniform({ from: 3, to: 3 }), /from \(3\) must be below to \(3\)/],
    [
      "weibull",
      () => weibull({ mean: 3, shape: Number.NaN }),
      /weibull: shape must be a finite number above zero, not NaN/,
    ],
    ["percentiles", () => lognormalFromQuantiles({ p50: 9, p95: 9 }), /p50 \(9\) must be below p95 \(9\)/],
    ["lognormal", () => lognormal({ mean: 3, sigma: 0 }), /lognormal: sigma/],
    ["gamma", () => gamma({ mean: 3, shape: -2 }), /gamma: shape/],
    ["erlang", () => erlang({ mean: 3, stages: 2.5 }), /whole number of at least 1, not 2.5/],
    ["cv below one", () => hyperexponentialFromMoments({ mean: 3, cv: 0.9 }), /at least 1, not 0.81/],
    ["no branches", () => hyperexponential({ branches: [] }), /at least one weight must be above zero/],
    ["weight", () => mixture({ parts: [{ weight: -1, distribution: immediate() }] }), /a weight must be .* not -1/],
    ["no values", () => empirical({ values: [] }), /at least one value/],
    ["shifted", () => shiftDistribution({ by: Number.NaN, distribution: immediate() }), /shifted: by .* not NaN/],
  ])("rejects invalid parameters with a readable message: %s", (_name, build, text) => {
    expect(build).toThrow(RangeError);
    expect(build).toThrow(text);
  });
});

const mean = fc.double({ min: -3, max: 7, noNaN: true }).map((power) => 10 ** power);
const shape = fc.double({ min: -0.6, max: 1.2, noNaN: true }).map((power) => 10 ** power);
const smoothParts: fc.Arbitrary<Distribution>[] = [
  mean.map((value) => exponential({ mean: value })),
  fc.record({ mean, shape }).map(weibull),
  fc.record({ mean, sigma: fc.double({ min: 0.05, max: 2, noNaN: true }) }).map(lognormal),
  fc.record({ mean, shape }).map(gamma),
  fc.record({ mean, stages: fc.integer({ min: 1, max: 40 }) }).map(erlang),
  fc.record({ mean, cv: fc.double({ min: 1, max: 20, noNaN: true }) }).map(hyperexponentialFromMoments),
];
const weight = fc.double({ min: 0.01, max: 1, noNaN: true });
const smooth = fc.oneof(
  ...smoothParts,
  fc
    .array(fc.record({ weight, distribution: fc.oneof(...smoothParts) }), { minLength: 1, maxLength: 4 })
    .map((parts) => mixture({ parts })),
);
const stepped = fc.oneof(
  mean.map((value) => deterministic({ value })),
  fc
    .tuple(mean, fc.double({ min: 0.01, max: 10, noNaN: true }))
    .map(([from, more]) => uniform({ from, to: from * (1 + more) })),
  fc.array(mean, { minLength: 1, maxLength: 9 }).map((values) => empirical({ values })),
  fc.tuple(mean, fc.oneof(...smoothParts)).map(([by, distribution]) => shiftDistribution({ by, distribution })),
  fc.tuple(shape, fc.oneof(...smoothParts)).map(([factor, distribution]) => scaleDistribution(distribution, factor)),
  fc.tuple(mean, smooth).map(([value, distribution]) =>
    mixture({
      parts: [
        { weight: 1, distribution: deterministic({ value }) },
        { weight: 2, distribution },
      ],
    }),
  ),
);
const anyDistribution = fc.oneof(smooth, stepped);
const hazard = fc.double({ min: -12, max: 2.7, noNaN: true }).map((power) => 10 ** power);
const RUNS = { numRuns: 300 };

describe("properties of all distributions", () => {
  it("cumulativeHazard inverts inverseHazard", () => {
    fc.assert(
      fc.property(smooth, hazard, (distribution, h) => {
        const age = distribution.inverseHazard(h);
        if (age > Number.MIN_VALUE * 1e20) expect(distribution.cumulativeHazard(age) / h).toBeCloseTo(1, 9);
      }),
      RUNS,
    );
  });

  it("inverseHazard inverts cumulativeHazard", () => {
    fc.assert(
      fc.property(smooth, hazard, (distribution, h) => {
        const age = distribution.inverseHazard(h);
        if (age > Number.MIN_VALUE * 1e20)
          expect(distribution.inverseHazard(distribution.cumulativeHazard(age)) / age).toBeCloseTo(1, 8);
      }),
      RUNS,
    );
  });

  it("with jumps and gaps, inverseHazard separates ages with at most that hazard from those with more", () => {
    fc.assert(
      fc.property(anyDistribution, hazard, (distribution, h) => {
        const age = distribution.inverseHazard(h);
        expect(distribution.cumulativeHazard(age * (1 + 1e-9))).toBeGreaterThanOrEqual(h * (1 - 1e-9));
        expect(distribution.cumulativeHazard(age * (1 - 1e-9))).toBeLessThanOrEqual(h * (1 + 1e-9));
      }),
      RUNS,
    );
  });

  it("the cumulative hazard and its inverse are non-decreasing, and the hazard at age 0 is 0", () => {
    fc.assert(
      fc.property(anyDistribution, mean, mean, hazard, hazard, (distribution, a, b, g, h) => {
        expect(distribution.cumulativeHazard(Math.min(a, b))).toBeLessThanOrEqual(
          distribution.cumulativeHazard(Math.max(a, b)),
        );
        expect(distribution.inverseHazard(Math.min(g, h))).toBeLessThanOrEqual(
          distribution.inverseHazard(Math.max(g, h)),
        );
        expect(distribution.cumulativeHazard(0)).toBe(0);
      }),
      RUNS,
    );
  });

  it("mean and variance match the survival function", () => {
    fc.assert(
      fc.property(smooth, (distribution) => {
        const numeric = momentsFromSurvival(distribution, distribution.mean, 0.02);
        expect(numeric.mean / distribution.mean).toBeCloseTo(1, 7);
        expect(
          (numeric.variance - distribution.variance) / (distribution.variance + distribution.mean * distribution.mean),
        ).toBeCloseTo(0, 7);
      }),
      { numRuns: 60 },
    );
  });

  it("mean and variance match the survival function when it has jumps", () => {
    fc.assert(
      fc.property(stepped, (distribution) => {
        const numeric = momentsFromSurvival(distribution, distribution.mean, 0.0005);
        expect(Math.abs(numeric.mean / distribution.mean - 1)).toBeLessThan(2e-3);
        const secondMoment = distribution.variance + distribution.mean * distribution.mean;
        expect(Math.abs(numeric.variance - distribution.variance) / secondMoment).toBeLessThan(4e-3);
      }),
      { numRuns: 15 },
    );
  });

  it("the same seed gives the same draws, and samples and residual lives are non-negative", () => {
    fc.assert(
      fc.property(anyDistribution, hazard, fc.nat(), (distribution, h, seed) => {
        expect(distribution.sample(seededStream(seed))).toBe(distribution.sample(seededStream(seed)));
        expect(distribution.sample(seededStream(seed))).toBeGreaterThanOrEqual(0);
        expect(distribution.residual(distribution.inverseHazard(h), seededStream(seed))).toBeGreaterThanOrEqual(0);
      }),
      RUNS,
    );
  });

  it("scaling the mean scales the sample", () => {
    const seeds = fc.nat();
    fc.assert(
      fc.property(mean, shape, seeds, (value, k, seed) => {
        for (const build of [(m: number) => exponential({ mean: m }), (m: number) => gamma({ mean: m, shape: k })]) {
          expect(build(2 * value).sample(seededStream(seed))).toBe(2 * build(value).sample(seededStream(seed)));
        }
      }),
      RUNS,
    );
  });
});

const examples: readonly [string, Distribution][] = [
  ["exponential", exponential({ mean: 4380 * HOUR })],
  ["weibull with a decreasing hazard rate", weibull({ mean: 8760 * HOUR, shape: 0.7 })],
  ["weibull with an increasing hazard rate", weibull({ mean: 8760 * HOUR, shape: 2 })],
  ["lognormal", lognormal({ mean: 30, sigma: 0.5 })],
  ["lognormal by moments", lognormalFromMoments({ mean: 8 * HOUR, cv: 1.5 })],
  ["gamma with a shape below one", gamma({ mean: 60, shape: 0.25 })],
  ["gamma", gamma({ mean: 60, shape: 2.5 })],
  ["erlang", erlang({ mean: 60, stages: 3 })],
  ["erlang of many stages", erlang({ mean: 60, stages: 40 })],
  ["hyperexponential", hyperexponentialFromMoments({ mean: 60, cv: 3 })],
  ["uniform", uniform({ from: 3, to: 4 })],
  ["deterministic", deterministic({ value: 30 })],
  ["empirical", empirical({ values: [5, 5, 9, 31, 7, 12] })],
  ["shifted", shiftDistribution({ by: 3, distribution: exponential({ mean: 2 }) })],
  ["stretched", scaleDistribution(uniform({ from: 3, to: 4 }), 2.5)],
  [
    "mixture",
    mixture({
      parts: [
        { weight: 1, distribution: deterministic({ value: 5 }) },
        { weight: 1, distribution: uniform({ from: 2, to: 9 }) },
        { weight: 2, distribution: lognormal({ mean: 8, sigma: 1 }) },
      ],
    }),
  ],
];
const DRAWS = 4000;
/**
 * The Kolmogorov–Smirnov distance exceeds this once in a thousand; about fifteen distributions, three checks each,
 * fixed seeds.
 */
const CRITICAL = 1.95 / Math.sqrt(DRAWS);

describe("numerical checks", () => {
  it.each(examples)("samples follow the survival function: %s", (_name, distribution) => {
    const stream = seededStream(11);
    const draws = Array.from({ length: DRAWS }, () => distribution.sample(stream));
    expect(kolmogorovDistance(draws, (x) => 1 - survival(distribution, x))).toBeLessThan(CRITICAL);
  });

  it.each(examples)("the residual life at age 0 has the original distribution: %s", (_name, distribution) => {
    const stream = seededStream(12);
    const draws = Array.from({ length: DRAWS }, () => distribution.residual(0, stream));
    expect(kolmogorovDistance(draws, (x) => 1 - survival(distribution, x))).toBeLessThan(CRITICAL);
  });

  it.each(examples)("the residual life follows the distribution conditional on survival: %s", (_name, distribution) => {
    const age = distribution.inverseHazard(0.8) * 0.97;
    const stream = seededStream(13);
    const draws = Array.from({ length: DRAWS }, () => age + distribution.residual(age, stream));
    const atMost = (x: number): number => 1 - Math.min(1, survival(distribution, x) / survival(distribution, age));
    expect(kolmogorovDistance(draws, atMost)).toBeLessThan(CRITICAL);
  });

  it("Weibull moments match SciPy's weibull_min(0.7)", () => {
    const distribution = weibull({ mean: 1.2658235060572836, shape: 0.7 });
    expect(distribution.scale).toBeCloseTo(1, 13);
    expect(distribution.variance).toBeCloseTo(3.4268355536531536, 11);
  });

  it("lognormal percentiles match SciPy's lognorm(0.5, scale=30)", () => {
    const distribution = lognormalFromQuantiles({ p50: 30, p95: 68.28049826 });
    expect(distribution.sigma).toBeCloseTo(0.5, 8);
    expect(survival(distribution, 96.00222024)).toBeCloseTo(0.01, 9);
  });

  it("the far tail of the lognormal matches mpmath at 40 digits", () => {
    const distribution = lognormal({ mean: Math.exp(0.5), sigma: 1 });
    const exact: [number, number][] = [
      [3, 6.607726221510349],
      [10, 53.231285150512471],
      [50, 1254.8313611394199],
    ];
    for (const [z, h] of exact) {
      expect(distribution.cumulativeHazard(Math.exp(z)) / h).toBeCloseTo(1, 12);
      expect(Math.log(distribution.inverseHazard(h)) / z).toBeCloseTo(1, 12);
    }
    expect(distribution.cumulativeHazard(Math.exp(-5)) / 2.866516129637636e-7).toBeCloseTo(1, 10);
  });

  it("the gamma hazard at both extremes matches mpmath at 40 digits", () => {
    const exact: [number, number, number][] = [
      [0.5, 0.001, 0.036322332917113244],
      [0.5, 900, 903.97411711064388],
      [2.5, 1, 0.16352527559465034],
      [2.5, 2000, 1988.8825792749566],
      [100, 90, 0.172237756653867709],
      [100, 150, 12.036407454461647],
      [100, 2000, 1606.5941221227572],
    ];
    for (const [k, x, h] of exact) expect(gamma({ mean: k, shape: k }).cumulativeHazard(x) / h).toBeCloseTo(1, 11);
  });

  it("a mixture's tail follows its slowest component, far beyond floating-point underflow", () => {
    const distribution = hyperexponential({
      branches: [
        { weight: 0.75, mean: 1 },
        { weight: 0.25, mean: 10 },
      ],
    });
    expect(distribution.cumulativeHazard(1e5)).toBeCloseTo(1e4 + Math.log(4), 8);
    expect(distribution.cumulativeHazard(1e-14) / (1e-14 * 0.775)).toBeCloseTo(1, 12);
  });
});
