// @module-tag deep

import { describe, expect, it } from "vitest";
import { isClusterModel } from "../../../src/cluster/clusterModel.js";
import { describePoolFailures } from "../../../src/cluster/stack/pools/poolFailures.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { sumBy } from "../../../src/kernel/collections.js";
import { getPlatform, PLATFORM_REGISTRY, type PlatformName } from "../../../src/platforms/registry.js";
import type { Scenario } from "../../../src/scenario/resolvedScenarioTypes.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import type { ScenarioWithDesign } from "../../../src/study/design/scenarioWithDesign.js";
import { simulateChaosExperiment } from "../../../src/study/drill/simulateExperiment.js";
import { simulatePlatformDrill } from "../../../src/study/drill/simulatePlatformDrill.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import {
  applyPlatformFailoverTiming,
  applyWorkloadPlatformTiming,
} from "../../../src/study/platform/applyPlatformTiming.js";
import {
  distillFault,
  meanIncidentTime,
  withRoughPlatformTiming,
} from "../../../src/study/platform/platformFaultTiming.js";
import { warnOfFailoverWithoutOutage } from "../../../src/study/warnings/failoverWithoutOutage.js";
import { sampleCases } from "../../sampling.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

const FAILOVER = 1800;
const RESTART = 900;
const START = 600;
const TIMES = `failover: ${FAILOVER}s\nstartTime: ${START}s`;
const STANDBYS = "architecture: active-passive\nnodes: 3";
/** Failures are so rare that they never overlap. */
const MTBF = 1000 * YEAR;
const HOST = "node: {failures: {hardware: {mtbf: 1000y, mttr: {constant: 2h}}}}";
const CRASH = "node: {failures: {application: {mtbf: 1000y, detection: 2s}}}";

function build(...lines: string[]): ScenarioWithDesign {
  const text = ["environment: none", "coverage: 100%", ...lines].join("\n");
  return buildDesignFromScenario(withRoughPlatformTiming(parseValidScenario(text))) as ScenarioWithDesign;
}

/** Returns the mean seconds of downtime for each failure of the serving node. */
function solveOutage({ scenario, design }: ScenarioWithDesign): number {
  const result = evaluateDesign(scenario, design, { ...DEFAULT_RUN_OPTIONS, method: "episodes" });
  // A managed database is in zones by default, and those fail too.
  return (result.unavailability.mean! - (result.downtimeByOrigin.zone?.mean ?? 0) / YEAR) * MTBF;
}

/** Returns the mean time to recover from a fault that is injected into the serving node. */
function injectFault(kind: string, ...lines: string[]): number {
  const { scenario, design } = build(
    ...lines,
    `experiment: {lasts: 2h, trials: 30, faults: [{at: 1s, target: primary, kind: ${kind}}]}`,
  );
  return simulateChaosExperiment(scenario, design, scenario.experiment!).trials.ttr.mean.mean!;
}

function drill(platform: string, fault: string, times = "") {
  const scenario = parseValidScenario(`${times}\ndrill: {platform: ${platform}, fault: ${fault}, trials: 40}`);
  const { ttd, ttrClients } = simulatePlatformDrill(scenario, scenario.drill!).trials;
  return { detection: ttd.mean.mean!, outage: ttrClients.mean.mean! };
}

function getOwnTimes({ platform }: Scenario) {
  const times = distillFault(platform!, "hostLoss", "clients");
  if (typeof times === "string") throw new Error(times);
  return { detection: times.detection.mean, outage: meanIncidentTime(times)! };
}

const expectNear = (actual: number, expected: number): void => expect(actual / expected).toBeCloseTo(1, 2);

describe.each(sampleCases(4, Object.keys(PLATFORM_REGISTRY) as PlatformName[]))("on %s", (name) => {
  const { runs, inPlace = [] } = getPlatform(name);
  const sharesLoad = runs.includes("sharesLoad");
  const design = runs.includes("majorityDecides") ? "architecture: quorum" : STANDBYS;

  if (!sharesLoad)
    it("a lost host costs the detection, the stated failover and the start", () => {
      const stated = build(design, `platform: ${name}`, HOST, TIMES);
      const usual = solveOutage(build(design, `platform: ${name}`, HOST));
      const { detection, outage } = getOwnTimes(stated.scenario);
      // Some platforms also stall their writes when a standby is lost.
      const { evictionStall, replication } = stated.scenario.spec;
      const stalls = (evictionStall ?? replication?.stall) ? usual - outage : 0;
      expectNear(solveOutage(stated), stalls + detection + FAILOVER + START);
      expectNear(
        solveOutage(build(design, `platform: ${name}`, HOST, `startTime: ${START}s`)),
        stalls + outage + START,
      );
    });

  if (sharesLoad)
    it("clients are rerouted after the detection and the stated failover", () => {
      const { scenario } = build(`platform: ${name}`, HOST, TIMES);
      expectNear(scenario.spec.classes[0]!.modes[0]!.detection.mean, getOwnTimes(scenario).detection + FAILOVER);
    });

  it("a drill takes the stated times after detection", () => {
    const { detection, outage } = drill(name, "hostLoss", TIMES);
    expectNear(outage, detection + FAILOVER + (sharesLoad && inPlace.length === 0 ? 0 : START));
  });

  const crash = inPlace.find((fault) => fault === "kill" || fault === "databaseKill");
  if (crash && !sharesLoad)
    it("a stated restart replaces the platform's, and includes the start", () => {
      const cluster = [STANDBYS, `platform: {name: ${name}, faults: {application: ${crash}}}`, CRASH];
      const stated = build(...cluster, TIMES, `restartTime: ${RESTART}s`);
      expectNear(solveOutage(stated), stated.scenario.spec.classes[0]!.modes[0]!.detection.mean + RESTART);
      expectNear(solveOutage(build(...cluster, TIMES)), solveOutage(build(...cluster)) + START);
    });
});

it("a failover of 30 minutes on Pacemaker misses an RTO of 5", () => {
  const text = "platform: pacemaker\nmtbf: 3y\nfailover: 30m\nobjectives: {rto: 5m}";
  expect(evaluateLongRun(text, { method: "episodes" }).rto!.verdict).toBe("missed");
});

it.each([
  [STANDBYS, `${HOST}\ndetection: 10s`, 10 + FAILOVER + START],
  [STANDBYS, CRASH, 2 + 10 + START],
  [STANDBYS, `${CRASH}\nrestartTime: ${RESTART}s`, 2 + RESTART],
  ["architecture: single", "node: {failures: {os: {mtbf: 1000y, recovery: in-place}}}\ndetection: 10s", 310 + START],
  [
    "architecture: single",
    `node: {failures: {application: {mtbf: 1000y, recovery: failover}}}\nrestartTime: ${RESTART}s`,
    1 + RESTART + FAILOVER,
  ],
  [
    "architecture: backup-and-restore",
    `${HOST}\ndetection: 10s\nbackup: {declare: 1m, provision: 1m, restore: 1m}`,
    190 + START,
  ],
])("without a platform, the start counts once: %j, %j", (design, failures, seconds) => {
  expectNear(solveOutage(build(design, failures, TIMES)), seconds);
});

it("a restart time keeps the other failure modes, and is no assumption", () => {
  const { spec, assumptions } = build(STANDBYS, "restartTime: 1m").scenario;
  expect(spec.classes[0]!.modes.map(({ name }) => name)).toEqual(["hardware", "os", "application"]);
  expect(assumptions.map(({ what }) => what)).not.toContain("failures.application.repair");
});

it("a training job restarts in the stated time, or else adds its start to the default", () => {
  const restart = (times: string) => build("architecture: training", times).scenario.spec.checkpoints!.restart.mean;
  expect(restart(`restartTime: ${RESTART}s\nstartTime: ${START}s`)).toBe(RESTART);
  expectNear(restart(`startTime: ${START}s`), restart("") + START);
});

it.each([
  ["shutdown, for: 100min", "pacemaker", 3 + FAILOVER + START],
  ["partition", "patroni", 25 + FAILOVER + START],
  ["partition", "kubernetes", 47.5 + FAILOVER + START],
  ["kill", "kubernetes", 1 + RESTART],
])("an experiment uses the stated times: %s on %s", (kind, platform, seconds) => {
  expectNear(injectFault(kind, STANDBYS, `platform: ${platform}`, TIMES, `restartTime: ${RESTART}s`), seconds);
});

it("the delay of clients that the scenario describes follows a stated failover", () => {
  const platform = "platform: {name: pacemaker, settings: {clients: {ttl: 10min}}}";
  const { scenario } = build(STANDBYS, platform, HOST);
  const { detection, outage } = getOwnTimes(scenario);
  const delay = outage - meanIncidentTime(distillFault(scenario.platform!, "hostLoss", "server"))!;
  expect(delay).toBeGreaterThan(200);
  expectNear(solveOutage(build(STANDBYS, platform, HOST, TIMES)), detection + FAILOVER + START + delay);
});

it.each([
  ["[{name: redirect, takes: 1m}]", 60 + FAILOVER + START],
  // A plan writes such a step when it adds drills.
  ["[{name: failover, success: 99%}]", FAILOVER + START],
  ["[{name: failover, takes: 1m}]", 60 + START],
])("a second site with the steps %s takes over in %d s", (steps, seconds) => {
  const { model } = build("architecture: pilot-light", `recovery: {steps: ${steps}}`, TIMES).design;
  expect(isClusterModel(model) && sumBy(model.cluster.config.recovery!.steps, ({ takes }) => takes.mean)).toBe(seconds);
});

it.each(["kubernetes", "vsphere"])("a workload on a pool of %s has its own times, and inherits the others", (name) => {
  const services = `{a: {pool: p, failover: ${FAILOVER}s, restartTime: ${RESTART}s}}`;
  const text = `startTime: ${START}s\nstack: {pools: {p: {hosts: 3, platform: ${name}}}, services: ${services}}`;
  const { scenario, recoveries } = parseValidScenario(text).stack!.pools![0]!;
  const own = applyWorkloadPlatformTiming(Object.values(recoveries)[0]!, scenario);
  const { hostModes, crashes } = describePoolFailures(applyPlatformFailoverTiming(scenario).spec, own.spec);
  const { held, start } = hostModes[0]!.timings[0]!;
  expect(held!.mean + start.mean).toBe(FAILOVER + START);
  expectNear(crashes!.outage.mean, 1 + RESTART);
});

it.each([
  ["architecture: active-active", 1],
  ["platform: kubernetes", 1],
  ["platform: haproxy", 0],
  [STANDBYS, 0],
])("warns of a failover time over the RTO only if no client waits for it: %j", (cluster, count) => {
  const { scenario, design } = build(cluster, TIMES, "objectives: {rto: 5m}");
  expect(warnOfFailoverWithoutOutage(scenario, design)).toHaveLength(count);
});
