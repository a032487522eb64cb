import { resolve } from "node:path";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { packGroups } from "../../src/cluster/stack/pools/vectorPacking.js";
import type { Inventory, InventoryCluster, Resources } from "../../src/importers/inventory/inventoryTypes.js";
import { capacity, stack } from "../../src/index.js";
import { YEAR } from "../../src/input/units/timeConstants.js";
import type { PurchaseOptions } from "../../src/jobs/requests/purchaseOptions.js";
import { sizeJob } from "../../src/jobs/size.js";
import { range, sumBy } from "../../src/kernel/collections.js";
import { HostFleet } from "../../src/planner/sizing/purchase/hostFleet.js";
import { computeUsableStorage } from "../../src/planner/sizing/purchase/storageCapacity.js";
import { inventoryCapacityResultSchema } from "../../src/results/inventoryCapacityResultSchema.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import { shippedCatalog as catalog } from "../scenario/fixtures.js";

const GIB = 2 ** 30;
const size = (cores: number, gib: number, more: object = {}): Resources & { name: string } => ({
  ...{ name: "x", cores, memoryBytes: gib * GIB, gpus: 0, storageBytes: 0, ...more },
});
const vms = (count: number, cores: number, gib: number, more?: object) => ({ ...size(cores, gib, more), count });
const FULL = { hostOverhead: 0, maxUtilization: "100%", license: "none" };

function plan(cluster: Partial<InventoryCluster>, options: PurchaseOptions = {}, overrides = {}) {
  const clusters = [{ name: "a", hosts: [], workloads: [], ...cluster }];
  const inventory: Inventory = { kind: "inventory", file: "x", format: "table", clusters, leftOut: [], warnings: [] };
  const { result, document } = sizeJob({
    kind: "inventoryCapacity",
    inventory,
    scenario: { catalog, overrides },
    purchase: { ...FULL, ...options },
  });
  return { ...inventoryCapacityResultSchema.parse(result), purchase: result.purchase!, document: document! };
}

/** 2,160 vCPUs and 8,320 GiB: 8.44 and 8.13 hosts. */
const VMWARE = { platform: "vsphere", workloads: [vms(40, 8, 64), vms(260, 4, 16), vms(400, 2, 4)] } as const;
const HOST = { host: "cores=64,memory=1TB,price=$34,000" };
const KUBERNETES = {
  platform: "kubernetes",
  hosts: range(6).map((i) => size(8, 32, { zone: `z${i % 3}` })),
  hostOverhead: size(1, 0),
  workloads: [vms(18, 2, 1)],
} as const;

describe("a purchase for an inventory", () => {
  it("is N+1 now, and has each later host in service when the CPUs run out", () => {
    const { purchase } = plan(VMWARE, { ...HOST, growth: "10%", horizon: "3y", orderEvery: "quarter" });
    expect(purchase).toMatchObject({ hosts: 10, minimumHosts: 9, limit: "cores", totalCost: 13 * 34_000 });
    expect(purchase.orders.map(({ totalHosts }) => totalHosts)).toEqual([10, 11, 12, 13]);
    for (const { after, totalHosts } of purchase.orders.slice(1))
      expect((after + purchase.delivery) / YEAR).toBeCloseTo(
        Math.log(((totalHosts - 2) * 256) / 2160) / Math.log(1.1),
        2,
      );
    expect(purchase.series.every(({ demand, usable }) => demand <= usable * 1.0001)).toBe(true);
    expect(purchase.otherGrowth.map(({ finalHosts }) => finalHosts)).toEqual([11, 16]);
  });

  it("adds nodes to reschedule every pod, after the loss of a node or a zone", () => {
    const { purchase, clusters } = plan(KUBERNETES);
    expect(purchase).toMatchObject({ hosts: 7, ownedHosts: 6, orders: [{ hosts: 1 }] });
    expect(clusters[0]!.today).toMatchObject({ hasSpare: false, hostsNeeded: 7 });
    expect(plan(KUBERNETES, { zones: 3 }).purchase).toMatchObject({ hosts: 9, basis: "zone" });
  });

  it("converts a quote in dollars at the stated rate", () => {
    const overrides = { downtimeCost: "€2000/h", prices: "{like: own-hardware, exchange: €0.5}" };
    const { currency, orders } = plan(VMWARE, { host: "cores=64,memory=1TB,price=$34,000" }, overrides).purchase;
    expect([currency, orders[0].cost / orders[0].hosts]).toEqual(["EUR", 17_000]);
  });

  it.each([
    ["£34,000", "€2000/h", "{like: own-hardware, exchange: €0.5}"],
    ["€34,000", "$2000/h", "cloud"],
  ])("does not add hosts at %s to downtime at %s", (price, downtimeCost, prices) => {
    expect(() => plan(VMWARE, { host: `cores=64,memory=1TB,price=${price}` }, { downtimeCost, prices })).toThrow(
      expect.objectContaining({ problems: [expect.objectContaining({ file: "--downtime-cost" })] }),
    );
  });

  it("goes without a spare only if it is waived", { tags: "deep" }, () => {
    const count = (options: PurchaseOptions, overrides = {}) =>
      plan(VMWARE, { ...HOST, ...options }, overrides).purchase.hosts;
    const [, one, two] = plan(VMWARE, HOST).purchase.sizes.map(({ paysAbovePerMinute }) => paysAbovePerMinute!);
    const costs = [0.9 * one!, 1.1 * one!, 0.9 * two!, 1.1 * two!];
    const prices = costs.map((cost) => ({ downtimeCost: `$${cost.toFixed(2)}/min` }));
    expect(prices.map((price) => count({}, price))).toEqual([10, 10, 10, 11]);
    expect(prices.map((price) => count({ spares: 0 }, price))).toEqual([9, 10, 10, 11]);
    expect([count({ spares: 0 }), count({}, { "objectives.availability": "90%" })]).toEqual([9, 10]);
    // 8.44 hosts at 80% are 11, whatever downtime costs.
    expect(count({ maxUtilization: "80%" }, { downtimeCost: "$1000/min" })).toBe(12);
  });

  it("names the cause and the placement if no number of hosts meets the target", () => {
    const { outOfReach, purchase, assessment } = plan(VMWARE, HOST, { "objectives.availability": "99.99%" });
    expect([purchase.hosts, assessment!.targets[0]!.verdict]).toEqual([10, "missed"]);
    // The network adds 24m a year (2h every 5y), the facility 23m and the rack 21m.
    expect(outOfReach).toMatchObject({ cause: "network", hostsInZones: 14 });
  });

  it("ranks quotes with their spares and licenses, and leaves out one that the largest VM does not fit", () => {
    const host = [
      "name=big,cores=128,memory=2TB,price=$50k",
      "name=small,cores=32,memory=512GB,price=$20k",
      "name=tiny,cores=8,memory=32GB,price=$1",
    ];
    const rank = (license = "none") =>
      plan(VMWARE, { host, license }).purchase.quotes.map(({ name, totalCost }) => [name, totalCost]);
    expect(rank()).toEqual([
      ["big", 6 * 50_000],
      ["small", 18 * 20_000],
    ]);
    expect(rank("$100/core/y")).toEqual([
      ["small", 18 * (20_000 + 32 * 500)],
      ["big", 6 * (50_000 + 128 * 500)],
    ]);
  });

  it("counts GPUs, storage with room to rebuild, measured use and owned hosts", () => {
    const count = (more: object, options: PurchaseOptions) => {
      const { hosts, limit, orders } = plan(
        { workloads: [vms(12, 4, 64, more)] },
        { host: "cores=32,memory=256GB,gpus=8,storage=10TB", storage: "shared", ...options },
      ).purchase;
      return [hosts, limit, orders[0]!.hosts];
    };
    expect(count({ gpus: 5 }, {})).toEqual([13, "gpus", 13]);
    expect(count({ storageBytes: 5e12 }, { storage: undefined })).toEqual([13, "storage", 13]);
    expect(count({ storageBytes: 5e12 }, { storage: "raid5" })).toEqual([9, "storage", 9]);
    expect(count({ usedMemoryBytes: 40 * GIB }, { measuredUse: true })).toEqual([3, "memory", 3]);
    // Without the owned host of 512 GiB, three new ones are needed.
    expect(count({}, { owned: "count=1,memory=512GB" })).toEqual([4, "memory", 3]);
  });

  it.each([
    [["--host", "cores=64,ram=1TB"], "one of the keys"],
    [["--host", "cores=64,memory=1TB,price=04k"], "single quotes"],
    [["--host", "cores=64,memory=1GB"], "the largest workload needs"],
    [["--license", "$300"], "$350/core/y"],
    [["--growth", "900%"], "more than 2000 hosts"],
    [["--demand", "100/s"], "does not apply to an inventory"],
  ])("rejects %j", async (flags, text) => {
    const { code, stderr } = await runHasim(["capacity", resolve("scenarios/inventory/vms.csv"), ...flags]);
    expect([code, stderr.replace(/\s+/g, " ")]).toEqual([2, expect.stringContaining(text)]);
  });
});

describe("storage", () => {
  const DISKS = { host: "cores=32,memory=512GB,storage=20TB" };
  const SMALL = { workloads: [vms(10, 2, 8, { storageBytes: 2e11 })] };

  // Broadcom KB 428941 with one host to rebuild; Nutanix's minimums; Ceph's width with one host to rebuild.
  it.each([
    ["vsan,copies=2", 4],
    ["vsan,raid5", 5],
    ["vsan,copies=3", 6],
    ["vsan,raid6", 7],
    ["vsan,copies=4", 8],
    ["rf2", 3],
    ["rf3", 5],
    ["nutanix,2+1", 4],
    ["nutanix,4+2", 8],
    ["ceph,copies=3", 4],
    ["ceph,4+2", 7],
  ])("%s takes %i hosts", (storage, hosts) => {
    expect(plan(SMALL, { ...DISKS, storage }).purchase.hosts).toBe(hosts);
  });

  it.each([
    // Each zone holds a whole copy of 43 TB at 90% with one of its hosts down.
    [25, 9],
    [22, 12],
    [50, 6],
  ])("of hosts with %i TB in three zones takes %i of them", (terabytes, hosts) => {
    const options = {
      host: `cores=32,memory=512GB,storage=${terabytes}TB`,
      storage: "copies=3",
      zones: 3,
      maxUtilization: "90%",
    };
    expect(plan({ workloads: [vms(10, 1, 1, { storageBytes: 4.3e12 })] }, options).purchase.hosts).toBe(hosts);
  });

  it("is vSAN on vSphere", () => {
    expect(plan({ ...SMALL, platform: "vsphere" }, DISKS).purchase.hosts).toBe(4);
  });

  it.each([
    [3, "copies=3", true, false],
    [4, "copies=3", true, true],
    [4, "vsan,copies=3", false, false],
    [4, "copies=1", false, false],
  ])("on %i hosts with %s survives (%s) and rebuilds (%s)", (count, storage, hasSpare, canRebuild) => {
    const hosts = range(count).map(() => size(32, 512, { storageBytes: 2e13 }));
    expect(plan({ ...SMALL, hosts }, { storage }).clusters[0]!.today).toMatchObject({ hasSpare, canRebuild });
  });

  it.each([
    ["raid5", 2, true],
    ["copies=3", 2, true],
    ["copies=2", 2, false],
    ["vsan,raid5", 3, true],
    ["vsan,raid5", 4, false],
    ["copies=3", 3, false],
  ])("with %s in %i zones stops with a zone: %s", (storage, zones, stops) => {
    const { purchase, warnings } = plan(SMALL, { ...DISKS, storage, zones });
    const { hostDowntimePerYear } = purchase.sizes.find(({ hosts }) => hosts === purchase.hosts)!;
    expect(warnings!.some(({ code }) => code === "storage-lost-with-zone")).toBe(stops);
    // Each zone is down for 3.8 hours every 10 years.
    expect(hostDowntimePerYear > zones * 0.38 * 3600).toBe(stops);
  });
});

describe("other units and prices", () => {
  it("counts CPU in GHz by the clock of the quote, and overcommits memory", () => {
    const inGigahertz = { workloads: [vms(100, 0, 1, { gigahertz: 4 })] };
    // 400 GHz on hosts of 100 and of 200 GHz.
    expect([2, 4].map((ghz) => plan(inGigahertz, { host: `cores=50,memory=1TB,ghz=${ghz}` }).purchase.hosts)).toEqual([
      5, 3,
    ]);
    expect(() => plan(inGigahertz, HOST)).toThrow(
      expect.objectContaining({ problems: [expect.objectContaining({ message: expect.stringContaining("ghz=") })] }),
    );
    const busy = { workloads: [vms(100, 1, 1, { usedGigahertz: 4 })] };
    expect(plan(busy, { host: "cores=50,memory=1TB,ghz=2" }).purchase.hosts).toBe(5);
    const large = { workloads: [vms(96, 1, 64)] };
    expect([1, 1.5].map((memoryOvercommit) => plan(large, { ...HOST, memoryOvercommit }).purchase.hosts)).toEqual([
      7, 5,
    ]);
  });

  it.each(
    sampleCases(3, [
      // m6i.metal and r6i.metal have 64 cores, and cost $6.144 and $8.064 an hour.
      ["cores=64,memory=512GB", 6.144],
      ["cores=64,memory=1TB", 8.064],
      ["cores=64,memory=1TB,price=$2.10/h", 2.1],
    ]),
  )("rents %s for $%f an hour, without delivery", { tags: "deep" }, (host, hourly) => {
    const { purchase } = plan(VMWARE, { host, growth: "30%" }, { prices: "cloud" });
    expect(purchase).toMatchObject({ isRented: true, delivery: 0 });
    expect(purchase.billOfMaterials.find(({ kind }) => kind === "hardware")!.unitPrice / 8766).toBeCloseTo(hourly, 2);
  });

  it("says what today's density takes", () => {
    const { density, purchase } = plan(
      { hosts: range(4).map(() => size(24, 512)), workloads: [vms(90, 4, 8)] },
      { hostOverhead: undefined, maxUtilization: undefined },
    );
    expect([density!.vcpusPerCore, density!.hosts, purchase.hosts]).toEqual([3.75, 5, 6]);
    expect(density!.afterMargins).toBeCloseTo(4 * 0.94 * 0.9, 9);
  });

  it("leaves only the VMs without room waiting", () => {
    // Two hosts hold 20 of the 22 vCPUs.
    const fleet = new HostFleet({
      workloads: [vms(2, 6, 1), vms(2, 4, 1), vms(1, 2, 1)],
      owned: [],
      added: size(10, 99),
      maxUtilization: 1,
    });
    expect(fleet.createShortage(3, 1)(1)).toBe(1 / 5);
  });

  it("lets VMs of all sizes wait, and not only the few largest", () => {
    // Two hosts hold 80 of the 100 vCPUs. Leaving out one large VM would do, but it may be on a host that is up.
    const fleet = new HostFleet({
      workloads: [vms(2, 20, 1), vms(60, 1, 1)],
      owned: [],
      added: size(40, 99),
      maxUtilization: 1,
    });
    expect(fleet.createShortage(3, 1)(1)).toBeCloseTo(1 / 5, 12);
  });
});

describe("published examples", () => {
  it("vSphere's three unequal hosts tolerate one failure, with 70% of CPU and 71% of memory free", () => {
    const hosts = [size(9, 9), size(9, 6), size(6, 6)];
    const workloads = [vms(2, 2, 1), vms(1, 1, 2), vms(2, 1, 1)];
    const fleet = new HostFleet({ workloads, owned: hosts, added: hosts[0]!, maxUtilization: 1 });
    expect(fleet.countSpares(3)).toBe(1);
    const { cores, memory } = fleet.measureUtilization(3, 0).utilization;
    expect([cores, memory].map((used) => Math.floor(100 * (1 - used!)))).toEqual([70, 71]);
  });

  it("Broadcom's hosts of 2 × 8 and 2 × 24 cores need 80 licenses", () => {
    const cluster = { platform: "vsphere", hosts: [size(16, 64), size(48, 64)], workloads: [vms(1, 1, 1)] } as const;
    expect(plan(cluster, { license: "$1/core/y" }).clusters[0]!.licenses).toBe(80);
  });

  it("Nutanix's nodes of 20, 20 and 10 TB hold 10 TB with two copies and N+1", () => {
    const hosts = [20e12, 20e12, 10e12].map((storageBytes) => size(8, 8, { storageBytes }));
    const isSafe = (storageBytes: number) =>
      plan({ hosts, workloads: [vms(1, 1, 1, { storageBytes })] }, { storage: "rf2" }).clusters[0]!.today!.hasSpare;
    expect([isSafe(10e12), isSafe(10.1e12)]).toEqual([true, false]);
  });

  it("vSAN's layouts leave 50%, 33%, 25%, 75% and 67%", () => {
    const layouts = [
      [2, 1],
      [3, 1],
      [4, 1],
      [4, 3],
      [6, 4],
    ] as const;
    const shares = layouts.map(([width, data]) => computeUsableStorage(range(10).fill(10), { width, data }));
    expect(shares.map(Math.round)).toEqual([50, 33, 25, 75, 67]);
  });
});

describe("packing", () => {
  const vector = (min: number, max: number) => fc.array(fc.integer({ min, max }), { minLength: 2, maxLength: 2 });

  it("succeeds exactly if some assignment does, and then overfills no bin", () => {
    const canPack = ([item, ...rest]: number[][], free: number[][]): boolean =>
      !item ||
      free.some((bin, b) => {
        const left = bin.map((room, d) => room - item[d]!);
        return left.every((room) => room >= 0) && canPack(rest, free.with(b, left));
      });
    const groups = fc.array(fc.record({ size: vector(1, 6), count: fc.integer({ min: 1, max: 2 }) }), {
      minLength: 3,
      maxLength: 5,
    });
    const check = fc.property(groups, fc.array(vector(6, 12), { minLength: 2, maxLength: 4 }), (items, bins) => {
      const placements = packGroups(items, bins);
      expect(placements !== undefined).toBe(
        canPack(
          items.flatMap(({ size, count }) => range(count).map(() => size)),
          bins,
        ),
      );
      if (!placements) return;
      expect(sumBy(placements, ([, , count]) => count)).toBe(sumBy(items, ({ count }) => count));
      for (const [b, bin] of bins.entries())
        for (const [d, room] of bin.entries())
          expect(
            sumBy(placements, ([g, at, count]) => (at === b ? count * items[g]!.size[d]! : 0)),
          ).toBeLessThanOrEqual(room);
    });
    fc.assert(check, { numRuns: 200 });
  });

  it("never needs fewer hosts for more workloads or more growth", { tags: "deep" }, () => {
    const workload = fc
      .tuple(fc.integer({ min: 1, max: 12 }), vector(1, 30))
      .map(([count, [cores, gib]]) => vms(count, cores!, gib!));
    const check = fc.property(fc.array(workload, { minLength: 2, maxLength: 8 }), (workloads) => {
      const count = (some: typeof workloads, factor: number) =>
        new HostFleet({ workloads: some, owned: [], added: size(64, 64), maxUtilization: 1 }).countHosts(factor, {
          spares: 1,
        });
      const counts = [count(workloads.slice(1), 1), ...[1, 1.1, 1.2, 2].map((factor) => count(workloads, factor))];
      expect(counts).toEqual(counts.toSorted((a, b) => a - b));
    });
    fc.assert(check, { numRuns: 20 });
  });
});

describe("a pool", () => {
  it("of 7 hosts of 128 GB and one of 256 GB is N+1 up to 896 GiB", () => {
    const pools = { p: { hosts: [{ count: 7, memory: "128GB" }, { memory: "256GB" }] } };
    const count = (count: number) =>
      capacity({ stack: { pools, services: { a: { pool: "p", count, memory: "128GiB" } } } }).purchase!.hosts;
    expect([count(7), count(8)]).toEqual([8, 9]);
  });

  it("with an approximated queue has an interval that holds an independent simulation's 2,351 minutes", {
    tags: "deep",
  }, () => {
    const mttr = { lognormal: { mean: "5d", sigma: 1.3 } };
    const p = { hosts: 9, cores: 1, crews: 2, mtbf: "100d", mttr, detection: "0s", failover: "0s", coverage: "100%" };
    const scenario = {
      environment: "none",
      stack: { pools: { p }, services: { a: { pool: "p", count: 6, cores: 1 } } },
    };
    const { low, high } = stack(scenario, {}, { maxEvents: 2000 }).downtimePerYear;
    expect([low < 2351 * 60, high > 2351 * 60, high < 2 * low]).toEqual([true, true, true]);
  });
});
