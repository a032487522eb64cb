import { expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";

async function listVerdicts(cluster, faults, thresholds) {
  const scenario = `${cluster}
coverage: 100%
experiment: {lasts: 30m, faults: [${faults}], thresholds: [${thresholds}]}`;
  const { stdout, stderr } = await runHasim(["drill", "s.yaml", "--json"], { "s.yaml": scenario });
  expect(stdout, stderr).not.toBe("");
  return JSON.parse(stdout).thresholds.map(({ verdict }) => verdict);
}

const inZones = (counts, platform) => `architecture: active-passive
nodes: ${counts.reduce((a, b) => a + b)}
sites: [${counts.map((nodes, i) => `{name: ${"abc"[i]}, kind: zone, nodes: ${nodes}}`)}]
platform: {name: patroni, ${platform}}`;
const hitZone = (kind) => `{at: 1m, kind: ${kind}, target: "zone:a", for: 20m}`;

it.each([
  [[2, 1, 0], "inconclusive"],
  [[1, 1, 1], "met"],
])("knows when Patroni's synchronous standby may be lost with the primary (%j)", async (counts, verdict) => {
  const cluster = inZones(counts, "settings: {synchronousMode: true}, coordinatorsIn: [a, b, c]");
  expect(await listVerdicts(cluster, hitZone("zoneDown"), "ttr < 3m")).toEqual([verdict]);
});

it.each([
  ["patroni", ["inconclusive", "met"]],
  ["cloudnativepg", ["met", "inconclusive"]],
])("knows what %s does if its synchronous standby is lost with the primary", async (platform, verdicts) => {
  const cluster = `architecture: active-passive\nnodes: 4\nplatform: ${platform}\nreplication: {mode: sync}`;
  const faults = ["primary", "one"].map((target) => `{at: 1m, kind: shutdown, target: ${target}, for: 20m}`);
  expect(await listVerdicts(cluster, faults, "ttr < 5m, dataLoss < 1s")).toEqual(verdicts);
});

it.each([
  ["shutdown", "a, a, b", "inconclusive"],
  ["zoneDown", "a, a, b", "missed"],
  ["shutdown", "a, b, b", "met"],
])("does not let a %s of a zone spare the coordinators in %s", async (kind, places, verdict) => {
  expect(await listVerdicts(inZones([1, 1], `coordinatorsIn: [${places}]`), hitZone(kind), "ttr < 3m")).toEqual([
    verdict,
  ]);
});

it.each(
  sampleCases(2, [
    ["40s", "inconclusive"],
    ["10s", "met"],
  ]),
)(
  "passes no data loss for a standby that was cut off for %s before the primary fails",
  { tags: "deep" },
  async (lasts, verdict) => {
    const cluster = `architecture: active-passive
nodes: 2
platform: {name: sentinel, settings: {downAfter: 5s}}
replication: {mode: async, lag: 1s}`;
    const faults = `{at: 1m, kind: partition, target: node-2, for: ${lasts}}, {at: 90s, kind: shutdown, target: node-1, for: 5m}`;
    expect(await listVerdicts(cluster, faults, "dataLoss < 5s")).toEqual([verdict]);
  },
);

it.each(
  sampleCases(2, [
    [1, ["missed", "met"]],
    ["majority", ["met", "met"]],
  ]),
)("passes no loss at all only if writes wait for a replica (w: %s)", { tags: "deep" }, async (w, verdicts) => {
  const cluster = `architecture: quorum\nnodes: 3\nplatform: {name: mongodb, settings: {writeConcern: ${w}}}`;
  const fault = "{at: 1m, kind: shutdown, target: primary, for: 5m}";
  expect(await listVerdicts(cluster, fault, "dataLoss < 1ms, dataLoss < 5s")).toEqual(verdicts);
});

it("misses a time to recover while requests to a lost host go on failing", { tags: "deep" }, async () => {
  const cluster = `architecture: active-active
nodes: 4
state: stateless
service: {demand: 4/s, capacityPerNode: 3/s}
platform: {name: nginx, settings: {readTimeout: 60s}}
requests: {timeout: 5s, maxFails: 0}`;
  const fault = "{at: 1m, kind: shutdown, target: one, for: 10m}";
  expect(await listVerdicts(cluster, fault, "ttr < 2m, ttr < 12m")).toEqual(["missed", "met"]);
});
