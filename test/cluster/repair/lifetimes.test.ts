import { expect, it } from "vitest";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

const servers = (life: string, nodes: number) => {
  const text = `architecture: active-active
nodes: ${nodes}
service: {need: ${nodes}}
node: {failures: {hardware: {mtbf: ${life}, mttr: immediate}}}
detection: immediate
failover: {exponential: 1min}
coverage: 100%
crews: unlimited
horizon: 1y
warmup: 300y
`;
  const found = buildDesignFromScenario(parseValidScenario(text));
  if ("validationErrors" in found) throw new Error(JSON.stringify(found.validationErrors));
  return evaluateDesign(found.scenario, found.design, {
    ...DEFAULT_RUN_OPTIONS,
    method: "crude",
    level: 0.999,
    maxEvents: 2e5,
  });
};

it("gotcha 22: with equal mean lifetimes, new servers fail early together, while servers of mixed ages fail as if memoryless", () => {
  const early = servers("{weibull: {mean: 5y, shape: 0.5}}", 4);
  const even = servers("{exponential: 5y}", 4);
  // In the first year all are new: 1 − exp(−4 · (1 / 2.5)^0.5) and 1 − exp(−4 / 5).
  for (const [{ mission }, chance] of [
    [early, 1 - Math.exp(-4 * Math.sqrt(0.4))],
    [even, 1 - Math.exp(-0.8)],
  ] as const) {
    expect(mission!.unreliability.low).toBeLessThan(chance);
    expect(mission!.unreliability.high).toBeGreaterThan(chance);
  }
  // In the long run each fails once in five years, whatever its distribution, because a replaced component is new.
  for (const { outagesPerYear } of [early, even]) {
    expect(outagesPerYear.low).toBeLessThan(0.8);
    expect(outagesPerYear.high).toBeGreaterThan(0.8);
  }
});
