import { describe, expect, it } from "vitest";
import { capacity, solve } from "../../src/index.js";
import { planCapacity } from "../../src/planner/sizing/capacity/planCapacity.js";
import { runHasim } from "../cli/runCli.js";
import { shippedCatalog } from "../scenario/fixtures.js";

const HOUR = 3600;
const YEAR = 8766 * 3600;
/** Each node is down 1% of the time, independently of the others. */
const SIMPLE = {
  state: "stateless",
  environment: "none",
  node: { failures: { hardware: { mtbf: { exponential: "99d" }, mttr: { exponential: "1d" } } } },
  crews: "unlimited",
  detection: "immediate",
  failover: "immediate",
  coverage: "100%",
};
const request = (service: object, needs = {}, more = {}) => ({
  ...SIMPLE,
  ...more,
  needs: { services: [{ capacityPerNode: "100/s", ...service }], objectives: { availability: "99%" }, ...needs },
});

describe("the spares for a load", () => {
  const FULL = { demand: "200/s", maxUtilization: "100%" };

  it("are compared with patching, and pay at the price of a node over the downtime that it saves", {
    tags: "deep",
  }, () => {
    const { hosts, sizes } = capacity(request(FULL), {}, { host: "price=$5000" }).purchase!;
    expect([hosts, sizes.map((size) => size.hosts)]).toEqual([3, [2, 3, 4]]);
    // Two of two, and two of three. Each node is patched for an hour a month.
    const none = 1 - 0.99 ** 2;
    const one = 3 * 0.01 ** 2 * 0.99 + 0.01 ** 3;
    const expected = [none + ((24 * HOUR) / YEAR) * (1 - none), one + ((36 * HOUR) / YEAR) * (none - one)];
    for (const [i, share] of expected.entries()) expect(sizes[i]!.downtimePerYear / YEAR / share).toBeCloseTo(1, 1);
    const savedMinutes = (sizes[1]!.downtimePerYear - sizes[2]!.downtimePerYear) / 60;
    expect(sizes[2]!.paysAbovePerMinute).toBeCloseTo(5000 / 5 / savedMinutes, 6);
    const countAt = (factor: number) => {
      const downtimeCost = `$${(factor * sizes[2]!.paysAbovePerMinute!).toFixed(2)}/min`;
      return capacity(request(FULL, { downtimeCost }), {}, { host: "price=$5000" }).purchase!.hosts;
    };
    expect([countAt(0.7), countAt(1.5)]).toEqual([3, 4]);
  });

  it("are still given if no number meets the target, with the cause", { tags: "deep" }, () => {
    const slow = { architecture: "active-passive", detection: "1h" };
    const { steps, outOfReach, assessment } = capacity(request({ demand: "50/s" }, {}, { ...slow, crews: 1 }), {
      "objectives.availability": "99.99%",
    });
    expect([outOfReach?.phase, assessment.targets[0]!.verdict]).toEqual(["detection", "missed"]);
    expect(steps[0]!.nodes).toBeGreaterThan(1);
  });
});

describe("the orders for a load", () => {
  const growing = request({ demand: "150/s", growth: "100%" }, { horizon: "2y" });

  it("arrive before the nodes run out, and are priced", { tags: "deep" }, () => {
    const { steps, purchase } = capacity(growing, {}, { host: "price=$5000", owned: 1, delivery: "4w" });
    const { orders, totalCost, otherGrowth } = purchase!;
    for (const { after, nodes } of steps)
      expect(orders.findLast(({ arrivesAfter }) => arrivesAfter <= after + HOUR)!.totalHosts).toBeGreaterThanOrEqual(
        nodes,
      );
    // 600/s take 8 nodes at 80%, and one is spare.
    expect([orders.length, orders.at(-1)!.totalHosts, totalCost]).toEqual([3, 9, 8 * 5000]);
    expect(orders[1]!.arrivesAfter - orders[1]!.after).toBeCloseTo(28 * 24 * HOUR, 3);
    // 150/s × 1.5² and × 3².
    expect(otherGrowth.map(({ finalHosts }) => finalHosts)).toEqual([5 + 1, 17 + 1]);
  });

  it("add up to the annual cost of the price list, and run confirms the exported size", () => {
    const text = JSON.stringify(request({ demand: "150/s" }, { horizon: "5y" }));
    const plan = planCapacity({ text, fileName: "x.yaml", catalog: shippedCatalog });
    if ("problems" in plan) throw new Error(JSON.stringify(plan.problems));
    const { purchase, assessment } = plan.result;
    // Servers are written off over the same five years.
    expect(purchase!.totalCost).toBeCloseTo(5 * assessment.infrastructureCost, 6);
    const run = solve(JSON.stringify(plan.document));
    expect([run.nodes, run.cost.infrastructure]).toEqual([3, assessment.infrastructureCost]);
    const { maintenanceDowntimePerYear: patching } = purchase!.sizes.find(({ hosts }) => hosts === 3)!;
    expect(run.assessment.downtimePerYear.cluster / (assessment.downtimePerYear.cluster - patching)).toBeCloseTo(1, 1);
  });

  it("can start from the peak of a history", { tags: "deep" }, async () => {
    const rows = Array.from({ length: 48 }, (_, hour) => `${1.8e9 + hour * HOUR},${hour === 30 ? 330 : 100}`);
    const { code, stdout } = await runHasim(
      ["capacity", "load.csv", "--capacity-per-node", "100/s", "--availability", "99%", "--load-unit", "/s", "--json"],
      { "load.csv": ["timestamp,requests", ...rows].join("\n") },
    );
    expect([code, JSON.parse(stdout).steps]).toMatchObject([0, [{ demand: 330, need: 5, nodes: 6 }]]);
  });
});
