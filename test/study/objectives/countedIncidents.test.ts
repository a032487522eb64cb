import { describe, expect, it } from "vitest";
import { resolveDesignOrThrow, resolveStackDesignsOrThrow } from "../../../src/jobs/requests/resolveScenarioDesigns.js";
import { chooseRecommendation, explainPlan } from "../../../src/planner/clusterPlan.js";
import type { Estimate, RunResult } from "../../../src/results/runResult.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { parseScenarioOrThrow } from "../../../src/web/engine/parseScenarioText.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

const RUN_OPTIONS: SolverRunOptions = {
  ...DEFAULT_RUN_OPTIONS,
  method: "crude",
  replications: 40,
  mttfEvents: 1_000,
  level: 0.999,
};

function run(yaml: string, options: Partial<SolverRunOptions> = {}): RunResult {
  const { scenario, design } = resolveDesignOrThrow(parseScenarioOrThrow(yaml));
  return evaluateDesign(scenario, design, { ...RUN_OPTIONS, ...options });
}

function expectToContain({ low, high }: Estimate, expected: number, maxWidth = 0.08): void {
  expect(low).toBeLessThanOrEqual(expected);
  expect(high).toBeGreaterThanOrEqual(expected);
  expect(high - low).toBeLessThan(maxWidth);
}

const RELIABLE_NODES = "node: {failures: {hardware: {mtbf: 1000000y, mttr: {constant: 1h}}}}\nhorizon: 100y\n";
/** Takes 1.5 h in 84% of site losses and 5.5 h in the rest. */
const STEPS = "detect: 0s, declare: 1h, steps: [{name: failover, takes: 30min, success: 84%}], manual: 4h";

const twoSites = (kind: string, rest: string): string => `architecture: hot-standby
nodes: 2
sites:
  - {name: A, kind: ${kind}, nodes: 1, mtbf: 2y, mttr: {constant: 8h}}
  - {name: B, kind: ${kind}, nodes: 1, mtbf: 2y, mttr: {constant: 8h}}
${RELIABLE_NODES}${rest}
`;

/** A pair whose failover works in 84% of attempts; an operator needs an hour for the rest. */
const PAIR = `architecture: active-passive
node: {failures: {hardware: {mtbf: 2y, mttr: {constant: 8h}}}}
detection: 1s
failover: 10s
coverage: 84%
manualRecovery: 1h
`;

describe("the loss of a synchronous standby does not count as a recovery", () => {
  it.each([
    ["region", "crude"],
    ["zone", "crude"],
    ["region", "accelerated"],
  ] as const)("a standby %s, by %s sampling", (kind, method) => {
    const rest = `recovery: {${STEPS}}\nreplication: {mode: sync}\nobjectives: {rto: {${kind}: 2h}}`;
    const { rto } = run(twoSites(kind, rest), { method });
    expectToContain(rto!.kept, 0.84);
    expect(rto!.verdict).toBe("missed");
  });

  it.each([
    ["a standby node", "{mode: sync, stall: 5s}"],
    ["a standby node whose stall sometimes exceeds the RTO", "{mode: sync, stall: {uniform: [0s, 65s]}}"],
    ["the replication link", "{mode: sync, stall: 5s, line: {mtbf: 30d, mttr: {constant: 10min}}}"],
  ])("%s", (_, replication) => {
    const { rto } = run(`${PAIR}replication: ${replication}\nhorizon: 100y\nscope: cluster\nobjectives: {rto: 60s}`);
    expectToContain(rto!.kept, 0.84);
    expect(rto!.verdict).toBe("missed");
  });

  it("but stalls that exceed the RTO miss it, however well failover works", () => {
    const pair = `${PAIR.replace("84%", "100%")}scope: cluster\n`;
    const { rto } = run(
      `${pair}replication: {mode: sync, stall: {uniform: [0s, 120s]}}\nhorizon: 100y\nobjectives: {rto: 60s}`,
    );
    expectToContain(rto!.kept, 0.5, 0.1);
  });

  it("the exact solver counts only the losses of the serving node as incidents that risk data", () => {
    const { rpo } = run(
      `architecture: active-passive
node: {failures: {hardware: {mtbf: 2y, mttr: {exponential: 8h}}}}
detection: immediate
failover: immediate
coverage: 100%
replication: {mode: semi-sync, stall: {exponential: 10s}}
horizon: 1d
scope: cluster
objectives: {rpo: 0s}`,
      { method: "exact" },
    );
    // The serving node fails every 2 years.
    expect((1 - rpo!.kept.mean!) / (rpo!.violationsPerYear.mean! / 0.5)).toBeCloseTo(1, 2);
  });
});

describe("pauses that pass by themselves do not count as recoveries", () => {
  it("a node that freezes for a second every month hides no slow restart", () => {
    const { rto } = run(`architecture: single
node: {failures: {process: {class: application, mtbf: 1y, detection: immediate, mttr: {uniform: [0s, 120s]}}}}
failover: immediate
stalls: {every: 30d, lasts: 1s}
horizon: 100y
objectives: {rto: 60s}`);
    expectToContain(rto!.kept, 0.5);
  });
});

describe("the planner counts the same incidents", () => {
  it("and rejects a synchronous second region whose failover works 84% of the time", { tags: "deep" }, () => {
    const text = `${twoSites("region", `recovery: {${STEPS}}\nreplication: {mode: sync}`)}needs:
  objectives: {rto: {region: 2h}}
  constraints: {architectures: [hot-standby], repairContracts: [four-hour], maxNodes: 2, settings: false}`;
    const choice = chooseRecommendation({ text, fileName: "x.yaml", catalog: shippedCatalog });
    if ("problems" in choice) throw new Error(JSON.stringify(choice.problems));
    const { candidates } = explainPlan(choice);
    expect(choice.chosen).toBeNull();
    expect(candidates.length).toBeGreaterThan(0);
    expect(candidates.filter(({ verdict }) => verdict === "met")).toEqual([]);
  });
});

describe("tolerated member losses do not offset outages that redundancy cannot prevent", () => {
  const pool = `architecture: active-active
nodes: 3
node: {failures: {process: {class: application, mtbf: 10d, mttr: {constant: 10s}}}}
horizon: 20y
scope: cluster
objectives: {rto: 30min}
`;

  it("a pool that rides through the loss of a member meets its RTO", () => {
    expect(run(pool, { replications: 4 }).rto!.verdict).toBe("met");
  });

  it("a bad release that stops the whole pool is judged by itself", () => {
    const release = "disruptions: [{kind: release, every: 1y, found: 0s, mended: {uniform: [0s, 1h]}}]";
    const { rto } = run(pool + release, { replications: 20 });
    expectToContain(rto!.kept, 0.5, 0.2);
    expect(rto!.verdict).toBe("missed");
  });

  it("racks that the serving site can spare do not dilute the loss of the site", () => {
    const racks = (site: string) =>
      [1, 2].map((n) => `{name: ${site}${n}, kind: rack, nodes: 1, mtbf: 60d, mttr: {constant: 1min}}`).join(", ");
    const { rto } = run(`architecture: hot-standby
nodes: 4
sites:
  - {name: a, kind: zone, mtbf: 2y, mttr: {constant: 8h}, inside: [${racks("a")}]}
  - {name: b, kind: zone, mtbf: 2y, mttr: {constant: 8h}, inside: [${racks("b")}]}
${RELIABLE_NODES}recovery: {${STEPS}}
objectives: {rto: {zone: 2h}}
`);
    expectToContain(rto!.kept, 0.84);
  });
});

describe("either site fails over by the specified steps", () => {
  const staying = (more: string) =>
    twoSites("region", `recovery: {${STEPS}, failback: never${more}}\nobjectives: {rto: {region: 2h}}`);

  it("without failback, half of the losses hit the second site, and they take as long", () => {
    const { rto, outageDuration } = run(staying(""));
    expectToContain(rto!.kept, 0.84);
    expect(outageDuration!.p5.mean).toBeCloseTo(90 * 60, 3);
  });

  it("the exact solver charges every site loss with the steps", () => {
    const steps = STEPS.replaceAll(/\d+(h|min)/g, "{exponential: $&}");
    const yaml = twoSites("region", `recovery: {${steps}, failback: never}`)
      .replaceAll(
        "mtbf: 2y, mttr: {constant: 8h}",
        "mtbf: 1000000y, mttr: {exponential: 10000h}, detection: immediate, restart: immediate",
      )
      .replace(
        RELIABLE_NODES,
        "node: {failures: {hardware: {mtbf: 1000000000000y, mttr: {exponential: 1h}}}}\ndetection: immediate\nhorizon: 1d\n",
      );
    const { downtimePerYear } = run(yaml, { method: "exact" });
    const hoursPerLoss = 1 + 0.5 + 0.16 * 4;
    expect(downtimePerYear.mean! / ((hoursPerLoss * 3600) / 1e6)).toBeCloseTo(1, 1);
  });

  it("an explicit comeBack replaces the steps for the second site", () => {
    expectToContain(run(staying(", comeBack: 10min")).rto!.kept, (0.84 + 1) / 2);
  });
});

describe("a stack is judged by the incidents that test it", () => {
  const indent = (yaml: string) => yaml.trimEnd().replaceAll(/^/gm, "      ");
  const runStack = (database: string, other = "") =>
    evaluateStack(
      resolveStackDesignsOrThrow(
        parseScenarioOrThrow(
          `stack:\n  services:\n    db:\n${indent(database)}\n${other}horizon: 100y\nscope: cluster\nobjectives: {rto: 60s}\n`,
        ),
      )!,
      RUN_OPTIONS,
    ).rto!;

  it("not by outages of a soft dependency", () => {
    const cache =
      "    cache: {architecture: single, node: {failures: {hardware: {mtbf: 60d, mttr: {constant: 5s}}}}}\n";
    expectToContain(runStack(`${PAIR}dependsOn: [{name: cache, hard: false}]`, cache).kept, 0.84);
  });

  it("not by planned switchovers", () => {
    expectToContain(runStack(`${PAIR}maintenance: [{kind: patching, every: 60d, takes: 10min}]`).kept, 0.84);
  });

  it("not by write stalls", () => {
    expectToContain(runStack(`${PAIR}replication: {mode: sync, stall: 5s}`).kept, 0.84);
  });

  it("not by quick restarts, which are a class of their own", () => {
    const crash = "process: {class: application, mtbf: 60d, mttr: {constant: 5s}, recovery: in-place}, hardware:";
    const rto = runStack(PAIR.replace("hardware:", crash));
    expectToContain(rto.kept, 0.84);
    expect(rto).toMatchObject({ least: "node", verdict: "missed" });
  });
});

describe("a service that rides through a loss meets its RTO only if clients are rerouted in time", () => {
  const regions = (redirect: string): string => `architecture: multi-site
nodes: 2
sites:
  - {name: A, kind: region, nodes: 1, mtbf: 2y, mttr: {constant: 8h}, detection: 1min, redirect: ${redirect}}
  - {name: B, kind: region, nodes: 1, mtbf: 2y, mttr: {constant: 8h}, detection: 1min, redirect: ${redirect}}
${RELIABLE_NODES}objectives: {rto: {region: 5min}}
`;

  it("a DNS TTL of 8 minutes leaves clients at a lost region for more than 5 in half of the losses", () => {
    const { rto, warnings } = run(regions("{uniform: [0s, 8min]}"), { replications: 4 });
    expect(rto!.kept.high).toBeCloseTo(0.5, 2);
    expect(rto!.verdict).toBe("missed");
    expect(warnings.map(({ code }) => code)).toContain("rerouting-exceeds-rto");
    expect(run(regions("1min"), { replications: 4 }).rto!.verdict).toBe("met");
  });

  it("a health check that takes longer than the RTO misses it", () => {
    const pool =
      "architecture: active-active\nnode: {failures: {hardware: {mtbf: 1y, mttr: {constant: 1h}}}}\ndetection: 30s\n";
    expect(run(`${pool}objectives: {rto: 10s}`, { replications: 4 }).rto!.verdict).toBe("missed");
  });
});
