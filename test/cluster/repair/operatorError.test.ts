import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";

const YEAR = 8766 * 3600;

function evaluate(text: string, how: Partial<SolverRunOptions> = { method: "exact" }): RunResult {
  return evaluateLongRun(text, how);
}

const servers = (design: string, nodes: number, operator: string) => `architecture: ${design}
nodes: ${nodes}
service: {need: 1}
node: {failures: {hardware: {mtbf: {exponential: 100h}, mttr: {exponential: 10h}}}}
crews: 1
detection: immediate
failover: immediate
coverage: 100%
operator: {${operator}, mttr: {exponential: 2h}}
`;

/**
 * Solves two servers by hand, with hourly rates. A mistake happens only during a hardware repair, and only while the
 * other server works. Both may be down with hardware failures (there is one crew), or one with each cause. Undoing a
 * mistake needs no crew.
 */
function byHand(error: number) {
  const l = 1 / 100;
  const m = 1 / 10;
  const o = 1 / 2;
  // The transition rates between 0 = up, 1 = hardware, 2 = mistake, 3 = hardware twice and 4 = one of each.
  const rates = [
    [0, 2 * l * (1 - error), 0, 0, 2 * l * error],
    [m, 0, 0, l, 0],
    [o, 0, 0, 0, l],
    [0, m * (1 - error), 0, 0, m * error],
    [0, o, m, 0, 0],
  ];
  // Finds the steady state by many small steps, which is slow but obviously correct.
  let share = [1, 0, 0, 0, 0];
  const step = 0.5;
  for (let i = 0; i < 20_000; i++) {
    const flow = share.map((p, from) => rates[from]!.map((r) => p * r * step));
    share = share.map((p, s) => p - flow[s]!.reduce((a, b) => a + b) + flow.reduce((sum, row) => sum + row[s]!, 0));
  }
  return share[3]! + share[4]!;
}

describe("operator errors", () => {
  it.each([0, 0.1, 0.5])("take down the second of two servers in a fraction %d of repairs", (error) => {
    const { unavailability } = evaluate(servers("active-active", 2, `error: ${100 * error}%`));
    expect(unavailability.mean! / byHand(error)).toBeCloseTo(1, 9);
  });

  it("get their share of the downtime in every design, and simulation matches the exact solution", {
    tags: "deep",
  }, () => {
    for (const design of ["active-passive", "n+1", "quorum"]) {
      const text = servers(design, design === "quorum" ? 3 : 2, "error: 30%")
        .replace(/service.*\n/, "")
        .replace("failover: immediate", "failover: {exponential: 1h}");
      const exact = evaluate(text);
      const { unavailability } = evaluate(text, { method: "crude", level: 0.999 });
      expect(exact.downtimeByOrigin.operator!.mean! / YEAR).toBeGreaterThan(0);
      expect(unavailability.low).toBeLessThan(exact.unavailability.mean!);
      expect(unavailability.high).toBeGreaterThan(exact.unavailability.mean!);
    }
  });

  it("are off by default, and reported as not modeled", () => {
    const bare = "architecture: active-passive\nnodes: 2\n";
    expect(evaluate(bare).notModelled).toContain("operator error");
    expect(evaluate(`${bare}operator: {}`).notModelled).not.toContain("operator error");
    expect(listScenarioProblems(`${bare}operator: {eror: 1%}`).join()).toContain('try "error"');
  });
});
