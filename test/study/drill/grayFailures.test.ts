// @module-tag deep
import { describe, expect, it } from "vitest";
import { formatJunitXml } from "../../../src/report/drill/auditHistoryAndJunitRecords.js";
import { summarizeThresholds } from "../../../src/report/drill/thresholdsText.js";
import { simulateChaosExperiment } from "../../../src/study/drill/simulateExperiment.js";
import { buildDesign } from "../../platforms/networkCutHelpers.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";

const ETCD = { architecture: "quorum", nodes: 3, platform: "etcd" };
const NO_PRE_VOTE = { ...ETCD, platform: { name: "etcd", settings: { preVote: false } } };
const FOLLOWERS = ["node-2", "node-3"];
const LOAD = { service: { demand: "900/s", capacityPerNode: "1000/s" } };
const pair = (platform) => ({ architecture: "active-passive", nodes: 2, platform, coverage: "100%" });
const oneWay = (target) => ({ kind: "partition", shape: "one-way", target });

function drill(cluster, fault, more = {}) {
  const faults = [fault].flat().map((one) => ({ at: "1min", for: "10min", ...one }));
  const { scenario, design } = buildDesign({ ...cluster, experiment: { faults, ...more } });
  const result = simulateChaosExperiment(scenario, design, scenario.experiment);
  const seconds = result.experiment.lasts;
  return { ...result, down: (1 - result.availability.mean) * seconds, failed: result.errorRate.mean * seconds };
}
const count = ({ timeline }, kind) => timeline.filter(({ what }) => what === kind).length;

describe("a pause", () => {
  it.each([ETCD, { ...ETCD, platform: undefined }])(
    "of the followers costs only its length if undetected: %j",
    (cluster) => {
      const result = drill(cluster, { kind: "freeze", target: FOLLOWERS, for: "200ms" });
      expect(result.down).toBeCloseTo(0.2, 6);
      expect(count(result, "takeover")).toBe(0);
    },
  );

  it("that is detected also costs an election", () => {
    const { down } = drill(ETCD, { kind: "freeze", target: FOLLOWERS, for: "1min" });
    expect(down).toBeGreaterThan(60.9);
    expect(down).toBeLessThan(67);
  });
});

describe("a one-way cut", () => {
  it("splits keepalived only if the master is unheard", () => {
    expect(drill(pair("keepalived"), oneWay("spare")).splitBrainSeconds).toBe(0);
    expect(drill(pair("keepalived"), oneWay("primary")).splitBrainSeconds).toBeGreaterThan(595);
  });

  it("makes a deaf etcd leader step down before anyone campaigns", () => {
    const down = (target) => drill({ ...ETCD, coverage: "100%" }, oneWay(target)).down;
    expect(down(FOLLOWERS) - down("node-1")).toBeCloseTo(1.5, 6);
    expect(down("node-3")).toBe(0);
  });

  it("causes an election when a deaf etcd follower hears again, but only without pre-vote", () => {
    expect(drill(ETCD, oneWay(["node-1", "node-2"])).down).toBe(0);
    expect(drill(NO_PRE_VOTE, oneWay("node-3")).down).toBe(0);
    const { timeline, down } = drill(NO_PRE_VOTE, oneWay(["node-1", "node-2"]));
    expect(timeline.find(({ what }) => what === "service").at).toBe(660);
    expect(down).toBeLessThan(7);
  });
});

describe("latency and loss", () => {
  it("cause a failover only beyond the timeout", () => {
    const failovers = (by) => count(drill(ETCD, { kind: "latency", by, target: "primary" }), "takeover");
    expect([failovers("500ms"), failovers("3s")]).toEqual([0, 1]);
  });

  it("cut a node off as often as three advertisements in a row are lost", () => {
    const expected = 36_000 * (1 - 0.25) * 0.25 ** 3;
    const cuts = count(
      drill(pair("keepalived"), { kind: "loss", share: "25%", target: "spare", for: "10h" }),
      "partition",
    );
    expect(Math.abs(cuts - expected)).toBeLessThan(4 * Math.sqrt(expected));
  });

  it("cause repeated elections on etcd without pre-vote", () => {
    const fault = { kind: "loss", share: "80%", target: "node-3" };
    expect(drill(ETCD, fault).down).toBe(0);
    expect(count(drill(NO_PRE_VOTE, fault), "service")).toBeGreaterThan(20);
  });

  it("that never end let the trial come to rest", () => {
    const result = drill(ETCD, { kind: "loss", share: "80%", target: "all", for: undefined });
    expect(result.timeline.at(-1).at).toBeLessThan(3600);
  });
});

describe("a slow member", () => {
  const backlog = (cluster, target, speed = "5%") =>
    Math.max(
      ...drill({ ...cluster, ...LOAD }, { kind: "slow", speed, target, for: "1min" }).requests.map(
        ({ queued }) => queued,
      ),
    );

  /** Arrivals and answers are Poisson counts, so a backlog's variance is their sum. */
  const expectBacklog = (found, capacity, seconds) =>
    expect(Math.abs(found - (900 - capacity) * seconds)).toBeLessThan(4 * Math.sqrt((900 + capacity) * seconds));

  it("holds all Galera nodes to its pace", () => {
    const galera = { architecture: "active-active", nodes: 3, platform: "galera" };
    expectBacklog(backlog(galera, "node-3"), 3 * 50, 60);
  });

  it("holds back a leader only if the majority needs it", () => {
    // Requests arrive at random, so some wait even if no member is too slow.
    expect(backlog(ETCD, "node-3")).toBe(backlog(ETCD, "node-3", "99%"));
    expectBacklog(backlog(ETCD, FOLLOWERS), 50, 60);
  });

  it("holds back Kafka until it leaves the in-sync replicas", () => {
    expectBacklog(backlog({ ...ETCD, platform: "kafka" }, "node-3"), 50, 30);
  });
});

it("does not fail over if only the clients are cut off", () => {
  const result = drill(pair("patroni"), { kind: "clientCut", target: "primary" });
  expect(result.down).toBeCloseTo(600, 6);
  expect(count(result, "takeover")).toBe(0);
});

describe("a reaction that is not modeled", () => {
  it("makes thresholds inconclusive in every format", () => {
    const result = drill(pair("repmgr"), { kind: "slow", speed: "50%" }, { thresholds: ["ttr < 1h"] });
    expect(result).toMatchObject({ passed: false, verdict: "inconclusive", thresholds: [{ passed: false }] });
    expect(summarizeThresholds(result).text).toBe("INCONCLUSIVE: 1 of 1 threshold");
    expect(formatJunitXml(result)).toContain('type="inconclusive"');
  });

  it("leaves the timing conclusive if only the writers are unknown", () => {
    const { thresholds } = drill(
      pair("serf"),
      { kind: "partition", target: "spare" },
      { thresholds: ["ttd < 1h", "dataLoss < 1h"] },
    );
    expect(thresholds.map(({ verdict }) => verdict)).toEqual(["met", "inconclusive"]);
  });
});

describe("data loss in a partition", () => {
  const cut = (platform, lasts = "2min") =>
    drill({ ...pair(platform), state: "stateful" }, { kind: "partition", target: "primary", for: lasts });

  it("counts from the cut if the primary is replaced", () => {
    expect(cut("keepalived").dataLossSeconds).toBeCloseTo(120, 6);
    expect(cut("keepalived", "1s").dataLossSeconds).toBe(0);
  });

  it("ends when an asynchronous primary is stopped, and is zero for a synchronous one", () => {
    const { dataLossSeconds, down } = cut("patroni");
    expect(dataLossSeconds).toBeGreaterThan(20);
    expect(dataLossSeconds).toBeLessThan(down);
    expect(cut({ name: "patroni", settings: { synchronousMode: true } }).dataLossSeconds).toBe(0);
  });

  it("counts toward the RPO of a long run", () => {
    const network = { partitions: [{ kind: "one", mtbf: "30d", mttr: "1h" }] };
    const document = {
      ...pair("patroni"),
      network,
      replication: { mode: "async", lag: "100ms" },
      objectives: { rpo: "10s" },
    };
    const { rpo } = evaluateLongRun(JSON.stringify(document), { method: "crude", replications: 100, level: 0.999 });
    // Half of the partitions cut off the primary, and nearly all outlast its leader key.
    const expected = 365.25 / 30 / 2;
    expect(rpo.causes.isolation.perYear.low).toBeLessThan(expected);
    expect(rpo.causes.isolation.perYear.high).toBeGreaterThan(expected);
    expect(rpo.violationsPerYear.mean).toBeGreaterThanOrEqual(rpo.causes.isolation.perYear.mean);
  });
});
