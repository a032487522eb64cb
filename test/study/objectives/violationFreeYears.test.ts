import { expect, it } from "vitest";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";

// While one node is in repair for weeks, each hang of the other is a violation, so violations come in clusters of two
// or three.
const CLUSTERED = `architecture: n+1
nodes: 2
state: stateless
node:
  failures:
    hardware: {mtbf: {exponential: 1000000h}, mttr: {exponential: 1000h}}
    os: {mtbf: {exponential: 500h}, mttr: {constant: 65min}}
detection: immediate
failover: immediate
coverage: 100%
objectives: {rto: 1h}
horizon: 10y
`;

function simulateRto(method: "crude" | "accelerated", replications: number) {
  const { rto } = evaluateLongRun(CLUSTERED, { method, replications });
  return rto!;
}

it("rare-event simulation and plain Monte Carlo agree on the probability of a violation-free year, even if violations cluster", {
  tags: "deep",
}, () => {
  const counted = simulateRto("crude", 4000).yearWithout;
  const { yearWithout, violationsPerYear } = simulateRto("accelerated", 2000);
  const error = Math.hypot(counted.high - counted.low, yearWithout.high - yearWithout.low) / (2 * 1.96);
  expect(Math.abs(yearWithout.mean! - counted.mean!)).toBeLessThan(3.3 * error);
  // The test is discriminating: assuming Poisson violations would be far off.
  expect(Math.abs(Math.exp(-violationsPerYear.mean!) - counted.mean!)).toBeGreaterThan(10 * error);
});

it("an outage that lasts centuries violates the RTO in each of those years, not only in the first", () => {
  const text = `architecture: single
node: {failures: {hardware: {mtbf: {exponential: 1y}, mttr: {exponential: 300y}}}}
detection: immediate
failover: immediate
coverage: 100%
objectives: {rto: 1h}
`;
  const { rto } = evaluateLongRun(text, { method: "crude", replications: 300 });
  // Up for one year in 301, and rarely for a whole one.
  expect(rto!.yearWithout.high).toBeLessThan(0.01);
  expect(rto!.verdict).toBe("missed");
});

it("the Markov solver shows that any RTO is met if outages are rare enough, without tracking individual outages", () => {
  const solved = (life: string, state = "stateful") => {
    const text = `architecture: single
state: ${state}
node: {failures: {hardware: {mtbf: {exponential: ${life}}, mttr: {exponential: 9h}}}}
detection: immediate
failover: immediate
coverage: 100%
objectives: {rto: 1h, compliance: {years: 90%}}
`;
    return evaluateLongRun(text, { method: "exact" }).rto!;
  };
  const rare = solved("100y");
  expect(rare.verdict).toBe("met");
  // One failure per hundred years: e^(−1/100) of the years have none, and the bound is 1/20000 below that.
  expect(rare.yearWithout.low).toBeLessThan(Math.exp(-0.01));
  expect(rare.yearWithout.low).toBeCloseTo(Math.exp(-0.01), 3);
  expect(solved("5y", "stateless").verdict).toBe("inconclusive");
  // The only copy of the data may be lost in too many years.
  expect(solved("5y").verdict).toBe("missed");
});
