import { describe, expect, it } from "vitest";
import { replicaLagWithLinkOutages } from "../../../src/cluster/replication/replicaLagAfterOutages.js";
import { deterministic } from "../../../src/kernel/distributions/deterministic.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import type { RunResult } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";

const HOUR = 3600;
const hours = (mean: number) => exponential({ mean: mean * HOUR });

function evaluate(text: string, how: Partial<SolverRunOptions> = { method: "exact" }): RunResult {
  return evaluateLongRun(text, how);
}

describe("a replica behind a link that is sometimes cut", () => {
  it("lags by up to 10 h for 20 h if each cut lasts 10 h and the link is half used", () => {
    const line = { life: hours(980), repair: deterministic({ value: 10 * HOUR }), used: 0.5 };
    const age = replicaLagWithLinkOutages(undefined, line)!;
    const longer = (h: number) => Math.exp(-age.cumulativeHazard(h * HOUR));
    expect(longer(0)).toBeCloseTo(20 / 990, 9);
    expect(longer(2.5)).toBeCloseTo(15 / 990, 4);
    expect(longer(10.01)).toBe(0);
    // Synchronous writes continue alone after 4 h, which leaves 6 h of the cut.
    const alone = replicaLagWithLinkOutages(undefined, line, 4 * HOUR)!;
    expect(Math.exp(-alone.cumulativeHazard(3 * HOUR))).toBeCloseTo(6 / 990, 4);
    expect(replicaLagWithLinkOutages(undefined, line, 11 * HOUR), "the line is back before").toBeUndefined();
  });

  it("has the lag of a simulation of each cut, including cuts that come before it has caught up", () => {
    const life = 100;
    const repair = 10;
    const used = 0.75;
    let state = 12345;
    const draw = (mean: number) => {
      state = (state * 48271) % 2147483647;
      return -mean * Math.log(state / 2147483647);
    };
    const limits = [0, 10, 30];
    const above = limits.map(() => 0);
    let age = 0;
    let total = 0;
    for (let i = 0; i < 300_000; i++) {
      const up = draw(life);
      const cut = draw(repair);
      // The lag falls by a third of an hour per hour, because new writes take three quarters of the link.
      for (const [k, limit] of limits.entries()) {
        above[k] += Math.min(up, Math.max(0, age - limit) * 3);
      }
      age = Math.max(0, age - up / 3);
      for (const [k, limit] of limits.entries()) above[k] += Math.max(0, Math.min(cut, age + cut - limit));
      age += cut;
      total += up + cut;
    }
    const distribution = replicaLagWithLinkOutages(undefined, { life: hours(life), repair: hours(repair), used })!;
    for (const [k, limit] of limits.entries())
      expect(above[k] / total / Math.exp(-distribution.cumulativeHazard(limit * HOUR)), `${limit} h`).toBeCloseTo(1, 1);
  });

  const region = (replication: string, more = "") => `architecture: hot-standby
nodes: 2
node: {failures: {hardware: {mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
coverage: 100%
sites:
  - {name: a, nodes: 1, ${more === "" ? "mtbf: {exponential: 900h}, mttr: {exponential: 100h}" : "fails: false"}, restart: immediate}
  - {name: b, nodes: 1, fails: false}
recovery: {detect: immediate, declare: immediate, steps: [{name: verify, takes: immediate, success: 100%}], failback: {after: immediate, takes: immediate}}
replication: {${replication}}
objectives: {rpo: 1h}
${more}`;

  it("loses the writes since the cut whenever the region is lost during one", () => {
    const line = "line: {mtbf: {exponential: 990h}, mttr: {exponential: 10h}, used: 0%}";
    const { rpo } = evaluate(region(`mode: async, lag: immediate, ${line}`));
    // The link is cut for one hour in a hundred, and has been for over an hour with probability e^(-1/10).
    expect(rpo!.violationsPerYear.mean! / ((8766 / 1000) * 0.01 * Math.exp(-0.1))).toBeCloseTo(1, 6);
    expect(rpo!.lossPerIncident!.mean.mean! / HOUR).toBeCloseTo(0.1, 9);
  });

  it.each(["hot-standby", "multi-site"])("stalls synchronous writes until they continue alone: %s", (design) => {
    const line = "line: {mtbf: {exponential: 90h}, mttr: {exponential: 10h}, used: 50%}";
    const text = region(`mode: sync, stall: {exponential: 2h}, ${line}`, "seed: x").replace("hot-standby", design);
    const { unavailability, downtimeByOrigin } = evaluate(
      design === "hot-standby" ? text : text.replace(/^recovery: .*$/m, ""),
    );
    // In every 100 h, the minimum of two exponentials with means 10 h and 2 h: 1/(1/10 + 1/2).
    const waits = 1 / (1 / 10 + 1 / 2) / 100;
    expect(unavailability.mean! / waits).toBeCloseTo(1, 6);
    expect(downtimeByOrigin.line!.mean! / (8766 * HOUR * waits)).toBeCloseTo(1, 6);
  });

  it("has a fiber cut rate proportional to distance: 1.4 per year at 1000 km", () => {
    const { spec } = parseValidScenario(region("mode: async, distance: 1000km, line: fibre"));
    expect(spec.replication!.line!.life.mean / (8766 * HOUR)).toBeCloseTo(1 / 1.4, 3);
    expect(parseValidScenario(region("mode: async, line: leased")).spec.replication!.line!.life.mean).toBe(
      222 * 24 * HOUR,
    );
  });

  it("rejects impossible link settings", () => {
    const of = (replication: string, design = "hot-standby", more = "") =>
      listScenarioProblems(`architecture: ${design}\nreplication: {${replication}}\n${more}`).join("\n");
    expect(of("mode: async, line: fibre")).toContain("requires replication.distance");
    expect(of("mode: async, line: copper")).toContain("replication.line");
    expect(of("mode: async, line: {kind: leased, used: 100%}")).toContain("the replica cannot catch up");
    expect(of("mode: async, line: {mtbf: 1h, mttr: 4h}")).toContain("never catches up");
    expect(of("mode: async, writes: 1MB/s, link: 4MB/s, burst: 1GB, line: {used: 10%}")).toContain(
      "cannot be combined with writes and link",
    );
    expect(of("mode: async", "hot-standby", "recovery: {lag: 1s}")).toContain(
      "recovery.lag: cannot be combined with replication:",
    );
    const three = "sites: [{name: a, nodes: 2}, {name: b, nodes: 1}, {name: c, nodes: 1}]";
    expect(of("mode: async, line: leased", "multi-site", `nodes: 4\n${three}`)).toContain("applies only to two sites");
    expect(of("mode: async, line: leased", "multi-site", "nodes: 4")).toBe("");
  });
});
