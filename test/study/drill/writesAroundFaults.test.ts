// @module-tag deep

// These cases were measured on Redis 7.0 and MongoDB 8.3. The rules were written afterwards, so the tests guard against
// regressions and are not an independent validation.
//
// Case                                                          Experiment            Measured
// Sentinel (downAfter: 6s), primary frozen for 20 s             10–11 s lost          10 s
// Sentinel, primary cut off for 30 s                            40–41 s lost          40–41 s
// The same with minReplicas: 1                                  two writers for 3 s   about 2 s
// Sentinel with minReplicas: 1, both replicas paused for 5 s    no gap                no gap
// MongoDB with writeConcern: 1, both secondaries paused for 4 s no gap                no gap
// MongoDB pair with majority writes, secondary lost             stops at once         stops at once

import { describe, expect, it } from "vitest";
import { failoverLeavesTwoWriters, getPartitionServingRules } from "../../../src/platforms/partitionServingRules.js";
import { simulateChaosExperiment } from "../../../src/study/drill/simulateExperiment.js";
import { buildDesign } from "../../platforms/networkCutHelpers.js";
import { sampleCases } from "../../sampling.js";

const START = 10;
const REPLICAS = ["node-2", "node-3"];
const cluster = (name: string, settings = {}, more = {}) => ({
  architecture: "active-passive",
  nodes: 3,
  coverage: "100%",
  platform: { name, settings },
  ...more,
});
/** The measured replicas ran on one machine, so the default lag would add to what they lost. */
const NO_LAG = { defaults: { "replication.async.lag": { fixed: "0.0000001s" } } };
const sentinel = (settings = {}, more = {}) =>
  cluster("sentinel", { downAfter: "6s", ...settings }, { ...NO_LAG, ...more });
const fault = (kind: string, target: string | string[], seconds: number, at = START) => ({
  at: `${at}s`,
  kind,
  target,
  for: `${seconds}s`,
});

function drill(document: object, faults: object | object[], thresholds: string[] = []) {
  const experiment = { lasts: "5min", faults: [faults].flat(), thresholds };
  const { scenario, design } = buildDesign({ ...document, experiment });
  const result = simulateChaosExperiment(scenario, design, scenario.experiment);
  const downAt = result.timeline.find(({ what }) => what === "service")?.at;
  return { ...result, down: (1 - result.availability.mean) * 300, downAt };
}

function expectBetween(value: number, low: number, high: number): void {
  expect(value).toBeGreaterThanOrEqual(low);
  expect(value).toBeLessThanOrEqual(high);
}

describe("an old primary that returns", () => {
  it("from a freeze loses 10 s of writes on Sentinel, as measured on Redis 7.0", () => {
    const result = drill(sentinel(), fault("freeze", "primary", 20), ["dataLoss < 1s"]);
    expect(result.verdict).toBe("missed");
    expectBetween(result.dataLossSeconds, 10, 11);
    expect(result.splitBrainSeconds).toBeCloseTo(result.dataLossSeconds, 6);
  });

  it("from a partition of 30 s loses 40 to 41 s on Sentinel, as measured", () => {
    expectBetween(drill(sentinel(), fault("partition", "primary", 30)).dataLossSeconds, 40, 41);
  });

  it.each([
    ["it was not replaced", sentinel(), fault("freeze", "primary", 3)],
    ["its partition caused no failover", sentinel(), fault("partition", "primary", 3)],
    ["it was restarted", sentinel(), fault("kill", "primary", 20)],
    ["it was a replica", sentinel(), fault("freeze", "node-2", 20)],
    ["it needs a replica", sentinel({ minReplicas: 1 }), fault("freeze", "primary", 20)],
    ["its peers tell it of the new epoch", cluster("redis-cluster", {}, NO_LAG), fault("freeze", "primary", 60)],
    ["it waits for a standby", cluster("patroni", { synchronousMode: true }), fault("freeze", "primary", 60)],
  ])("loses nothing if %s", (_, document, injected) => {
    expect(drill(document, injected, ["dataLoss < 1s", "splitBrain < 1s"]).verdict).toBe("met");
  });

  it.each(["repmgr", "orchestrator"])("from a freeze writes until an operator acts on %s", (name) => {
    const result = drill(
      cluster(name, {}, { ...NO_LAG, manualRecovery: { fixed: "1min" } }),
      fault("freeze", "primary", 180),
    );
    expect(result.dataLossSeconds).toBeCloseTo(60, 6);
  });

  it.each(["patroni", "cloudnativepg"])("from a freeze leaves the data loss open on %s", (name) => {
    const { thresholds } = drill(cluster(name), fault("freeze", "primary", 120), ["dataLoss < 1s", "ttr < 5min"]);
    expect(thresholds.map(({ verdict }) => verdict)).toEqual(["inconclusive", "met"]);
  });
});

describe("a Redis master with min-replicas-to-write", () => {
  it("is a second writer only until its replicas lag by 10 s", () => {
    const { splitBrainSeconds, dataLossSeconds } = drill(
      sentinel({ minReplicas: 1 }),
      fault("partition", "primary", 30),
    );
    expectBetween(splitBrainSeconds, 1, 4);
    expect(dataLossSeconds).toBeCloseTo(10, 6);
  });

  it.each([
    [6, true],
    [10, false],
  ])("with a downAfter of %d s leaves two writers in the long-run model: %s", (downAfter, leavesTwo) => {
    const rules = getPartitionServingRules("sentinel", { minReplicas: 1, sentinels: 3, downAfter }, 3);
    expect(failoverLeavesTwoWriters(rules, "partition")).toBe(leavesTwo);
  });

  it("keeps writing if a replica is cut off with it", () => {
    const cutOff = (sentinels: number) =>
      drill(sentinel({ minReplicas: 1, sentinels }, { nodes: 5 }), fault("partition", ["node-1", "node-2"], 30));
    expect(cutOff(5).dataLossSeconds).toBeCloseTo(30, 6);
    // Two of three Sentinels are on the master's side, so nothing replaces it.
    expect(cutOff(3).dataLossSeconds).toBe(0);
  });

  describe.each(sampleCases(2, ["sentinel", "redis-cluster"]))("on %s", (name) => {
    const redis = cluster(name, { minReplicas: 1 });

    it.each([
      ["freeze", 5, 0],
      ["freeze", 25, 15],
      ["shutdown", 5, 0],
    ])("is down after a %s of both replicas for %d s for %d s", (kind, seconds, down) => {
      expect(drill(redis, fault(kind, REPLICAS, seconds)).down).toBeCloseTo(down, 6);
    });

    it("misses killed replicas at once", () => {
      expect(drill(redis, fault("kill", REPLICAS, 5)).downAt).toBe(START);
    });

    it("counts each replica's lag from its own fault", () => {
      expect(drill(redis, [fault("freeze", "node-2", 60), fault("kill", "node-3", 60, 15)]).downAt).toBe(START + 10);
    });
  });
});

describe.each(["quorum", "active-passive"])("a primary that loses its majority in %s", (architecture) => {
  it("goes on with w: 1 until it notices", () => {
    const mongodb = cluster("mongodb", { writeConcern: 1 }, { architecture });
    expect(drill(mongodb, fault("freeze", REPLICAS, 4)).down).toBe(0);
    expectBetween(drill(mongodb, fault("freeze", REPLICAS, 60)).downAt - START, 8, 12);
  });

  it("goes on with w: 2 only while it has a secondary", () => {
    const mongodb = cluster("mongodb", { writeConcern: 2 }, { architecture, nodes: 5 });
    expect(drill(mongodb, fault("freeze", [...REPLICAS, "node-4"], 4)).down).toBe(0);
    expect(drill(mongodb, fault("freeze", "spares", 4)).down).toBeCloseTo(4, 6);
  });

  it.each(sampleCases(4, ["mongodb", "etcd", "innodb-cluster", "zookeeper"]))("stops at once on %s", (name) => {
    const pair = cluster(name, {}, { architecture, nodes: 2 });
    expect(drill(pair, fault("shutdown", "node-2", 60)).downAt).toBe(START);
    expect(drill(pair, fault("partition", "node-2", 60)).downAt).toBe(START);
    expect(drill(cluster(name, {}, { architecture }), fault("freeze", REPLICAS, 0.5)).down).toBeCloseTo(0.5, 6);
  });
});

describe("writes that wait for a member", () => {
  const clusters = [
    cluster("galera", {}, { architecture: "active-active" }),
    cluster("kafka", {}, { architecture: "quorum" }),
    cluster("patroni", { synchronousMode: true }),
  ];

  it.each(clusters)("stall until its loss or partition is detected: $platform.name", (document) => {
    for (const kind of ["shutdown", "partition"]) {
      const { down, faults } = drill(document, fault(kind, "node-3", 120));
      expect(down).toBeGreaterThan(4);
      expect(down).toBeCloseTo(faults[0].detectedAfter, 6);
    }
  });

  it.each(clusters)("do not stall if it leaves gracefully: $platform.name", (document) => {
    expect(drill(document, fault("stop", "node-3", 120)).down).toBe(0);
  });
});

it("a partition of the site that holds the witness leaves that site serving", () => {
  const sites = ["a", "b", "c"].map((name, i) => ({ name, nodes: i < 2 ? 1 : 0 }));
  const judge = (place: string) => {
    const quorum = { witness: { kind: "node", in: place } };
    const pair = { architecture: "active-passive", nodes: 2, coverage: "100%", sites, quorum };
    return drill(pair, { ...fault("partition", "zone:a", 280), clients: "majority" }, ["ttr < 1s"]).verdict;
  };
  expect([judge("a"), judge("c")]).toEqual(["met", "missed"]);
});
