import { describe, expect, it } from "vitest";
import { simulate, solve } from "../../../src/index.js";
import { computeDefaultWarmup } from "../../../src/study/method/warmup.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

/**
 * Disks that wear out, with Weibull shape 3 and a mean life of 5 y. A new one survives t with probability e^−(t/b)³,
 * where b = 5 y/Γ(4/3).
 */
const server = (horizon: string) => `
architecture: single
node: {failures: {disk: {mtbf: {weibull: {mean: 5y, shape: 3}}, mttr: {exponential: 10h}}}}
detection: immediate
failover: immediate
coverage: 100%
horizon: ${horizon}
`;
const GAMMA_OF_4_3 = 0.8929795115692493;
const failedWithin = (years: number) => 1 - Math.exp(-(((years * GAMMA_OF_4_3) / 5) ** 3));

describe("a mission that begins with new disks", () => {
  it("is not reported by a chain in which disks do not age, but is simulated", { tags: "deep" }, () => {
    const solved = solve(server("3y"));
    expect([solved.mission, solved.mttf]).toEqual([null, null]);
    expect(solved.notes.join("\n")).toMatch(/age-dependent failure rates .* hasim run/);
    const { unreliability } = simulate(server("3y"), {}, { method: "crude", level: 0.999 }).mission!;
    expect(unreliability.low).toBeLessThan(failedWithin(3));
    expect(unreliability.high).toBeGreaterThan(failedWithin(3));
    // An exponential lifetime would give 1 − e^−0.6, three times as much.
    expect(unreliability.high).toBeLessThan(0.3);
  });

  it("is solved if it is so long that the start hardly matters, or if phases model the age", () => {
    const { unreliability, outages } = solve(server("100y")).mission!;
    expect(unreliability.mean).toBeCloseTo(1, 6);
    expect(outages.mean! / 20).toBeCloseTo(1, 1);
    // Of seven stages, each with mean 5/7 y, fewer than seven are complete after 3 y with probability P(Poisson(4.2) <
    // 7).
    const stages = [1, 4.2, 8.82, 12.348, 12.9654, 10.890936, 7.6236552].reduce((sum, term) => sum + term);
    const phased = solve(server("3y"), {}, { exact: { phases: { fail: 7 } } }).mission!;
    expect(phased.unreliability.mean).toBeCloseTo(1 - Math.exp(-4.2) * stages, 4);
  });

  it("is seldom down for two months, which the chain shows from the downtime alone", () => {
    // By Markov's inequality, with 1.9986 h of downtime a year, at most 1.9986/1440 of the years have an outage of 1440
    // h.
    const { rto } = solve(server("3y").replace("weibull: {mean: 5y, shape: 3}", "exponential: 5y"), {
      "objectives.rto": "60d",
      state: "stateless",
    });
    expect(rto).toMatchObject({ verdict: "met" });
    expect(1 - rto!.yearWithout.low).toBeCloseTo((8766 * 10) / (5 * 8766 + 10) / 1440, 10);
  });

  it("leaves the steady state unchanged, at 10 h per lifetime", () => {
    expect(solve(server("3y")).unavailability.mean).toBeCloseTo(10 / (5 * 8766 + 10), 12);
  });
});

it.each([
  ["weibull: {mean: 5y, shape: 0.5}", 5],
  ["lognormal: {mean: 2y, sigma: 1.3}", 2],
])(
  "components with many early failures fail once per mean life plus repair in the steady state: %s",
  { tags: "deep" },
  (life, years) => {
    const { outagesPerYear } = simulate(
      server("10y").replace(/weibull: \{[^}]*\}/, life),
      {},
      { method: "crude", level: 0.999 },
    );
    const exact = 1 / (years + 10 / 8766);
    expect(outagesPerYear.low).toBeLessThan(exact);
    expect(outagesPerYear.high).toBeGreaterThan(exact);
  },
);

it("the warm-up is short if a common cause moves the service, even though no node fails by itself", () => {
  const { spec } = parseValidScenario(`architecture: orchestrated
nodes: 3
pods: {count: 1, perNode: 4, need: 1}
node: {failures: {hw: {mtbf: {exponential: 1000000y}, mttr: 8h}}}
commonCause: {every: 1000h, mttr: 10h}`);
  expect(computeDefaultWarmup(spec) / 3600).toBeLessThan(10_000);
});

it("a limit on the warm-up for placement leaves the time that repairs and aging need", () => {
  const warmupHours = (life: string, limit?: number) => {
    const { spec } = parseValidScenario(`architecture: orchestrated
nodes: 3
pods: {count: 1, perNode: 4, need: 1}
node: {failures: {hw: {mtbf: ${life}, mttr: 8h}}}`);
    return computeDefaultWarmup(spec, limit) / 3600;
  };
  expect(warmupHours("10000h")).toBeCloseTo(3 * 10_000);
  expect(warmupHours("10000h", 1000 * 3600)).toBeCloseTo(1000);
  expect(warmupHours("10000h", 0)).toBeCloseTo(20 * 8);
  expect(warmupHours("{weibull: {mean: 10000h, shape: 2}}", 0)).toBeCloseTo(3 * 10_000);
});
