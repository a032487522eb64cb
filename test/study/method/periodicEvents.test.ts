import { expect, it } from "vitest";
import type { Estimate } from "../../../src/results/runResult.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { sampleCases } from "../../sampling.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

const YEAR = 8766;

function simulated(text: string) {
  const found = buildDesignFromScenario(parseValidScenario(text));
  if ("validationErrors" in found) throw new Error(JSON.stringify(found.validationErrors));
  return evaluateDesign(found.scenario, found.design, { ...DEFAULT_RUN_OPTIONS, method: "crude", level: 0.999 });
}

function expectKnown({ low, high }: Estimate, value: number): void {
  expect(low).toBeLessThan(value);
  expect(high).toBeGreaterThan(value);
  expect((high - low) / value).toBeLessThan(0.4);
}

const server = (life: string, repair: string) => `architecture: single
node: {failures: {hardware: {mtbf: ${life}, mttr: ${repair}}}}
detection: immediate
failover: immediate
coverage: 100%
`;
const NEVER_FAILS = server("{exponential: 1000000y}", "1h");

// Ten years contain an eight-yearly event once or twice, depending on when they start.
it.each([1, 3, 8])("a day of planned work every %d years gives its long-run share over a ten-year horizon", (years) => {
  const { planned } = simulated(`${NEVER_FAILS}maintenance: [{kind: patching, every: ${years}y, takes: 1d}]\n`);
  expectKnown(planned, (24 * 3600 * YEAR) / (years * YEAR + 24));
});

it("a server with a lifetime of exactly seven years is down ten days in each cycle", () => {
  expectKnown(simulated(server("{deterministic: 7y}", "10d")).unavailability, 10 / (7 * 365.25 + 10));
});

it.each(sampleCases(2, ["deterministic: 5y", "weibull: {mean: 5y, shape: 30}"]))(
  "in the steady state servers have all ages, even with lifetimes that are %s",
  { tags: "deep" },
  (life) => {
    const three = server(`{${life}}`, "{exponential: 10d}").replace(
      "single",
      "active-active\nnodes: 3\nservice: {need: 2}\ncrews: unlimited",
    );
    const { unavailability, mission } = simulated(three);
    const down = 10 / (5 * 365.25 + 10);
    expectKnown(unavailability, 3 * down ** 2 * (1 - down) + down ** 3);
    // Servers that start new together fail together, at least the first time. With a fixed lifetime the outage lasts
    // until the second of three repairs ends.
    if (life.startsWith("det")) expectKnown(mission!.downtime, (10 / 3 + 10 / 2) * 24 * 3600);
  },
);

// The active node in the steady state is not the initial one, and it changes only once in years.
it("a pair in two zones, one of which never fails, mostly serves from that one", { tags: "deep" }, () => {
  const zones = `architecture: active-passive
nodes: 2
standby: cold
sites:
  - {name: a, kind: zone, nodes: 1, mtbf: 1y, mttr: 1h, detection: immediate, restart: 0s}
  - {name: b, kind: zone, nodes: 1, fails: false}
node: {failures: {hardware: {mtbf: 10y, mttr: 1h}}}
detection: immediate
failover: 1min
coverage: 100%
`;
  // The service leaves a 1.1 times a year and b 0.1 times, so it is in a for a twelfth of the time.
  expectKnown(simulated(zones).outagesPerYear, (1 / 12) * 1.1 + (11 / 12) * 0.1);
});

it("three pods on three nodes with room for two each soon end up on two nodes", () => {
  const pods = `architecture: orchestrated
nodes: 3
pods: {count: 3, perNode: 2, need: 3}
state: stateless
node: {failures: {hardware: {mtbf: 5y, mttr: 1h}}}
detection: immediate
failover: 6min
coverage: 100%
`;
  const { outagesPerYear } = simulated(pods);
  expectKnown(outagesPerYear, 2 / 5);
  expect(outagesPerYear.high).toBeLessThan(0.43);
});
