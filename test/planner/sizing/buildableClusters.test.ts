import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { packGroups } from "../../../src/cluster/stack/pools/vectorPacking.js";
import { parseCapacityFile, planPurchase } from "../../../src/index.js";
import { range, sumBy } from "../../../src/kernel/collections.js";
import { HostFleet } from "../../../src/planner/sizing/purchase/hostFleet.js";
import { findHostOverhead } from "../../../src/planner/sizing/purchase/nodeReserve.js";
import { buildFleet } from "../../../src/planner/sizing/purchase/splitFleet.js";
import { inventoryCapacityResultSchema } from "../../../src/results/inventoryCapacityResultSchema.js";
import { createTempFolder, runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { buy, GIB, HOST, listHosts, sizeCluster, TEN, targets, vms } from "./hostDesigns.js";

const size = (workloads, options, overrides = {}) => sizeCluster({ workloads }, { host: HOST, ...options }, overrides);
const listUnchecked = ({ result }) =>
  result.warnings.filter(({ code }) => code === "requirement-not-checked").map(({ text }) => text);
const on = (platform) => ({ "platform.name": platform });
const read = (name, text) => parseCapacityFile({ name, bytes: Buffer.from(text) });
const withCores = (cores) => ({ cores, memoryBytes: 0, gpus: 0, storageBytes: 0 });

describe("an estate that is too large for one cluster", () => {
  const estate = (count) => [vms(count, 4, 16, 150)];

  it("becomes equal clusters, each with its spare", () => {
    const { result, areTargetsMet } = size(estate(2000), { storage: "vsan" });
    const each = Math.ceil((1000 * 16) / ((384 * 0.94 - 16) * 0.9)) + 1;
    expect(result.purchase.split).toEqual({ clusters: 2, hostsPerCluster: each, limitedBy: "vSAN", mostHosts: 64 });
    expect([result.purchase.hosts, result.purchase.orders[0].cost, areTargetsMet]).toEqual([106, 106 * 18_000, true]);
    expect(inventoryCapacityResultSchema.safeParse(result).error).toBeUndefined();
  });

  it("costs what its clusters would one by one, and has their downtime", { tags: "deep" }, () => {
    const options = { storage: "s2d", zones: 2, growth: "5%" };
    const whole = buy(estate(216), options);
    const one = buy(estate(72), options);
    expect([whole.split.clusters, one.split]).toEqual([3, undefined]);
    expect(whole.totalCost).toBeCloseTo(3 * one.totalCost, 3);
    expect(whole.quotes[0].downtimePerYear).toBeCloseTo(one.quotes[0].downtimePerYear, 6);
    expect([whole.minimumHosts, whole.hostsToRebuild]).toEqual([3 * one.minimumHosts, 3 * one.hostsToRebuild]);
    expect(buy(estate(144), options).split.clusters).toBe(2);
  });

  it.each(
    sampleCases(2, [
      [{ storage: "nutanix" }, {}, 32],
      [{ storage: "vsan", zones: 2 }, {}, 40],
      [{ storage: "s2d", zones: 2 }, {}, 10],
      [{}, on("windows"), 16],
      [{ storage: "san" }, on("windows"), 64],
      [{ storage: "san" }, on("vsphere"), 96],
      [{ storage: "ceph" }, on("proxmox"), undefined],
    ]),
  )("shows no size beyond the limit with %j and %j", { tags: "deep" }, (options, overrides, most) => {
    const { split, sizes, orders, otherGrowth } = buy(estate(2000), { ...options, growth: "4%" }, overrides);
    expect(split?.mostHosts).toBe(most);
    const shown = [...sizes.map(({ hosts }) => hosts), ...orders.map(({ totalHosts }) => totalHosts)];
    for (const hosts of split ? [...shown, ...otherGrowth.map(({ finalHosts }) => finalHosts)] : []) {
      expect(hosts % split.clusters).toBe(0);
      expect(hosts / split.clusters).toBeLessThanOrEqual(most);
    }
  });

  it("keeps the hosts that are owned", () => {
    const cluster = { workloads: estate(2000), hosts: listHosts(101, 32, 384, 15) };
    const { purchase } = sizeCluster(cluster, { storage: "vsan" }).result;
    expect([purchase.hosts, purchase.orders[0].hosts]).toEqual([106, 5]);
  });

  it("is inconclusive if one VM alone takes too many hosts", { tags: "deep" }, () => {
    const outcome = size([vms(1, 4, 16, 100_000), ...TEN], { storage: "s2d" });
    expect([outcome.areTargetsMet, outcome.result.purchase.split]).toEqual([false, undefined]);
    expect(listUnchecked(outcome)).toEqual([expect.stringContaining("at most 16")]);
  });

  it("is inconclusive if its hosts are only listed", () =>
    expect(listUnchecked(sizeCluster({ hosts: listHosts(20, 32, 384, 15) }, { storage: "s2d" }))).toEqual([
      expect.stringContaining("has 20 hosts"),
    ]));

  it("has room for all its workloads with a host down in each cluster, and wastes at most two hosts in each", () => {
    const kinds = fc.array(fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 60 })), { minLength: 1 });
    fc.assert(
      fc.property(kinds, fc.integer({ min: 2, max: 5 }), (sizes, clusters) => {
        const workloads = sizes.map(([cores, count]) => ({ ...withCores(cores), count }));
        const fleet = buildFleet({ workloads, owned: [], added: withCores(30), maxUtilization: 1, clusters });
        const least = Math.ceil(sumBy(sizes, ([cores, count]) => cores * count) / clusters / 30) + 1;
        expect(fleet.countHosts(1, { spares: 1 }) / clusters - least).toBeOneOf([0, 1, 2]);
      }),
      { numRuns: 100 },
    );
  });
});

describe("a stated layout", () => {
  it.each(
    sampleCases(3, [
      [{ storage: "ceph,copies=2", zones: 2 }, { storage: "ceph,copies=4" }],
      [{ storage: "vsan,8+3" }, { storage: "vsan,4+2" }],
      [{ storage: "vsan,copies=5" }, { storage: "vsan,copies=4" }],
      [{ storage: "s2d,3+2" }, { storage: "s2d,2+2" }],
      [{ storage: "s2d,raid5" }, { storage: "s2d,2+1" }],
      [{ storage: "nutanix,6+1" }, { storage: "nutanix,4+1" }],
      [{ storage: "s2d", witness: "disk" }, { witness: "cloud" }],
      [{ storage: "vsan", witness: "cloud" }, { witness: "node" }],
    ]),
  )("%j gets its figures and no pass, and names %j, which passes", { tags: "deep" }, (stated, nearest) => {
    const outcome = size(TEN, stated, targets("1h", "1m"));
    const [[flag, value]] = Object.entries(nearest);
    expect(listUnchecked(outcome)).toEqual([expect.stringContaining(`--${flag} ${value}`)]);
    expect(outcome.result.assessment.targets.map(({ verdict }) => verdict)).toEqual(["inconclusive", "inconclusive"]);
    expect(outcome.result.purchase.hosts).toBeGreaterThan(1);
    expect(size(TEN, { ...stated, ...nearest }, targets("1h", "1m")).areTargetsMet).toBe(true);
  });

  it("is checked against the product that the platform implies, even without a target", () =>
    expect(size(TEN, { storage: "8+3" }, on("vsphere")).areTargetsMet).toBe(false));

  it("is checked on hosts that are only listed", () =>
    expect(sizeCluster({ hosts: listHosts(12, 32, 384, 15) }, { storage: "vsan,8+3" }).areTargetsMet).toBe(false));

  it("may be any with Ceph in one place", () => expect(size(TEN, { storage: "ceph,8+3" }).areTargetsMet).toBe(true));

  it("takes the seven hosts from which S2D has 4+2", () =>
    expect(buy(TEN, { storage: "s2d,4+2" }).designs[0]).toMatchObject({ hosts: 7, afterDiskFailure: "rebuilds" }));
});

describe("a free search", () => {
  it("offers no pair whose product lacks the stated witness", () => {
    const listKinds = (witness) => buy(TEN, { witness }, on("windows")).designs.map(({ kind }) => kind);
    expect([listKinds("cloud"), listKinds("disk")]).toEqual([["pair", "hosts"], ["hosts"]]);
  });

  it.each(sampleCases(3, ["vsphere", "proxmox", "windows"]))(
    "offers only layouts that exist on %s",
    { tags: "deep" },
    (platform) => {
      for (const options of [{}, { witness: "node" }, { zones: 2 }, { zones: 3 }])
        expect(listUnchecked(size(TEN, options, on(platform)))).toEqual([]);
    },
  );
});

describe("anti-affinity", () => {
  const host = "cores=24,memory=256GB";
  const buyFor = async (rows, options = {}) =>
    planPurchase(await read("vms.csv", rows.join("\n")), {}, { host, ...options }).purchase;
  const GROUPS = ["Name,CPUs,Memory (GB),Anti-affinity group", "a,4,24,sql", "b,4,24,SQL", "c,2,16,sql", "d,2,8,"];

  it("keeps three VMs apart after a host fails", async () =>
    expect(await buyFor(GROUPS)).toMatchObject({
      hosts: 4,
      minimumHosts: 3,
      antiAffinity: { workloads: 3, largestGroup: 3, addsHosts: true },
    }));

  it.each([
    ["after two hosts fail", GROUPS, { spares: 2 }, 5],
    ["after a zone is lost", GROUPS, { zones: 2 }, 6],
    ["the VMs of a row that says yes", ["Name,Count,CPUs,RAM (GB),Keep apart", "a,4,1,4,yes", "b,9,1,4,no"], {}, 5],
    ["a VM and the one that it names", ["Name,CPUs,RAM (GB),Keep apart from", "a,1,4,b", "b,1,4,", "c,1,4,"], {}, 3],
    ["a VM in two groups", ["Name,CPUs,RAM (GB),Anti-affinity", "a,1,4,x;y", "b,1,4,y;z", "c,1,4,z;x"], {}, 4],
    [
      "only the rules of DRS that separate",
      [
        "Name,CPUs,RAM (GB),Cluster rule(s),Cluster rule name(s)",
        'a,1,4,"Affinity, Anti Affinity","app, dc"',
        'b,1,4,"Affinity, Anti Affinity","app2, dc"',
        ...range(3).map((i) => `c${i},1,4,Affinity,app`),
      ],
      {},
      3,
    ],
    [
      "within each cluster",
      ["Name,Cluster,CPUs,RAM (GB),Anti-affinity", "a,x,1,4,dc", "b,x,1,4,dc", "c,y,1,4,dc", "d,y,1,4,dc"],
      {},
      3,
    ],
  ])("holds for %s", { tags: "deep" }, async (_, rows, options, hosts) =>
    expect((await buyFor(rows, options)).hosts).toBe(hosts),
  );

  it("keeps the size of a group as the demand grows", async () =>
    expect((await buyFor(GROUPS, { growth: "20%" })).orders.at(-1).totalHosts).toBe(4));

  it("leaves only the members without a host waiting", () => {
    const workloads = [
      { ...withCores(1), count: 10, antiAffinity: ["db"] },
      { ...withCores(2), count: 90 },
    ];
    const fleet = new HostFleet({ workloads, owned: [], added: withCores(100), maxUtilization: 1 });
    expect(range(4).map(fleet.createShortage(11, 1))).toEqual([0, 0, 0.01, 0.02]);
  });

  const toDump = (terms, nodes = 3, labels = {}) =>
    JSON.stringify({
      apiVersion: "v1",
      kind: "List",
      items: [
        ...range(nodes).map((i) => ({
          apiVersion: "v1",
          kind: "Node",
          metadata: { name: `n${i}`, labels },
          status: { allocatable: { cpu: "4", memory: "16Gi", pods: "110" } },
        })),
        {
          apiVersion: "apps/v1",
          kind: "Deployment",
          metadata: { name: "web" },
          spec: {
            replicas: 3,
            template: {
              metadata: { labels: { app: "web" } },
              spec: {
                affinity: { podAntiAffinity: terms },
                containers: [{ name: "web", image: "web", resources: { requests: { cpu: "1", memory: "7Gi" } } }],
              },
            },
          },
        },
      ],
    });
  const term = { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: { app: "web" } } };

  it.each([
    [{ requiredDuringSchedulingIgnoredDuringExecution: [term] }, false, 4],
    [{ preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: term }] }, true, 3],
  ])("of pods counts only if it is required: %j", async (terms, hasSpare, hosts) => {
    const { clusters, purchase, warnings } = planPurchase(await read("dump.json", toDump(terms)));
    expect([clusters[0].today.hasSpare, purchase.hosts, warnings]).toEqual([hasSpare, hosts, []]);
  });

  it("of pods to others is only warned of", async () => {
    const terms = {
      requiredDuringSchedulingIgnoredDuringExecution: [{ ...term, labelSelector: { matchLabels: { app: "db" } } }],
    };
    const dump = JSON.parse(toDump(terms));
    const db = structuredClone(dump.items.at(-1));
    db.metadata.name = "db";
    db.spec.template.metadata.labels.app = "db";
    const { warnings } = await read("dump.json", JSON.stringify({ ...dump, items: [...dump.items, db] }));
    expect(warnings).toEqual([expect.stringContaining("placement rules of 1 workload")]);
  });

  it("takes the reserve of the service in a dump from new nodes alone", { tags: "deep" }, async () => {
    const dump = await read("dump.json", toDump({}, 3, { "cloud.google.com/gke-nodepool": "pool" }));
    const { clusters, purchase } = planPurchase(dump, {}, { host: "cores=4,memory=16GB" });
    expect([clusters[0].today.hostsNeeded, purchase.hosts]).toEqual([3, 4]);
  });

  it("is packed as trying every placement does, and never broken", () => {
    const names = fc.subarray(["x", "y"]).map((some) => (some.length > 0 ? some : undefined));
    const item = fc.record({ size: fc.tuple(fc.integer({ min: 1, max: 6 })), antiAffinity: names });
    const fits = (items, bins) =>
      bins.every(
        (bin) =>
          sumBy(bin, (i) => items[i].size[0]) <= 10 &&
          ["x", "y"].every((name) => bin.filter((i) => items[i].antiAffinity?.includes(name)).length < 2),
      );
    fc.assert(
      fc.property(fc.array(item, { minLength: 1, maxLength: 6 }), (items) => {
        const toBins = (getBin) => range(3).map((bin) => range(items.length).filter((i) => getBin(i) === bin));
        const isPossible = range(3 ** items.length).some((code) =>
          fits(
            items,
            toBins((i) => Math.floor(code / 3 ** i) % 3),
          ),
        );
        const placements = packGroups(
          items.map((one) => ({ ...one, count: 1 })),
          [[10], [10], [10]],
        );
        expect(placements !== undefined).toBe(isPossible);
        const findBin = (i) => placements?.find(([group]) => group === i)[1];
        expect(fits(items, toBins(findBin))).toBe(true);
      }),
      { numRuns: 150 },
    );
  });
});

describe("the reserve of a managed Kubernetes", () => {
  const reserve = (service, cores, gib, maxPods = 110) => {
    const found = findHostOverhead(service, { ...withCores(cores), name: "", memoryBytes: gib * GIB, maxPods });
    return { millicores: Math.round(1000 * found.cores), mib: Math.round(found.memoryBytes / 2 ** 20) };
  };

  it("leaves the 3,920 millicores of Google's example", () =>
    expect(reserve("gke", 4, 16)).toEqual({ millicores: 80, mib: Math.round(2.6 * 1024 + 100) }));

  it("follows Microsoft's table and examples", () => {
    const millicores = [1, 2, 4, 8, 16, 32, 64].map((cores) => reserve("aks", cores, 8).millicores);
    expect(millicores).toEqual([60, 100, 140, 180, 260, 420, 740]);
    expect([reserve("aks", 2, 8, 30).mib, reserve("aks", 2, 4, 70).mib]).toEqual([650 + 100, 1024 + 100]);
  });

  it("grows with the pods on EKS", () => expect(reserve("eks", 2, 8, 29)).toEqual({ millicores: 70, mib: 574 + 100 }));

  it("comes with --platform, stays in a saved question, and gives way to --host-overhead", {
    tags: "deep",
  }, async () => {
    const folder = createTempFolder();
    const countHosts = async (...args) => {
      const files = { "pods.csv": "Name,Count,CPUs,Memory (GB)\nbatch,30,1,7.2\n" };
      return JSON.parse((await runHasim([...args, "--json"], files, folder)).stdout).purchase.hosts;
    };
    const question = ["pods.csv", "--host", "cores=4,memory=16GB", "--platform", "gke"];
    expect(await countHosts("capacity", ...question, "--save", "saved.yaml")).toBe(31);
    expect(await countHosts("capacity", "saved.yaml")).toBe(31);
    expect(await countHosts("capacity", ...question, "--host-overhead", "6%")).toBe(17);
  });
});
