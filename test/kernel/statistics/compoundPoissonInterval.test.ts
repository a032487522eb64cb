import { describe, expect, it } from "vitest";
import { mixture } from "../../../src/kernel/distributions/composite/mixture.js";
import { deterministic } from "../../../src/kernel/distributions/deterministic.js";
import type { Distribution } from "../../../src/kernel/distributions/distribution.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { lognormal } from "../../../src/kernel/distributions/lognormal.js";
import type { RandomStream } from "../../../src/kernel/random/randomStream.js";
import type { EventMagnitudeSums } from "../../../src/kernel/statistics/effectiveSampleSize.js";
import { effectiveEventCount } from "../../../src/kernel/statistics/effectiveSampleSize.js";
import { compoundPoissonInterval } from "../../../src/kernel/statistics/means/compoundPoissonInterval.js";
import { meanConfidenceInterval } from "../../../src/kernel/statistics/means/meanInterval.js";
import { COVERAGE_BAND_400, COVERAGE_BAND_1000, seededStream } from "./coverageHelpers.js";

interface Run {
  readonly totals: Float64Array;
  readonly events: EventMagnitudeSums;
}

/** Generates Poisson outages, `expected` of them on average in total over replications of one year each. */
function outages(stream: RandomStream, expected: number, duration: Distribution, replications: number): Run {
  const totals = new Float64Array(replications);
  const events = { count: 0, sum: 0, sumOfSquares: 0 };
  for (let at = stream.exponential() / expected; at < 1; at += stream.exponential() / expected) {
    const size = duration.sample(stream);
    totals[Math.floor(at * replications)] += size;
    events.count++;
    events.sum += size;
    events.sumOfSquares += size * size;
  }
  return { totals, events };
}

/** Counts the runs in which the interval contains the true downtime per year. */
function hits(runs: number, expected: number, duration: Distribution, replications: number, seed: number): number {
  const stream = seededStream(seed);
  const truth = (expected * duration.mean) / replications;
  let covered = 0;
  for (let run = 0; run < runs; run++) {
    const { totals, events } = outages(stream, expected, duration, replications);
    const { low, high } = compoundPoissonInterval(totals, 1, events, 0.95, duration.mean);
    if (low <= truth && truth <= high) covered++;
  }
  return covered;
}

const durations: readonly [string, Distribution][] = [
  ["equal", deterministic({ value: 30 })],
  ["exponential", exponential({ mean: 30 })],
  ["lognormal with s = 1", lognormal({ mean: 30, sigma: 1 })],
  [
    "half of them four times longer",
    mixture({
      parts: [
        { weight: 1, distribution: deterministic({ value: 30 }) },
        { weight: 1, distribution: deterministic({ value: 120 }) },
      ],
    }),
  ],
];

describe("downtime per year from few outages", () => {
  it("with no outage, has no mean and is bounded by 3.0 outages of the assumed length", () => {
    const none = { count: 0, sum: 0, sumOfSquares: 0 };
    const { mean, low, high } = compoundPoissonInterval([0, 0, 0, 0], 50, none, 0.95, 3600);
    expect([mean, low]).toEqual([null, 0]);
    expect(high).toBeCloseTo((2.995732273553991 / 200) * 3600, 10);
  });

  it("with one outage, spans a factor of thousands and has a positive lower bound", () => {
    const one = { count: 1, sum: 60, sumOfSquares: 3600 };
    const { mean, low, high } = compoundPoissonInterval([0, 60, 0], 1, one, 0.95, 60);
    expect(mean).toBe(20);
    expect(low).toBeGreaterThan(0);
    expect(high / low).toBeGreaterThan(1e3);
    expect(high / low).toBeLessThan(1e5);
  });

  it("treats downtime from an outage that began earlier as one outage", () => {
    const none = { count: 0, sum: 0, sumOfSquares: 0 };
    const one = { count: 1, sum: 60, sumOfSquares: 3600 };
    expect(compoundPoissonInterval([60], 1, none, 0.95, 9)).toEqual(compoundPoissonInterval([60], 1, one, 0.95, 9));
  });

  it("uses Garwood's limits for many equal outages in few replications", () => {
    const many = { count: 400, sum: 400, sumOfSquares: 400 };
    const { low, high } = compoundPoissonInterval([200, 200], 1, many, 0.95, 1);
    expect(low / 200).toBeCloseTo(361.76 / 400, 3);
    expect(high / 200).toBeCloseTo(441.19 / 400, 3);
  });

  it("uses Student's t for many outages and replications", () => {
    const { totals, events } = outages(seededStream(1), 2000, exponential({ mean: 30 }), 100);
    expect(effectiveEventCount(events)).toBeGreaterThan(300);
    expect(compoundPoissonInterval(totals, 1, events, 0.95, 1)).toEqual(meanConfidenceInterval(totals, 0.95));
  });

  it("counts equal outages in full, and one huge outage among tiny ones as one", () => {
    expect(effectiveEventCount({ count: 7, sum: 21, sumOfSquares: 63 })).toBe(7);
    expect(effectiveEventCount({ count: 1001, sum: 1e9 + 1000, sumOfSquares: 1e18 + 1000 })).toBeCloseTo(1, 5);
    expect(effectiveEventCount({ count: 0, sum: 0, sumOfSquares: 0 })).toBe(0);
  });

  it("rejects zero exposure", () => {
    const none = { count: 0, sum: 0, sumOfSquares: 0 };
    expect(() => compoundPoissonInterval([], 1, none, 0.95, 1)).toThrow(/exposure must be above zero/);
  });
});

describe("coverage of the 95% interval in 1,000 runs", () => {
  it.each(durations)("is 92.6-99.5%% with about 5 outages: %s", (_name, duration) => {
    const covered = hits(1000, 5, duration, 50, 51);
    expect(covered).toBeGreaterThanOrEqual(926);
    expect(covered).toBeLessThanOrEqual(995);
  });

  it.each(durations)("is 92.6-97.1%% with about 30 outages: %s", (_name, duration) => {
    const covered = hits(1000, 30, duration, 50, 52);
    expect(covered).toBeGreaterThanOrEqual(COVERAGE_BAND_1000[0]);
    expect(covered).toBeLessThanOrEqual(COVERAGE_BAND_1000[1]);
  });

  it.each(durations)("is 92.6-97.1%% with about 300 outages: %s", (_name, duration) => {
    const covered = hits(1000, 300, duration, 50, 53);
    expect(covered).toBeGreaterThanOrEqual(COVERAGE_BAND_1000[0]);
    expect(covered).toBeLessThanOrEqual(COVERAGE_BAND_1000[1]);
  });

  it("is nominal with about 2,000 outages, using Student's t", () => {
    const covered = hits(400, 2000, exponential({ mean: 30 }), 50, 54);
    expect(covered).toBeGreaterThanOrEqual(COVERAGE_BAND_400[0]);
    expect(covered).toBeLessThanOrEqual(COVERAGE_BAND_400[1]);
  });

  it("is too low for plain Student's t with few outages", () => {
    const stream = seededStream(55);
    let covered = 0;
    for (let run = 0; run < 1000; run++) {
      const { low, high } = meanConfidenceInterval(outages(stream, 10, exponential({ mean: 1 }), 20).totals, 0.95);
      if (low <= 0.5 && 0.5 <= high) covered++;
    }
    expect(covered).toBeLessThan(COVERAGE_BAND_1000[0]);
  });
});

it("two outages in 3,000 years give an upper bound far below a year, even at a very high confidence level", () => {
  const totals = new Float64Array(3000);
  [totals[7], totals[2100]] = [600, 17_000];
  const events = { count: 2, sum: 17_600, sumOfSquares: 600 ** 2 + 17_000 ** 2 };
  const { mean, low, high } = compoundPoissonInterval(totals, 1, events, 0.9998, 4 * 3600, 31_557_600);
  expect(mean).toBeCloseTo(17_600 / 3000, 9);
  expect(low).toBeGreaterThan(0);
  // At most 14 outages of 40 h, by Garwood's limit for two events.
  expect(high).toBeLessThan((14 * 10 * 4 * 3600) / 3000);
  expect(high).toBeGreaterThan(10 * mean!);
});
