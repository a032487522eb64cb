import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";

const HOUR = 3600;

function evaluate(text: string, how: Partial<SolverRunOptions> = { method: "exact" }): RunResult {
  return evaluateLongRun(text, how);
}

const corrupted = (design: string, more = "") => `architecture: ${design}
node: {failures: {hardware: {mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
coverage: 100%
corruption: {every: {exponential: 960h}, found: {exponential: 10h}, restore: {exponential: 30h}}
backup: {every: 24h, takes: 3h}
${more}`;

describe("corruption of every replica", () => {
  it.each(["single", "active-passive", "active-active", "quorum", "n+m"])(
    "takes %s down until the last clean copy is restored",
    (design) => {
      const { unavailability, downtimeByPhase, downtimeByOrigin, outagesPerYear } = evaluate(corrupted(design));
      expect(unavailability.mean!).toBeCloseTo(40 / 1000, 8);
      expect(outagesPerYear.mean! / (8766 / 1000)).toBeCloseTo(1, 6);
      expect(downtimeByPhase.detection!.mean! / (8766 * HOUR)).toBeCloseTo(10 / 1000, 8);
      expect(downtimeByPhase.storage!.mean! / downtimeByPhase.detection!.mean!).toBeCloseTo(3, 6);
      expect(downtimeByOrigin.corruption!.mean! / (8766 * HOUR)).toBeCloseTo(40 / 1000, 8);
    },
  );

  it("lies within the simulation's confidence interval, and each outage lasts until the restore", () => {
    const { unavailability, outageDuration } = evaluate(corrupted("quorum"), { method: "crude", level: 0.999 });
    expect(unavailability.low).toBeLessThan(0.04);
    expect(unavailability.high).toBeGreaterThan(0.04);
    expect(outageDuration!.mean.low).toBeLessThan(40 * HOUR);
    expect(outageDuration!.mean.high).toBeGreaterThan(40 * HOUR);
  });

  it("has the backup's recovery point, even if all members have every write", () => {
    const { rpo, warnings } = evaluate(corrupted("quorum", "objectives: {rpo: 15h}"));
    expect(rpo!.lossPerIncident!.max! / HOUR).toBe(27);
    // The backup's age is uniform from 3 to 27 h, so half are older than 15 h.
    expect(rpo!.violationsPerYear.mean! / (8766 / 1000 / 2)).toBeCloseTo(1, 6);
    expect(rpo!.verdict).toBe("missed");
    expect(warnings.map(({ code }) => code)).toContain("backup-exceeds-rpo");
    const without = evaluate(corrupted("quorum", "objectives: {rpo: 15h}").replace(/corruption:.*\n/, ""));
    expect(without.rpo!.verdict).toBe("met");
  });
});
