import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";

const YEAR = 8766 * 3600;

function evaluate(text: string, how: Partial<SolverRunOptions> = { method: "exact" }): RunResult {
  return evaluateLongRun(text, how);
}

// On their own, the two disruptions are present 5% and 10% of the time, and are undetected for a fifth and for half of
// that.
const stopped = (design: string) => `architecture: ${design}
node: {failures: {hardware: {mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
coverage: 100%
disruptions:
  - {kind: release, every: {exponential: 950h}, found: {exponential: 10h}, mended: {exponential: 40h}}
  - {kind: dns, every: {exponential: 90h}, found: {exponential: 5h}, mended: {exponential: 5h}}
`;
const EXTRA_YAML: Readonly<Record<string, string>> = {
  "hot-standby": "sites: [{name: a, nodes: 2, fails: false}, {name: b, nodes: 2, fails: false}]\n",
};
const TOGETHER = 1 - 0.95 * 0.9;

describe("service-wide disruptions", () => {
  it.each(["single", "active-passive", "active-active", "n+1", "quorum", "hot-standby"])(
    "take %s down independently, and share the downtime when they overlap",
    { tags: "deep" },
    (design) => {
      const { unavailability, downtimeByOrigin, downtimeByPhase, perService } = evaluate(
        stopped(design) + (EXTRA_YAML[design] ?? ""),
      );
      expect(unavailability.mean!).toBeCloseTo(TOGETHER, 8);
      expect(perService.unavailability.mean!).toBeCloseTo(TOGETHER, 8);
      expect(downtimeByOrigin.release!.mean! / YEAR).toBeCloseTo(0.05 * 0.9 + (0.05 * 0.1) / 2, 7);
      expect(downtimeByOrigin.dns!.mean! / YEAR).toBeCloseTo(0.95 * 0.1 + (0.05 * 0.1) / 2, 7);
      // The undetected time is 1/5 of the release's and 1/2 of the other's, with overlapping time split in half.
      const undetected = 0.01 * 0.9 + 0.05 * 0.95 + (0.01 * 0.1 + 0.05 * 0.05) / 2;
      expect(downtimeByPhase.detection!.mean! / YEAR).toBeCloseTo(undetected, 7);
    },
  );

  it("lie within the simulation's confidence intervals, including the outage duration", () => {
    const { unavailability, outageDuration, outagesPerYear } = evaluate(stopped("n+1"), {
      method: "crude",
      level: 0.999,
    });
    expect(unavailability.low).toBeLessThan(TOGETHER);
    expect(unavailability.high).toBeGreaterThan(TOGETHER);
    // An outage begins only while neither is present, which is 855 of every 1000 h, at the sum of the two rates.
    const perYear = 8766 * 0.855 * (1 / 950 + 1 / 90);
    expect([outagesPerYear.low < perYear, outagesPerYear.high > perYear]).toEqual([true, true]);
    expect(outageDuration!.mean.low).toBeLessThan((TOGETHER * YEAR) / perYear);
    expect(outageDuration!.mean.high).toBeGreaterThan((TOGETHER * YEAR) / perYear);
  });

  it("lose no data", () => {
    expect(evaluate(stopped("single")).rpo?.violationsPerYear.mean ?? 0).toBeLessThan(1e-6);
  });

  it("reject duplicate and unknown kinds", () => {
    const found = listScenarioProblems(
      "architecture: single\ndisruptions: [{kind: dns}, {kind: dns}, {kind: relase}]",
    ).join("\n");
    expect(found).toMatch(/x\.yaml:2:\d+ disruptions\[2\]\.kind: "relase".*release/);
    expect(listScenarioProblems("architecture: single\ndisruptions: [{kind: dns}, {kind: dns}]").join()).toContain(
      "is listed twice",
    );
  });

  it("are stopped by a canary at the given rate, and end sooner with blue-green rollout", { tags: "deep" }, () => {
    const release = (more: string) =>
      evaluate(`architecture: active-active
nodes: 2
node: {failures: {hardware: {mtbf: {exponential: 1000000000y}}}}
disruptions: [{kind: release, every: {exponential: 1000h}, found: {exponential: 10h}${more}}]`).downtimePerYear.mean! /
      YEAR;
    expect(release(", mended: {exponential: 40h}, rollout: canary, stops: 80%")).toBeCloseTo(50 / (5000 + 50), 7);
    expect(release(", mended: {exponential: 40h}, rollout: canary")).toBeCloseTo(50 / (5000 + 50), 7);
    expect(release(", rollout: blueGreen, stops: 0%")).toBeCloseTo((10 + 1 / 60) / (1000 + 10 + 1 / 60), 7);
    const found = listScenarioProblems("architecture: single\ndisruptions: [{kind: dns, rollout: canary}]").join();
    expect(found).toContain("applies only to release and configuration");
  });
});

describe("the first year of a cluster of 2000 machines", () => {
  const kinds = (text: string) =>
    parseValidScenario(`architecture: active-active\nnodes: 4\n${text}`).spec.disruptions!.map(({ origin }) => origin);
  const all = kinds("disruptions: [{kind: first-year}]");

  it("has the ten kinds in Dean's list", () => {
    expect(all).toHaveLength(10);
    expect(new Set(all).size).toBe(10);
  });

  it("omits the kinds that the scenario already describes", () => {
    expect(
      kinds("disruptions: [{kind: first-year}, {kind: dns, every: 1y}]").filter((kind) => kind === "dns"),
    ).toHaveLength(1);
    const racks = "sites: [{name: a, kind: rack, nodes: 2}, {name: b, kind: rack, nodes: 2, fails: false}]\n";
    expect(kinds(`${racks}disruptions: [{kind: first-year}]`)).toEqual(all.filter((kind) => kind !== "rack"));
  });

  it("hits single nodes at the right rate: each of 20 rack failures a year holds our node with probability 3%", () => {
    const { downtimeByOrigin, outagesPerYear } = evaluate(`architecture: single
node: {failures: {hardware: {mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
coverage: 100%
disruptions: [{kind: rack, every: {exponential: 0.05y}, mended: {exponential: 3.5h}}]
`);
    expect(outagesPerYear.mean).toBeCloseTo(0.6, 3);
    expect(downtimeByOrigin.rack!.mean! / 3600).toBeCloseTo(0.6 * 3.5, 2);
  });

  it("rejects distributions set on the list as a whole", () => {
    const found = listScenarioProblems("architecture: single\ndisruptions: [{kind: first-year, every: 1y}]").join();
    expect(found).toMatch(/disruptions\[0\]\.every: cannot be set on first-year/);
  });
});
