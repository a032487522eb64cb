// @module-tag deep
import { describe, expect, it } from "vitest";
import { computeExactMetrics } from "../../../src/metrics/fromMarkovChain.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { buildWholeStackModel } from "../../../src/study/stack/clusterDesignsAndDomains.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { parseValidScenario } from "../../scenario/fixtures.js";
import { parseStackQuery } from "./parseStack.js";

const SERVERS = [
  "node: {failures: {hardware: {mtbf: 100h, mttr: {exponential: 5h}}}}",
  "detection: immediate",
  "failover: {exponential: 1h}",
  "coverage: 100%",
  "horizon: 1y",
].join("\n");

/** Stacks small enough to solve as one chain. */
const stacks: Readonly<Record<string, string>> = {
  "a shared database under two tiers": `
    either: {dependsOn: [{anyOf: [a, b]}]}
    a: {availability: 90%, outage: 3h, dependsOn: [db]}
    b: {availability: 80%, outage: 1h, dependsOn: [db]}
    db: {architecture: active-passive, nodes: 2}`,
  "two of three": `
    all: {dependsOn: [{anyOf: [a, b, c], need: 2}]}
    a: {availability: 90%, outage: 3h}
    b: {availability: 80%, outage: 1h}
    c: {architecture: single}`,
  "a cache whose outages take the web tier down, one in four": `
    web: {architecture: active-active, nodes: 2, service: {need: 1}, dependsOn: [{name: cache, hard: false, takesDown: 25%}]}
    cache: {availability: 90%, outage: 3h, dependsOn: [{name: disk, hard: false, takesDown: 50%}]}
    disk: {availability: 80%, outage: 5h}`,
  "cascades on both sides of a pair": `
    front: {dependsOn: [{anyOf: [a, b]}]}
    a: {availability: 95%, outage: 1h, dependsOn: [{name: c, hard: false, takesDown: 50%}]}
    b: {availability: 90%, outage: 2h, dependsOn: [{name: c, hard: false, takesDown: 50%}]}
    c: {availability: 70%, outage: 4h}`,
};

describe("combining services gives the same result as solving them as one chain", () => {
  it.each(Object.entries(stacks))("%s", (_, services) => {
    const query = parseStackQuery(`stack:\n  services:${services}\n${SERVERS}`);
    const combined = evaluateStack(query, { ...DEFAULT_RUN_OPTIONS, method: "exact" });
    const chain = computeExactMetrics(buildWholeStackModel(query, true), 0, { insight: false });
    const same = (got: { mean: number | null }, expected: { mean: number | null }) =>
      expect(got.mean! / expected.mean!).toBeCloseTo(1, 10);
    same(combined.unavailability, chain.unavailability);
    same(combined.outagesPerYear, chain.outagesPerYear);
    if (chain.degraded.mean! > 0) same(combined.degraded, chain.degraded);
    for (const [s, { unavailability }] of Object.values(combined.services).entries()) {
      same(unavailability, chain.figures[`service:${s}`]!);
    }
  });
});

describe("services in one site fail with it", () => {
  const common = `
node: {failures: {hardware: {mtbf: 100h, mttr: {exponential: 5h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
`;
  const site = (nodes: string) =>
    `{name: room, mtbf: 300h, mttr: {exponential: 20h}, detection: immediate, restart: {exponential: 2h}${nodes}}`;
  const twoApart = (dependsOn: string) =>
    parseStackQuery(`${common}
stack:
  sites: [${site("")}]
  services:
    all: {dependsOn: ${dependsOn}}
    a: {architecture: single, nodes: 1, in: [room]}
    b: {architecture: single, nodes: 1, in: {room: 1}}`);
  const oneCluster = (need: number) =>
    parseValidScenario(`${common}
architecture: active-active
nodes: 2
service: {need: ${need}}
sites: [${site(", nodes: 2")}]`);

  it.each([
    ["either of two", "[{anyOf: [a, b]}]", 1],
    ["both of two", "[a, b]", 2],
  ])("%s equals a two-node cluster in that site", (_, dependsOn, need) => {
    const combined = evaluateStack(twoApart(dependsOn), { ...DEFAULT_RUN_OPTIONS, method: "exact" });
    const resolved = buildDesignFromScenario(oneCluster(need));
    if (!("design" in resolved)) throw new Error("does not fit");
    const metrics = computeExactMetrics(resolved.design.model, 0, { insight: false });
    expect(combined.unavailability.mean! / metrics.unavailability.mean!).toBeCloseTo(1, 10);
    expect(combined.outagesPerYear.mean! / metrics.outagesPerYear.mean!).toBeCloseTo(1, 10);
    expect(combined.services.a!.unavailability.mean! / combined.services.b!.unavailability.mean!).toBeCloseTo(1, 10);
  });
});
