import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { range, sum } from "../../../src/kernel/collections.js";
import { countNodesForLatency } from "../../../src/planner/designs/peakLoadLatency.js";
import { sizeForLoad } from "../../../src/planner/designs/safeSizes.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { listDemandGrowthSteps } from "../../../src/planner/sizing/capacity/demandGrowthSteps.js";
import { findMinSpares } from "../../../src/planner/sizing/capacity/minSpares.js";
import { listCostItems } from "../../../src/planner/sizing/purchase/hostCosts.js";
import { HostFleet } from "../../../src/planner/sizing/purchase/hostFleet.js";
import { listBillOfMaterials, scheduleOrders } from "../../../src/planner/sizing/purchase/scheduleOrders.js";
import { computeUsableStorage } from "../../../src/planner/sizing/purchase/storageCapacity.js";
import { countHostsToRebuild, survivesZoneLoss } from "../../../src/planner/sizing/purchase/storageRules.js";
import { countClustersForWorkload } from "../../../src/study/compare/clusterCountForWorkload.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { computeLoadOnSurvivors } from "../../../src/study/workload/loadHeadroom.js";
import { parseValidScenario, shippedCatalog } from "../../scenario/fixtures.js";
import { planSite } from "../recovery/recoveryHelpers.js";
import { sizeLoad } from "../sizeLoad.js";

const between = (min: number, max: number) => fc.integer({ min, max });

describe("the hosts for VMs", () => {
  const withCores = (cores: number) => ({ cores, memoryBytes: 0, gpus: 0, storageBytes: 0 });
  const createFleet = ({ count, cores = 1, owned = [], maxUtilization = 1 }) =>
    new HostFleet({
      workloads: [{ ...withCores(cores), count }],
      owned: owned.map(withCores),
      added: withCores(10),
      maxUtilization,
    });

  it("are the fewest that stay below the ceiling without the largest ones", () => {
    const owned = fc.array(between(2, 40), { maxLength: 4 });
    const ceiling = fc.constantFrom(0.5, 0.75, 1);
    const property = fc.property(
      owned,
      between(1, 90),
      between(0, 2),
      ceiling,
      (owned, count, spares, maxUtilization) => {
        const sort = (sizes: number[]) => sizes.toSorted((a, b) => a - b);
        const listLeft = (hosts: number) =>
          sort(range(hosts).map((i) => sort(owned)[i] ?? 10)).slice(0, hosts - spares);
        const fewest = range(30, spares + 1).find((hosts) => maxUtilization * sum(listLeft(hosts)) >= count);
        expect(createFleet({ count, owned, maxUtilization }).countHosts(1, { spares })).toBe(fewest);
      },
    );
    fc.assert(property);
  });

  it("may reach their limit on pods, to which the ceiling does not apply", () => {
    const workloads = [{ ...withCores(0.01), pods: 1, count: 1000 }];
    const fleet = new HostFleet({ workloads, owned: [], added: { ...withCores(10), pods: 110 }, maxUtilization: 0.8 });
    expect(fleet.countHosts(1, { spares: 1 })).toBe(11);
  });

  it("each hold whole VMs", () => expect(createFleet({ count: 5, cores: 6 }).countHosts(1, { spares: 1 })).toBe(6));

  it("survive the loss of the largest zone: five of eight are left of three zones", () =>
    expect(createFleet({ count: 50 }).countHosts(1, { spares: 1, zones: 3 })).toBe(8));
});

it("a load of 3.5 nodes takes five at a ceiling of 80%, and gets a spare even for a lax target", () => {
  const text = `architecture: active-active
environment: none
mtbf: 10y
needs: {services: [{demand: 350/s, capacityPerNode: 100/s, maxUtilization: 80%}]}
objectives: {availability: 90%}`;
  expect(sizeLoad({ text, fileName: "x.yaml", catalog: shippedCatalog })).toMatchObject({
    purchase: { hosts: 6, minimumHosts: 4 },
  });
});

it.each([
  ["shared", { spares: 2 }, 7],
  ["shared", { spares: 1, zones: 3 }, 8],
  ["shared", { spares: 0, zones: 3 }, 5],
  ["pooled", { spares: 1 }, 6],
])("a %s load that needs five survivors takes, with %j, %i nodes", (spread, rule, nodes) => {
  const load = { demand: 350, capacityPerNode: 100, minimum: 1 };
  expect(sizeForLoad({ base: { spec: {} }, needs: {} }, spread, load, 5, rule).minNodes).toBe(nodes);
});

describe("nodes that may be 80% busy with the half of a load that must be served", () => {
  const load = { demand: 600, capacityPerNode: 100, minimum: 0.5 };
  const spec = { load, utilizationLimit: { max: 0.8 } };

  it("are above that limit beyond 160/s each", () => {
    const isAboveLimit = (demand) => computeLoadOnSurvivors(spec, { ...load, demand }, "node", 2, 1).isAboveLimit;
    expect([320, 321].map(isAboveLimit)).toEqual([false, true]);
  });

  it("are joined by another whenever a growing load reaches it", () =>
    expect(listDemandGrowthSteps({ now: 200, growth: 1 }, spec).map(({ need, after }) => [need, after / YEAR])).toEqual(
      [
        [2, 0],
        [3, expect.closeTo(Math.log2(320 / 200), 3)],
        [4, expect.closeTo(Math.log2(480 / 200), 3)],
      ],
    ));
});

it("the search for spares finds the fewest for every size, or none if the limit is too low", () => {
  const property = fc.property(between(1, 9), between(1, 30), between(1, 9), (first, count, perSpare) => {
    const fewest = range(count, first).map((need) => Math.floor(need / perSpare));
    const found = findMinSpares(first, first + count - 1, 5, (need, spares) => spares >= fewest[need - first]);
    expect(found).toEqual(fewest.at(-1) > 5 ? null : fewest);
  });
  fc.assert(property);
});

describe("storage on the hosts", () => {
  it.each([
    ["ceph", 3, 1, 4, true],
    ["ceph", 6, 4, 7, false],
    ["vsan", 2, 1, 4, true],
    ["vsan", 3, 1, 6, false],
  ])(
    "in %s, %i wide for %i of data, rebuilds with %i hosts; survives one of 3 zones: %s",
    (product, width, data, ...expected) => {
      const layout = { product, width, data };
      expect([countHostsToRebuild(layout), survivesZoneLoss(layout, 3)]).toEqual(expected);
    },
  );

  it("keeps no two copies or fragments on one host", () => {
    expect(computeUsableStorage([10, 100, 10], { width: 2, data: 1 })).toBe(20);
    expect(computeUsableStorage([9, 9, 9, 9], { width: 3, data: 2 })).toBe(24);
  });
});

describe("a purchase", () => {
  const quote = { name: "host", cores: 24, sockets: 2, watts: 500, price: { amount: 9000 } };
  const license = { price: { amount: 100 }, per: "core", isYearly: true, minCores: 16 };
  const items = listCostItems(quote, { licenses: [license], powerPrice: { amount: 0.2 }, sockets: 1 });
  // The load of 2.5 hosts doubles each year, so three run out after log₂ 1.2 years.
  const supply = { countHosts: (factor) => Math.ceil(2.5 * factor), ownedHosts: 1, items, ownedItems: [] };
  const terms = { growth: 1, horizon: 0.9 * YEAR, delivery: 0.1 * YEAR, orderEvery: YEAR };
  const orders = scheduleOrders(supply, terms);
  const runsOut = Math.log2(1.2);

  it("orders what is not owned, in time for its delivery, and nothing beyond the horizon", () =>
    expect(orders.map(({ after, hosts, cost }) => [after / YEAR, hosts, cost])).toEqual([
      [0, 2, 18_000],
      [expect.closeTo(runsOut - 0.1, 3), 2, 18_000],
    ]));

  it("pays for power, and for at least 16 licensed cores a socket, from the arrival of each host", () => {
    const perYear = 32 * 100 + 0.5 * 8766 * 0.2;
    const total = sum(listBillOfMaterials(supply, orders, terms).map(({ cost }) => cost));
    expect(total / (4 * 9000 + 2 * perYear * (0.9 + 0.9 - runsOut))).toBeCloseTo(1, 4);
  });
});

it("a comparison buys whole clusters for its services", () => {
  const threeAndSpare = buildDesignFromScenario(parseValidScenario("{architecture: n+1, nodes: 4}"));
  expect([3, 4, 7].map((services) => countClustersForWorkload(services, threeAndSpare).copies)).toEqual([1, 2, 3]);
});

it("the nodes for a latency target follow the load that is sized, and not the scenario's", () => {
  const count = (stated: number, sized: number) => {
    const text = `needs: {services: [{demand: ${stated}/s, capacityPerNode: 100/s, latencyP99: 60ms}], objectives: {availability: 99%}}`;
    const request = parsePlanRequest({ text, fileName: "x.yaml", catalog: shippedCatalog });
    return countNodesForLatency(request, { ...request.base.spec.load, demand: sized }, sized / 100);
  };
  expect(count(800, 400)).toBe(count(400, 400));
  expect(count(800, 800)).toBeGreaterThan(count(400, 400));
});

it("the hosts for a recovery have room for VMs of unknown size, as if they were average", {
  tags: "deep",
}, async () => {
  const countHosts = async (size: string) => {
    const vms = `Name,Count,vCPUs,Memory (GB),Disk (GB)\na,200,8,64,1\nb,100,${size},1`;
    return (await planSite(vms, undefined, { "objectives.rto": "30d" })).disasterRecovery.hosts;
  };
  expect(await countHosts(",")).toBe(await countHosts("8,64"));
});
