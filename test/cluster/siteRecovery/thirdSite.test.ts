import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";

function solve(text: string): RunResult {
  return evaluateLongRun(text, { method: "exact" });
}

const region = (recovery: string, third = "", kind = "region", hardware = "1000000000y") => `architecture: hot-standby
nodes: 2
state: stateless
node: {failures: {hardware: {mtbf: {exponential: ${hardware}}, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
coverage: 100%
sites:
  - {name: main, kind: ${kind}, nodes: 1, mtbf: {exponential: 990h}, mttr: {exponential: 10h}, detection: immediate, restart: immediate}
  - {name: other, nodes: 1, fails: false}
${third}
recovery: {detect: immediate, failback: {after: immediate, takes: immediate}, ${recovery}}
`;
const verify = "steps: [{name: verify, takes: immediate, success: 100%}]";
const witness = "  - {name: third, nodes: 0, mtbf: {exponential: 80h}, mttr: {exponential: 20h}}";

describe("a third site with a vote", () => {
  const automatic = `declare: automatic, declareByHand: {exponential: 5h}, ${verify}`;

  it.each(["true", "third"])(
    "decides only while it is up; otherwise an operator does (thirdSite: %s)",
    { tags: "deep" },
    (name) => {
      const { unavailability, warnings } = solve(region(`thirdSite: ${name}, ${automatic}`, witness));
      // It is down a fifth of the time. The wait then ends when an operator decides or either site returns, whichever
      // is first.
      const waits = 0.2 / (1 / 5 + 1 / 20 + 1 / 10);
      expect(unavailability.mean! / (waits / 1000)).toBeCloseTo(1, 5);
      expect(warnings.map(({ code }) => code)).not.toContain("automatic-between-sites");
    },
  );

  it("is always available if it is in no domain, with a warning", () => {
    const { unavailability, warnings } = solve(region(`thirdSite: true, declare: automatic, ${verify}`));
    expect(unavailability.mean!).toBeLessThan(1e-9);
    expect(warnings.map(({ code }) => code)).toContain("automatic-between-sites");
  });

  it("must be a known domain that is independent of both sites", () => {
    const of = (recovery: string, third = witness) => listScenarioProblems(region(recovery, third)).join("\n");
    expect(of("thirdSite: main, declare: automatic")).toContain("would fail with it");
    expect(of("thirdSite: thrid, declare: automatic")).toContain("third");
    expect(of("thirdSite: third, declare: 1h")).toContain("has no effect when an operator declares the failover");
    expect(of("thirdSite: true, declare: automatic, declareByHand: 1h", "")).toContain(
      "the third site is a failure domain that can fail",
    );
    expect(of("thirdSite: true, declare: automatic", `${witness}\n  - {name: fourth, nodes: 0}`)).toContain(
      "name one of them",
    );
  });
});

describe("scaling up while everyone else does", () => {
  const steps = (rush: string) =>
    `declare: immediate, comeBack: immediate, manual: {exponential: 30min}, steps: [{name: scaleUp, takes: immediate, success: 100%${rush}}]`;

  it("fails more often when the region is lost, but not when only this site's servers fail", { tags: "deep" }, () => {
    // The wait ends when an operator finishes the step or the region returns, whichever is first.
    const lost = 0.4 / (1 / 0.5 + 1 / 10) / 1000;
    expect(solve(region(steps(", rush: 60%"))).unavailability.mean! / lost).toBeCloseTo(1, 3);
    // Servers that fail by themselves, ten times as often, add the same downtime in both cases.
    const withServers = (rush: string) => solve(region(steps(rush), "", "region", "100h")).unavailability.mean!;
    expect((withServers(", rush: 60%") - withServers("")) / lost).toBeCloseTo(1, 1);
  });

  it("has default success rates with and without the rush", () => {
    const of = (kind: string) =>
      parseValidScenario(region("steps: [{name: scaleUp}]", "", kind)).spec.recovery!.steps.map(({ success, rush }) => [
        success,
        rush,
      ]);
    expect(of("region")).toEqual([[0.99, 0.95]]);
    expect(of("room")).toEqual([[0.99, undefined]]);
  });

  it("rejects rush where it does not apply", () => {
    const of = (step: string, kind: string) => listScenarioProblems(region(`steps: [${step}]`, "", kind)).join("\n");
    expect(of("{name: verify, rush: 50%}", "region")).toContain("scaleUp step, not to verify");
    expect(of("{name: scaleUp, rush: 50%}", "room")).toContain("unless the primary site is a region or zone");
  });
});
