import fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  buildDistribution,
  buildLifetimeDistribution,
  describeDistribution,
  describeLifetimeDistribution,
} from "../../src/input/distributions/buildFromNotation.js";
import { distributionSchema, timeToFailureSchema } from "../../src/input/distributions/notationSchema.js";

const build = (notation: unknown) => buildDistribution(distributionSchema.parse(notation));
const YEAR = 8766 * 3600;

describe("distribution notation", () => {
  // Means and variances from the textbook formulas, in seconds.
  test.each([
    ["30s", "deterministic", 30, 0],
    ["immediate", "immediate", 0, 0],
    ["0s", "immediate", 0, 0],
    [{ deterministic: "5min" }, "deterministic", 300, 0],
    [{ exponential: "8h" }, "exponential", 28_800, 28_800 ** 2],
    [{ exponential: { mean: "8h" } }, "exponential", 28_800, 28_800 ** 2],
    [{ exponential: { rate: "0.125/h" } }, "exponential", 28_800, 28_800 ** 2],
    [{ uniform: ["3s", "4s"] }, "uniform", 3.5, 1 / 12],
    [{ uniform: ["3s", "3s"] }, "deterministic", 3, 0],
    [{ lognormal: { mean: "30s", sigma: 0.5 } }, "lognormal", 30, 900 * (Math.exp(0.25) - 1)],
    [{ lognormal: { mean: "30s", cv: 0.5 } }, "lognormal", 30, 225],
    [{ gamma: { mean: "10s", shape: 2.5 } }, "gamma", 10, 40],
    [{ erlang: { mean: "10s", stages: 4 } }, "gamma", 10, 25],
    [{ weibull: { mean: "5y", shape: 1 } }, "weibull", 5 * YEAR, (5 * YEAR) ** 2],
    [{ hyperexponential: { mean: "10s", cv: 2 } }, "hyperexponential", 10, 400],
    [{ hyperexponential: { mean: "10s", cv: 1 } }, "exponential", 10, 100],
    [
      {
        hyperexponential: {
          branches: [
            { weight: 1, mean: "2s" },
            { weight: 3, mean: "6s" },
          ],
        },
      },
      "hyperexponential",
      5,
      31,
    ],
    [{ empirical: ["1s", "2s", "6s"] }, "empirical", 3, 14 / 3],
    [
      {
        mixture: [
          { weight: 9, distribution: "1s" },
          { weight: 1, distribution: { exponential: "11s" } },
        ],
      },
      "mixture",
      2,
      21.1,
    ],
    [{ shifted: { by: "2s", distribution: { exponential: "3s" } } }, "shifted", 5, 9],
    [{ heartbeat: { every: "1s", misses: 4 } }, "uniform", 3.5, 1 / 12],
  ])("%j is %s", (notation, kind, mean, variance) => {
    const built = build(notation);
    expect(built.kind).toBe(kind);
    expect(built.mean / (mean || 1)).toBeCloseTo(mean === 0 ? 0 : 1, 9);
    expect(built.variance / (variance || 1)).toBeCloseTo(variance === 0 ? 0 : 1, 8);
  });

  test("a lognormal given by p50 and p95 has those quantiles", () => {
    const built = build({ lognormal: { p50: "30s", p95: "2min" } });
    expect(built.cumulativeHazard(30)).toBeCloseTo(Math.LN2, 6);
    expect(built.cumulativeHazard(120)).toBeCloseTo(-Math.log(0.05), 6);
  });

  test("a bare lifetime is an exponential mean, and a bare delay is deterministic", () => {
    expect(buildLifetimeDistribution(timeToFailureSchema.parse("30y"))).toMatchObject({
      kind: "exponential",
      mean: 30 * YEAR,
    });
    expect(buildLifetimeDistribution(timeToFailureSchema.parse({ weibull: { mean: "30y", shape: 0.7 } })).kind).toBe(
      "weibull",
    );
    expect(build("30y").kind).toBe("deterministic");
  });

  test.each([
    [{}],
    [{ exponential: "8h", uniform: ["1s", "2s"] }],
    [{ exponential: "0s" }],
    [{ exponential: { mean: "8h", rate: "1/h" } }],
    [{ exponential: {} }],
    [{ exponential: { rate: "0/h" } }],
    [{ uniform: ["4s", "3s"] }],
    [{ uniform: ["4s"] }],
    [{ lognormal: { mean: "3s" } }],
    [{ lognormal: { mean: "3s", sigma: 0 } }],
    [{ lognormal: { p50: "3s", p95: "2s" } }],
    [{ weibull: { mean: "3s", shape: -1 } }],
    [{ erlang: { mean: "3s", stages: 2.5 } }],
    [{ hyperexponential: { mean: "3s", cv: 0.5 } }],
    [{ empirical: [] }],
    [{ mixture: [] }],
    [{ mixture: [{ weight: 0, distribution: "3s" }] }],
    [{ heartbeat: { every: "1s", misses: 0 } }],
    [8],
    [null],
    [["8h"]],
    [true],
  ])("rejects %j", (notation) => expect(distributionSchema.safeParse(notation).success).toBe(false));

  test("rejects a lifetime of zero", () => {
    expect(timeToFailureSchema.safeParse("0s").success).toBe(false);
    expect(timeToFailureSchema.safeParse("immediate").success).toBe(false);
  });
});

/** Arbitrary notations, with durations from 1 ms to 10 years. */
const duration = fc
  .tuple(fc.integer({ min: 1, max: 999 }), fc.constantFrom("ms", "s", "min", "h", "d"))
  .map(([n, unit]) => `${n}${unit}`);
const shape = fc.double({ min: 0.3, max: 8, noNaN: true });
const { anyLaw: anyDistribution } = fc.letrec((tie) => ({
  anyLaw: fc.oneof(
    { depthSize: "small" },
    duration,
    fc.constant("immediate"),
    fc.record({ exponential: duration }),
    fc.record({ weibull: fc.record({ mean: duration, shape }) }),
    fc.record({ gamma: fc.record({ mean: duration, shape }) }),
    fc.record({ lognormal: fc.record({ mean: duration, sigma: fc.double({ min: 0.1, max: 2, noNaN: true }) }) }),
    fc.record({ hyperexponential: fc.record({ mean: duration, cv: fc.double({ min: 1, max: 5, noNaN: true }) }) }),
    fc.record({ empirical: fc.array(duration, { minLength: 1, maxLength: 5 }) }),
    fc.record({ heartbeat: fc.record({ every: duration, misses: fc.integer({ min: 1, max: 10 }) }) }),
    fc.record({ shifted: fc.record({ by: duration, distribution: tie("anyLaw") }) }),
    fc.record({
      mixture: fc.array(fc.record({ weight: fc.integer({ min: 1, max: 9 }), distribution: tie("anyLaw") }), {
        minLength: 1,
        maxLength: 3,
      }),
    }),
  ),
}));

describe("every valid notation", () => {
  test("builds a distribution with finite moments and a description", () => {
    fc.assert(
      fc.property(anyDistribution, (notation) => {
        const parsed = distributionSchema.parse(notation);
        const built = buildDistribution(parsed);
        expect(built.mean).toBeGreaterThanOrEqual(0);
        expect(Number.isFinite(built.mean) && Number.isFinite(built.variance)).toBe(true);
        expect(describeDistribution(parsed)).not.toMatch(/NaN|undefined|object/);
      }),
    );
  });

  test("a shift adds to the mean, and a mixture weights the means", () => {
    fc.assert(
      fc.property(anyDistribution, anyDistribution, (a, b) => {
        const first = build(a).mean;
        const second = build(b).mean;
        const scale = 1 + first + second;
        expect((build({ shifted: { by: "7s", distribution: a } }).mean - first - 7) / scale).toBeCloseTo(0, 9);
        const mixed = build({
          mixture: [
            { weight: 1, distribution: a },
            { weight: 3, distribution: b },
          ],
        }).mean;
        expect((mixed - 0.25 * first - 0.75 * second) / scale).toBeCloseTo(0, 9);
      }),
    );
  });
});

describe("describing a distribution", () => {
  test.each([
    ["30s", "exactly 30s"],
    ["immediate", "immediate"],
    [{ exponential: { rate: "0.125/h" } }, "exponential, mean 8h"],
    [{ uniform: ["3s", "4s"] }, "uniform, 3s to 4s"],
    [{ lognormal: { mean: "30s", sigma: 0.5 } }, "lognormal, mean 30s, sigma 0.5"],
    [{ lognormal: { p50: "30s", p95: "2min" } }, "lognormal, p50 30s, p95 2m"],
    [{ erlang: { mean: "1h", stages: 3 } }, "erlang, mean 1h, stages 3"],
    [
      {
        mixture: [
          { weight: 9, distribution: "1s" },
          { weight: 1, distribution: "1h" },
        ],
      },
      "exactly 1s in 90% of cases; exactly 1h in 10% of cases",
    ],
    [{ shifted: { by: "2s", distribution: { exponential: "3s" } } }, "2s plus exponential, mean 3s"],
    [{ heartbeat: { every: "1s", misses: 3 } }, "heartbeat every 1s, failed after 3 missed"],
    [{ empirical: ["1s", "2s"] }, "empirical, 2 measured durations"],
  ])("%j", (notation, text) => expect(describeDistribution(distributionSchema.parse(notation))).toBe(text));

  test("describes a bare lifetime as exponential", () =>
    expect(describeLifetimeDistribution(timeToFailureSchema.parse("30y"))).toBe("exponential, mean 30 years"));
});
