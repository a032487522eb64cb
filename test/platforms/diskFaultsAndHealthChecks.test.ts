import { describe, expect, it } from "vitest";
import type { FaultKind } from "../../src/platforms/platformFailoverModel.js";
import type { PlatformName } from "../../src/platforms/registry.js";
import { simulatePlatformDrill } from "../../src/study/drill/simulatePlatformDrill.js";
import { evaluateScenarioText } from "../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../scenario/fixtures.js";
import { getProtocol } from "./getProtocol.js";
import { sampleIncidentTimes } from "./goodnessOfFit.js";

const NEVER = Number.POSITIVE_INFINITY;

function times(platform: PlatformName, fault: FaultKind, changes: object, incidents = 300) {
  const { incident, defaults } = getProtocol(platform);
  return sampleIncidentTimes(incident({ ...defaults, ...changes }, fault), incidents);
}

/** Bounds computed by hand from the settings. */
const detections: readonly [PlatformName, FaultKind, settings: object, from: number, to: number][] = [
  ["kubernetes", "freeze", {}, 21, 31],
  ["kubernetes", "freeze", { probeTimeout: 15 }, 45, 55],
  ["pacemaker", "databaseFreeze", { timeout: 60 }, 60, 70],
  ["windows", "databaseFreeze", {}, 300, 305],
  ["keepalived", "databaseKill", { scriptInterval: 2, scriptFall: 3 }, 4.6, 6.61],
  ["keepalived", "databaseFreeze", { scriptInterval: 2, scriptFall: 3 }, 6.6, 8.61],
  ["patroni", "diskLoss", { loopWait: 5 }, 0, 5],
  ["patroni", "hostLoss", { store: "consul", ttl: 120, serfHealth: false }, 110, 120],
  ["innodb-cluster", "diskSlow", {}, 621, 621],
  ["kafka", "diskFull", { version: 3 }, 7, 9],
];

it.each(detections)("%s, %s, %j is detected after %f to %f s", (platform, fault, changes, from, to) => {
  const { ttd } = times(platform, fault, changes);
  for (const gap of [ttd[0]! - from, to - ttd.at(-1)!]) {
    expect(gap).toBeGreaterThanOrEqual(0);
    expect(gap).toBeLessThanOrEqual(0.05 * (to - from));
  }
});

it("a StatefulSet on Longhorn can recover in the observed 6 min 17 s", () => {
  const { ttr } = times("kubernetes", "hostLoss", {
    workload: "statefulset",
    freedBy: "storageDriver",
    gracePeriod: 40,
  });
  expect(ttr[15]).toBeLessThan(377);
  expect(ttr.at(-15)).toBeGreaterThan(377);
});

describe("a disk fault", () => {
  const runDrill = (text: string) => {
    const parsed = parseValidScenario(`drill: {${text}, trials: 10}`);
    return simulatePlatformDrill(parsed, parsed.drill!);
  };

  it("is described with its source, or labeled as assumed", () => {
    expect(runDrill("platform: consul, fault: diskSlow")).toMatchObject({
      failovers: 0,
      notRecovered: 10,
      oldLeader: null,
      reaction: expect.stringContaining("consul issue 22064"),
    });
    expect(runDrill("platform: rds, fault: diskSlow, for: 1min")).toMatchObject({
      failovers: 10,
      riddenOut: 0,
      oldLeader: expect.stringContaining("standby"),
      reaction: expect.stringContaining("(assumed)"),
    });
  });

  it("that the platform never detects lasts until an operator fails over", () => {
    const { outageDuration } = evaluateScenarioText(
      `architecture: active-passive\nmanualRecovery: 20min\nfailover: 30s\ncoverage: 100%
node: {failures: {disk: {mtbf: 100d, mttr: 2h, detection: 1min}}}\nplatform: {name: patroni, faults: {disk: diskFull}}`,
      { method: "crude", replications: 20, mttfEvents: 100 },
    );
    expect(outageDuration!.p50.mean! / 1290).toBeCloseTo(1, 1);
  });
});

describe("health checks as a scenario's detection", () => {
  const pair = (check: string) => `architecture: active-passive\ndetection: {check: {every: 10s, misses: 3, ${check}}}`;

  it.each([
    ["timeout: 5s", 40],
    ["timeout: 0s", 25],
    ["timeout: 5s, fixedRate: true", 30],
    ["timeout: 63s, fixedRate: true", 194],
  ])("with %s take %f s on average", (check, mean) => {
    expect(parseValidScenario(pair(check)).spec.classes[0]!.modes[0]!.detection.mean).toBe(mean);
  });

  it("report a misspelled key at its path", () => {
    expect(listScenarioProblems(pair("timout: 5s")).join()).toMatch(/detection\.check\.timout.*timeout/);
  });
});

describe("several Redis Cluster masters lost at once", () => {
  it("are replaced only while a majority survives (redis issue 1868)", () => {
    expect(times("redis-cluster", "kill", { lost: 2 }).ttd[0]).toBe(NEVER);
    expect(times("redis-cluster", "kill", { lost: 2, masters: 4, nodes: 8 }).ttd[0]).toBe(NEVER);
    expect(times("redis-cluster", "kill", { lost: 2, masters: 5, nodes: 10 }).ttr.at(-1)).toBeLessThan(NEVER);
  });

  it("sometimes leave a replica waiting a minute longer (redis issue 3770)", () => {
    const { ttr } = times("redis-cluster", "hostLoss", { lost: 20, masters: 60, nodes: 120 }, 200);
    const late = ttr.filter((time) => time > 28);
    expect(late[0]).toBeGreaterThan(15 + 60);
    // Observed in 2 of 9 trials. These bounds are the 95% confidence interval.
    expect(late.length / 200).toBeGreaterThan(0.028);
    expect(late.length / 200).toBeLessThan(0.6);
  });
});
