import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { erlangC, mmcSojournTime } from "../../../src/kernel/math/mmcQueue.js";

/** Computes Erlang C directly from its definition. */
function erlangCByTerms(servers: number, load: number): number {
  let term = 1;
  let sum = 0;
  for (let k = 0; k < servers; k++) {
    sum += term;
    term *= load / (k + 1);
  }
  const last = (term * servers) / (servers - load);
  return last / (sum + last);
}

const busy = fc.record({
  servers: fc.integer({ min: 1, max: 40 }),
  use: fc.double({ min: 0.01, max: 0.98, noNaN: true }),
});

describe("Erlang C", () => {
  it("equals the utilization for one server, and 1/3 for two servers at 50%", () => {
    expect(erlangC(1, 0.6)).toBeCloseTo(0.6, 14);
    expect(erlangC(2, 1)).toBeCloseTo(1 / 3, 14);
    expect([erlangC(3, 0), erlangC(3, 3), erlangC(3, 9)]).toEqual([0, 1, 1]);
  });

  it("matches the term-by-term definition", () => {
    fc.assert(
      fc.property(busy, ({ servers, use }) => {
        const by = erlangCByTerms(servers, use * servers);
        expect(erlangC(servers, use * servers) / by).toBeCloseTo(1, 9);
      }),
    );
  });
});

describe("the M/M/c sojourn time", () => {
  it("is Exp(μ − λ) for one server", () => {
    const { mean, tail } = mmcSojournTime(1, 10, 7);
    expect(mean).toBeCloseTo(1 / 3, 12);
    for (const t of [0.01, 0.3, 2]) {
      expect(tail(t)).toBeCloseTo(Math.exp(-3 * t), 12);
    }
  });

  it("has a tail that starts at 1 and integrates to the mean", () => {
    fc.assert(
      fc.property(busy, ({ servers, use }) => {
        const { mean, tail } = mmcSojournTime(servers, 2, 2 * servers * use);
        const step = mean / 400;
        let sum = 0;
        for (let i = 0; i < 40_000; i++) {
          sum += step * tail((i + 0.5) * step);
          if (tail(i * step) < 1e-9) break;
        }
        expect(tail(0)).toBe(1);
        expect(sum / mean).toBeCloseTo(1, 3);
      }),
      { numRuns: 30 },
    );
  });

  it("is continuous where the drain rate equals the service rate", () => {
    // Two servers of rate 1: cμ − λ = μ at λ = 1.
    const at = (arrivals: number) => mmcSojournTime(2, 1, arrivals).tail(1.5);
    expect(at(1)).toBeCloseTo((at(0.9999) + at(1.0001)) / 2, 6);
  });

  it("matches a customer-by-customer simulation", () => {
    const random = lehmer(42);
    const exponential = (rate: number) => -Math.log(random()) / rate;
    const servers = 3;
    const service = 1;
    const arrivals = 2.4;
    const customers = 400_000;
    const free = [0, 0, 0];
    let now = 0;
    const took: number[] = [];
    for (let i = 0; i < customers; i++) {
      now += exponential(arrivals);
      const first = free.indexOf(Math.min(...free));
      free[first] = Math.max(now, free[first]!) + exponential(service);
      took.push(free[first]! - now);
    }
    const { mean, tail } = mmcSojournTime(servers, service, arrivals);
    const seen = (t: number) => took.filter((time) => time > t).length / customers;
    // Consecutive sojourn times are correlated, so the error is that of a few tens of thousands of independent ones.
    expect(took.reduce((a, b) => a + b) / customers / mean).toBeCloseTo(1, 1.5);
    for (const t of [0.5, 1.5, 3, 6]) expect(Math.abs(seen(t) - tail(t))).toBeLessThan(0.012);
  });
});

/** The minimal standard generator of Park and Miller, so that the reference shares no code with hasim. */
function lehmer(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 48271) % 2147483647;
    return state / 2147483647;
  };
}
