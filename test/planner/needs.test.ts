// @module-tag deep

import { describe, expect, test } from "vitest";
import type { BreakEvenPoint, PlanResult } from "../../src/results/planResultSchema.js";
import { sampleCases } from "../sampling.js";
import { cachedPlan, chooseCandidate, describeRecommendation, type PlanChoice } from "./planHelpers.js";

const recommendedId = ({ recommendation }: PlanChoice) => recommendation?.candidate.id ?? null;
const findBreakEven = (
  plan: PlanResult,
  input: BreakEvenPoint["input"],
  direction: BreakEvenPoint["direction"],
): BreakEvenPoint => {
  const found = plan.recommendation?.wouldChangeIf.find((one) => one.input === input && one.direction === direction);
  if (!found) throw new Error(`no flip of ${input} ${direction}`);
  return found;
};

/** The probability that fewer than `need` of `nodes` are up, as an explicit binomial sum. */
function kOutOfN(nodes: number, need: number, down: number): number {
  let sum = 0;
  for (let lost = nodes - need + 1; lost <= nodes; lost++) {
    let combinations = 1;
    for (let i = 1; i <= lost; i++) combinations = (combinations * (nodes - lost + i)) / i;
    sum += combinations * down ** lost * (1 - down) ** (nodes - lost);
  }
  return sum;
}

/** Nodes that fail and recover independently, with instant failover. */
const independentNodes = (life: string, repair: string) =>
  `state: stateless
node: {failures: {node: {mtbf: {exponential: ${life}}, mttr: {exponential: ${repair}}, crew: false, recovery: failover}}}
detection: immediate
failover: immediate
coverage: 100%
`;

describe("considers as many spares as needed", () => {
  test("adds spares to meet a limit on degraded time", () => {
    const down = 0.5 / 1000.5;
    const allowed = 10 / (60 * 24 * 30.4375);
    const enough = [5, 6, 7].find((nodes) => kOutOfN(nodes, 5, down) <= allowed)!;
    const plan = cachedPlan(`${independentNodes("1000h", "30min")}needs:
  services: [{kind: stateless, demand: 500/s, capacityPerNode: 100/s, minimum: 40%}]
  objectives: {degraded: 10min/month}
  constraints: {repairContracts: [four-hour]}`);
    expect(describeRecommendation(plan)).toBe(`ha: active-active of ${enough}`);
  });
});

describe("work with a deadline", () => {
  // Outages occur λ times a year and last r on average. Those longer than the slack s make a daily (D) job of length T
  // late.
  const perYear = 8766 / 1000;
  const lasts = 1;
  const takes = 6;
  const slack = 1;
  const day = 24;
  const late = (perYear * (takes + lasts) * Math.exp(-slack / lasts)) / day;
  const inTime = Math.exp(-late);
  const planFor = (compliance: number) =>
    cachedPlan(`${independentNodes("1000h", "1h")}batch: {takes: 6h, deadline: 7h}
needs:
  objectives: {compliance: ${100 * compliance}%}
  constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}`);

  test("recommends one server only up to the compliance that it achieves", () => {
    expect(describeRecommendation(planFor(Number((inTime - 0.1).toFixed(2))))).toBe("neither: single of 1");
    const plan = planFor(Number((inTime + 0.1).toFixed(2)));
    expect(describeRecommendation(plan)).toBe("ha: active-passive of 2");
    expect(plan.recommendation?.because[0]).toMatchObject({ decides: "deadline" });
    expect(plan.options[0]?.objectives).toMatchObject([{ name: "deadline", verdict: "met" }]);
  });
});

describe("a request may omit what the planner chooses", () => {
  const few = "constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}";

  test("a network implies at least two nodes", () => {
    expect(describeRecommendation(chooseCandidate(`network: {}\nneeds: {objectives: {rto: 60s}, ${few}}`))).toBe(
      "ha: active-passive of 2",
    );
  });

  test("the load in the needs also applies to request queueing", () => {
    const plan = cachedPlan(`state: stateless
requests: {takes: 50ms}
needs:
  services: [{kind: stateless, demand: 60/s, capacityPerNode: 20/s, peak: 1.5, latencyP99: 300ms, maxUtilization: 100%}]
  constraints: {repairContracts: [spare-on-shelf]}`);
    const p99 = (nodes: number) => plan.candidates.find((one) => one.nodes === nodes)?.underLoad?.latencyP99;
    // M/M/5 and M/M/6 with 90/s on nodes that handle 20/s: the Erlang C wait convolved with the service time.
    expect(p99(5)).toBeCloseTo(0.50249, 4);
    expect(p99(6)).toBeCloseTo(0.25909, 4);
    expect(describeRecommendation(plan)).toBe("ha: active-active of 6");
  });
});

describe("the recommendation changes 5% beyond each reported break-even point", () => {
  const few = "constraints: {architectures: [single, backup-and-restore, active-passive], maxNodes: 2}";

  // No other break-even point is close to these.
  test.each(
    sampleCases(2, [
      ["above", "99.9%"],
      ["below", "99.999%"],
    ] as const),
  )("availability, %s %s", (direction, availability) => {
    const text = `needs: {objectives: {availability: ${availability}}, ${few}}`;
    const plan = cachedPlan(text);
    const { value, to } = findBreakEven(plan, "availability", direction);
    const recommendAt = (times: number) =>
      recommendedId(chooseCandidate(text, { "objectives.availability": `${100 * (1 - (1 - value!) * times)}%` }));
    const further = direction === "above" ? 0.95 : 1.05;
    expect(recommendAt(further)).toBe(to);
    expect(recommendAt(1 / further)).toBe(recommendedId(plan));
  });
});

test("rolling patches on a pair cause one switchover per round, as in a run", () => {
  const plan =
    cachedPlan(`${independentNodes("100000000h", "1h").replace("failover: immediate", "failover: 30s")}maintenance: [{kind: patching, every: 30d, takes: 30min}]
needs: {constraints: {architectures: [active-passive], repairContracts: [four-hour], maxNodes: 2}}`);
  // The standby is patched first, then the primary. The next round begins 30 days after the two half-hours.
  const [pair] = plan.candidates;
  expect(pair!.downtimePerYear.mean! / ((30 * 8766) / 721)).toBeCloseTo(1, 4);
});
