import { expect, it } from "vitest";
import { evaluateLongRun } from "../../scenario/answered.js";

// While one node is repaired for weeks, each hang of the other one is a violation: they come in bunches of two or three.
const BUNCHED = `architecture: n+1
nodes: 2
state: stateless
node:
  failures:
    hardware: {life: {exponential: 1000000h}, repair: {exponential: 1000h}}
    os: {life: {exponential: 500h}, repair: 65min}
detection: immediate
takeover: immediate
coverage: 100%
objectives: {rto: 1h}
horizon: 10y
`;

function answered(method: "crude" | "accelerated", replications: number) {
  const { rto } = evaluateLongRun(BUNCHED, { method, replications });
  return rto!;
}

it("a year without a violation is as likely accelerated as counted year by year, though violations come in bunches", {
  tags: "deep",
}, () => {
  const counted = answered("crude", 4000).yearWithout;
  const { yearWithout, violationsPerYear } = answered("accelerated", 2000);
  const error = Math.hypot(counted.high - counted.low, yearWithout.high - yearWithout.low) / (2 * 1.96);
  expect(Math.abs(yearWithout.mean! - counted.mean!)).toBeLessThan(3.3 * error);
  // The case tells: had they come one by one, it would be far off.
  expect(Math.abs(Math.exp(-violationsPerYear.mean!) - counted.mean!)).toBeGreaterThan(10 * error);
});

it("a service that is down for centuries violates its objective in each of these years, not only in that in which it was lost", () => {
  const text = `architecture: single
node: {failures: {hardware: {life: {exponential: 1y}, repair: {exponential: 300y}}}}
detection: immediate
takeover: immediate
coverage: 100%
objectives: {rto: 1h}
`;
  const { rto } = evaluateLongRun(text, { method: "crude", replications: 300 });
  // Up for one year in 301, and seldom for a whole one.
  expect(rto!.yearWithout.high).toBeLessThan(0.01);
  expect(rto!.verdict).toBe("missed");
});

it("where outages are seldom any objective is met, which the exact reading knows though it follows none", () => {
  const solved = (life: string) => {
    const text = `architecture: single
node: {failures: {hardware: {life: {exponential: ${life}}, repair: {exponential: 9h}}}}
detection: immediate
takeover: immediate
coverage: 100%
objectives: {rto: 1h, compliance: {years: 90%}}
`;
    return evaluateLongRun(text, { method: "exact" }).rto!;
  };
  const seldom = solved("100y");
  expect(seldom.verdict).toBe("met");
  // One in a hundred years fails: e^(−1/100) of them go by without, and the bound is 1/20000 below that.
  expect(seldom.yearWithout.low).toBeLessThan(Math.exp(-0.01));
  expect(seldom.yearWithout.low).toBeCloseTo(Math.exp(-0.01), 3);
  expect(solved("5y").verdict).toBe("undecided");
});
