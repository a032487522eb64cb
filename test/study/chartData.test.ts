import { describe, expect, it, test } from "vitest";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import { simulateChaosExperiment } from "../../src/study/drill/simulateExperiment.js";
import { evaluateDesign } from "../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../src/study/method/solverRunOptions.js";
import { parseValidScenario } from "../scenario/fixtures.js";

const OPTIONS = { ...DEFAULT_RUN_OPTIONS, method: "crude", replications: 5, mttfEvents: 1000 } as const;

function evaluate(text: string) {
  const resolved = buildDesignFromScenario(parseValidScenario(text));
  if (!("design" in resolved)) throw new Error(JSON.stringify(resolved.validationErrors));
  return evaluateDesign(resolved.scenario, resolved.design, OPTIONS);
}

describe("the steps of a site failover", () => {
  const { siteFailover } = evaluate(`architecture: warm-standby
nodes: 4
sites: [{name: here, nodes: 2}, {name: there, nodes: 2}]
recovery:
  detect: 90s
  declare: {exponential: 30min}
  manual: {exponential: 2h}
  steps: [{name: redirect, takes: 1min, success: 100%}, {name: verify, takes: {uniform: [10min, 20min]}, success: 75%}]
`);

  it("add up to the sum of their means, including steps finished by an operator", () => {
    const means = [90, 90 + 1800, 90 + 1800 + 60, 90 + 1800 + 60 + 900 + 0.25 * 7200];
    expect(siteFailover?.map(({ step }) => step)).toEqual(["detect", "declare", "redirect", "verify"]);
    for (const [i, { done }] of siteFailover!.entries()) {
      // Standard deviations are 1800 for the declaration, and 173 and about 3,900 for the last step. Allow five
      // standard errors over 1,000 trials.
      const error = [0, 1800, 1800, 4400][i]! / Math.sqrt(1000);
      expect(Math.abs(done.mean.mean! - means[i]!)).toBeLessThanOrEqual(5 * error + 1e-6);
    }
  });

  it("are reported only if a site takes over from another", () => {
    expect(evaluate("{architecture: n+1, nodes: 3}")).toMatchObject({
      siteFailover: null,
      layout: null,
      checkpoints: null,
    });
  });
});

test("the checkpoint curve peaks at the best interval and passes through the requested one", () => {
  const { checkpoints, figures } = evaluate(`architecture: training
nodes: 8
checkpoints: {every: 6h, takes: 2min}
`);
  const { asked, best, curve } = checkpoints!;
  expect(Math.max(...curve.map(({ kept }) => kept))).toBeLessThanOrEqual(best.kept + 1e-12);
  expect(best.every).toBeCloseTo(figures.optimalEvery!.mean!, 6);
  expect(asked!.kept / best.kept).toBeCloseTo(figures.ofOptimum!.mean!, 12);
});

test("the layout nests racks in their sites and counts the links of all rings", () => {
  const { layout } = evaluate(`architecture: quorum
nodes: 5
sites: [{name: west, kind: site, nodes: 3}, {name: east, kind: site, nodes: 2}]
network: {rings: 2, racks: [{name: a, nodes: 1}, {name: b, nodes: 2}, {name: c, nodes: 2}]}
`);
  expect(layout!.places).toEqual([
    { name: "west", kind: "site", first: 1, last: 3, within: null },
    { name: "east", kind: "site", first: 4, last: 5, within: null },
    { name: "a", kind: "rack", first: 1, last: 1, within: "west" },
    { name: "b", kind: "rack", first: 2, last: 3, within: "west" },
  ]);
  expect(layout!.links).toEqual([
    { from: "a", to: "b", lines: 2 },
    { from: "a", to: "east", lines: 2 },
    { from: "b", to: "east", lines: 2 },
  ]);
});

test("a drill's lanes have no gaps, and show two writers for the duration of the split-brain", () => {
  const text = `architecture: active-passive
detection: 3s
failover: 5s
coverage: 100%
manualRecovery: 1min
experiment: {faults: [{at: 1min, kind: partition, target: primary, for: 2min}], lasts: 10min}
`;
  const resolved = buildDesignFromScenario(parseValidScenario(text));
  if (!("design" in resolved)) throw new Error("no design");
  const { lanes, splitBrainSeconds } = simulateChaosExperiment(
    resolved.scenario,
    resolved.design,
    parseValidScenario(text).experiment!,
  );
  expect(lanes.map(({ name }) => name)).toEqual(["node-1", "node-2", "network", "writers"]);
  for (const { spans } of lanes) {
    expect(spans.map(({ from }) => from)).toEqual([0, ...spans.slice(0, -1).map(({ to }) => to)]);
    expect(spans.at(-1)!.to).toBe(600);
  }
  const rivals = lanes.flatMap(({ spans }) => spans.filter(({ state }) => state === "two at once"));
  expect(rivals.reduce((sum, { from, to }) => sum + to - from, 0)).toBe(splitBrainSeconds);
});
