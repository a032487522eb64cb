import { afterEach, describe, expect, it, vi } from "vitest";
import { type Estimate, simulate, stack } from "../../src/index.js";
import { nullableQuantilesSchema } from "../../src/kernel/statistics/estimateSchemas.js";
import type { MetricDisplaySpec } from "../../src/metrics/metricDefinition.js";
import { METRIC_DEFINITIONS } from "../../src/metrics/metricRegistry.js";
import type { SolverResultReader } from "../../src/metrics/solverResultReader.js";

const keysWhere = (matches: (metric: MetricDisplaySpec) => unknown) =>
  Object.entries<MetricDisplaySpec>(METRIC_DEFINITIONS)
    .filter(([, metric]) => matches(metric))
    .map(([key]) => key);

describe("no metric is silently left out of tables", () => {
  it("a metric has a label exactly if it has a unit", () => {
    expect(
      keysWhere(({ label, unit, schema }) => schema !== nullableQuantilesSchema && Boolean(label) !== Boolean(unit)),
    ).toEqual([]);
  });
  it("a compared metric has a label and is per service (isPerService), like the others in a comparison", () => {
    expect(keysWhere(({ isCompared, label, isPerService }) => isCompared && !(label && isPerService))).toEqual([]);
  });
});

describe("a new metric", () => {
  /** It replaces a metric that both clusters and stacks have. */
  const mockMetric = (find: (source: SolverResultReader) => Estimate) =>
    vi.spyOn(METRIC_DEFINITIONS.longestInTenYears, "measure").mockImplementation(find);
  afterEach(() => vi.restoreAllMocks());

  /** Down for 10 h out of 1010. */
  const server = {
    architecture: "single",
    node: { failures: { hardware: { mtbf: { exponential: "1000h" }, mttr: { exponential: "10h" } } } },
    detection: "immediate",
    failover: "immediate",
  };

  it("is measured for a stack that is composed of solved services", () => {
    mockMetric((source) => source.share("serviceDown", "degraded"));
    const services = { web: { ...server, dependsOn: ["database"] }, database: server };
    const { longestInTenYears } = stack({ stack: { services } }, {}, { method: "exact" });
    expect(longestInTenYears?.mean).toBeCloseTo(1 - (1000 / 1010) ** 2, 12);
  });

  it.each([
    ["exact", "markov"],
    ["crude", "monte-carlo"],
    ["accelerated", "rare-event"],
  ] as const)("finds no time for a reward that the model does not have: %s", (method, solver) => {
    mockMetric((source) => source.secondsPerYear("twoWriters"));
    const rarelyDown = { ...server, architecture: "active-active", nodes: 3, service: { need: 1 } };
    const result = simulate(rarelyDown, {}, { method, maxEvents: 50_000, mttfEvents: 1_000 });
    expect([result.solver, result.longestInTenYears?.mean]).toEqual([solver, method === "exact" ? 0 : null]);
  });
});
