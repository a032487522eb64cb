import { expect, it } from "vitest";
import { simulate } from "../../src/index.js";

/**
 * One server with exponential lifetimes and 10 h repairs, so that a fraction e^(−x/10 h) of its outages last longer
 * than x.
 */
const buildServer = (life: string) => ({
  architecture: "single",
  state: "stateless",
  node: { failures: { hardware: { mtbf: { exponential: life }, mttr: { exponential: "10h" } } } },
  detection: "immediate",
  failover: "immediate",
});
const SERVER = buildServer("1000h");
const PER_YEAR = 8766 / 1010;
const HOUR = 3600;

it("is the duration that outages exceed once in ten years", () => {
  const { longestInTenYears } = simulate(SERVER, {}, { method: "crude", level: 0.999 });
  const expected = 10 * HOUR * Math.log(10 * PER_YEAR);
  expect(longestInTenYears!.low).toBeLessThan(expected);
  expect(longestInTenYears!.high).toBeGreaterThan(expected);
  expect(longestInTenYears!.mean! / expected).toBeCloseTo(1, 1);
});

it("is simulated alongside an exact result, which does not follow individual outages", () => {
  expect(simulate(SERVER, {}, { method: "exact" }).longestInTenYears).toBeNull();
  const { solver, longestInTenYears } = simulate(SERVER);
  expect([solver, longestInTenYears?.mean]).toEqual(["markov", expect.any(Number)]);
});

it("is null if outages are rarer than once in ten years", () => {
  const rare = simulate(buildServer("200000h"), {}, { method: "crude" });
  expect(rare.outagesPerYear.mean).toBeLessThan(0.1);
  expect(rare.longestInTenYears).toBeNull();
});
