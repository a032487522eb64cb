import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";

const MAX = { maxEvents: 60_000, level: 0.999 };

function evaluate(text: string, how: Partial<SolverRunOptions>): RunResult {
  return evaluateLongRun(text, how);
}

const pair = (more: string) => `architecture: active-passive
node: {failures: {hardware: {mtbf: {exponential: 1000000h}, mttr: {exponential: 1h}}}}
detection: immediate
failover: 30s
coverage: 100%
${more}
`;
const SAN = "volume: {kind: san, detach: 5s, attach: 15s, log: 9GB, replay: 100MB/s}";

describe("the volume delay of a stateful service", () => {
  it("adds storage and log time: 95 s is 30 s to start, 20 s to move the disk and a mean of 45 s to replay", {
    tags: "deep",
  }, () => {
    const seconds = (more: string) => {
      const { downtimeByPhase, outagesPerYear } = evaluate(pair(more), { method: "exact" });
      return downtimeByPhase.failover!.mean! / outagesPerYear.mean!;
    };
    expect(seconds(SAN)).toBeCloseTo(95, 2);
    expect(seconds("")).toBeCloseTo(30, 2);
    const { notes } = evaluate(pair(SAN), { method: "exact" });
    expect(notes.join("\n")).toContain("1m 35s on average (30s start, 5s detach, 15s attach, 45s replay)");
  });

  it("is longest for a crash just before a checkpoint: outages are uniform from 50 s to 140 s", () => {
    const { outageDuration } = evaluate(pair(SAN).replace("1000000h", "10000h"), { method: "crude", ...MAX });
    const { p5, p50 } = outageDuration!;
    for (const [quantile, known] of [
      [p5, 54.5],
      [p50, 95],
    ] as const) {
      expect(quantile.low).toBeLessThan(known * 1.01);
      expect(quantile.high).toBeGreaterThan(known * 0.99);
    }
  });

  it("is only the log replay for a restart in place, and nothing without data", () => {
    const text = (more: string) => `architecture: single
node: {failures: {os: {mtbf: {exponential: 1000h}, mttr: {exponential: 100s}, recovery: in-place, crew: false}}}
detection: immediate
${more}`;
    const down = (more: string) => {
      const { unavailability: u } = evaluate(text(more), { method: "exact" });
      return (u.mean! / (1 - u.mean!)) * 3_600_000;
    };
    expect(down("volume: {kind: local, log: 4GB, replay: 100MB/s}")).toBeCloseTo(120, 4);
    expect(down("volume: {kind: local, log: 0GB}")).toBeCloseTo(100, 4);
    expect(down("")).toBeCloseTo(100, 4);
  });

  it("rejects impossible volume settings", () => {
    const of = (more: string) => listScenarioProblems(pair(more)).join("\n");
    expect(of("volume: local")).toContain("a local disk is lost with its node");
    expect(of("volume: drbd")).toContain("replication: {mode: drbd-c}");
    expect(of("volume: drbd\nreplication: {mode: drbd-c}")).toBe("");
    expect(of("volume: san\nreplication: {mode: drbd-c}")).toContain("gives the standby its own copy");
    expect(of("volume: san\nstate: stateless")).toContain("has no effect with state: stateless");
    expect(of("volume: {kind: san, replay: 0MB/s}")).toContain("replay: must be greater than 0");
    expect(of("volume: {kind: san, log: 0GB, replay: 1MB/s}")).toContain("there is no log");
    expect(of("volume: usb")).toContain("san, nas, ceph");
    expect(listScenarioProblems("architecture: quorum\nvolume: san").join()).toContain(
      "every node already has the data",
    );
  });
});
