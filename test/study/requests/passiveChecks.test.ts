// @module-tag deep

import fc from "fast-check";
import { expect, it } from "vitest";
import { resolveRequestPolicy } from "../../../src/cluster/workload/requestPolicy.js";
import { range } from "../../../src/kernel/collections.js";
import { createRequestSimulator } from "../../../src/study/requests/proxiedRequestSimulator.js";
import { ABSENT_BACKEND, HEALTHY_BACKEND } from "../../../src/study/requests/servingTimeline.js";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";

const REFUSING = { ...ABSENT_BACKEND, stream: 0 };
const healthy = (count) => range(count).map(() => HEALTHY_BACKEND);

/** Returns the share of requests that fail in each run. */
function simulate(backends, demand, capacityPerNode, settings, { end = 2000, runs = 10, batchSize = 1 } = {}) {
  const load = { demand, capacityPerNode, policy: resolveRequestPolicy(settings, capacityPerNode) };
  const timeline = { streams: 1, end, periods: [{ from: 0, backends }] };
  const simulator = createRequestSimulator(timeline, load, "test", batchSize);
  return range(runs).map((run) => simulator.simulate(run).findWorstErrorRate(0, end));
}

function estimate(values) {
  const mean = values.reduce((a, b) => a + b) / values.length;
  const variance = values.reduce((sum, x) => sum + (x - mean) ** 2, 0) / (values.length - 1);
  return { mean, error: Math.sqrt(variance / values.length) };
}

function expectMean(values, expected) {
  const { mean, error } = estimate(values);
  expect(Math.abs(mean - expected)).toBeLessThan(5 * error + 1e-4);
}

it("is no proxy at all if it never skips or retries", () => {
  const cases = fc.record({ nodes: fc.integer({ min: 1, max: 5 }), timeout: fc.integer({ min: 1, max: 4 }) });
  fc.assert(
    fc.property(cases, ({ nodes, timeout }) => {
      const run = (settings) =>
        simulate(healthy(nodes), 2 * nodes, 2.2, { timeout, ...settings }, { end: 200, runs: 2 });
      expect(run({ maxFails: 0, retries: 0 })).toEqual(run({}));
    }),
    { numRuns: 10 },
  );
});

it.each([
  [4, 1, {}, 2],
  [3, 10, {}, 3],
  [4, 3, { clientTimeout: 2 }, 2],
  [2, 1, { clientRetries: 1 }, 4],
])("tries each of %i idle nodes at most once, with %i retries and clients %o", (nodes, retries, proxy, attempts) => {
  const settings = { concurrency: 200, timeout: 1, retries, maxFails: 0, proxy };
  expectMean(simulate(healthy(nodes), 5, 200, settings), Math.exp(-attempts));
});

it.each(sampleCases(2, [3, 10]))(
  "probes a dead node once after each fail_timeout of %i whole seconds",
  (failTimeout) => {
    const run = (settings) =>
      simulate([REFUSING, HEALTHY_BACKEND], 50, 500, { failTimeout, ...settings }, { end: 440 });
    expectMean(run({ retries: 0 }), 1 / (50 * (failTimeout + 1)));
    expectMean(run({ retries: 0, maxFails: 0 }), 0.5);
    expect(Math.max(...run({ retries: 0, connectRetries: 1 }))).toBe(0);
  },
);

it("never skips its only node", () => {
  expectMean(simulate(healthy(1), 5, 200, { concurrency: 200, timeout: 1, maxFails: 1 }), Math.exp(-1));
});

it("loses what Erlang's B formula says at its limit on connections", () => {
  // Four connections in all, and an offered load of 2: (2^4/4!) / (1 + 2 + 2 + 4/3 + 2/3).
  expectMean(simulate(healthy(2), 2, 2, { concurrency: 2, maxConnections: 2, maxFails: 1 }), 2 / 21);
});

it("skips nodes as often in batches, although one slow request in thousands decides that", () => {
  const settings = { concurrency: 400, timeout: 1.6, retries: 0, maxFails: 1 };
  const [single, batched] = [1, 8].map((batchSize) =>
    estimate(simulate(healthy(3), 900, 2000, settings, { end: 300, runs: 6, batchSize })),
  );
  expect(single.mean).toBeGreaterThan(0.05);
  expect(Math.abs(single.mean - batched.mean)).toBeLessThan(4 * Math.hypot(single.error, batched.error));
});

const drill = async (requests, more = "", thresholds = "errorRate < 10%") => {
  const scenario = `architecture: active-active
nodes: 4
state: stateless
service: {demand: 10/s, capacityPerNode: 5/s, minimum: 50%}
${more || "detection: 0s\nfailover: 0s"}
coverage: 100%
requests: {takes: 600ms, ${requests}}
experiment:
  lasts: 200s
  faults: [{at: 20s, kind: ${more ? "kill" : "shutdown"}, target: one, for: 60s}]
  thresholds: [${thresholds}]
`;
  const result = JSON.parse((await runHasim(["drill", "s.yaml", "--json"], { "s.yaml": scenario })).stdout);
  return { ...result, codes: (result.warnings ?? []).map(({ code }) => code) };
};

/** The failed requests of three runs of bench/daemons/overload.mjs with nginx 1.22.1. */
it.each([
  ["maxFails: 1", [0.441, 0.403, 0.0547], "missed"],
  ["maxFails: 0", [0, 0, 0], "met"],
  ["maxFails: 1, maxConnections: 6", [0.0357, 0.0488, 0.0729], "missed"],
  ["maxFails: 10, maxConnections: 6", [0, 0, 0], "met"],
  ["maxFails: 0, maxConnections: 6", [0.00053, 0, 0], "met"],
])("agrees with a real nginx with %s", async (settings, measured, verdict) => {
  const result = await drill(`timeout: 3s, ${settings}`);
  const { mean, p5, p95 } = result.overload.errorRate;
  // 90% of a normal distribution lie within 3.29 standard deviations.
  const error = (p95.mean - p5.mean) / 3.29 / Math.sqrt(measured.length);
  expect(Math.abs(estimate(measured).mean - mean.mean)).toBeLessThanOrEqual(3 * error + 0.001);
  expect(result.verdict).toBe(verdict);
});

it("takes the passive checks from the platform", async () => {
  const platform = (settings) => `platform: {name: nginx, settings: {readTimeout: 3s${settings}}}`;
  expect((await drill("", platform(""))).verdict).toBe("missed");
  expect((await drill("", platform(", maxFails: 50"))).verdict).toBe("met");
  const { proxy } = (await drill("timeout: 2s, retries: 1", platform(""))).overload.policy;
  expect(proxy).toMatchObject({ timeout: 3, retries: 3, clientTimeout: 2, clientRetries: 1 });
});

it("says when a drill without a proxy would fail behind nginx", async () => {
  expect(await drill("timeout: 3s, retries: 3")).toMatchObject({ verdict: "met", codes: ["proxy-unmodeled"] });
  expect(await drill("timeout: 20s, retries: 3")).toMatchObject({ verdict: "met", codes: [] });
});

it("warns of retries of a proxy that is not there", async () => {
  expect((await drill("connectRetries: 2")).codes).toEqual(["setting-without-effect"]);
  expect((await drill("connectRetries: 2, maxFails: 0")).codes).toEqual([]);
});

it("meets no threshold on requests with a setting that is not modeled, and still misses one", async () => {
  const { thresholds } = await drill("unmodeled: [ip_hash]", "", "errorRate < 10%, latency p99 < 1s, ttr < 1min");
  expect(thresholds.map(({ verdict }) => verdict)).toEqual(["inconclusive", "missed", "met"]);
});

it("counts the time in which too many requests fail as unavailable", async () => {
  const { verdict, availability, errorRate } = await drill("timeout: 3s, maxFails: 1", "", "availability > 99.9%");
  expect(verdict).toBe("missed");
  // A second is down if over half of its requests fail, and in this one nearly all or none do.
  expect(Math.abs(1 - availability.mean - errorRate.mean)).toBeLessThan(0.05);
});
