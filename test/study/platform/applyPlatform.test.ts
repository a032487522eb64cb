import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import type { FaultKind } from "../../../src/platforms/platformFailoverModel.js";
import type { PlatformName } from "../../../src/platforms/registry.js";
import type { RunResult } from "../../../src/results/runResult.js";
import { parseScenario } from "../../../src/scenario/parseScenario.js";
import type { Scenario } from "../../../src/scenario/resolvedScenarioTypes.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { withoutHostingEnvironment } from "../../../src/study/environment/removeEnvironmentOutages.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { simulatePlatformClients } from "../../platforms/shared/clients/clientIncidents.js";
import { sampleCases } from "../../sampling.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";

const ONE_MODE = "node: {failures: {application: {mtbf: 30d, mttr: 1h, crew: false, recovery: failover}}}";

function toQuery(text: string) {
  const read = parseScenario(text, "x.yaml", loadPresetCatalog());
  if ("problems" in read) throw new Error(JSON.stringify(read.problems));
  const found = buildDesignFromScenario(read.scenario);
  if ("validationErrors" in found) throw new Error(JSON.stringify(found.validationErrors));
  return found;
}

function simulated(text: string): RunResult {
  const { scenario: read, design } = toQuery(text);
  return evaluateDesign(read, design, {
    ...DEFAULT_RUN_OPTIONS,
    method: "crude",
    replications: 60,
    level: 0.999,
    mttfEvents: 1000,
  });
}

const findMode = ({ spec }: Scenario, name: string) => spec.classes[0]!.modes.find((mode) => mode.name === name)!;

it.each([
  ["", "failover"],
  ["node: {failures: {application: {recovery: in-place}}}", "in-place"],
])("the scope does not change how a platform recovers a crash, with %j", (failures, recovery) => {
  const text = `architecture: active-passive\nplatform: patroni\nenvironment: datacenter\n${failures}\nscope:`;
  const [cluster, wider] = ["cluster", "production"].map((scope) => toQuery(`${text} ${scope}`).scenario);
  expect(wider.environment.otherSpec).toBeDefined();
  expect(findMode(cluster, "application").recovery).toBe(recovery);
  expect(findMode(withoutHostingEnvironment(wider), "application").recovery).toBe(recovery);
});

describe("long-run simulation on a platform", () => {
  const faults: [PlatformName, FaultKind][] = [
    ["etcd", "kill"],
    ["sentinel", "hostLoss"],
    ["patroni", "hostLoss"],
    ["keepalived", "kill"],
    ["pacemaker", "hostLoss"],
  ];
  const ends = faults.flatMap((one) => [[...one, "clients"] as const, [...one, "server"] as const]);
  it.each(sampleCases(10, ends))(
    "%s: detection and outage times match its protocol after %s until the %s are back",
    { tags: "deep" },
    (platform, fault, end) => {
      // The protocol is played with the three voters of its defaults.
      const text = `architecture: active-passive\nnodes: 3\ncoverage: 100%\nhorizon: 10y\n${ONE_MODE}
platform: {name: ${platform}, faults: {application: ${fault}}}\nobjectives: {rtoAt: ${end}}`;
      const { timeToDetect, outageDuration } = simulated(text);
      const played = simulatePlatformClients(platform, fault, {}, 20_000);
      const times = (of: "detected" | "restored" | "reached") =>
        played.map((incident) => incident[of]).sort((a, b) => a - b);
      const ttd = times("detected");
      const ttr = times(end === "clients" ? "reached" : "restored");
      // A client that retries on its own schedule offsets an earlier detection. Within a class of incidents the two are
      // treated as independent, so their sum is blurred by the width of a class.
      const edges = Array.from({ length: 17 }, (_, i) => ttd[Math.min(ttd.length - 1, (i * ttd.length) / 16)]!);
      const width = Math.max(...edges.slice(1).map((edge, i) => edge - edges[i]!));
      for (const [q, name] of [
        [0.05, "p5"],
        [0.5, "p50"],
        [0.95, "p95"],
      ] as const) {
        // Three standard errors of a rank among the 4096 distilled incidents and the 20,000 simulated ones.
        const slack = 3 * Math.sqrt(q * (1 - q) * (1 / 4096 + 1 / 20_000));
        const at = (times: readonly number[], share: number) =>
          times[Math.floor(Math.min(0.9999, Math.max(0, share)) * times.length)]!;
        for (const [seen, played, blur] of [
          [timeToDetect, ttd, 0],
          [outageDuration, ttr, end === "clients" ? width : 0],
        ] as const) {
          expect(seen![name].low, name).toBeLessThanOrEqual(at(played, q + slack) + blur + 1e-6);
          expect(seen![name].high, name).toBeGreaterThanOrEqual(at(played, q - slack) - blur - 1e-6);
        }
      }
    },
  );

  it("the exact solver and the simulation agree, including incident classes", { tags: "deep" }, () => {
    const { scenario: read, design } = toQuery(`architecture: active-passive\ncoverage: 100%\nhorizon: 10y\n${ONE_MODE}
platform: {name: sentinel, faults: {application: hostLoss}}`);
    const { unavailability, notes } = evaluateDesign(read, design, { ...DEFAULT_RUN_OPTIONS, method: "exact" });
    const crude = evaluateDesign(read, design, {
      ...DEFAULT_RUN_OPTIONS,
      method: "crude",
      replications: 200,
      level: 0.999,
      mttfEvents: 1000,
    });
    expect(crude.unavailability.low).toBeLessThanOrEqual(unavailability.mean!);
    expect(crude.unavailability.high).toBeGreaterThanOrEqual(unavailability.mean!);
    expect(notes).toContain(
      "Approximation: the empirical distribution of the detection time was replaced by exponential with the same mean.",
    );
  });
});

describe("applying a platform", () => {
  it("replaces detection and failover according to each mode's fault: a lost host or a killed process", () => {
    const { scenario: read } = toQuery("architecture: active-passive\nplatform: {name: haproxy}");
    // A refused connection takes U(0, 2 s) + 2 × 2 s. A silent host adds three times 2 s.
    expect(findMode(read, "application").detection.mean).toBeCloseTo(5, 12);
    expect(findMode(read, "hardware").detection.mean).toBeCloseTo(11, 12);
    expect(findMode(read, "application").recovery).toBe("failover");
    expect(read.assumptions.map(({ what }) => what)).toContain("platform.settings.inter");
    expect(read.assumptions.map(({ what }) => what)).not.toContain("detection");
    expect(read.assumptions.map(({ what }) => what)).not.toContain("failures.application.recovery");
  });

  it("keeps a mode that it does not model, and notes that", () => {
    const modes = "node: {failures: {hardware: {}, nic: {mtbf: 20y}}}";
    const { scenario: read } = toQuery(`architecture: active-passive\nplatform: {name: keepalived}\n${modes}`);
    expect(findMode(read, "nic").incidents).toBeUndefined();
    expect(read.platform?.notes?.join("\n")).toContain(
      "nic failures: the scenario's detection and failover times apply, because this failure mode is not mapped to a platform fault. Map it with platform.faults: {nic: kill}.",
    );
    expect(read.assumptions.map(({ what }) => what)).toContain("detection");
  });

  it("adds the wait for an operator to a failure that it never detects", () => {
    const { scenario: read } = toQuery(
      `architecture: active-active\nplatform: {name: haproxy, faults: {application: freeze}}`,
    );
    expect(findMode(read, "application").detection.mean).toBe(1 + read.spec.takeover.manual.mean);
    expect(read.platform?.notes?.join("\n")).toContain("haproxy never detects a freeze fault");
  });

  it("replaces the repair if the service restarts in place", () => {
    const { scenario: read } = toQuery(
      "architecture: active-passive\nplatform: {name: patroni, faults: {application: databaseKill}}",
    );
    const { recovery, repair, incidents } = findMode(read, "application");
    expect(recovery).toBe("in-place");
    // The restart takes 2 to 2.7 s, the proxy's checks U(0, 3 s) + 3 s, and a connection attempt U(0, 1 s).
    expect(repair.mean).toBeCloseTo(2.35 + 4.5 + 0.5, 1);
    expect(incidents).toBeUndefined();
  });

  it("excludes client recovery if an outage ends when the server is back", () => {
    const { scenario: read } = toQuery(
      "architecture: active-passive\nplatform: {name: patroni, faults: {application: databaseKill}}\nobjectives: {rtoAt: server}",
    );
    expect(findMode(read, "application").repair.mean).toBeCloseTo(2.35, 1);
    expect(read.platform?.notes?.join("\n")).toMatch(
      /service is restored after 7\.\d+s and clients recover after 12\.\d+s\. Downtime counts until service is restored, as set by rtoAt/,
    );
  });

  it("judges the RTO at the clients, and says so", { tags: "deep" }, () => {
    const text = (rest: string) =>
      `architecture: active-passive\ncoverage: 100%\nhorizon: 10y\n${ONE_MODE}\nobjectives: {rto: 1h${rest}}`;
    const onIt = "\nplatform: {name: keepalived}";
    const byClients = simulated(text("") + onIt);
    expect(byClients.rto).toMatchObject({ at: "clients" });
    expect(byClients.objectives[0]!.asked).toContain("1h (until clients recover) in 90%");
    expect(simulated(text(", rtoAt: server") + onIt).rto).toMatchObject({ at: "server" });
    expect(simulated(text("")).rto).toMatchObject({ at: null });
  });

  it("keeps a mode's recovery if the scenario specifies it", () => {
    const modes = "node: {failures: {application: {recovery: in-place}}}";
    const { scenario: read } = toQuery(`architecture: active-passive\nplatform: {name: etcd}\n${modes}`);
    expect(findMode(read, "application").recovery).toBe("in-place");
    expect(findMode(read, "application").detection.mean).toBeCloseTo(1.29, 1);
  });

  it("uses manual recovery if the platform never recovers by itself", () => {
    const { scenario: read } = toQuery(
      "architecture: active-passive\nplatform: {name: kubernetes, settings: {workload: statefulset}}",
    );
    const { detection, incidents } = findMode(read, "hardware");
    expect(detection.mean).toBeCloseTo(47.5, 0);
    expect(incidents?.[0]?.recovery).toBe(read.spec.takeover.manual);
    expect(read.platform?.notes?.join("\n")).toContain(
      "kubernetes does not recover from a hostLoss fault automatically",
    );
  });

  it("changes nothing on a single node", () => {
    const { scenario: read } = toQuery("architecture: single\nplatform: {name: etcd}");
    expect(findMode(read, "os").detection.mean).toBe(2.5);
    expect(read.platform?.notes).toEqual([
      "Platform etcd: a single node cannot fail over, so the platform has no effect.",
    ]);
  });
});

it.each([
  ["{name: etdc}", 'platform.name: unknown platform "etdc"'],
  ["{name: etcd, settings: {hartbeat: 1s}}", 'platform.settings.hartbeat: unknown key; try "heartbeat"'],
  [
    "{name: pacemaker, settings: {ring: {nodes: 3}, quorum: two_node}}",
    "platform.settings: two_node requires exactly 2 nodes, not 3",
  ],
  ["{name: etcd, faults: {os: databaseKill}}", 'platform.faults.os: "databaseKill" is not one of kill, stop, hostLoss'],
  ["{name: etcd, faults: {hardwear: kill}}", 'platform.faults.hardwear: unknown failure mode "hardwear"'],
])("rejects an invalid platform: %s", (platform, message) => {
  const found = listScenarioProblems(`architecture: active-passive\nplatform: ${platform}`);
  expect(found).toHaveLength(1);
  expect(found[0]).toContain(message);
});

it("rejects rtoAt without a platform, where clients and server are not distinguished", () => {
  expect(listScenarioProblems("architecture: active-passive\nobjectives: {rto: 1min, rtoAt: server}")).toEqual([
    expect.stringContaining("objectives.rtoAt: requires a platform; without one, client recovery is not modeled"),
  ]);
  expect(
    listScenarioProblems(
      "architecture: active-passive\nobjectives: {rto: 1min, rtoAt: server}\nplatform: {name: etcd}",
    ),
  ).toEqual([]);
});
