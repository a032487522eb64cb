import { describe, expect, it } from "vitest";
import { generateMarkovChain } from "../../../src/solvers/markov/stateSpace/generateChain.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";
import { evaluate, expectTightCover } from "./helpers.js";

/** Nodes that each fail once in 1000 h and are repaired in 10 h, of which `need` must run. */
const pool = (nodes: number, need: number, mode = "", more = "") => `architecture: active-active
nodes: ${nodes}
service: {need: ${need}}
node: {failures: {hardware: {mtbf: {exponential: 1000h}, mttr: {exponential: 10h}${mode}}}}
detection: immediate
failover: immediate
coverage: 100%
crews: unlimited
${more}`;

/**
 * Returns the steady-state probabilities of a chain with these rates, by elimination over the balance equations and the
 * normalization.
 */
function solveSteadyStateByHand(rate: (from: number, to: number) => number, states: number): number[] {
  const all = Array.from({ length: states }, (_, i) => i);
  const rows = all.map((to) => [
    ...all.map((from) =>
      from === to ? -all.reduce((sum, j) => (j === to ? sum : sum + rate(to, j)), 0) : rate(from, to),
    ),
    0,
  ]);
  rows[states - 1] = [...all.map(() => 1), 1];
  for (const i of all) {
    const pivot = rows.slice(i).reduce((best, row) => (Math.abs(row[i]) > Math.abs(best[i]) ? row : best));
    rows.splice(i, 0, ...rows.splice(rows.indexOf(pivot), 1));
    for (const row of rows) {
      if (row === pivot) continue;
      const factor = row[i] / pivot[i];
      for (const j of row.keys()) row[j] -= factor * pivot[j];
    }
  }
  return all.map((i) => rows[i][states] / rows[i][i]);
}

const choose = (n: number, k: number): number => (k === 0 ? 1 : (choose(n, k - 1) * (n - k + 1)) / k);

describe("the beta factor: a share of the failures hits all nodes at once", () => {
  // Solved by hand, with states for two, one and no working nodes. λ = 1/1000 h, μ = 1/10 h, β = 10%.
  const lambda = 1e-3;
  const mu = 0.1;
  const beta = 0.1;
  const one = (lambda * (2 - beta)) / mu;
  const none = (beta * lambda + one * lambda) / (2 * mu);
  const known = none / (1 + one + none);

  it("gives a pair the unavailability of the beta-factor model", () => {
    const { unavailability, downtimeByOrigin } = evaluate(pool(2, 1, ", beta: 10%"));
    expect(unavailability.mean! / known).toBeCloseTo(1, 10);
    expect(Object.keys(downtimeByOrigin)).toEqual(["hardware"]);
  });

  it("is the same whether set per mode or for all modes", () => {
    const expected = evaluate(pool(2, 1, ", beta: 10%")).unavailability;
    expect(evaluate(pool(2, 1, "", "commonCause: {beta: 10%}")).unavailability).toEqual(expected);
    expect(evaluate(pool(2, 1, ", beta: 10%", "commonCause: {beta: 90%}")).unavailability).toEqual(expected);
  });

  it.each(["crude", "accelerated"] as const)("lies within the confidence interval of the %s simulation", (method) => {
    expectTightCover(evaluate(pool(2, 1, ", beta: 10%"), method).unavailability, known);
  });

  it.each([0, 5, 50, 100])("leaves a node's failure rate unchanged at β = %i %%", (percent) => {
    const { figures } = evaluate(pool(3, 1, `, beta: ${percent}%`));
    expect(figures.nodesUp!.mean!).toBeCloseTo(3 / 1.01, 9);
  });

  it("does not affect a cold spare", () => {
    const cold = (beta: number) =>
      evaluate(`architecture: active-passive
node: {failures: {hardware: {mtbf: {exponential: 1000h}, mttr: {exponential: 10h}, beta: ${beta}%}}}
detection: immediate
failover: immediate
coverage: 100%
standby: cold
`).unavailability.mean!;
    expect(cold(30) / cold(0)).toBeCloseTo(1, 10);
  });

  it("applies only within a node class", () => {
    const kind = (name: string) =>
      `{name: ${name}, count: 1, failures: {hardware: {mtbf: {exponential: 1000h}, mttr: {exponential: 10h}, beta: 10%}}}`;
    const text = pool(2, 1).replace(/node: .*/, `nodeClasses: [${kind("old")}, ${kind("new")}]`);
    expect(evaluate(text).unavailability.mean! / (0.01 / 1.01) ** 2).toBeCloseTo(1, 9);
  });
});

describe("a shock that hits each working node with some probability", () => {
  const lambda = 1e-3;
  const mu = 0.1;
  const sigma = 1 / 400;
  const p = 0.3;
  const shock =
    "commonCause: {every: {exponential: 400h}, perNode: 30%, detection: immediate, mttr: {exponential: 10h}}";
  const rate = (from: number, to: number) => {
    if (to > from) return to === from + 1 ? (5 - from) * mu : 0;
    const lost = from - to;
    return (lost === 1 ? from * lambda : 0) + sigma * choose(from, lost) * p ** lost * (1 - p) ** to;
  };
  const working = solveSteadyStateByHand(rate, 6);

  it.each([1, 3])("matches a hand-written chain when %i of five must run", (need) => {
    const down = working.slice(0, need).reduce((sum, share) => sum + share, 0);
    expect(evaluate(pool(5, need, "", shock)).unavailability.mean! / down).toBeCloseTo(1, 9);
  });

  it.each(["crude", "accelerated"] as const)("lies within the confidence interval of the %s simulation", (method) => {
    expectTightCover(evaluate(pool(5, 2, "", shock), method).unavailability, working[0] + working[1]);
  });

  it("lumps twenty identical nodes by their counts", () => {
    const found = buildDesignFromScenario(parseValidScenario(pool(20, 1, "", shock)));
    if ("validationErrors" in found) throw new Error("unfit");
    // The state counts the nodes that work, failed by themselves or were hit by the shock: C(22, 2) combinations.
    expect(generateMarkovChain(found.design.model).states).toBe(231);
  });
});

describe("common-cause validation and defaults", () => {
  it.each([
    [
      "node: {failures: {hardware: {mtbf: {weibull: {mean: 1y, shape: 2}}, beta: 5%}}}",
      /failures\.hardware\.mtbf: must be exponential/,
    ],
    [
      "node: {failures: {disk: {every: {weibull: {mean: 1y, shape: 2}}}}}\ncommonCause: {}",
      /failures\.disk\.every: must be exponential/,
    ],
    ["commonCause: {perNode: 30%}", /commonCause\.perNode: requires every.*every: 10y/],
    ["commonCause: {beta: 120%}", /commonCause\.beta/],
  ])("%s", (text, expected) =>
    expect(listScenarioProblems(`architecture: active-active\n${text}`).join("\n")).toMatch(expected),
  );

  it("the beta factor defaults to 5%, and to none if there are shocks", () => {
    const beta = (text: string) =>
      parseValidScenario(`architecture: active-active\n${text}`).spec.classes[0].modes[0].beta;
    expect([beta("commonCause: {}"), beta("commonCause: {every: 10y}"), beta("")]).toEqual([
      0.05,
      undefined,
      undefined,
    ]);
  });
});
