import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseCapacityFile, parseQuotesFile } from "../../../src/index.js";
import { catchInputProblems } from "../../../src/input/diagnostics/inputError.js";
import { sumBy } from "../../../src/kernel/collections.js";
import { inventoryCapacityResultSchema } from "../../../src/results/inventoryCapacityResultSchema.js";
import {
  buy,
  DISKLESS,
  GIB,
  HOST,
  listHosts,
  SIXTY,
  SMALL,
  sizeCluster,
  TB,
  TEN,
  targets,
  vms,
} from "./hostDesigns.js";

const findRoom = (hosts, options) => sizeCluster({ hosts }, options).result.clusters[0].room;
const PROXMOX = { "platform.name": "proxmox" };

describe("the published values of each product", () => {
  it.each([
    ["vsan", 22.62],
    ["vsan,4+1", 14.13],
    ["vsan,raid6", 16.96],
    ["vsan,2+1", 16.96],
    ["vsan,raid5", 13.33],
  ])("10 GB take their space on %s", (storage, gigabytes) => {
    const room = findRoom(listHosts(8, 32, 384, 10), { storage, maxUtilization: "100%" });
    expect(Math.abs((10 * 80 * TB) / room.storage.bytesWithAllHosts - gigabytes)).toBeLessThan(0.01);
  });

  it("S2D keeps a half on two hosts and a third on three, and reserves four drives", () => {
    const measure = (hosts) => findRoom(listHosts(hosts, 32, 384, 32), { storage: "s2d,disks=16" }).storage;
    expect(measure(2).bytesBeforeReserves / TB).toBeCloseTo(64 / 2);
    expect(measure(3).bytesBeforeReserves / TB).toBeCloseTo(96 / 3);
    expect((3 * measure(4).bytesWithAllHosts) / TB).toBeCloseTo(120);
    expect((3 * measure(6).bytesWithAllHosts) / TB).toBeCloseTo(192 - 8);
  });

  it("Ceph takes 8 cores for six disks, and is filled to 85%", () => {
    const { vcpus, memoryBytes, storage } = findRoom(listHosts(3, 64, 2048, 38.4), { storage: "ceph" });
    expect(vcpus).toBeCloseTo(2 * (64 * 0.94 - 8) * 4 * 0.9);
    expect(memoryBytes / GIB).toBeCloseTo(2 * (2048 * 0.94 - 48) * 0.9);
    expect(storage.bytesBeforeReserves / TB).toBeCloseTo(38.4);
    expect(storage.bytes / TB).toBeCloseTo(38.4 * 0.85);
  });

  it.each([
    [0.89, true, true],
    [0.92, true, false],
    [0.96, false, false],
  ])("Ceph at %f after a loss runs: %s, and rebuilds: %s", (share, hasSpare, canRebuild) => {
    const cluster = { hosts: listHosts(4, 32, 384, 10), workloads: [vms(10, 2, 8, (share * TB) / GIB)] };
    expect(sizeCluster(cluster, { storage: "ceph" }).result.clusters[0].today).toMatchObject({ hasSpare, canRebuild });
  });

  it("stated values win", () => {
    const room = findRoom(listHosts(3, 64, 512, 10), {
      storage: "ceph,copies=2",
      hostOverhead: "cores=4",
      maxUtilization: "50%",
    });
    expect([room.vcpus, room.storage.bytes]).toEqual([2 * 60 * 4 * 0.5, 5 * TB]);
  });

  it("a stretched RAID 5 takes 4 + 4 hosts, a witness and 2.67 times the data", () => {
    const { designs, needs } = buy(SIXTY, { storage: "vsan,raid5", zones: 2 });
    expect(designs[0]).toMatchObject({ hosts: 10, withoutRebuild: { hosts: 8 }, hasWitness: true });
    expect(1 / needs.find(({ resource }) => resource === "storage").usableShare).toBeCloseTo(2.67);
  });

  it("the pool of S2D loses two hosts only from five on", () => {
    expect(buy(TEN, { storage: "s2d" }).sizes.map(({ hosts, spares }) => [hosts, spares])).toEqual([
      [3, 1],
      [4, 1],
      [5, 2],
    ]);
  });

  it("overhead adds a host to tight clusters", () => {
    expect(buy([vms(48, 2, 8, 390)], { storage: "vsan,copies=2" }).hosts).toBe(5);
    expect(buy([vms(48, 6, 16, 260)], { storage: "ceph,copies=3" }).hosts).toBe(5);
  });
});

describe("the choice of a design", () => {
  const host = [DISKLESS, HOST];

  it("turns at the break-even of the array", () => {
    expect(buy(SMALL, { host })).toMatchObject({ model: "san", arrayBreakEven: { price: 30_000 } });
    expect(buy(SMALL, { host, arrayPrice: "$29999" })).toMatchObject({ model: "san", totalCost: 53_999 });
    expect(buy(SMALL, { host, arrayPrice: "$30001" })).toMatchObject({ model: "hci", totalCost: 54_000 });
    expect(buy(SMALL, { host, arrayPrice: "0" }).leavesOut).not.toContain("shared storage");
  });

  it("confirms no budget without the price of the array", () => {
    expect(sizeCluster({ workloads: SMALL }, { host, budget: "$40k" }).result.budget.verdict).toBe("inconclusive");
  });

  it.each(["array price", "SAN Price ($)", "Storage array cost"])("reads the column %s", async (header) => {
    const bytes = Buffer.from(`name,cores,memory GiB,${header},price\na,32,384,45000,12000\nb,32,384,,13000\n`);
    const quotes = await parseQuotesFile({ name: "q.csv", bytes });
    expect(quotes.map(({ price, arrayPrice, warnings }) => [price.amount, arrayPrice?.amount, warnings])).toEqual([
      [12_000, 45_000, undefined],
      [13_000, undefined, undefined],
    ]);
  });

  it.each([
    [{}, {}, 4],
    [{}, targets("15m"), 4],
    [{}, targets("15m", "14m"), 4],
    [{}, { ...targets("1y", "14m"), "objectives.compliance": "{years: 90%}" }, 4],
    [{}, targets("15m", "15m"), 2],
    [{ storage: "zfs,every=1m" }, targets("15m", "1m"), 2],
    [{ witness: "node" }, {}, 2],
    [{ witness: "node" }, targets("15m", "0s"), 4],
    [{ witness: "none" }, targets("15m", "15m"), 3],
    [{ witness: "none" }, targets("15m", "14m"), 4],
    [{ witness: "node", growth: "50%" }, {}, 4],
  ])("Proxmox with %j and %j gets %i hosts", (options, overrides, count) => {
    const { hosts, billOfMaterials } = buy(TEN, options, { ...PROXMOX, ...overrides });
    expect(hosts).toBe(count);
    expect(billOfMaterials.some(({ item }) => item === "witness")).toBe(count === 2);
  });

  it.each([
    [{ storage: "vsan", host: DISKLESS }, {}, 4],
    [{ storage: "copies=3", host: DISKLESS }, {}, 4],
    [{ storage: "ceph", host }, {}, 4],
    [{}, targets("15m", "0s"), 3],
    [{}, {}, 2],
  ])("VMs without disks and %j with %j get %i hosts", (options, overrides, hosts) => {
    const model = options.host === DISKLESS ? "san" : "hci";
    expect(buy([vms(10, 2, 8, 0)], options, overrides)).toMatchObject({ hosts, model });
  });

  it("keeps each copy of a VM in one ZFS pool", () => {
    // A pool of 15 TB holds one copy of 8 TB, although the totals would fit on five hosts and a spare.
    expect(buy([vms(4, 2, 8, (8 * TB) / GIB)], { storage: "zfs" }).hosts).toBe(8 + 1);
    const { problems } = catchInputProblems(() => buy([vms(1, 2, 8, (15 * TB) / GIB)], { storage: "zfs" }));
    expect(problems[0].message).toMatch(/ZFS pool of 14.5 TB/);
  });

  it("takes the number of disks from a quote, a table of hosts or --host", async () => {
    const read = (parse, text) => parse({ name: "t.csv", bytes: Buffer.from(text) });
    const quotes = await read(parseQuotesFile, "name,cores,memory GiB,storage,price\nhci,32,384,2 x 7.5TB,$18000\n");
    const stated = buy(SMALL, { storage: "s2d,disks=2" }).hosts;
    expect(stated).toBeGreaterThan(buy(SMALL, { storage: "s2d" }, targets("15m", "0s")).hosts);
    expect(buy(SMALL, { storage: "s2d", host: undefined, quotes }, targets("15m", "0s")).hosts).toBe(stated);
    expect(buy(SMALL, { storage: "s2d", host: HOST.replace("15TB", "2x7.5TB") }).needs).toEqual(
      buy(SMALL, { storage: "s2d,disks=2" }).needs,
    );
    const table = await read(
      parseCapacityFile,
      "Name,Type,Count,Cores,Memory (GB),Storage\nh,host,4,32,512,4 x 3.84TB\n",
    );
    expect(findRoom(table.clusters[0].hosts, { storage: "s2d" }).storage.bytesWithAllHosts / TB).toBeCloseTo(
      ((16 - 4) * 3.84) / 3,
    );
  });

  it("fills Ceph no further than it rebuilds, and says what a pass rests on", () => {
    const { result } = sizeCluster(
      { workloads: [vms(10, 2, 8, (1.4 * TB) / GIB), vms(2, 2, 8, 0)] },
      { host: HOST, storage: "ceph", maxUtilization: "100%" },
      targets("15m"),
    );
    // Three hosts would be 93% full.
    expect(result.purchase.hosts).toBe(4 + 1);
    expect(result.warnings.map(({ code }) => code)).toEqual(["check-input", "assumed-fill", "assumed-restart"]);
  });

  it("has the same break-even in two zones whether or not the array has a price", () => {
    const ask = (more) => buy(SMALL, { host, zones: 2, ...more }, { "platform.name": "vsphere" }).arrayBreakEven.price;
    expect(ask({})).toBeCloseTo(ask({ arrayPrice: "$10k" }));
  });

  it("offers no pair without a product", () => {
    expect(buy(TEN, { witness: "node" }).designs).toMatchObject([{ kind: "hosts", hosts: 3 }]);
  });

  it.each([
    [{ storage: "san" }, targets("15m"), false],
    [{ storage: "san" }, targets("{default: 15m, storage: any}"), true],
    [{ storage: "shared" }, targets("{default: 15m, storage: 1h}"), false],
    [{ storage: "shared", spares: 0 }, targets("15m"), true],
    [{ storage: "copies=1" }, targets("1y", "1y"), false],
    [{}, targets("{region: 1y}"), false],
    [{ zones: 2 }, targets("{region: 1h}"), true],
    [{ zones: 2, storage: "shared" }, targets("{region: 1h}"), false],
  ])("%j meets %j: %s", (options, overrides, isMet) => {
    expect(sizeCluster({ workloads: SMALL }, { host: HOST, ...options }, overrides).areTargetsMet).toBe(isMet);
  });

  it("adds the 12 minutes a year of a named SAN", () => {
    const [shared, san] = ["shared", "san"].map((storage) => buy(TEN, { storage }).quotes[0].downtimePerYear);
    expect((san - shared) / 60).toBeCloseTo(12, 1);
  });

  it.each([
    [{ storage: "zfs,4+2" }, /whole copies/],
    [{ storage: "s2d", spares: 3 }, /no quorum/],
    [{ storage: "ceph", host: DISKLESS }, /no storage/],
    [{ storage: "vsan", zones: 2, witness: "none" }, /needs a witness/],
  ])("refuses %j", (options, message) => {
    expect(catchInputProblems(() => buy(SMALL, options)).problems[0].message).toMatch(message);
  });
});

/** From the vendors' rules: raw bytes for each one of data, cores and GiB of a host, the ceiling, and the hosts that a rebuild needs. */
const PRODUCTS = {
  ceph: [3, 8, 48, 0.85, 3],
  "ceph,4+2": [1.5, 8, 48, 0.85, 6],
  vsan: [2.262, 2, 16, 0.8, 3],
  "vsan,raid6": [1.6965, 2, 16, 0.8, 6],
  nutanix: [2, 4, 32, 0.9, 2],
};

it("buys the fewest hosts on which the VMs and their data fit after the loss, and more data never costs less", {
  tags: "deep",
}, () => {
  const question = fc.record({
    storage: fc.constantFrom(...Object.keys(PRODUCTS)),
    count: fc.integer({ min: 1, max: 200 }),
    disk: fc.integer({ min: 10, max: 900 }),
    spares: fc.integer({ min: 1, max: 2 }),
  });
  const check = ({ storage, count, disk, spares }) => {
    const [factor, cores, gib, ceiling, fewest] = PRODUCTS[storage];
    const { result } = sizeCluster({ workloads: [vms(count, 2, 8, disk)] }, { host: HOST, storage, spares });
    const { purchase } = inventoryCapacityResultSchema.parse(result);
    const left = Math.max(
      fewest,
      storage.startsWith("vsan") ? 0 : spares + 1,
      (count * 2) / ((32 * 0.94 - cores) * 4 * 0.9),
      (count * 8) / ((384 * 0.94 - gib) * 0.9),
      (count * disk * GIB * factor) / (15 * TB * ceiling),
    );
    expect(purchase.hosts).toBe(Math.ceil(left) + spares);
    expect(sumBy(purchase.billOfMaterials, ({ cost }) => cost)).toBeCloseTo(purchase.totalCost);
    expect(buy([vms(count, 2, 8, 1.3 * disk)], { storage, spares }).totalCost).toBeGreaterThanOrEqual(
      purchase.totalCost,
    );
  };
  fc.assert(fc.property(question, check), { numRuns: 6 });
});

describe("the designs that a search tries", () => {
  it("count the outages of an array that has a price, as if it were named", () => {
    const findDowntime = (options) => {
      const { sizes, hosts } = buy(SMALL, { host: DISKLESS, ...options });
      return sizes.find((size) => size.hosts === hosts).downtimePerYear;
    };
    expect(findDowntime({ arrayPrice: "$20k" })).toBe(findDowntime({ storage: "san" }));
    expect(findDowntime({})).toBeLessThan(findDowntime({ storage: "san" }));
  });

  it.each([
    ["1h", "zfs"],
    ["1m", "ceph"],
    [undefined, "ceph"],
  ])("on Proxmox with an RPO of %s end with %s", (rpo, product) => {
    const { designs } = buy(SIXTY, { witness: "none" }, { ...PROXMOX, ...targets("15m", rpo) });
    expect(designs[0].product).toBe(product);
  });

  it("put no array in the place of a stated layout that does not exist", () => {
    const options = { host: HOST, storage: "vsan,8+3", arrayPrice: "$1k" };
    const { result, areTargetsMet } = sizeCluster({ workloads: SMALL }, options, targets("15m"));
    expect([result.purchase.designs[0].kind, areTargetsMet]).toEqual(["hosts", false]);
  });
});
