import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import { parseScenario } from "../../../src/scenario/parseScenario.js";
import {
  countCopiesForEqualWorkload,
  evaluateIdenticalClusters,
} from "../../../src/study/compare/clusterCountForWorkload.js";
import { sizeForEqualWorkload, type WorkloadRequest } from "../../../src/study/compare/sizeForEqualWorkload.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import type { ScenarioWithDesign } from "../../../src/study/design/scenarioWithDesign.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { parseValidScenario, shippedCatalog } from "../../scenario/fixtures.js";

const EXACT = { ...DEFAULT_RUN_OPTIONS, method: "exact" as const };

/** Nodes that fail and are repaired independently, with immediate detection and failover. */
const independent = (architecture: string, nodes: number, more = "") => `
architecture: ${architecture}
nodes: ${nodes}
node: {failures: {hardware: {mtbf: {exponential: 300h}, mttr: {exponential: 20h}, detection: immediate}}}
failover: immediate
coverage: 100%
crews: unlimited
${more}`;

function toQuery(text: string): ScenarioWithDesign {
  const resolved = buildDesignFromScenario(parseValidScenario(text));
  if ("validationErrors" in resolved) throw new Error(resolved.validationErrors[0]?.message);
  return resolved;
}

function solved(text: string): RunResult {
  const { scenario: resolved, design } = toQuery(text);
  return evaluateDesign(resolved, design, EXACT);
}

const copiesSpec = (copies: number) => ({ design: 0, copies, servicesPerCopy: 1, alternative: false });

describe("independent copies of a design", () => {
  const result = solved(independent("single", 1));

  it.each([1, 2, 5])("%d copies in series match the chain of that many nodes that are all needed", (copies) => {
    const { allUp } = evaluateIdenticalClusters(copiesSpec(copies), [result]);
    const all = copies === 1 ? result : solved(independent("active-active", copies, `service: {need: ${copies}}`));
    expect(allUp.unavailability.mean! / all.unavailability.mean!).toBeCloseTo(1, 9);
    expect(allUp.outagesPerYear.mean! / all.outagesPerYear.mean!).toBeCloseTo(1, 9);
    expect(allUp.downtimePerYear.mean! / all.downtimePerYear.mean!).toBeCloseTo(1, 9);
  });

  it("two pairs in series have U = 1 − (1 − u)² and f = 2f(1 − u)", () => {
    const pair = solved(independent("active-passive", 2));
    const u = pair.unavailability.mean!;
    const f = pair.outagesPerYear.mean!;
    const { allUp } = evaluateIdenticalClusters(copiesSpec(2), [pair]);
    expect(allUp.unavailability.mean).toBeCloseTo(u * (2 - u), 15);
    expect(allUp.outagesPerYear.mean! / (2 * f * (1 - u))).toBeCloseTo(1, 12);
  });

  it("tiny unavailabilities add up without losing precision, and intervals stay ordered", () => {
    fc.assert(
      fc.property(fc.double({ min: 1e-18, max: 0.4, noNaN: true }), fc.integer({ min: 1, max: 50 }), (u, copies) => {
        const estimate = { mean: u, low: u / 2, high: Math.min(1, u * 2), level: 0.95 };
        const { allUp } = evaluateIdenticalClusters(copiesSpec(copies), [{ ...result, unavailability: estimate }]);
        const { mean, low, high } = allUp.unavailability;
        expect(mean! / (copies * u)).toBeLessThanOrEqual(1 + 1e-12);
        if (copies * u < 1e-6) expect(mean! / (copies * u)).toBeGreaterThan(1 - 1e-6);
        expect(low).toBeLessThanOrEqual(mean!);
        expect(mean!).toBeLessThanOrEqual(high);
      }),
    );
  });

  it("multiply the infrastructure cost but not the outage cost, since one of five down costs a fifth", () => {
    const priced = solved(independent("single", 1, "downtimeCost: $100/min\nscope: cluster"));
    const { cost } = evaluateIdenticalClusters(copiesSpec(5), [priced]);
    expect(cost.infrastructure).toBe(5 * priced.cost.infrastructure);
    expect(cost.outage).toEqual(priced.cost.outage);
    expect(cost.total!.mean).toBe(5 * priced.cost.infrastructure + priced.cost.outage!.mean!);
  });
});

describe("sizing designs for an equal workload", () => {
  const resolver = (base: string) => (overrides: Readonly<Record<string, string>>) => {
    const read = parseScenario(base, "x.yaml", shippedCatalog, overrides);
    if ("problems" in read) return read;
    const resolved = buildDesignFromScenario(read.scenario);
    if ("design" in resolved) return resolved;
    return {
      problems: resolved.validationErrors.map((error) => read.toProblem({ ...error, path: error.path.split(".") })),
    };
  };
  const describeSizing = (names: string, nodes?: number, base = "{}", request: WorkloadRequest = {}) => {
    const found = sizeForEqualWorkload(names.split(","), { nodes: nodes?.toString(), ...request }, resolver(base));
    if ("problems" in found) return found.problems.map(({ message }) => message);
    return found.work.bought.map(({ design, copies, servicesPerCopy, alternative }) => {
      const { architecture, spec } = found.contenders[design]!.scenario;
      return `${alternative ? "or " : ""}${copies} × ${architecture} of ${spec.nodes} for ${copies * servicesPerCopy} of ${found.work.unit.services}`;
    });
  };

  it("n+1 with six nodes carries five services, as do five singles, five pairs and five of six; three pairs carry three", () => {
    expect(describeSizing("single,active-passive,active-active,n+1", 6, "state: stateless")).toEqual([
      "5 × single of 1 for 5 of 5",
      "5 × active-passive of 2 for 5 of 5",
      "1 × active-active of 6 for 5 of 5",
      "1 × n+1 of 6 for 5 of 5",
      "or 3 × active-passive of 2 for 3 of 5",
    ]);
  });
  it("with two spares, seven nodes carry the same five services", () => {
    expect(describeSizing("n+1,n+m", 6)).toEqual(["1 × n+1 of 6 for 5 of 5", "1 × n+m of 7 for 5 of 5"]);
  });
  it("gives each stateful service three active-active nodes, or two on shared storage", () => {
    expect(describeSizing("active-active", undefined, "{}", { services: 5 })).toEqual([
      "5 × active-active of 3 for 5 of 5",
    ]);
    expect(describeSizing("active-active", undefined, "storage: {kind: raid}")).toEqual([
      "1 × active-active of 2 for 1 of 1",
    ]);
  });
  it("takes the node count as the size of each cluster if no design hosts several services", () => {
    for (const request of [{}, { services: 1 }, { architecture: "quorum" }])
      expect(describeSizing("active-passive,single,quorum", 3, "{}", request)).toEqual([
        "1 × active-passive of 3 for 1 of 1",
        "1 × single of 1 for 1 of 1",
        "1 × quorum of 3 for 1 of 1",
      ]);
  });
  it("runs one service by default, and keeps the spares in a name", () => {
    expect(describeSizing("single,n+3")).toEqual(["1 × single of 1 for 1 of 1", "1 × n+m of 4 for 1 of 1"]);
  });
  it("treats a given demand as that of one service, and multiplies it for a stateless pool", () => {
    const base = "{state: stateless, service: {demand: 800/s, capacityPerNode: 1000/s}}";
    const found = sizeForEqualWorkload(["n+1", "active-active"], { nodes: "6" }, resolver(base));
    if ("problems" in found) throw new Error(found.problems[0]?.message);
    expect(found.contenders[1]!.scenario.spec.load!.demand).toBe(4000);
    expect(found.work.bought[1]).toEqual({ design: 1, copies: 1, servicesPerCopy: 5, alternative: false });
  });
  it("gives a demand beyond the default size its nodes, with 80% on the survivors", () => {
    const base = "{state: stateless, service: {demand: 200/s, capacityPerNode: 50/s}}";
    const found = sizeForEqualWorkload(["active-active", "multi-site"], {}, resolver(base));
    if ("problems" in found) throw new Error(found.problems[0]?.message);
    expect(found.contenders.map(({ scenario }) => scenario.spec.nodes)).toEqual([5 + 1, 2 * 5]);
  });
  it("reports each design's errors that do not concern its node count", () => {
    expect(describeSizing("single,nonsense", 6)).toEqual([expect.stringContaining('"nonsense" is not one of')]);
    expect(describeSizing("n+1,active-passive", 6, "coverage: 200%")).toHaveLength(2);
  });
  it("rejects an invalid node count for every design", () => {
    expect(describeSizing("single,n+1", 0)).toEqual([expect.stringContaining("0"), expect.stringContaining("0")]);
    expect(describeSizing("single,n+1", Number.NaN)).toHaveLength(2);
  });
  it("gives each scenario file enough copies to match the largest", () => {
    const files = [
      toQuery(independent("n+1", 6)),
      toQuery(independent("single", 1)),
      toQuery(independent("active-active", 4)),
    ];
    expect(
      countCopiesForEqualWorkload(files).bought.map(({ copies, servicesPerCopy }) => `${copies} × ${servicesPerCopy}`),
    ).toEqual(["1 × 5", "5 × 1", "2 × 3"]);
  });
});
