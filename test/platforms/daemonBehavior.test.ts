// @module-tag deep
import { describe, expect, it } from "vitest";
import { getPlatform, type PlatformName } from "../../src/platforms/registry.js";
import { clientSettingsSchema } from "../../src/platforms/shared/clients/clientSettings.js";
import { createFailoverModelWithClients } from "../../src/platforms/shared/clients/failoverWithClients.js";
import { listUnusedClientSettingWarnings } from "../../src/platforms/shared/settings/noEffectAndAssumptionWarnings.js";
import { mergeSettingDefaults } from "../../src/platforms/shared/settings/platformDefaults.js";
import { simulatePlatformDrill } from "../../src/study/drill/simulatePlatformDrill.js";
import { applyPlatformFailoverTiming } from "../../src/study/platform/applyPlatformTiming.js";
import { runHasim } from "../cli/runCli.js";
import { listScenarioProblems, parseValidScenario } from "../scenario/fixtures.js";
import { getProtocol } from "./getProtocol.js";
import { simulateClientIncidents } from "./shared/clients/clientIncidents.js";

const TRIALS = 400;

/** Runs a drill. `faults` are written as on the command line: "hostLoss kill:monitor+60s". */
function drill(platform: PlatformName, faults: string, settings = "") {
  const list = faults.split(" ").map((fault) => {
    const [kind, target, duration] = fault.split(/[:+]/);
    return { kind, target, for: duration };
  });
  const parsed = parseValidScenario(
    `drill: {platform: ${platform}, faults: ${JSON.stringify(list)}, settings: {${settings}}, trials: ${TRIALS}}`,
  );
  return simulatePlatformDrill(parsed, parsed.drill!);
}

type Case = [platform: PlatformName, faults: string, settings: string, min: number, max: number];

/**
 * Checks a recovery time that is a sum of uniform times between these bounds: its mean is the midpoint, and its
 * standard deviation at most (max − min)/√12.
 */
function expectRecovery(...[platform, faults, settings, min, max]: Case): void {
  const { histogram, timeToRecover } = drill(platform, faults, settings);
  expect(histogram[0]?.to ?? min).toBeGreaterThanOrEqual(min - 1e-6);
  expect(timeToRecover.max).toBeLessThanOrEqual(max + 1e-6);
  const tolerance = (4 * (max - min)) / Math.sqrt(12 * TRIALS) + 1e-6;
  expect(Math.abs(timeToRecover.mean.mean! - (min + max) / 2)).toBeLessThan(tolerance);
}

describe("a requested failover", () => {
  it("matches five published trials on Aurora", () => {
    // zatoima.github.io/en/aws-aurora-failover-time-test: 13, 11, 16, 10 and 12 s at a client; standard error 1.03 s.
    expect(Math.abs(drill("aurora", "stop").timeToClients.mean.mean! - 12.4)).toBeLessThan(1.03);
  });

  it.each<Case>([
    ["aurora", "stop", "", 7, 13],
    ["rds", "stop", "", 30, 90],
    ["cloudnativepg", "stop", "switchover: true", 3, 11],
    ["repmgr", "stop", "switchover: true", 2, 8],
    ["orchestrator", "stop", "switchover: true", 1, 5],
    ["pg-auto-failover", "stop", "switchover: true", 2, 3.5],
    ["sentinel", "stop", "switchover: true", 1.05, 1.25],
  ])("needs no detection: %s %s %s", (...testCase) => {
    expect(drill(testCase[0], testCase[1], testCase[2]).timeToDetect.max).toBe(0);
    expectRecovery(...testCase);
  });

  it.each([
    ["cloudnativepg", 7],
    ["repmgr", 5],
  ])("is used for planned work on %s", (platform, seconds) => {
    const text = `architecture: active-passive\nplatform: ${platform}\nobjectives: {rtoAt: server}`;
    const [{ recovery }] = applyPlatformFailoverTiming(parseValidScenario(text)).spec.byPlatform!.stop.incidents!;
    expect(recovery.mean).toBeCloseTo(seconds, 0);
  });
});

it.each<Case>([
  // The smart shutdown, a fast shutdown of 1 to 3 s and a promotion of 2 to 8 s.
  ["cloudnativepg", "stop", "", 183, 191],
  ["cloudnativepg", "stop", "smartShutdownTimeout: 20s", 23, 31],
  ["cloudnativepg", "stop", "connectionsClose: 10s", 13, 21],
  // The old pod exits by the end of its grace period, and the new one starts in 5 to 30 s.
  ["kubernetes", "stop", "workload: statefulset, shutdown: 10min", 35, 60],
  ["kubernetes", "stop", "workload: volume, shutdown: 20s", 25, 50],
  ["kubernetes", "stop", "shutdown: 20s", 5, 30],
])("a shutdown waits for clients: %s %s %s", expectRecovery);

describe("a failover waits for its coordinator", () => {
  it.each<Case>([
    // Not ready in 40 to 55 s, evicted after 300 s, started in 5 to 30 s, leader in 15 to 17 s; 2 s for the status, 16 s of lease, promotion.
    ["cloudnativepg", "hostLoss hostLoss:operator", "", 380, 428],
    // A standby operator becomes leader long before the primary's node is NotReady.
    ["cloudnativepg", "hostLoss hostLoss:operator", "operators: 2", 60, 81],
    ["cloudnativepg", "hostLoss kill:operator+200s", "", 220, 226],
    // The monitor's startup grace of 10 s, the standby's report, 30 s for the demotion, and the promotion.
    ["pg-auto-failover", "kill kill:monitor+100s", "", 140.85, 143.05],
    ["orchestrator", "kill kill:orchestrator+100s", "", 102, 107],
    // An election, and then the full timeout again.
    ["kubernetes", "hostLoss hostLoss:controller-manager", "", 368, 402],
    ["nomad", "hostLoss hostLoss:leader", "", 307.5, 334],
    ["kafka", "kill kill:controller", "", 11, 13.125],
    ["patroni", "hostLoss hostLoss:etcd-leader", "", 34.1, 35.8],
  ])("%s %s %s", expectRecovery);

  it("Ceph marks a killed OSD down only after the monitors' election", () => {
    // A lease of 7 to 10 s, an election of 5 s (twice in one of ten cases), a commit and peering.
    const { mean } = drill("ceph", "kill kill:monitor").timeToRecover.mean;
    expect(Math.abs(mean! - (8.5 + 5.5 + 0.35 + 1.5))).toBeLessThan((4 * 1.8) / Math.sqrt(TRIALS));
  });

  // node bench/daemons/measure.mjs ceph --case "withMonitor=true,kill" --trials 4, and the same with freeze; Ceph 16.2.15.
  it.each([
    ["kill", [16.2, 14.02, 16.31, 13.75]],
    ["freeze", [28.69, 27.08, 26.32, 30.84]],
  ])("Ceph matches the measured time when %s hits an OSD and the lead monitor", (fault, measured) => {
    const { mean } = drill("ceph", `${fault} ${fault}:monitor`, "osds: 1").timeToRecover.mean;
    // Three standard errors of four trials with a standard deviation of about 2 s.
    expect(Math.abs(mean! - measured.reduce((sum, time) => sum + time) / 4)).toBeLessThan(3);
  });

  it.each<[PlatformName, string]>([
    ["pg-auto-failover", "hostLoss hostLoss:monitor"],
    ["vault", "kill hostLoss:server-2"],
    ["etcd", "hostLoss hostLoss:member-2"],
  ])("%s %s never recovers", (platform, faults) => expect(drill(platform, faults).notRecovered).toBe(TRIALS));

  it("rejects a member target for a fault whose model has no members", () => {
    const faults = "[{kind: dcsCut, for: 1min}, {kind: kill, target: etcd-leader}]";
    expect(listScenarioProblems(`drill: {platform: patroni, faults: ${faults}}`)[0]).toContain("is not modeled");
  });
});

describe("an epoch lease of CockroachDB", () => {
  it("is not acquired before an election has ended", () => {
    // The first of two election timeouts of 2 to 4 s fires after 2⅔ s on average, with a standard deviation of 0.47 s.
    const { mean } = drill("cockroachdb", "kill", "leases: epoch, quiesced: false, leaseDuration: 1s").timeToRecover
      .mean;
    expect(Math.abs(mean! - (2 + 2 / 3 + 0.006))).toBeLessThan((4 * 0.47) / Math.sqrt(TRIALS));
  });

  it("ends before a quiesced range starts its election, so that the worst case is the 7 to 10.2 s measured by its makers", () => {
    const { max } = drill("cockroachdb", "kill", "leases: epoch").timeToRecover;
    expect(max).toBeGreaterThan(7);
    expect(max).toBeLessThan(10.2);
  });
});

describe("a requested failover", () => {
  const clientsWait = (platform: PlatformName) => drill(platform, "stop", "clients: {silenceTo: 15min}").timeToClients;

  it("leaves the clients of RDS waiting for their timeout", () => expect(clientsWait("rds").mean.mean).toBe(900));

  it("resets the connections to Aurora", () => expect(clientsWait("aurora").max).toBeLessThan(20));
});

describe("a value that the daemon accepts", () => {
  it.each<Case>([
    ["repmgr", "kill", "attempts: 0", 0.2, 2.6],
    // TCP's 127 s, six attempts of 2 s with 10 s between them, and a final check.
    ["repmgr", "hostLoss", "connectTimeout: 0s", 191.2, 193.6],
  ])("%s %s %s", expectRecovery);

  it("Vault has no upper limit on performance_multiplier", () => {
    const { timeToDetect } = drill("vault", "kill", "performanceMultiplier: 20");
    expect(timeToDetect.p5.mean).toBeGreaterThan(18);
    expect(timeToDetect.max).toBeLessThan(120);
  });

  it.each<[PlatformName, string]>([
    ["redis-cluster", "masters: 2"],
    ["redis-cluster", "masters: 1"],
    ["nginx", "failTimeout: 0s"],
  ])("%s %s is accepted, and never fails over", (platform, settings) =>
    expect(drill(platform, "kill", settings).failovers).toBe(0),
  );
});

it.each<[PlatformName, string, string]>([
  ["repmgr", "kill", "failover: manual"],
  ["orchestrator", "kill", "recovers: false"],
  ["akka", "kill", "splitBrainResolver: false"],
  ["aws-alb", "kill", "healthCheckType: EC2"],
  ["haproxy", "kill", "check: false"],
  ["kafka", "kill", "replicationFactor: 1"],
  ["keepalived", "databaseKill", "trackScript: false"],
  ["kubernetes", "freeze", "livenessProbe: false"],
])(
  "%s warns that it assumes a non-default setting, and does not recover from %s with %s",
  (platform, fault, setting) => {
    const assumed = drill(platform, fault);
    expect(assumed.notRecovered).toBe(0);
    expect(assumed.assumptions.map(({ what }) => what)).toContain(setting.split(":")[0]);
    expect(assumed.warnings.map(({ text }) => text).join()).toContain(setting.replace(": ", "="));
    expect(drill(platform, fault, setting)).toMatchObject({ notRecovered: TRIALS, warnings: [] });
  },
);

describe("a client setting that the user specified", () => {
  const CHANGED = {
    attached: 0.01,
    silenceFrom: 0.001,
    silenceTo: 7000,
    resend: 0.0137,
    ttl: 77,
    refresh: 77,
    checkEvery: 77,
    checksPassed: 9,
    connect: 77,
    retry: 0.09,
    retryMost: 777,
    jitter: 0.5,
  };

  it("has a test value here", () => expect(Object.keys(CHANGED)).toEqual(Object.keys(clientSettingsSchema.shape)));

  it.each<[PlatformName, object]>([
    ["kubernetes", {}],
    ["haproxy", {}],
    ["keepalived", {}],
    ["keepalived", { clients: { silenceTo: 0 } }],
    ["patroni", {}],
    ["mongodb", {}],
    ["kafka", { struck: "controller" }],
  ])(
    "has no effect if it is reported as unused, and otherwise changes the outcome of a kill: %s %j",
    (name, changes) => {
      const base = mergeSettingDefaults(getProtocol(name).defaults, changes);
      for (const fault of ["kill", "hostLoss"] as const) {
        const simulate = (settings: object) =>
          simulateClientIncidents(createFailoverModelWithClients(getPlatform(name), settings, fault), 12).map(
            ({ reached }) => reached,
          );
        const before = simulate(base);
        for (const [setting, value] of Object.entries(CHANGED)) {
          // silenceFrom needs a silenceTo.
          if (setting === "silenceFrom" && !base.clients?.silenceTo) continue;
          const settings = mergeSettingDefaults(base, { clients: { [setting]: value } });
          const warnings = listUnusedClientSettingWarnings({ name, settings, given: [`clients.${setting}`] }, [fault]);
          const isUnchanged = simulate(settings).every((time, i) => time === before[i]);
          if (warnings.length > 0) expect(isUnchanged, `${fault} ${setting}`).toBe(true);
          else if (fault === "kill") expect(isUnchanged, `${fault} ${setting}`).toBe(false);
        }
      }
    },
  );

  it.each<[PlatformName, string, string, string | undefined]>([
    ["cassandra", "stop", "ttl: 60s", "the service was never down"],
    ["keepalived", "hostLoss", "retry: 20s", "another delay determined"],
    ["keepalived", "kill", "retry: 20s", undefined],
    ["keepalived", "hostLoss", "retry: 1s", undefined],
  ])("is reported if it applies and still makes no difference: %s %s %s", (platform, fault, setting, reason) => {
    const { warnings } = drill(platform, fault, `clients: {${setting}}`);
    expect(warnings.map(({ text }) => text)).toEqual(reason ? [expect.stringContaining(reason)] : []);
  });

  it("is reported with the reason, in a drill and in a long run", async () => {
    const brief = await runHasim(["drill", "--platform", "rds", "--fault", "kill", "--set", "clients.silenceTo=5min"]);
    expect(brief.stdout).toContain("clients.silenceTo has no effect on kill: requests fail at once");
    const text = "architecture: active-passive\nplatform: {name: kubernetes, settings: {clients: {connect: 1min}}}";
    expect(parseValidScenario(text).platform?.warnings?.[0]?.text).toContain("Set clients.silenceTo");
  });
});

it.each(["corosync", "pacemaker", "proxmox"])("%s accepts 384 nodes and rejects 385", (name) => {
  const text = (nodes: number) => `architecture: n+1\nnodes: ${nodes}\nplatform: ${name}`;
  expect(parseValidScenario(text(384)).spec.nodes).toBe(384);
  expect(listScenarioProblems(text(385))[0]).toContain("at most 384 nodes, not 385");
});

it("rejects a list that is too long, and states its length", () => {
  const faults = JSON.stringify(new Array(201).fill({ kind: "kill" }));
  expect(listScenarioProblems(`drill: {platform: etcd, faults: ${faults}}`)[0]).toContain(
    "may have at most 200 entries, not 201",
  );
});
