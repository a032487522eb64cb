import { describe, expect, it } from "vitest";
import { DISRUPTION_CLASSES } from "../../../src/cluster/disruption/disruptionClass.js";
import type { RunResult } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { sampleCases } from "../../sampling.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";

const HOURS_A_YEAR = 8766;

function runScenario(text: string, options: Partial<SolverRunOptions> = {}): RunResult {
  return evaluateLongRun(text, {
    method: "crude",
    replications: 8,
    mttfEvents: 1_000,
    ...options,
  });
}

/** One server with process crashes and board failures, one at a time, each with an exponential repair time. */
const server = (objectives: string) => `architecture: single
node:
  failures:
    process: {class: application, mtbf: {exponential: 300h}, mttr: {exponential: 1h}}
    board: {mtbf: {exponential: 1200h}, mttr: {exponential: 20h}}
detection: immediate
failover: immediate
coverage: 100%
horizon: 20y
objectives: ${objectives}
`;

describe("an RTO per disruption class", () => {
  it("is violated at the rate of that class's longer outages: λ·e^(−RTO/repair) times the availability", () => {
    for (const method of ["crude", "accelerated"] as const) {
      const { rto } = runScenario(server("{rto: {application: 2h, node: 30h}}"), {
        method,
        replications: 30,
        level: 0.9999,
      });
      const up = 1 / (1 + 1 / 300 + 20 / 1200);
      for (const [of, life, beyond] of [
        ["application", 300, 2 / 1],
        ["node", 1200, 30 / 20],
      ] as const) {
        const expected = (HOURS_A_YEAR / life) * up * Math.exp(-beyond);
        const { low, high } = rto!.byClass![of]!.violationsPerYear;
        expect(low, `${method} ${of}`).toBeLessThan(expected);
        expect(high, `${method} ${of}`).toBeGreaterThan(expected);
        expect(high / low).toBeLessThan(1.6);
      }
    }
  });

  it("is judged separately for each class", () => {
    const { rto, objectives } = runScenario(server("{rto: {application: 20h, node: 1h}}"));
    expect(rto).toMatchObject({ objective: null, verdict: "missed", outOfScope: ["zone", "region", "corruption"] });
    expect(rto!.byClass).toMatchObject({ application: { verdict: "met" }, node: { verdict: "missed" } });
    expect(objectives.map(({ name, verdict }) => `${name} ${verdict}`)).toEqual([
      "rto application met",
      "rto node missed",
    ]);
  });

  it("is inconclusive, never met, for a class that the model lacks", () => {
    const { rto, rpo, objectives } = runScenario(server("{rto: {application: 20h, zone: 1y}, rpo: {corruption: 1y}}"));
    expect(rto!.byClass!.zone).toMatchObject({ inModel: false, verdict: "inconclusive" });
    expect([rto!.verdict, rpo!.verdict]).toEqual(["inconclusive", "inconclusive"]);
    expect(objectives[1]!.got).toMatch(/the scenario has no zone outages.*sites:/);
  });

  it("judges the target for a lost site in objectives, and counts it in the verdict on the whole RTO", () => {
    const { rto, objectives } = runScenario(server("{rto: {application: 20h, region: 1y}}"));
    expect(objectives.map(({ name, verdict }) => `${name} ${verdict}`)).toEqual([
      "rto application met",
      "rto region missed",
    ]);
    expect(Object.keys(rto!.byClass!)).toEqual(["application"]);
    expect(rto!.verdict).toBe("missed");
  });

  it.each(["rto", "rpo"])("never calls an %s met that the loss of the site misses", (name) => {
    const pair =
      "architecture: active-passive\nreplication: {mode: sync}\nmtbf: 1y\nscope: cluster\nobjectives: {rto: 1d, rpo: 1m}";
    const judge = (survive: string) => runScenario(`${pair}\nneeds: {survive: ${survive}}`)[name].verdict;
    expect([judge("none"), judge("site")]).toEqual(["met", "missed"]);
  });
});

/** Designs with outages of every class and mechanism: lost slots, halts, lost quorum and site failovers. */
const DESIGNS = {
  "two regions, storage and a bad release": `architecture: active-passive
nodes: 2
sites: [{name: a, kind: region, nodes: 1, mtbf: 1y}, {name: b, kind: rack, nodes: 1, mtbf: 1y}]
storage: {kind: san, in: a}
disruptions: [{kind: release}]
corruption: {every: 1y}`,
  "five services and a spare": "architecture: n+1\nnodes: 6\ncommonCause: {every: 1y}\noperator: {error: 10%}",
  "partitioned racks": `architecture: quorum
nodes: 3
network: {racks: [{name: r1, nodes: 2}, {name: r2, nodes: 1}], links: [{between: [r1, r2]}]}`,
  "a region that takes over": `architecture: warm-standby
nodes: 4
sites: [{name: a, kind: region, nodes: 2, mtbf: 1y}, {name: b, kind: region, nodes: 2, mtbf: 1y}]`,
  "regions that all serve": `architecture: multi-site
nodes: 4
sites: [{name: a, kind: region, nodes: 2, mtbf: 1y}, {name: b, kind: region, nodes: 2, mtbf: 1y}]
replication: {mode: sync}`,
};

describe("disruption classes", () => {
  it.each(sampleCases(3, Object.entries(DESIGNS)))(
    "partition the violations of a single RTO: %s",
    { tags: "deep" },
    (_, design) => {
      const each = DISRUPTION_CLASSES.map((of) => `${of}: 1min`).join(", ");
      const whole = runScenario(`${design}\nobjectives: {rto: 1min}`).rto!;
      const parts = runScenario(`${design}\nobjectives: {rto: {${each}}}`).rto!;
      const sum = Object.values(parts.byClass!).reduce(
        (total, entry) => total + (entry.violationsPerYear.mean ?? 0),
        0,
      );
      expect(whole.violationsPerYear.mean).toBeGreaterThan(0);
      expect(sum / whole.violationsPerYear.mean!).toBeCloseTo(1, 9);
      expect(parts.yearWithout).toEqual(whole.yearWithout);
    },
  );

  it("are distinguished when two failures have the same name", () => {
    const text = `architecture: single
node: {failures: {power: {mtbf: 300h, mttr: 1h}}}
sites: [{name: hall, kind: power, nodes: 1, mtbf: 300h, mttr: 5h}]
horizon: 20y
objectives: {rto: {node: 1min, zone: 1min}}`;
    const { rto, downtimeByOrigin, downtimePerYear } = runScenario(text);
    for (const of of ["node", "zone"] as const)
      expect(rto!.byClass![of]!.violationsPerYear.mean! / (HOURS_A_YEAR / 300)).toBeCloseTo(1, 0);
    expect(downtimeByOrigin.power!.mean! / downtimePerYear.mean!).toBeCloseTo(1, 9);
  });
});

describe("an RPO per disruption class", () => {
  const pair = (rpo: string) => `architecture: active-passive
nodes: 2
node: {failures: {hardware: {mtbf: {exponential: 1000h}, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
coverage: 100%
corruption: {every: {exponential: 960h}, found: {exponential: 10h}, restore: {exponential: 30h}}
backup: {every: 24h, takes: 3h}
scope: cluster
objectives: {rpo: ${rpo}}
`;

  it("uses the surviving copy: the backup after corruption, and shared storage after a node loss", () => {
    const { byClass, verdict } = runScenario(pair("{node: 0s, corruption: 15h}"), { method: "exact" }).rpo!;
    expect(byClass!.node).toMatchObject({ verdict: "met", violationsPerYear: { mean: 0 } });
    // Backup age is uniform between 3 and 27 h, so half exceed 15 h. Corruption occurs once in 960 + 10 + 30 h.
    expect(byClass!.corruption!.violationsPerYear.mean! / (HOURS_A_YEAR / 1000 / 2)).toBeCloseTo(1, 6);
    expect(verdict).toBe("missed");
  });

  it("uses the backup when shared storage fails, both per class and overall", () => {
    const disk =
      "storage: {kind: raid, units: 1, survives: 0, mtbf: {exponential: 990h}, restore: {exponential: 10h}, head: none}\n";
    const shared = (rpo: string) =>
      runScenario(`${pair(rpo).replace(/corruption: \{every.*\n/, "")}${disk}`, { method: "exact" }).rpo!;
    const halfTheLosses = HOURS_A_YEAR / 1000 / 2;
    expect(shared("15h").violationsPerYear.mean! / halfTheLosses).toBeCloseTo(1, 6);
    expect(shared("{node: 15h}").byClass!.node!.violationsPerYear.mean! / halfTheLosses).toBeCloseTo(1, 6);
  });

  it("uses the lag distribution of an asynchronous standby", () => {
    const text = `${pair("{node: 60s, corruption: 30h}")}replication: {mode: async, lag: {exponential: 60s}}\n`;
    const { byClass } = runScenario(text, { method: "exact" }).rpo!;
    const total = runScenario(text.replace(/corruption: \{every.*\n/, "").replace(/rpo: .*\}/, "rpo: 0s}"), {
      method: "exact",
    }).rpo!;
    const exceeding = byClass!.node!.violationsPerYear.mean! / total.violationsPerYear.mean!;
    expect(exceeding).toBeCloseTo(Math.exp(-1), 3);
    expect(byClass!.corruption!.verdict).toBe("met");
  });
});

describe("an invalid per-class objective", () => {
  it.each([
    ["{region: 2h, nod: 30s}", /objectives\.rto\.nod: unknown key.*try "node"/],
    ["{hardware: 30s}", /objectives\.rto\.hardware: unknown key/],
    ["{}", /objectives\.rto: needs at least one failure class, such as \{node: 30s\}/],
    ["{node: soon}", /objectives\.rto\.node: "soon" is not a duration/],
    ["[30s]", /objectives\.rto: must be/],
    ["later", /objectives\.rto: "later" is not a duration/],
  ])("%s", (rto, message) => {
    const result = listScenarioProblems(`architecture: single\nobjectives: {rto: ${rto}}\n`);
    expect(result).toHaveLength(1);
    expect(result[0]).toMatch(message);
  });
});
