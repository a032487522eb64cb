import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { NodeRole } from "../../../src/cluster/nodeRolesAndEventKinds.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { simulateChaosExperiment } from "../../../src/study/drill/simulateExperiment.js";
import { buildDesign } from "../../platforms/networkCutHelpers.js";
import { sampleCases } from "../../sampling.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";

const NEVER_FAILS = { failures: { hardware: { mtbf: "10000y", mttr: { constant: "8h" } } } };
const cut = (more = {}) => ({ at: "1min", kind: "partition", target: "primary", for: "10min", ...more });

function drill(platform, fault, more = {}) {
  const document = { architecture: "active-passive", nodes: 3, platform, coverage: "100%", ...more };
  const { scenario, design: built } = buildDesign({ ...document, experiment: { faults: [fault].flat(), trials: 50 } });
  return simulateChaosExperiment(scenario, built, scenario.experiment);
}

const run = (document, how = {}) =>
  evaluateLongRun(
    JSON.stringify({ architecture: "active-passive", nodes: 3, node: NEVER_FAILS, coverage: "100%", ...document }),
    {
      method: "crude",
      replications: 200,
      level: 0.999,
      ...how,
    },
  );
/** Every result with a partition also says where the clients are. */
const listWarnings = ({ warnings = [] }) => warnings.filter(({ code }) => code !== "partition-clients");
const codes = (result) => listWarnings(result).map(({ code }) => code);
const promoted = ({ timeline }) => timeline.filter(({ what }) => what === "takeover").map(({ subject }) => subject);

describe("a partition in an experiment on a platform", () => {
  it.each([{ quorum: "majority" }, {}, { nodes: 2 }])(
    "is detected by Patroni when the key expires, with one writer: %j",
    (more) => {
      const result = drill("patroni", cut(), { ...more, replication: { mode: "async", lag: "2s" } });
      // The ttl of 30 s counts from the last renewal, at most `loop_wait` (10 s) earlier; etcd checks for expired
      // leases every 0.5 s.
      expect(result.timeToDetect.p5.mean).toBeGreaterThan(20);
      expect(result.timeToDetect.max).toBeLessThan(31);
      expect(promoted(result)).toEqual(["node-2"]);
      expect(result.splitBrainSeconds).toBe(0);
      // Replication is asynchronous, so what the primary accepted until then is lost, with the lag before the cut.
      expect(result.dataLossSeconds).toBeCloseTo(result.timeToDetect.max + 2, 0);
    },
  );

  it("costs Patroni nothing when only a standby is cut off", () => {
    const result = drill("patroni", cut({ target: "spare" }), { nodes: 2 });
    expect([result.availability.mean, result.splitBrainSeconds, promoted(result)]).toEqual([1, 0, []]);
  });

  it.each(["primary", "spare"])("gives keepalived two masters until it is over, when the %s is cut off", (target) => {
    const result = drill("keepalived", cut({ target }), { nodes: 2, objectives: { rtoAt: "server" } });
    // The backup waits three advertisement intervals plus its skew of 0.61 s after the last advertisement it received.
    expect(result.splitBrainSeconds).toBeGreaterThan(600 - 3.61);
    expect(result.splitBrainSeconds).toBeLessThan(600 - 2.6);
    expect(codes(result)).toEqual(["platform-does-not-fence"]);
  });

  it("leaves one writer where the scenario adds fencing to a platform that has none", { tags: "deep" }, () => {
    const result = drill("repmgr", cut(), { fencing: { success: "100%" } });
    expect([result.splitBrainSeconds, promoted(result), codes(result)]).toEqual([0, ["node-2"], []]);
  });

  it("stops Proxmox altogether when no side has a majority, without a quorum: in the scenario", {
    tags: "deep",
  }, () => {
    const result = drill("proxmox", cut({ target: ["node-3", "node-4"] }), { nodes: 4 });
    expect(result.splitBrainSeconds).toBe(0);
    expect(result.timeline.filter(({ what }) => what === "stopped").map(({ subject }) => subject)).toEqual(["node-1"]);
    expect(result.timeline.filter(({ what }) => what === "restored").every(({ at }) => at > 660)).toBe(true);
  });

  it("fails the requests of one backend until HAProxy has marked it down", () => {
    const result = drill("haproxy", cut({ target: "node-1" }), {
      architecture: "active-active",
      objectives: { rtoAt: "server" },
    });
    const seconds = result.errorRate.mean * result.experiment.lasts;
    expect(seconds).toBeCloseTo(result.timeToDetect.mean.mean / 3, 6);
    expect(result.timeToDetect.mean.mean).toBeCloseTo(11, 0);
    expect(result.splitBrainSeconds).toBe(0);
  });

  it("moves a cut-off node's pods after the Kubernetes toleration, but not after a shorter partition", {
    tags: "deep",
  }, () => {
    const pods = { architecture: "orchestrated", pods: { count: 3, perNode: 2, are: "services" } };
    const long = drill("kubernetes", cut({ target: "node-1" }), pods);
    expect(long.timeToDetect.p5.mean).toBeGreaterThan(40);
    expect(long.timeToRecover.p5.mean).toBeGreaterThan(40 + 300);
    expect(long.timeToRecover.max).toBeLessThan(600);
    expect(codes(long)).toEqual(["not-modeled-for-platform"]);
    expect(drill("kubernetes", cut({ target: "node-1", for: "30s" }), pods).timeToRecover.max).toBeCloseTo(30, 9);
  });
});

describe("a platform whose nodes vote", () => {
  const losses = ["node-2", "node-1"].map((target, i) =>
    cut({ at: `${i + 1}min`, kind: "shutdown", target, for: "1h" }),
  );

  it.each(sampleCases(2, ["proxmox", "pacemaker"], 1))(
    "starts nothing on the last of three nodes, without a quorum: in the scenario: %s",
    (platform) => {
      expect(drill(platform, losses).faults[1].recoveredAfter).toBeGreaterThan(3600 - 60);
    },
  );

  it("differs from one with an arbiter, which does fail over to the last node", () => {
    expect(drill("patroni", losses).faults[1].recoveredAfter).toBeLessThan(60);
  });

  it("is down in the steady state while two of three nodes are down", () => {
    const node = { failures: { hardware: { mtbf: "9000h", mttr: { exponential: "1000h" } } } };
    const { unavailability } = run({ platform: "pacemaker", node, crews: 3 }, { method: "exact" });
    // Each node is down a tenth of the time. Failovers add less than a thousandth of that.
    expect(unavailability.mean / (3 * 0.1 ** 2 * 0.9 + 0.1 ** 3)).toBeCloseTo(1, 2);
  });
});

describe("a fault that the platform never detects", () => {
  it.each([
    ["proxmox", "freeze"],
    ["vsphere", "freeze"],
    ["proxmox", "storageDisconnect"],
    ["vsphere", "partition"],
  ])("causes no failover in an experiment: %s, %s", (platform, kind) => {
    const result = drill(platform, cut({ kind }));
    expect([result.faults[0].detectedAfter, promoted(result)]).toEqual([null, []]);
    expect(result.faults[0].recoveredAfter).toBeGreaterThanOrEqual(600);
  });

  it("waits for an operator in the long run", () => {
    const node = {
      failures: {
        hang: { mtbf: "1y", detection: "1min", mttr: { constant: "10s" }, crew: false, recovery: "in-place" },
      },
    };
    const result = run({ platform: { name: "proxmox", faults: { hang: "freeze" } }, node, manualRecovery: "30min" });
    expect(result.outageDuration.mean.mean).toBeCloseTo(60 + 1800 + 10, 6);
  });
});

describe("network faults on a platform in the long run", () => {
  const switchOutages = (repair) => ({
    platform: "proxmox",
    network: { switch: { mtbf: "1y", mttr: { constant: repair } } },
  });

  it.each([{ quorum: "majority" }, {}])("restart no Proxmox guest after a switch outage of 20 s: %j", (more) => {
    const document = { ...switchOutages("20s"), ...more };
    const { mean } = run(document).outageDuration.mean;
    expect(mean).toBeGreaterThanOrEqual(20);
    expect(mean).toBeLessThanOrEqual(26);
    const solved = run(document, { method: "exact" }).downtimePerYear.mean;
    expect(solved).toBeGreaterThanOrEqual(20);
    expect(solved).toBeLessThanOrEqual(26);
  });

  it("restart the guests after a switch outage that outlasts the watchdog", () => {
    const { low, high } = run({ ...switchOutages("10min"), objectives: { rtoAt: "server" } }).outageDuration.mean;
    // The outage plus a boot of 60 to 300 s.
    expect(low).toBeLessThan(600 + 180);
    expect(high).toBeGreaterThan(600 + 180);
  });

  it.each(sampleCases(3, ["crude", "accelerated", "exact"]))(
    "cost Patroni one failover for each lost port of the primary: %s",
    { tags: "deep" },
    (method) => {
      const document = {
        nodes: 2,
        platform: "patroni",
        objectives: { rtoAt: "server" },
        network: { nic: { mtbf: "1y", mttr: { constant: "10min" } } },
      };
      const { mean, low, high } = run(document, {
        method,
        replications: method === "crude" ? 200 : "auto",
      }).downtimePerYear;
      // 25.25 s until the key expires, 2 s for the health check and 0.2 s to promote. The sampled timing is accurate to
      // 0.3 s.
      expect(Math.abs(mean - 27.45)).toBeLessThan((high - low) / 2 + 0.5);
    },
  );

  it("do not affect a primary that loses only the link to its standby's room", { tags: "deep" }, () => {
    const racks = ["a", "b"].map((name) => ({ name, nodes: 1 }));
    const document = { nodes: 2, network: { racks, link: { mtbf: "1y", mttr: { constant: "1h" } } } };
    // The link fails once a year, and the primary's hardware once in 10,000. An interval from so few outages needs a long run.
    const patroni = run({ ...document, platform: "patroni" }, { replications: 2000 });
    expect(patroni.splitBrain.incidentsPerYear.low).toBe(0);
    expect(patroni.splitBrain.incidentsPerYear.high).toBeLessThan(0.01);
    expect(patroni.outagesPerYear.high).toBeLessThan(0.01);
    expect(run({ ...document, platform: "patroni" }, { method: "exact" }).outagesPerYear.mean).toBeCloseTo(1e-4, 8);
    const keepalived = run({ ...document, platform: "keepalived" });
    expect(keepalived.splitBrain.secondsPerYear.low).toBeLessThan(3600);
    expect(keepalived.splitBrain.secondsPerYear.high).toBeGreaterThan(3590);
  });

  it("keep the cluster consistent under overlapping faults", { tags: "deep" }, () => {
    const wire = fc.record({
      life: fc.constantFrom("20min", "3h"),
      repair: fc.constantFrom("3s", "28s", { exponential: "1min" }, "30min"),
    });
    const cases = fc.record({
      platform: fc.constantFrom(
        "patroni",
        "keepalived",
        "repmgr",
        "pacemaker",
        "rds",
        "vsphere",
        "corosync",
        "zookeeper",
      ),
      architecture: fc.constantFrom("active-passive", "n+1", "active-active", "quorum"),
      nodes: fc.integer({ min: 2, max: 5 }),
      extra: fc.constantFrom(
        {},
        { quorum: "majority" },
        { fencing: {} },
        { quorum: "dynamic" },
        { quorum: { witness: {} } },
      ),
      wires: fc.tuple(wire, wire, wire, wire),
    });
    fc.assert(
      fc.property(cases, ({ platform, architecture, nodes, extra, wires: [link, nic, switches, partition] }) => {
        const racks = [1, nodes - 1].map((count, i) => ({ name: `rack${i}`, nodes: count }));
        const network = { racks, link, nic, switch: switches, partitions: [{ kind: "one", ...partition }] };
        const node = {
          failures: { hardware: { mtbf: "2h", mttr: { constant: "10min" } }, application: { mtbf: "1h" } },
        };
        const more = architecture === "quorum" ? {} : extra;
        const { model } = buildDesign({
          platform,
          architecture,
          nodes,
          network,
          node,
          manualRecovery: "5min",
          ...more,
        }).design;
        const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("overlap"));
        const { nodes: state, work, membership } = simulation.world;
        const fences = model.cluster.config.membership.handling.oldPrimary === "stops" && !more.fencing;
        simulation.reset(0);
        for (let event = 0; event < 1500; event++) {
          simulation.step();
          const serving = [...state.role.keys()].filter((one) => state.role[one] === NodeRole.ACTIVE);
          const broken = [
            work.origin.filter((origin) => origin < 0).length !== serving.length &&
              "the slots served are not those of active nodes",
            serving.some((one) => membership.isolation.reach[one] !== 0) && "a node serves that clients cannot reach",
            fences && membership.split[0] === 1 && "two writers on a platform that fences",
            membership.isolation.interruption.some((is, one) => is > 0 && state.role[one] !== NodeRole.STOPPED) &&
              "a stale interruption",
          ].find(Boolean);
          if (broken) throw new Error(`${broken} at event ${event}`);
        }
      }),
      { numRuns: 2, endOnFailure: true },
    );
  });
});

describe("a fault that the platform's model does not cover", () => {
  it.each(
    sampleCases(2, [
      [
        "etcd",
        cut({ shape: "bridge", target: "node-2" }),
        { architecture: "quorum" },
        /a bridge partition is treated as complete/,
      ],
      ["orchestrator", cut({ kind: "loss", share: "50%" }), {}, /does not cover the "loss" fault/],
      ["vsphere", cut({ kind: "stop" }), {}, /does not cover the "stop" fault/],
      ["cassandra", cut({ target: "node-1" }), { architecture: "active-active" }, /consistency level/],
    ]),
  )("is a warning in an experiment on %s", { tags: "deep" }, (platform, fault, more, text) => {
    expect(listWarnings(drill(platform, fault, more))).toEqual([
      { code: "not-modeled-for-platform", text: expect.stringMatching(text) },
      ...(platform === "cassandra" ? [expect.objectContaining({ code: "can-split" })] : []),
    ]);
  });

  it("is also a warning in a long-run simulation, as are keys that the platform overrides", () => {
    const network = { detection: "1s", partitions: [{ kind: "bridge", nodes: ["node-1"] }] };
    const { warnings } = run({ platform: "patroni", quorum: "none", network }, { replications: 20 });
    expect(warnings.filter(({ code }) => code.endsWith("-platform")).map(({ text }) => text)).toEqual([
      expect.stringMatching(/^network.detection has no effect/),
      "the quorum section has no effect, because Patroni always requires a quorum",
      expect.stringMatching(/a bridge partition is treated as complete/),
    ]);
  });
});
