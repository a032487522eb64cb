import { describe, expect, test } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { range } from "../../../src/kernel/collections.js";
import { getPlatform, PLATFORM_REGISTRY } from "../../../src/platforms/registry.js";
import { USUAL_DESIGNS } from "../../../src/platforms/usualDesigns.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { simulateChaosExperiment } from "../../../src/study/drill/simulateExperiment.js";
import { simulatePlatformDrill } from "../../../src/study/drill/simulatePlatformDrill.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { withRoughPlatformTiming } from "../../../src/study/platform/platformFaultTiming.js";
import { sampleCases } from "../../sampling.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

const parse = (document) => parseValidScenario(JSON.stringify(document));
const build = (document) => buildDesignFromScenario(withRoughPlatformTiming(parse(document)));

/** Describes a cluster of the platform's usual kind, whose load one node can carry. */
function describeCluster(name, nodes, settings = {}) {
  const { runs } = getPlatform(name);
  const platform = { name, settings };
  if (nodes === 1) return { architecture: "single", nodes, platform };
  if (runs.includes("sharesLoad")) return { architecture: "active-active", nodes, platform, service: { need: 1 } };
  return { architecture: runs.includes("majorityDecides") ? "quorum" : "active-passive", nodes, platform };
}

/** Checks whether the service is back within an hour, in each of six trials, of faults that last a week. */
function survivesExperiment(cluster, faults) {
  const experiment = { lasts: "12h", trials: 6, faults: faults.map((fault) => ({ for: "7d", ...fault })) };
  const { scenario, design } = build({ ...cluster, coverage: "100%", experiment });
  return simulateChaosExperiment(scenario, design, scenario.experiment).availability.mean > 0.9;
}

const listNodes = (count) => range(count, 1).map((node) => `node-${node}`);
/** Puts the first `lost` nodes into a zone that is down a tenth of the time, and the others into one that never is. */
const withZones = (cluster, lost) => ({
  ...cluster,
  // The zone stands for a loss of nodes alone, so it holds no Sentinels.
  ...(cluster.platform.name === "sentinel" && { platform: { ...cluster.platform, coordinatorsIn: "elsewhere" } }),
  sites: [
    { name: "lost", kind: "zone", nodes: lost, mtbf: "90d", mttr: "10d" },
    { name: "kept", kind: "zone", nodes: cluster.nodes - lost, fails: false },
  ],
});
const loseAtOnce = (count) => [{ at: "1min", kind: "shutdown", target: listNodes(count) }];
const loseInTurn = (count, kind) => listNodes(count).map((target, i) => ({ at: `${1 + 10 * i}min`, kind, target }));
const countSurvived = (cluster, listFaults) =>
  range(cluster.nodes, 1).findIndex((count) => !survivesExperiment(cluster, listFaults(count)));

function survivesDrill({ platform, ...cluster }, fault) {
  const scenario = parse({
    ...cluster,
    drill: { platform: platform.name, settings: platform.settings, fault, trials: 3 },
  });
  return simulatePlatformDrill(scenario, scenario.drill).notRecovered === 0;
}

/**
 * Checks whether a long run stays up through the outages of a zone that holds `lost` nodes.
 * Its years are short, because a service that has once moved out of the zone stays out.
 */
function survivesLongRun(cluster, lost) {
  const { scenario, design } = build({
    ...withZones(cluster, lost),
    mtbf: "100000y",
    coverage: "100%",
    horizon: "1y",
    warmup: "0s",
  });
  const options = { ...DEFAULT_RUN_OPTIONS, method: "crude", replications: 8, mttfEvents: 0 };
  return evaluateDesign(scenario, design, options).perService.unavailability.mean < 0.01;
}

const MAJORITY = [0, 0, 1, 1, 2];
const ALL_BUT_ONE = [0, 1, 2, 3, 4];
const THREE_COPIES = [0, 0, 1, 1, 1];
const MAJORITY_WITH_WITNESS = [0, 1, 1, 2, 2];

/** The simultaneous losses that clusters of 1 to 5 nodes survive at the product's defaults, by its documentation. */
const EXPECTED = {
  ...Object.fromEntries(
    ["etcd", "consul", "zookeeper", "mongodb", "vault", "nomad-servers", "elasticsearch", "innodb-cluster"]
      .concat(["galera", "akka", "proxmox", "corosync"])
      .map((name) => [name, MAJORITY]),
  ),
  ...Object.fromEntries(["rabbitmq", "nats", "cockroachdb", "ceph"].map((name) => [name, THREE_COPIES])),
  windows: MAJORITY_WITH_WITNESS,
  "sql-server": MAJORITY_WITH_WITNESS,
  pacemaker: [0, 1, 1, 1, 2],
  patroni: ALL_BUT_ONE,
  sentinel: ALL_BUT_ONE,
  keepalived: ALL_BUT_ONE,
  haproxy: ALL_BUT_ONE,
  vsphere: ALL_BUT_ONE,
};

describe("a drill, an experiment and a long run agree on the losses that a cluster survives", () => {
  test.each(sampleCases(20, Object.keys(PLATFORM_REGISTRY)))("%s", { tags: "deep" }, (name) => {
    const largest = Math.min(5, USUAL_DESIGNS[name].maxMembers?.count ?? 5);
    const survived = range(largest, 1).map((nodes) => {
      const cluster = describeCluster(name, nodes);
      const count = range(nodes, 1).findIndex(
        (lost) => !survivesExperiment(withZones(cluster, lost), loseAtOnce(lost)),
      );
      // A platform that launches a new machine recovers a drill without any other node.
      if (!getPlatform(name).inPlace?.includes("hostLoss"))
        expect(survivesDrill(cluster, "hostLoss"), `drill of ${nodes}`).toBe(count > 0);
      if (count > 0) expect(survivesLongRun(cluster, count), `run of ${nodes}, ${count} lost`).toBe(true);
      if (count + 1 < nodes) expect(survivesLongRun(cluster, count + 1), `run of ${nodes}, one more`).toBe(false);
      return count;
    });
    expect(survived).toEqual(EXPECTED[name] ?? survived.toSorted());
  });
});

describe("a quorum that shrinks", () => {
  test.each(
    sampleCases(7, [
      ["galera", {}, 4, 3],
      ["innodb-cluster", {}, 4, 3],
      ["windows", {}, 4, 4],
      ["elasticsearch", {}, 3, 3],
      ["consul", { leaves: true }, 4, 2],
      ["consul", {}, 2, 2],
      ["etcd", {}, 2, 2],
    ]),
  )(
    "five nodes of %s with %j survive %i stops and %i failures in turn",
    { tags: "deep" },
    (name, settings, stops, failures) => {
      // The limit on failovers is not the subject here, so the primary is the last to go.
      const lastFirst = (faults) => faults.map((fault, i) => ({ ...fault, target: `node-${5 - i}` }));
      const cluster = describeCluster(name, 5, settings);
      expect(countSurvived(cluster, (count) => lastFirst(loseInTurn(count, "stop")))).toBe(stops);
      expect(countSurvived(cluster, (count) => lastFirst(loseInTurn(count, "shutdown")))).toBe(failures);
    },
  );

  test.each([true, false])("three Consul servers survive two stops in turn only if they leave: %s", (leaves) =>
    expect(survivesExperiment(describeCluster("consul", 3, { leaves }), loseInTurn(2, "stop"))).toBe(leaves),
  );

  test.each([
    [600, true],
    [1, false],
  ])("Galera survives three failures of five, %d s apart, only if it detects each first: %s", (gap, survives) => {
    const faults = loseInTurn(3, "shutdown").map((fault, i) => ({ ...fault, at: `${60 + gap * i}s` }));
    expect(survivesExperiment(describeCluster("galera", 5), faults)).toBe(survives);
  });

  test("a drill of a pair survives a graceful stop on Galera, but not on etcd", () => {
    expect(survivesDrill(describeCluster("galera", 2), "stop")).toBe(true);
    expect(survivesDrill(describeCluster("etcd", 2), "stop")).toBe(false);
  });
});

/** The share of time in which either of two nodes is under repair. Detection and restarts add under 2%. */
const EITHER_DOWN = 1 - (YEAR / (YEAR + 10 * 3600)) ** 2;

describe("pairs", () => {
  const FAILURES = { mtbf: "1y", mttr: "10h", crews: 2, coverage: "100%" };
  const run = (document) => evaluateLongRun(JSON.stringify({ ...document, ...FAILURES }), { method: "exact" });
  const codes = ({ warnings }) => warnings.map(({ code }) => code);

  const strict = { synchronousMode: true, synchronousModeStrict: true };

  test.each([
    ["active-passive", "etcd", {}],
    ["active-active", "galera", {}],
    ["orchestrated", "proxmox", {}],
    ["active-passive", "patroni", strict],
  ])("%s on %s with %j is down whenever either node is", { tags: "deep" }, (architecture, name, settings) => {
    const result = run({ architecture, nodes: 2, platform: { name, settings } });
    expect(result.perService.unavailability.mean / EITHER_DOWN).toBeGreaterThan(0.995);
    expect(result.perService.unavailability.mean / EITHER_DOWN).toBeLessThan(1.02);
    expect(codes(result)).toContain("survives-no-loss");
  });

  test("the witness that the warning suggests cures it", { tags: "deep" }, () => {
    const pair = { ...describeCluster("etcd", 2), architecture: "active-passive", quorum: { witness: "node" } };
    expect(codes(run(pair))).not.toContain("survives-no-loss");
    expect(run(pair).perService.unavailability.mean).toBeLessThan(EITHER_DOWN / 100);
    expect(survivesExperiment(pair, loseAtOnce(1))).toBe(true);
    expect(survivesDrill(pair, "hostLoss")).toBe(true);
  });

  test("a vote outside the nodes is named, and a plan pays for it", () => {
    const pair = describeCluster("patroni", 2);
    expect(codes(run(pair))).toContain("assumed-outside-vote");
    const planned = run({ ...pair, needs: { objectives: { rto: "5min" } } });
    expect(planned.cost.lines.map(({ item }) => item)).toContain("witness");
  });

  test("a strict primary without a standby never accepts writes", () => {
    const result = run(describeCluster("patroni", 1, strict));
    expect(result.perService.unavailability.mean).toBeCloseTo(1, 9);
    expect(codes(result)).toContain("never-works");
  });
});

test.each([4, 6, 8])("a ZooKeeper ensemble of %i elects a leader in every trial", (nodes) => {
  const scenario = parse({ nodes, drill: { platform: "zookeeper", fault: "kill", trials: 300 } });
  expect(simulatePlatformDrill(scenario, scenario.drill).timeToRecover.max).toBeLessThan(2);
});

test.each([
  ["etcd", { members: 2 }],
  ["zookeeper", { servers: 2 }],
  ["nats", { replicas: 1 }],
])("a drill of %s with %j stays down", (platform, settings) => {
  const scenario = parse({ drill: { platform, settings, fault: "kill", trials: 3 } });
  expect(simulatePlatformDrill(scenario, scenario.drill).notRecovered).toBe(3);
});
