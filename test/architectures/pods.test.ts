import { describe, expect, it } from "vitest";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import { evaluateLongRun } from "../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../scenario/fixtures.js";
import { solveRewards } from "../solvers/solvedRewards.js";

const getValidationErrors = (text: string): string => {
  const found = buildDesignFromScenario(parseValidScenario(text));
  return "validationErrors" in found ? found.validationErrors.map(({ message }) => message).join("\n") : "";
};

const MODES = `node:
  failures:
    hardware: {mtbf: {exponential: 100h}, detection: {exponential: 1h}, mttr: {exponential: 10h}}
    application: {mtbf: {exponential: 60h}, detection: {exponential: 30min}, mttr: {exponential: 2h}, recovery: in-place, crew: false}
failover: {exponential: 1h}
coverage: 90%
manualRecovery: {exponential: 5h}
crews: 1
`;

function expectSame(pods: Record<string, number>, other: Record<string, number>): void {
  for (const name of Object.keys(other)) {
    expect(Math.abs(pods[name]! - other[name]!), `${name}: ${pods[name]} and ${other[name]}`).toBeLessThanOrEqual(
      1e-9 * Math.abs(other[name]!) + 1e-15,
    );
  }
}

describe("pods on nodes with room for one each", () => {
  it.each([1, 2])("match n+m with %d spares to full precision", (spares) => {
    const services = `pods: {count: ${4 - spares}, perNode: 1, are: services}\n`;
    const pods = solveRewards(`architecture: orchestrated\nnodes: 4\n${services}${MODES}`);
    expectSame(pods, solveRewards(`architecture: n+m\nnodes: 4\nservice: {spares: ${spares}}\n${MODES}`));
  });

  it("match n+m under maintenance, including planned downtime", () => {
    const work = "maintenance: [{kind: patching, every: {exponential: 50h}, takes: {exponential: 5h}}]\n";
    const pods = solveRewards(
      `architecture: orchestrated\nnodes: 3\npods: {count: 2, perNode: 1, are: services}\n${MODES}${work}`,
    );
    expect(pods["phase:planned"]).toBeGreaterThan(0.01);
    expectSame(pods, solveRewards(`architecture: n+m\nnodes: 3\nservice: {spares: 1}\n${MODES}${work}`));
  });

  it("match k of n if every node has a pod", () => {
    const pods = solveRewards(
      `architecture: orchestrated\nnodes: 3\nservice: {need: 2}\npods: {count: 3, perNode: 1}\n${MODES}`,
    );
    expectSame(pods, solveRewards(`architecture: active-active\nnodes: 3\nservice: {need: 2}\n${MODES}`));
  });
});

describe("pods on nodes with room for several", () => {
  const instant = `node: {failures: {hardware: {mtbf: {exponential: 100h}, detection: immediate, mttr: {exponential: 25h}}}}
failover: immediate
coverage: 100%
crews: unlimited
`;
  /** Returns the probability that fewer than `min` of 4 nodes work, if each is down a fifth of the time. */
  const fewerThan = (min: number) =>
    [1, 4, 6, 4].slice(0, min).reduce((sum, combinations, up) => sum + combinations * 0.8 ** up * 0.2 ** (4 - up), 0);

  it.each([
    [6, 3, 2],
    [6, 2, 3],
    [4, 4, 1],
    [5, 2, 3],
  ])("%d services with room for %d per node need any %d nodes", (count, perNode, min) => {
    const pods = `pods: {count: ${count}, perNode: ${perNode}, are: services}\n`;
    const { down } = solveRewards(`architecture: orchestrated\nnodes: 4\n${pods}${instant}`);
    expect(down! / fewerThan(min)).toBeCloseTo(1, 9);
  });

  it("wait if spreading is required and one of two zones is lost, and move if it is only preferred", () => {
    const zone = (name: string) =>
      `{name: ${name}, kind: zone, nodes: 2, mtbf: {exponential: 100h}, mttr: {exponential: 25h}, detection: immediate, restart: immediate}`;
    const down = (spread: string) =>
      solveRewards(`architecture: orchestrated\nnodes: 4\npods: {count: 4, perNode: 2, need: 3, spread: ${spread}}
sites: [${zone("A")}, ${zone("B")}]
node: {failures: {hardware: {mtbf: {exponential: 1e12h}, mttr: immediate}}}
failover: immediate\ncoverage: 100%\n`).down!;
    expect(down("required")).toBeCloseTo(1 - 0.8 ** 2, 6);
    expect(down("preferred")).toBeCloseTo(0.2 ** 2, 6);
    expect(listScenarioProblems("architecture: orchestrated\npods: {perNode: 3, spread: required}\n")[0]).toContain(
      "zones",
    );
  });

  it("keep a node's capacity free under admission control", () => {
    const text = (pods: string) => `architecture: orchestrated\nnodes: 4\npods: ${pods}\n`;
    expect(getValidationErrors(text("{count: 9, perNode: 3, reserve: 1}"))).toBe("");
    expect(getValidationErrors(text("{count: 10, perNode: 3, reserve: 1}"))).toContain(
      "can hold 9 with 1 node of headroom reserved",
    );
    expect(getValidationErrors(text("{count: 13, perNode: 3}"))).toContain("no capacity for 13 pods");
    expect(getValidationErrors(text("{perNode: 3, reserve: 4}"))).toContain("there is no capacity for");
    expect(listScenarioProblems("architecture: n+1\npods: {perNode: 3}\n")[0]).toContain(
      "this architecture does not schedule pods",
    );
  });

  it("reach their steady-state placement within the warm-up, even if redundant components make node failures rare", {
    tags: "deep",
  }, () => {
    const disks = "mtbf: {exponential: 1000h}, mttr: {exponential: 10h}, parts: {count: 2, swap: {exponential: 40h}}";
    const text = `architecture: orchestrated
nodes: 3
pods: {count: 3, perNode: 2, need: 2}
node: {failures: {disks: {${disks}}}}
detection: {exponential: 1min}
failover: {exponential: 5min}
coverage: 100%
crews: unlimited
horizon: 1y
`;
    const { low, high } = evaluateLongRun(text, { method: "crude", level: 0.999, maxEvents: 1e6 }).outagesPerYear;
    const exact = evaluateLongRun(text, { method: "exact" }).outagesPerYear.mean!;
    expect(low).toBeLessThan(exact);
    expect(high).toBeGreaterThan(exact);
    expect(high - low).toBeLessThan(exact / 2);
  });

  it("fall back to plain Monte Carlo if they can concentrate on one node, which rare-event simulation would miss", {
    tags: "deep",
  }, () => {
    const text = `architecture: orchestrated
nodes: 3
pods: {count: 3, perNode: 3, need: 1}
node: {failures: {hardware: {mtbf: {exponential: 20y}, mttr: {exponential: 6h}}, os: {mtbf: {exponential: 1000h}, mttr: {exponential: 10min}, crew: false}}}
detection: {exponential: 10s}
failover: {exponential: 2min}
coverage: 100%`;
    const exact = evaluateLongRun(text, { method: "exact" }).unavailability.mean!;
    const { solver, unavailability } = evaluateLongRun(text, { method: "accelerated", level: 0.999 });
    expect(solver).toBe("monte-carlo");
    expect(unavailability.low).toBeLessThan(exact);
    expect(unavailability.high).toBeGreaterThan(exact);
  });
});
