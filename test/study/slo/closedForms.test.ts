// @module-tag deep
import { describe, expect, test } from "vitest";
import { type Estimate, type SolverRunOptions, simulate, solve, stack } from "../../../src/index.js";
import type { SloResult } from "../../../src/results/sloResultSchema.js";

const MINUTE = 60;
const HOUR = 3600;
const DAY = 86_400;
const WINDOW = 30 * DAY;
const YEAR = 8766 * HOUR;
const QUICK: Partial<SolverRunOptions> = { maxEvents: 150_000, mttfEvents: 1000 };

/** Servers that are down only from a failure until its repair. */
const servers = (life: string, repair: object, slo: object, more: object = {}) => ({
  architecture: "single",
  environment: "none",
  state: "stateless",
  detection: "immediate",
  failover: "immediate",
  coverage: "100%",
  node: { failures: { hardware: { mtbf: { exponential: life }, mttr: repair } } },
  slo,
  ...more,
});
const exponential = (mean: string) => ({ exponential: mean });
const fixed = (length: string) => ({ deterministic: length });

/** Returns P(N = 0), P(N = 1)… of a Poisson variable, up to a negligible remainder. */
function poisson(mean: number): number[] {
  const terms: number[] = [];
  for (let k = 0, log = -mean; k < mean + 12 * Math.sqrt(mean) + 60; log += Math.log(mean / ++k))
    terms.push(Math.exp(log));
  return terms;
}
const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0);

/**
 * P(downtime > x) in a window of the two-state Markov model in its steady state. The service is up for w − x before it is down for x unless
 * the repairs completed in x of downtime are fewer than the failures in w − x of uptime, counting one more if it starts down.
 */
function twoStateTail(mtbf: number, mttr: number, x: number, window = WINDOW): number {
  const failures = poisson((window - x) / mtbf);
  const repairs = poisson(x / mttr);
  const down = mttr / (mtbf + mttr);
  return sum(failures.map((p, n) => p * (sum(repairs.slice(0, n)) + down * (repairs[n] ?? 0))));
}

/** Allows four standard errors, derived from a 95% interval. */
function expectNear(estimate: Estimate | null | undefined, expected: number, widest: number): void {
  const error = (estimate!.high - estimate!.low) / 4;
  expect(Math.abs(estimate!.mean! - expected)).toBeLessThanOrEqual(4 * error);
  expect(error / expected).toBeLessThan(widest);
}

const downtimeAt = ({ promisable, window }: SloResult) => (1 - promisable) * window;

describe("the two-state Markov model", () => {
  const scenario = servers("500h", exponential("30min"), { target: "99.9%", longerThan: "1h" });
  const expected = twoStateTail(500 * HOUR, 30 * MINUTE, 2592);

  test("solve gives the exact probability and quantile", () => {
    const slo = solve(scenario, {}, QUICK).slo!;
    expect(slo).toMatchObject({ errorBudget: 2592, window: WINDOW, method: "exact" });
    expect(slo.missProbability).toBeCloseTo(expected, 6);
    expect(twoStateTail(500 * HOUR, 30 * MINUTE, downtimeAt(slo))).toBeCloseTo(0.05, 5);
    expect(slo.meanDowntime).toBeCloseTo((WINDOW * 0.5) / 500.5, 6);
    expect(slo.burn).toEqual([
      { cause: "hardware", downtime: slo.meanDowntime, share: 1, shareOfBudget: slo.meanDowntime / 2592 },
    ]);
  });

  test("simulated windows agree with it", () => {
    const { intervals, method } = simulate(scenario, {}, { ...QUICK, method: "crude" }).slo!;
    expect(method).toBe("simulated");
    expectNear(intervals.missProbability, expected, 0.02);
    expectNear(intervals.longOutageProbability, 1 - Math.exp(-(720 / 500.5) * Math.exp(-2)), 0.03);
    const [max, min] = [intervals.promisable.low, intervals.promisable.high].map((up) => (1 - up) * WINDOW);
    const margin = (max! - min!) / 2;
    expect(twoStateTail(500 * HOUR, 30 * MINUTE, min! - margin)).toBeGreaterThan(0.05);
    expect(twoStateTail(500 * HOUR, 30 * MINUTE, max! + margin)).toBeLessThan(0.05);
  });

  test("an outage longer than the window counts in every window that it covers", () => {
    const slo = simulate(servers("100d", exponential("20d"), { target: "50%", window: "7d" }), {}, QUICK).slo!;
    expectNear(slo.intervals.missProbability, twoStateTail(100 * DAY, 20 * DAY, 3.5 * DAY, 7 * DAY), 0.02);
    expect(slo.promisable).toBe(0);
  });

  test("many short outages add up", () => {
    const slo = simulate(servers("10h", exponential("35s"), { target: "99.9%" }, { horizon: "1y" }), {}, QUICK).slo!;
    expectNear(slo.intervals.missProbability, twoStateTail(10 * HOUR, 35, 2592), 0.06);
  });

  test("the far tail of many short outages is as narrow as it should be", () => {
    const slo = solve(servers("1h", exponential("2.8s"), { target: "99.9%" }, { horizon: "1y" }), {}, QUICK).slo!;
    expect(slo.missProbability! / twoStateTail(HOUR, 2.8, 2592)).toBeCloseTo(1, 0);
    expect(slo.method).toBe("rare-event");
  });

  test("a probability far below what can be simulated keeps its digits", () => {
    const slo = solve(servers("1y", exponential("20min"), { target: "99%", longerThan: "6h" }), {}, QUICK).slo!;
    expect(slo.method).toBe("rare-event");
    expect(slo.missProbability! / twoStateTail(YEAR, 20 * MINUTE, 7.2 * HOUR)).toBeCloseTo(1, 1);
    expect(slo.longOutageProbability! / ((WINDOW / YEAR) * Math.exp(-18))).toBeCloseTo(1, 3);
  });
});

describe("outages of a fixed length", () => {
  const perWindow = (life: number, length: number) => poisson(WINDOW / (life + length));

  test("the budget is missed from the first outage that no longer fits", () => {
    const slo = simulate(servers("15d", fixed("10min"), { target: "99.9%", longerThan: "10min" }), {}, QUICK).slo!;
    expectNear(slo.intervals.missProbability, sum(perWindow(15 * DAY, 600).slice(5)), 0.05);
    // P(N ≤ 4) is 94.7% and P(N ≤ 5) is 98.3%.
    expect([40, 50]).toContain(Math.round(downtimeAt(slo) / MINUTE));
    expect(slo.longOutageProbability).toBe(0);
  });

  test("using up the budget exactly is not a miss", () => {
    const slo = simulate(servers("30d", fixed("1296s"), { target: "99.9%" }), {}, QUICK).slo!;
    expectNear(slo.intervals.missProbability, sum(perWindow(30 * DAY, 1296).slice(3)), 0.04);
    expect(downtimeAt(slo)).toBeCloseTo(3 * 1296, 3);
  });

  test("a rare pile-up of them is not reported as impossible", () => {
    const slo = simulate(servers("1y", fixed("10min"), { target: "99.9%" }), {}, QUICK).slo!;
    expect(slo.missProbability! / sum(perWindow(YEAR, 600).slice(5))).toBeCloseTo(1, 0);
    expect(slo.method).toBe("rare-event");
  });

  test("100% can be promised if fewer than 5% of windows have an outage", () => {
    expect(simulate(servers("5y", fixed("1h"), { target: "99.9%" }), {}, QUICK).slo!.promisable).toBe(1);
  });
});

describe("redundant designs", () => {
  const independent = { architecture: "active-active", nodes: 3, service: { need: 1 }, crews: "unlimited" };

  test("the exact solver gives the probability of a long outage of three replicas", () => {
    const slo = solve(servers("1y", exponential("8h"), { target: "99.9%", longerThan: "4h" }, independent), {}, QUICK)
      .slo!;
    const down = 8 / 8774;
    const outages = (down ** 3 * 3 * 720) / 8;
    expect(slo.longOutageProbability! / (outages * Math.exp((-3 * 4) / 8))).toBeCloseTo(1, 3);
    expect(slo.missProbability! / (outages * Math.exp((-3 * 0.72) / 8))).toBeCloseTo(1, 1);
  });

  test("importance sampling gives that probability if repairs take a fixed time", () => {
    const result = simulate(
      servers("1y", fixed("8h"), { longerThan: "4h" }, independent),
      {},
      { ...QUICK, maxEvents: 200_000 },
    );
    // The outage lasts until the first of the two earlier repairs ends, each of which has a uniform time left.
    const expected = (((8 / 8774) ** 3 * 3 * 720) / 8) * 0.5 ** 2;
    expectNear(result.slo!.intervals.longOutageProbability, expected, 0.15);
    expect(result.slo).toMatchObject({ target: null, errorBudget: null, missProbability: null });
  });

  test("the metrics of a cluster with several services are those of one service", () => {
    const pool = { architecture: "n+1", nodes: 6, failover: fixed("10min"), standby: "hot" };
    const slo = simulate(servers("30d", fixed("1s"), { target: "99.95%" }, pool), {}, QUICK).slo!;
    expectNear(slo.intervals.missProbability, sum(poisson(WINDOW / (WINDOW + 600)).slice(3)), 0.05);
  });

  test("a stack is down whenever one of its services is", () => {
    const external = { availability: "99.95%", outage: exponential("30min") };
    const services = { shop: { dependsOn: ["payments", "login"] }, payments: external, login: external };
    const slo = stack({ environment: "none", stack: { services }, slo: "99.9%" }, {}, QUICK).slo!;
    // The two-state model merges outages that overlap, which are one in 2000.
    expect(slo.missProbability).toBeCloseTo(twoStateTail(900 * 1999, 30 * MINUTE, 2592), 3);
    expect(slo.burn.map(({ cause }) => cause).sort()).toEqual(["login", "payments"]);
  });
});
