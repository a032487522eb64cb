import { describe, expect, it } from "vitest";
import { computeRefusedShare } from "../../src/cluster/failover/recoveryLimitSpec.js";
import { describePoolFailures } from "../../src/cluster/stack/pools/poolFailures.js";
import { describeFailoverLimits, getFailoverLimits } from "../../src/platforms/clusterRules/failoverLimits.js";
import { PLATFORM_REGISTRY, type PlatformName } from "../../src/platforms/registry.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import { prepareChaosExperiment, runAndRecordExperimentTrial } from "../../src/study/drill/prepareExperiment.js";
import { applyPlatformFailoverTiming } from "../../src/study/platform/applyPlatformTiming.js";
import { evaluateLongRun } from "../scenario/evaluateScenario.js";
import { parseValidScenario } from "../scenario/fixtures.js";

const HOUR = 3600;
const cluster = (platform: string, settings = "", nodes = 2) =>
  `architecture: active-passive\nnodes: ${nodes}\ncoverage: 100%\nplatform: {name: ${platform}, settings: {${settings}}}\n`;
const resolve = (text: string) => applyPlatformFailoverTiming(parseValidScenario(text));

/**
 * Injects a fault into the primary at each of these minutes: the same one, or one of a list each. Returns the outages in
 * seconds, and the timeline.
 */
function inject(text: string, fault: string | string[], minutes: readonly number[], operator = "100h") {
  const faults = minutes.map(
    (at, i) => `{at: ${at}min, target: primary, ${typeof fault === "string" ? fault : fault[i]}}`,
  );
  const parsed = parseValidScenario(
    `${text}manualRecovery: ${operator}\nexperiment: {faults: [${faults}], lasts: 30h}`,
  );
  const built = buildDesignFromScenario(parsed);
  if (!("design" in built)) throw new Error("no design");
  const prepared = prepareChaosExperiment(built.scenario, built.design, parsed.experiment!);
  const { log } = runAndRecordExperimentTrial(prepared, 0);
  const changes = log.filter(({ event }) => event.what === "service").map(({ at }) => at);
  const outages = changes.flatMap((at, i) => (i % 2 === 1 ? [at - changes[i - 1]!] : []));
  return { outages, timeline: log.map(({ event }) => event.detail).join("\n") };
}

describe("a series of faults", () => {
  const LOST = "kind: shutdown, for: 20h";

  it.each<[PlatformName, settings: string, window: number, setting: string]>([
    ["orchestrator", "", HOUR, "RecoveryPeriodBlockSeconds"],
    ["orchestrator", "recoveryBlock: 30min", HOUR / 2, "RecoveryPeriodBlockSeconds"],
    ["windows", "failoverThreshold: 1", 6 * HOUR, "failoverThreshold"],
    ["sql-server", "failoverThreshold: 1, failoverPeriod: 2h", 2 * HOUR, "failoverThreshold"],
  ])("on %s {%s} fails over again only when the window ends", (platform, settings, window, setting) => {
    const { outages, timeline } = inject(cluster(platform, settings, 5), LOST, [1, 11]);
    expect(outages[0]).toBeLessThan(120);
    // Both outages also include a detection and a failover.
    expect(outages[1]! - (window - 600)).toBeGreaterThan(0);
    expect(outages[1]! - (window - 600)).toBeLessThan(120);
    expect(timeline).toContain(setting);
  });

  it.each<[PlatformName, settings: string]>([
    ["orchestrator", "recoveryBlock: 0s"],
    ["windows", ""],
    ["repmgr", ""],
  ])("on %s {%s} recovers twice", (platform, settings) => {
    const { outages } = inject(cluster(platform, settings, 5), LOST, [1, 4]);
    expect(outages.map((seconds) => seconds < 120)).toEqual([true, true]);
  });

  it("ends a refused failover when an operator acts", () => {
    const { outages } = inject(cluster("orchestrator", "", 3), LOST, [1, 11], "10min");
    expect(Math.abs(outages[1]! - 662)).toBeLessThan(5);
  });

  it.each(["shutdown", "partition"])("ends a refused failover when the primary is back from a %s", (kind) => {
    const faults = ["kind: shutdown, for: 5min", `kind: ${kind}, for: 5min`];
    const { outages, timeline } = inject(cluster("orchestrator"), faults, [1, 11]);
    expect(timeline).toContain("RecoveryPeriodBlockSeconds");
    expect(Math.max(...outages)).toBeGreaterThanOrEqual(300);
    expect(Math.max(...outages)).toBeLessThan(420);
  });

  it("does not count the graceful shutdowns of Windows nodes", () => {
    const { outages } = inject(cluster("windows"), "kind: stop, for: 2min", [1, 11, 21]);
    expect(outages.map((seconds) => seconds < 60)).toEqual([true, true, true]);
  });

  it("makes Kubernetes back off, until the container has run for ten minutes", () => {
    const text = cluster("kubernetes", "startFrom: 1s, startTo: 2s");
    const { outages } = inject(text, "kind: kill", [1, 7, 13, 19, 25, 31, 37, 43, 60]);
    expect(outages.map((seconds) => 10 * Math.floor(seconds / 10))).toEqual([0, 10, 20, 40, 80, 160, 300, 300, 0]);
  });

  it("makes vSphere stop resetting a guest for the rest of the hour", { tags: "deep" }, () => {
    const { outages } = inject(cluster("vsphere", "monitoring: true"), "kind: freeze", [1, 11, 21, 31]);
    expect(outages.map((seconds) => seconds > 30 * 60)).toEqual([false, false, false, true]);
  });

  it("makes Nomad reschedule the third crash", () => {
    const moves = (minutes: number[]) => inject(cluster("nomad"), "kind: kill", minutes).timeline.includes("take over");
    expect([moves([1, 5]), moves([1, 5, 9]), moves([1, 5, 40])]).toEqual([false, true, false]);
  });

  it("leaves Pacemaker without a node once each has reached the migration threshold", () => {
    const text = cluster("pacemaker", "migrationThreshold: 2, failureTimeout: 1h", 3).replace(
      "settings:",
      "faults: {application: databaseKill}, settings:",
    );
    const { outages, timeline } = inject(text, "kind: kill", [1, 6, 11, 16, 21, 26]);
    expect(outages.map((seconds) => seconds > 30 * 60)).toEqual([false, false, false, false, false, true]);
    expect(timeline).toContain("migrationThreshold");
  });
});

describe("a long run", () => {
  // Crashes every 2 h, and a window of 1 h that nothing else ends. From one failover to the next, the service is up for
  // one lifetime, and the cycle lasts that long or as long as the window.
  const crashing = `${cluster("orchestrator")}manualRecovery: 1000y\ntakeoverFailed: waits for a person
node: {failures: {application: {mtbf: 2h, mttr: 1s, crew: false, recovery: failover}}}\nhorizon: 30d`;
  /** The mean seconds to detect a crash and fail over. */
  const FAILOVER = 3 + 1.5 + 3 + 1;

  // The tolerances are the width of the 95% interval, which is four standard errors.
  it("matches the closed form of a renewal process", () => {
    const { mean, low, high } = evaluateLongRun(crashing, { method: "crude", maxEvents: 300_000 }).unavailability;
    const cycle = HOUR + 2 * HOUR * Math.exp(-(HOUR - FAILOVER) / (2 * HOUR));
    expect(Math.abs(mean! - (1 - (2 * HOUR) / cycle))).toBeLessThan(high! - low!);
  });

  it("is solved exactly, with an exponential window", () => {
    const { mean } = evaluateLongRun(crashing, { method: "exact" }).unavailability;
    const cycle = 3 * HOUR - (2 * HOUR) / 3;
    expect(Math.abs(mean! - (1 - (2 * HOUR) / cycle))).toBeLessThan(FAILOVER / cycle);
  });

  it("gives the same downtime by rare-event simulation", { tags: "deep" }, () => {
    const text = crashing.replace("mtbf: 2h", "mtbf: 100h").replace("30d", "1y");
    const { mean, low, high } = evaluateLongRun(text, { method: "accelerated", maxEvents: 300_000 }).unavailability;
    const cycle = HOUR + 100 * HOUR * Math.exp(-(HOUR - FAILOVER) / (100 * HOUR));
    expect(Math.abs(mean! - (1 - (100 * HOUR) / cycle))).toBeLessThan(high! - low!);
  });

  it.each<PlatformName>(["orchestrator", "sql-server", "windows", "kubernetes", "nomad"])(
    "leaves out the limit of %s at typical failure rates, and says so",
    (platform) => {
      const { spec, platform: resolved } = resolve(cluster(platform).replace("coverage: 100%\n", ""));
      expect(Object.values(spec.recoveryLimits!).every((limit) => !limit || limit.isNegligible)).toBe(true);
      expect(resolved!.notes!.at(-1)).toContain("only experiments apply it");
    },
  );

  it("adds the mean back-off to the crashes in a pool", () => {
    const outage = (life: string) => {
      const { spec } = resolve(`${cluster("kubernetes")}node: {failures: {application: {mtbf: ${life}}}}`);
      return describePoolFailures(spec).crashes!.outage.mean;
    };
    // Each step of the back-off is reached by the share of crashes that follow another within ten minutes.
    const again = 1 - Math.exp(-1 / 2);
    const backoff = [10, 10, 20, 40, 80, 140].reduce((sum, step, i) => sum + step * again ** (i + 1), 0);
    expect(outage("20min") - outage("1y")).toBeCloseTo(backoff, 6);
  });
});

it("computes the share of events beyond a limit", () => {
  const limit = (allowed: number) => ({ allowed, window: 1, setting: "" });
  const one = 1 - Math.exp(-2);
  const two = 1 - 3 * Math.exp(-2);
  expect(computeRefusedShare(limit(0), 2)).toBe(1);
  expect(computeRefusedShare(limit(2), 2)).toBeCloseTo(two / (1 + one + two), 12);
});

it.each(Object.keys(PLATFORM_REGISTRY) as PlatformName[])("%s has a source for each of its limits", (name) => {
  const { settings } = parseValidScenario(`drill: {platform: ${name}, fault: kill}`).drill!;
  const limits = getFailoverLimits(name, settings, 3);
  if (limits.failovers ?? limits.restarts) expect(limits.source).toBeDefined();
  expect(describeFailoverLimits(limits)).toMatch(/^(No limit|\d)/);
});

describe("a process in a guest", () => {
  const getCrash = (text: string) => resolve(text).spec.classes[0]!.modes.find(({ name }) => name === "application")!;
  const supervised = getCrash("architecture: active-passive\nnodes: 3");

  it.each([
    ["vsphere", ""],
    ["vsphere", "monitoring: true"],
    ["proxmox", ""],
    ["windows", "role: machine"],
  ])("is restarted by its supervisor on %s {%s}", { tags: "deep" }, (platform, settings) => {
    const text = cluster(platform, settings, 3);
    const { detection, repair, recovery } = getCrash(text);
    expect([detection.mean, repair.mean, recovery]).toEqual([
      supervised.detection.mean,
      supervised.repair.mean,
      "in-place",
    ]);
    expect(inject(text, "kind: kill", [1]).outages[0]).toBeLessThan(60);
  });

  it("is the whole guest if the scenario maps its crash to a fault", () => {
    const text = cluster("proxmox", "", 3).replace("settings:", "faults: {application: kill}, settings:");
    expect(getCrash(text).repair.mean).toBeGreaterThan(170);
  });
});
