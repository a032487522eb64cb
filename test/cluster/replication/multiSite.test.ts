import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";

const YEAR = 8766 * 3600;
// Only the sites fail. They are unavailable 5% and 10% of the time.
const A = 0.05;
const B = 0.1;
const sites = (more = "") => `architecture: multi-site
nodes: 4
node: {failures: {hardware: {mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
coverage: 100%
sites:
  - {name: a, nodes: 2, mtbf: {exponential: 95h}, mttr: {exponential: 5h}, detection: immediate, restart: immediate}
  - {name: b, nodes: 2, mtbf: {exponential: 90h}, mttr: {exponential: 10h}, detection: immediate, restart: immediate}
${more}`;

function evaluate(text: string, how: Partial<SolverRunOptions> = { method: "exact" }): RunResult {
  return evaluateLongRun(text, how);
}

describe("sites that all serve", () => {
  it("are down when both are lost, and each loss takes the writes not yet replicated", () => {
    const { unavailability, rpo } = evaluate(
      sites("replication: {mode: async, lag: {exponential: 60s}}\nobjectives: {rpo: 60s}"),
    );
    expect(unavailability.mean!).toBeCloseTo(A * B, 9);
    // The last serving site has nobody to replicate to, but its newest writes are still lost with it.
    const losses = 8766 * ((1 - A) / 95 + (1 - B) / 90);
    expect(rpo!.violationsPerYear.mean! / (losses * Math.exp(-1))).toBeCloseTo(1, 6);
  });

  it("stall synchronous writes when one is lost, until it times out or returns", () => {
    const { unavailability, downtimeByOrigin, rpo } = evaluate(
      sites("replication: {mode: sync, stall: {exponential: 1h}}\nobjectives: {rpo: 0s}"),
    );
    // By hand: the wait ends with the stall timeout (1/h), the return of the lost site, or the loss of the other, which
    // is an outage.
    const waits = ((1 - A) * (1 - B)) / 95 / (1 + 1 / 5 + 1 / 90) + ((1 - A) * (1 - B)) / 90 / (1 + 1 / 10 + 1 / 95);
    expect(downtimeByOrigin.replication!.mean! / YEAR / waits).toBeCloseTo(1, 6);
    expect(unavailability.mean!).toBeCloseTo(A * B + waits, 6);
    expect(rpo!.violationsPerYear.mean).toBe(0);
  });

  it.each(["multi-site", "hot-standby"])("are lost with their only node: %s", (architecture) => {
    const pair = (mode: string) => `architecture: ${architecture}
nodes: 2
service: {need: 1}
node: {failures: {hardware: {mtbf: {exponential: 90h}, mttr: {exponential: 10h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
sites: [{name: a, nodes: 1, fails: false}, {name: b, nodes: 1, fails: false}]
${architecture === "multi-site" ? "" : "recovery: {detect: immediate, declare: immediate, steps: [{name: verify, takes: immediate, success: 100%}], failback: never}"}
replication: {mode: ${mode}}
objectives: {rpo: 0s}
`;
    // Each loss while the other site writes stalls it until it continues alone, the lost one returns, or both are lost.
    const serving = architecture === "multi-site" ? 2 : 1;
    const waits = (serving * 0.9 * 0.9) / 90 / (1 + 1 / 10 + 1 / 90);
    const { downtimeByOrigin } = evaluate(pair("sync, stall: {exponential: 1h}"));
    expect(downtimeByOrigin.replication!.mean! / YEAR / waits).toBeCloseTo(1, 6);
    if (serving === 1) return;
    const { rpo } = evaluate(pair("async, lag: {exponential: 1s}"));
    expect(rpo!.violationsPerYear.mean! / (8766 * 2 * (0.9 / 90))).toBeCloseTo(1, 6);
  });

  it("lose the requests of a lost site's clients until the loss is detected and they are redirected", () => {
    const text = `architecture: multi-site
nodes: 2
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}}}}
sites:
  - {name: a, nodes: 1, mtbf: {exponential: 10000h}, mttr: {exponential: 10h}, detection: {exponential: 1h}, redirect: {exponential: 2h}, restart: immediate}
  - {name: b, nodes: 1, fails: false}
`;
    // Half of the requests are lost until detection and then, if the site is still down (10 in 11), until clients move
    // or it returns.
    const misrouted = (1 + 10 / 11 / (1 / 2 + 1 / 10)) / 2 / 10_010;
    expect((1 - evaluate(text).served.mean!) / misrouted).toBeCloseTo(1, 3);
    const misplaced = text.replace(
      "{name: b, nodes: 1, fails: false}",
      "{name: b, inside: [{name: c, nodes: 1, redirect: 1h}]}",
    );
    expect(listScenarioProblems(misplaced).join()).toContain("applies only to a top-level site");
    expect(listScenarioProblems(text.replace("multi-site", "hot-standby")).join()).toContain(
      "add a redirect step to recovery.steps",
    );
  });

  it("default to two halves with asynchronous replication", () => {
    const { understood, design } = (() => {
      const found = buildDesignFromScenario(parseValidScenario("architecture: multi-site\nnodes: 5"));
      if ("validationErrors" in found) throw new Error("refused");
      return { understood: found.design.understood, design: found.design };
    })();
    expect(understood).toBe("5 active, of which 2 must be up, across 2 sites");
    expect(design.recoveryPoint).toBe("copy");
  });

  it("must be able to survive the loss of any one site", () => {
    expect(listScenarioProblems("architecture: multi-site\nreplication: {mode: async, maxLag: 1s}").join()).toContain(
      "has no effect in an architecture that spans sites",
    );
    const refused = (text: string) => {
      const found = buildDesignFromScenario(parseValidScenario(text));
      return "validationErrors" in found ? found.validationErrors.map(({ message }) => message).join() : "";
    };
    expect(refused("architecture: multi-site\nnodes: 4\nservice: {need: 3}")).toContain(
      "losing the largest site leaves only 2",
    );
    expect(refused("architecture: multi-site\nnodes: 2\nsites: [{name: a, nodes: 2}]")).toContain(
      "needs at least 2 sites",
    );
  });
});
