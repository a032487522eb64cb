import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { toText } from "../../src/input/format/messages/message.js";
import { planPoolCapacity } from "../../src/planner/sizing/capacity/planPoolCapacity.js";
import { concludePools } from "../../src/report/capacity/poolConclusion.js";
import { formatPurchaseDetails } from "../../src/report/capacity/purchaseDetails.js";
import { poolCapacityResultSchema } from "../../src/results/poolCapacityResultSchema.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { sampleCases } from "../sampling.js";
import { shippedCatalog as catalog } from "../scenario/fixtures.js";

function size(text: string) {
  const plan = planPoolCapacity({ text, fileName: "x.yaml", catalog, overrides: {} }, { models: [] });
  if ("problems" in plan) throw new Error(plan.problems.map(({ message }) => message).join("\n"));
  return plan.result;
}

const stack = (pool: string, service: string, rest = "") =>
  `scope: cluster\nstack:\n  pools: {p: {${pool}}}\n  services: {a: {${service}}}\n${rest}`;

describe("the capacity of a pool", () => {
  it.each(
    sampleCases(2, [
      [1, 1],
      [3, 2],
    ]),
  )("with repairs of %i days is N+%i for 120 VMs", { tags: "deep" }, (days, spares) => {
    const result = size(readFileSync(`scenarios/decisions/vm-pool-repair-${days}d.yaml`, "utf8"));
    const [pool] = poolCapacityResultSchema.parse(result).pools;
    expect(pool).toMatchObject({ minimumHosts: 9, recommendation: { spares, basis: "cost" } });
    const down = days / (730.5 + days);
    for (const { hosts, cost } of pool!.sizes) {
      let probability = (1 - down) ** hosts;
      let missing = 0;
      for (let k = 1; k <= hosts; k++) {
        probability *= ((hosts - k + 1) / k) * (down / (1 - down));
        missing += probability * Math.max(0, k - (hosts - 9));
      }
      // Repairs favor the large VMs, so slightly more small ones wait than this even share.
      expect(Math.abs(cost.downtime! / (120 * 200 * ((8766 * missing) / 9 + 150 / 3600)) - 1)).toBeLessThan(0.02);
      expect(cost.hosts).toBeCloseTo(9000 * hosts, 6);
    }
  });

  it("claims no lowest cost for a size that a rule has put above a cheaper one", { tags: "deep" }, () => {
    const text = stack("cores: 4, price: $9k/y", "pool: p, count: 8, cores: 2, downtimeCost: $0.01/h");
    const explain = (spares?: number) => {
      const plan = planPoolCapacity({ text, fileName: "x.yaml", catalog, overrides: {} }, { models: [], spares });
      if ("problems" in plan) throw new Error(plan.problems[0]!.message);
      return { ...plan.result.pools[0]!.recommendation, text: concludePools(plan.result).map(toText).join(" ") };
    };
    expect(explain()).toMatchObject({ spares: 1, cheaperHosts: 4 });
    expect(explain(0)).toMatchObject({ spares: 0, text: expect.stringContaining("N+0 has the lowest total cost") });
    const withSpare = explain(1);
    expect(withSpare).toMatchObject({ spares: 1, cheaperHosts: 4 });
    expect(withSpare.text).toContain("N+0 has a lower total cost");
    expect(withSpare.text).not.toContain("lowest");
    expect(explain(2).text).toContain("N+2 is the smallest size that runs everything while 2 hosts are down.");
  });

  it("has no spare if the user waives it, even without a target or a price", () => {
    const text = stack("cores: 4", "pool: p, count: 8, cores: 2");
    const findSpares = (spares?: number) =>
      planPoolCapacity({ text, fileName: "x.yaml", catalog, overrides: {} }, { models: [], spares }).result.pools[0]
        .recommendation.spares;
    expect([findSpares(), findSpares(0)]).toEqual([1, 0]);
  });

  const HOSTS = "cores: 4, mtbf: 1y, mttr: 2d, crews: unlimited, detection: 0s, failover: 1min, coverage: 100%";

  it.each([
    // With 0, 1 and 2 spares, a VM is down for 48 h, 40 min and 1.3 min a year. One is the least, unless it is waived.
    ["99%", 1],
    ["99.99%", 1],
    ["99.999%", 2],
  ])("for a target of %s is N+%i", (availability, spares) => {
    const [pool] = size(
      stack(HOSTS, `pool: p, count: 16, cores: 1, objectives: {availability: ${availability}}`),
    ).pools;
    expect(pool).toMatchObject({ currentHosts: null, recommendation: { hosts: 4 + spares, basis: "targets" } });
  });

  it("is N+1 if it holds only a cluster", () => {
    const result = size(
      stack("memory: 32GB", "pool: p, architecture: active-passive, memory: 16GB", "downtimeCost: $1/min"),
    );
    expect(formatPurchaseDetails(result, { color: false, width: 80 })).toContain("2 hosts (N+1)");
  });

  it("includes the size that survives the loss of a site", { tags: "deep" }, () => {
    const sites = `  sites: [${["x", "y", "z"].map((name) => `{name: ${name}, mtbf: 1y, mttr: 1d}`)}]\n`;
    const service = "pool: p, count: 16, cores: 4, objectives: {availability: 99.99%}";
    const [pool] = size(stack("cores: 4, mtbf: 30y, mttr: 4h, in: [x, y, z]", service, sites)).pools;
    expect(pool!.recommendation.hosts).toBe(24);
  });
});

describe("a wrong pool", () => {
  it.each([
    ["hosts: 2, memory: 160GB", "pool: p, count: 3, memory: 96GB", "stack.pools.p.hosts", "they need 3 hosts"],
    ["memory: 64GB", "pool: p, memory: 96GB", "stack.services.a.memory", "more than one host"],
    ["memory: 64GB", "pool: p, cores: 2, memory: 8GB", "stack.services.a.cores", "does not limit cores"],
    ["memory: 64GB", "pool: p", "stack.services.a", "needs a size"],
    ["hosts: 3", "pool: q", "stack.services.a.pool", "pool"],
    ["hosts: 3", "pool: p, nodes: 2", "stack.services.a.nodes", "use replicas"],
    ["hosts: 3", "pool: p, mtbf: 2y", "stack.services.a.mtbf", "move it to stack.pools.p"],
    ["hosts: 3", "pool: p, replicas: 2, need: 3", "stack.services.a.need", "has only 2"],
    ["hosts: 3", "architecture: single, priority: high", "stack.services.a.priority", "only for a service on a pool"],
    ["hosts: 3", "architecture: single", "stack.pools.p", "no service runs on"],
    ["hosts: 3, overcommit: 4", "pool: p", "stack.pools.p.overcommit", "has no effect"],
    ["hosts: 3, price: €9k/y", "pool: p", "stack.pools.p.price", "EUR"],
  ])("{%s} with {%s} is reported at %s", (pool, service, path, text) => {
    expect(parseScenario(stack(pool, service), "x.yaml", catalog)).toMatchObject({
      problems: [{ path, message: expect.stringContaining(text) }],
    });
  });
});
