// @module-tag deep
import { describe, expect, it } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";

/** Each node fails once a year, and is back so soon that two are hardly ever down together. */
const FAILURES = { hardware: { mtbf: "1y", mttr: { fixed: "1min" } } };
const run = (document: object, options = {}) =>
  evaluateLongRun(JSON.stringify({ nodes: 3, node: { failures: FAILURES }, coverage: "100%", ...document }), options);
const getDowntime = (document: object): number => run(document, { precision: 0.02 }).unavailability.mean * YEAR;

describe("the stall until a lost member is evicted", () => {
  const activeActive = { architecture: "active-active", detection: { fixed: "4s" } };

  it("costs a stateful active-active cluster the detection time of every failure", () => {
    expect(getDowntime({ ...activeActive, state: "stateful" }) / (3 * 4)).toBeCloseTo(1, 1);
    expect(getDowntime(activeActive) / (3 * 4)).toBeCloseTo(1, 1);
  });

  it("does not affect a pool behind a load balancer", () => {
    expect(getDowntime({ ...activeActive, state: "stateless" })).toBeLessThan(0.01);
    expect(getDowntime({ ...activeActive, service: { need: 2 } })).toBeLessThan(0.01);
    expect(getDowntime({ architecture: "active-active", platform: "haproxy" })).toBeLessThan(0.01);
  });

  it("lasts 5 to 6.5 s on Galera, as measured", () => {
    const perFailure = getDowntime({ architecture: "active-active", platform: "galera" }) / 3;
    expect(perFailure).toBeGreaterThan(5);
    expect(perFailure).toBeLessThan(6.5);
  });

  it("follows the loss of any Kafka broker, and of one of Patroni's two standbys", () => {
    const countOutages = (architecture: string, platform: object): number =>
      run({ architecture, platform }, { precision: 0.02 }).outagesPerYear.mean;
    expect(countOutages("quorum", { name: "kafka" }) / 3).toBeCloseTo(1, 1);
    expect(countOutages("active-passive", { name: "patroni" })).toBeCloseTo(1, 1);
    expect(countOutages("active-passive", { name: "patroni", settings: { synchronousMode: true } }) / 2).toBeCloseTo(
      1,
      1,
    );
  });
});

it("reports no longest outage that rare-event simulation gave almost no weight", () => {
  const { solver, outageDuration } = evaluateLongRun("{architecture: active-active, state: stateless}", {
    precision: 0.2,
  });
  expect(solver).toBe("rare-event");
  // Markov's inequality bounds the duration that 1 in `count` outages exceeds.
  expect(outageDuration.max).toBeLessThanOrEqual(outageDuration.count * outageDuration.mean.high);
  expect(outageDuration.max).toBeGreaterThanOrEqual(outageDuration.p99.mean);
});
