// @module-tag deep
import { describe, expect, test } from "vitest";
import type { BreakEvenPoint, PlanResult } from "../../src/results/planResultSchema.js";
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
  test("thirty nodes that are down 4% of the time need six spares", { tags: ["deep", "release"] }, () => {
    const down = 40 / 1040;
    const enough = [30, 31, 32, 33, 34, 35, 36, 37, 38].find((nodes) => kOutOfN(nodes, 30, down) <= 0.001)!;
    const plan = cachedPlan(`${independentNodes("1000h", "40h")}needs:
  services: [{kind: stateless, demand: 3000/s, capacityPerNode: 100/s, maxUtilization: 100%}]
  objectives: {availability: 99.9%}
  constraints: {repairContracts: [four-hour]}`);
    expect(describeRecommendation(plan)).toBe(`ha: active-active of ${enough}`);
    const { value } = findBreakEven(plan, "availability", "below");
    expect((1 - value!) / kOutOfN(enough - 1, 30, down)).toBeCloseTo(1, 6);
  });

  test("adds spares to meet a limit on degraded time", { tags: "deep" }, () => {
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

  test("recommends one server only up to the compliance that it achieves", { tags: "deep" }, () => {
    expect(describeRecommendation(planFor(Number((inTime - 0.1).toFixed(2))))).toBe("neither: single of 1");
    const plan = planFor(Number((inTime + 0.1).toFixed(2)));
    expect(describeRecommendation(plan)).toBe("ha: active-passive of 2");
    expect(plan.recommendation?.because[0]).toMatchObject({ decides: "deadline" });
    expect(plan.options[0]?.objectives).toMatchObject([{ name: "deadline", verdict: "met" }]);
  });
});

describe("a request may omit what the planner chooses", () => {
  const racks = "sites: [{name: a, kind: rack}, {name: b, kind: rack}]\n";
  const few = "constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}";

  test("node counts per site are optional", { tags: "deep" }, () => {
    const ids = ({ candidates }: PlanResult) => candidates.map(({ id }) => id);
    const explicit = cachedPlan(
      `${racks.replace("rack}", "rack, nodes: 1}").replace("rack}]", "rack, nodes: 0}]")}needs: {${few}}`,
    );
    expect(ids(cachedPlan(`${racks}needs: {${few}}`))).toEqual(ids(explicit));
    expect(ids(cachedPlan(`${racks.replaceAll("rack}", "rack, nodes: 1}")}needs: {${few}}`))).toEqual(ids(explicit));
  });

  test("a network implies at least two nodes", { tags: "deep" }, () => {
    expect(describeRecommendation(chooseCandidate(`network: {}\nneeds: {objectives: {rto: 60s}, ${few}}`))).toBe(
      "ha: active-passive of 2",
    );
  });

  test("the load in the needs also applies to request queueing", { tags: "deep" }, () => {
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
  test.each([
    ["above", "99.9%"],
    ["below", "99.999%"],
  ] as const)("availability, %s %s", { tags: ["deep", "release"] }, (direction, availability) => {
    const text = `needs: {objectives: {availability: ${availability}}, ${few}}`;
    const plan = cachedPlan(text);
    const { value, to } = findBreakEven(plan, "availability", direction);
    const recommendAt = (times: number) =>
      recommendedId(chooseCandidate(text, { "objectives.availability": `${100 * (1 - (1 - value!) * times)}%` }));
    const further = direction === "above" ? 0.95 : 1.05;
    expect(recommendAt(further)).toBe(to);
    expect(recommendAt(1 / further)).toBe(recommendedId(plan));
  });

  test("reports no failover success threshold beyond which restarting in place would win", {
    tags: ["deep", "release"],
  }, () => {
    // Drills would raise the failover success rate.
    const untuned = few.replace("}", ", settings: false}");
    const text = `takeoverFailed: waits for a person\nneeds: {downtimeCost: $50k/min, ${untuned}}`;
    const plan = cachedPlan(text);
    // A failover takes 30 s, or 90 min if an operator has to finish it. Above 5% failures that is longer than a 5 min
    // restart.
    const points = plan.recommendation?.wouldChangeIf.filter(({ input }) => input === "takeoversThatFail") ?? [];
    for (const { value } of points) expect(value).toBeLessThan(0.05);
    expect(recommendedId(chooseCandidate(text, { coverage: "94%" }))).toMatch(/restarted-in-place/);
  });
});

test("rolling patches on a pair cause one switchover per round, as in a run", { tags: "deep" }, () => {
  const plan =
    cachedPlan(`${independentNodes("100000000h", "1h").replace("failover: immediate", "failover: 30s")}maintenance: [{kind: patching, every: 30d, takes: 30min}]
needs: {constraints: {architectures: [active-passive], repairContracts: [four-hour], maxNodes: 2}}`);
  // The standby is patched first, then the primary. The next round begins 30 days after the two half-hours.
  const [pair] = plan.candidates;
  expect(pair!.downtimePerYear.mean! / ((30 * 8766) / 721)).toBeCloseTo(1, 4);
});

describe("accurate wording", () => {
  test("reports the cost as an upper bound if no downtime was observed", { tags: "deep" }, () => {
    const plan = cachedPlan(`state: stateless
needs:
  services: [{kind: stateless, demand: 3000/s, capacityPerNode: 1000/s}]
  objectives: {availability: 99.9999%}
  downtimeCost: $30/min
  constraints: {repairContracts: [spare-on-shelf], maxNodes: 5}`);
    const [cost = ""] = plan.recommendation?.reasons ?? [];
    expect(cost).not.toMatch(/none (seen|observed)|at least/);
  });

  test("the nearest option within the budget recovers soonest, if an RTO is given", { tags: "deep" }, () => {
    const plan = cachedPlan("needs: {objectives: {rto: 60s, rpo: 0s}, downtimeCost: $300/min, budget: $8k/y}");
    const nearest = plan.options.find(({ is }) => is.includes("nearestInBudget"));
    // A spare server is beyond this budget, so the fastest repair comes nearest.
    expect(nearest?.id).toBe("single/1/four-hour");
  });
});
