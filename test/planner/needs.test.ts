import { describe, expect, test } from "vitest";
import type { Flip, PlanResult } from "../../src/results/plan.js";
import { advice, chooseCandidate, type PlanChoice, planOf } from "./ask.js";

const idOf = ({ recommendation }: PlanChoice) => recommendation?.candidate.id ?? null;
const flipOf = (plan: PlanResult, input: Flip["input"], direction: Flip["direction"]): Flip => {
  const found = plan.recommendation?.wouldChangeIf.find((one) => one.input === input && one.direction === direction);
  if (!found) throw new Error(`no flip of ${input} ${direction}`);
  return found;
};

/** Probability that fewer than `need` of `nodes` are up, term by term of the binomial sum. */
function tooFew(nodes: number, need: number, down: number): number {
  let sum = 0;
  for (let lost = nodes - need + 1; lost <= nodes; lost++) {
    let ways = 1;
    for (let i = 1; i <= lost; i++) ways = (ways * (nodes - lost + i)) / i;
    sum += ways * down ** lost * (1 - down) ** (nodes - lost);
  }
  return sum;
}

/** Nodes that fail and are mended by themselves, of which the others take the work at once. */
const alone = (life: string, repair: string) =>
  `state: stateless
node: {failures: {node: {life: {exponential: ${life}}, repair: {exponential: ${repair}}, crew: false, recovery: failover}}}
detection: immediate
takeover: immediate
coverage: 100%
`;

describe("as many spares are considered as it takes", () => {
  test("thirty nodes that are down 4 % of the time need six", { tags: "deep" }, () => {
    const down = 40 / 1040;
    const enough = [30, 31, 32, 33, 34, 35, 36, 37, 38].find((nodes) => tooFew(nodes, 30, down) <= 0.001)!;
    const plan = planOf(`${alone("1000h", "40h")}needs:
  services: [{kind: stateless, demand: 3000/s, capacityPerNode: 100/s}]
  objectives: {availability: 99.9%}
  constraints: {repairContracts: [four-hour]}`);
    expect(advice(plan)).toBe(`ha: active-active of ${enough}`);
    const { value } = flipOf(plan, "availability", "below");
    expect((1 - value!) / tooFew(enough - 1, 30, down)).toBeCloseTo(1, 6);
  });

  test("to serve all of the demand as well, where that is asked", { tags: "deep" }, () => {
    const down = 0.5 / 1000.5;
    const allowed = 10 / (60 * 24 * 30.4375);
    const enough = [5, 6, 7].find((nodes) => tooFew(nodes, 5, down) <= allowed)!;
    const plan = planOf(`${alone("1000h", "30min")}needs:
  services: [{kind: stateless, demand: 500/s, capacityPerNode: 100/s, minimum: 40%}]
  objectives: {degraded: 10min/month}
  constraints: {repairContracts: [four-hour]}`);
    expect(advice(plan)).toBe(`ha: active-active of ${enough}`);
  });
});

describe("work with a deadline", () => {
  // Outages λ a year that last r on average; those that take more than the slack s from work of T in each day D make it late.
  const [perYear, lasts, takes, slack, day] = [8766 / 1000, 1, 6, 1, 24];
  const late = (perYear * (takes + lasts) * Math.exp(-slack / lasts)) / day;
  const inTime = Math.exp(-late);
  const planFor = (compliance: number) =>
    planOf(`${alone("1000h", "1h")}batch: {takes: 6h, deadline: 7h}
needs:
  objectives: {compliance: ${100 * compliance}%}
  constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}`);

  test("one server will do for as many years as it keeps it, and not for more", { tags: "deep" }, () => {
    expect(advice(planFor(Number((inTime - 0.1).toFixed(2))))).toBe("none: single of 1");
    const plan = planFor(Number((inTime + 0.1).toFixed(2)));
    expect(advice(plan)).toBe("ha: active-passive of 2");
    expect(plan.recommendation?.because[0]).toMatchObject({ decides: "deadline" });
    expect(plan.options[0]?.objectives).toMatchObject([{ name: "deadline", verdict: "met" }]);
  });
});

describe("what a plan looks for need not be said", () => {
  const places = "sites: [{name: a, kind: rack}, {name: b, kind: rack}]\n";
  const few = "constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}";

  test("how many nodes stand where", { tags: "deep" }, () => {
    const ids = ({ candidates }: PlanResult) => candidates.map(({ id }) => id);
    const said = planOf(
      `${places.replace("rack}", "rack, nodes: 1}").replace("rack}]", "rack, nodes: 0}]")}needs: {${few}}`,
    );
    expect(ids(planOf(`${places}needs: {${few}}`))).toEqual(ids(said));
    expect(ids(planOf(`${places.replaceAll("rack}", "rack, nodes: 1}")}needs: {${few}}`))).toEqual(ids(said));
  });

  test("nor that a network joins two or more", { tags: "deep" }, () => {
    expect(advice(chooseCandidate(`network: {}\nneeds: {objectives: {rto: 60s}, ${few}}`))).toBe(
      "ha: active-passive of 2",
    );
  });

  test("nor the load twice: requests queue for the nodes that the needs ask for", { tags: "deep" }, () => {
    const plan = planOf(`state: stateless
requests: {takes: 50ms}
needs:
  services: [{kind: stateless, demand: 60/s, capacityPerNode: 20/s, peak: 1.5, latencyP99: 300ms}]
  constraints: {repairContracts: [spare-on-shelf]}`);
    const p99 = (nodes: number) => plan.candidates.find((one) => one.nodes === nodes)?.underLoad?.latencyP99;
    // M/M/5 and M/M/6 with 90/s on nodes that do 20/s: Erlang C, and the convolution of its wait with the service.
    expect(p99(5)).toBeCloseTo(0.50249, 4);
    expect(p99(6)).toBeCloseTo(0.25909, 4);
    expect(advice(plan)).toBe("ha: active-active of 6");
  });
});

describe("what is said to change the advice does so five per cent further", () => {
  const few = "constraints: {architectures: [single, backup-and-restore, active-passive], maxNodes: 2}";

  // Beyond each of these the next change is far.
  test.each([
    ["above", "99.9%"],
    ["below", "99.999%"],
  ] as const)("the availability, %s %s", { tags: "deep" }, (direction, availability) => {
    const text = `needs: {objectives: {availability: ${availability}}, ${few}}`;
    const plan = planOf(text);
    const { value, to } = flipOf(plan, "availability", direction);
    const asked = (times: number) =>
      idOf(chooseCandidate(text, { "objectives.availability": `${100 * (1 - (1 - value!) * times)}%` }));
    const further = direction === "above" ? 0.95 : 1.05;
    expect(asked(further)).toBe(to);
    expect(asked(1 / further)).toBe(idOf(plan));
  });

  test("takeovers that fail: nothing is said where a restart in place would be another way", { tags: "deep" }, () => {
    // Drills would make more of them work.
    const asItIs = few.replace("}", ", settings: false}");
    const text = `takeoverFailed: waits for a person\nneeds: {downtimeCost: $50k/min, ${asItIs}}`;
    const plan = planOf(text);
    // A takeover takes 30 s, and 90 min where a person has to finish it: from 5 % on longer than a restart of 5 min.
    const told = plan.recommendation?.wouldChangeIf.filter(({ input }) => input === "takeoversThatFail") ?? [];
    for (const { value } of told) expect(value).toBeLessThan(0.05);
    expect(idOf(chooseCandidate(text, { coverage: "94%" }))).toMatch(/restarted-in-place/);
  });
});

test("patches that go round a pair move the service once each time, as a run has it", { tags: "deep" }, () => {
  const plan =
    planOf(`${alone("100000000h", "1h").replace("takeover: immediate", "takeover: 30s")}maintenance: [{kind: patching, every: 30d, takes: 30min}]
needs: {constraints: {architectures: [active-passive], repairContracts: [four-hour], maxNodes: 2}}`);
  // The standby first, then whoever serves; 30 days after the two half-hours the next round begins.
  const [pair] = plan.candidates;
  expect(pair!.downtimePerYear.mean! / ((30 * 8766) / 721)).toBeCloseTo(1, 4);
});

describe("in words that are true", () => {
  test("where no downtime was seen, the cost is told as the most it can be", { tags: "deep" }, () => {
    const plan = planOf(`state: stateless
needs:
  services: [{kind: stateless, demand: 3000/s, capacityPerNode: 1000/s}]
  objectives: {availability: 99.9999%}
  downtimeCost: $30/min
  constraints: {repairContracts: [spare-on-shelf], maxNodes: 5}`);
    const [cost = ""] = plan.recommendation?.reasons ?? [];
    expect(cost).not.toMatch(/none seen|at least/);
  });

  test("what is nearest in a budget can recover, where that is asked", { tags: "deep" }, () => {
    const plan = planOf("needs: {objectives: {rto: 60s, rpo: 0s}, downtimeCost: $300/min, budget: $8k/y}");
    const nearest = plan.options.find(({ is }) => is.includes("nearestInBudget"));
    expect(nearest?.architecture).toBe("backup-and-restore");
  });
});
